package dev.hedgerow.graph;

import static dev.hedgerow.graph.CommitPolicy.TRUSTED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.exports.ExportReader;
import dev.hedgerow.exports.ExportWriter;
import dev.hedgerow.exports.Manifest;
import dev.hedgerow.files.JsonLines;
import dev.hedgerow.files.Row;
import dev.hedgerow.files.RowOperation;
import dev.hedgerow.files.RowSource;
import dev.hedgerow.files.RowWriter;
import dev.hedgerow.files.SourceLocation;
import dev.hedgerow.graph.Graphs.CreateGraph;
import dev.hedgerow.harness.Seeds;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.schema.EdgeType;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.value.RandomValues;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A loaded export gives the same rows. */
class ExportTest {
    private static final String SCHEMA =
            """
            node Thing {
              @key(price, at)
              price: Decimal(9,2)
              at: DateTime
              id: String?
              type: enum(red, green)?
              bool: Bool?
              i32: I32? @default(5)
              i64: I64?
              u32: U32?
              u64: U64?
              f32: F32?
              f64: F64? @default(0.5)
              date: Date?
              uuid: Uuid?
              json: Json?
              blob: Blob?
              vector: Vector(3)?
              texts: [String]?
              numbers: [F64]?
              decimals: [Decimal(9,2)]?
              times: [DateTime]?
            }
            node Day { date: Date @key  json: Json? }
            node Note { text: String? @default("none") }
            edge Plain: Thing -> Day { json: Json?  id: I64? }
            edge Keyed: Thing -> Thing { @key(day, uuid)  day: Date  uuid: Uuid  note: String? }
            edge Many: Note -> Thing @multi { at: DateTime? @default("2026-01-31T12:00:00Z") }
            """;

    @TempDir private Path folder;
    private final long seed = Seeds.next();
    private final Random random = new Random(seed);
    private final RandomValues values = new RandomValues(seed);
    private int line;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void exportAndLoadRestoreEveryValue(boolean large) throws IOException {
        var limits = new LoadRequest.Limits(folder, large ? -1 : 15 << 20, 2_000, 2);
        try (var test = new TestGraph(StoreKind.MEMORY, folder.resolve("store"), SCHEMA, limits)) {
            for (int round = 0; round < 30; round++) {
                test.commit(rows(test).toArray(Row[]::new));
            }
            Map<EntityKey, Map<Integer, Object>> all = state(test.graph);
            byte[] export = export(test.graph);
            var copy =
                    test.graphs.create(new CreateGraph("default", "copy", SCHEMA, "c.pg", "ann"));

            load(copy, export);
            assertThat(state(copy)).as("seed %d", seed).isEqualTo(all);
            assertThat(new String(export(copy), StandardCharsets.UTF_8))
                    .isEqualTo(new String(export, StandardCharsets.UTF_8));

            for (Manifest.Format format : Manifest.Format.values()) {
                var other =
                        test.graphs.create(
                                new CreateGraph(
                                        "default", format.toString(), SCHEMA, "c.pg", "ann"));
                other.load(
                                TRUSTED,
                                LoadRequest.of(
                                        Branch.MAIN, throughTables(test.graph, format), "ann"))
                        .orThrow();
                assertThat(state(other)).as("%s, seed %d", format, seed).isEqualTo(all);
            }

            // the load removes values that the export does not contain
            List<Row> others = new ArrayList<>();
            all.keySet().forEach(key -> others.add(changed(test, key)));
            copy.write(TRUSTED, WriteRequest.of(Branch.MAIN, others, "ann")).orThrow();
            assertThat(state(copy)).isNotEqualTo(all);
            load(copy, export);
            assertThat(state(copy)).as("seed %d", seed).isEqualTo(all);
        }
    }

    /** Nodes of every type, with relationships of every type between them. */
    private List<Row> rows(TestGraph test) {
        Schema schema = schema(test);
        var rows = new ArrayList<Row>();
        Map<String, @Nullable Object> thing = values(schema.node("Thing").orElseThrow());
        Map<String, @Nullable Object> day = values(schema.node("Day").orElseThrow());
        String note = "n" + line;
        rows.add(node("Thing", Optional.empty(), thing));
        rows.add(node("Day", Optional.empty(), day));
        rows.add(node("Note", Optional.of(note), values(schema.node("Note").orElseThrow())));
        List<Object> key = key(thing, "price", "at");
        rows.add(edge(schema, "Plain", Optional.empty(), key, key(day, "date")));
        rows.add(edge(schema, "Keyed", Optional.empty(), key, key));
        rows.add(edge(schema, "Keyed", Optional.empty(), key, key));
        rows.add(edge(schema, "Many", Optional.of("e" + line), List.of(note), key));
        rows.add(edge(schema, "Many", Optional.empty(), List.of(note), key));
        return rows;
    }

    private static Schema schema(TestGraph test) {
        try (GraphView view = test.graph.view(ViewAddress.MAIN)) {
            return view.schema();
        }
    }

    private static List<Object> key(Map<String, @Nullable Object> values, String... names) {
        var key = new ArrayList<Object>();
        for (String name : names) {
            key.add(java.util.Objects.requireNonNull(values.get(name)));
        }
        return key;
    }

    /** A value for every property; sometimes null or none if the property allows it. */
    private Map<String, @Nullable Object> values(EntityType type) {
        var row = new LinkedHashMap<String, @Nullable Object>();
        for (Property property : type.properties()) {
            int chance = property.nullable() ? random.nextInt(6) : 5;
            if (chance > 0) {
                row.put(property.name(), chance == 1 ? null : values.of(property.type()));
            }
        }
        return row;
    }

    private Row node(String type, Optional<String> id, Map<String, @Nullable Object> values) {
        return new Row.NodeRow(place(), RowOperation.UPSERT, type, id, Optional.empty(), values);
    }

    private Row edge(
            Schema schema, String type, Optional<String> id, List<Object> from, List<Object> to) {
        Map<String, @Nullable Object> row = values(schema.edge(type).orElseThrow());
        return new Row.EdgeRow(
                place(), RowOperation.UPSERT, type, id, from, to, Optional.empty(), row);
    }

    private SourceLocation place() {
        return new SourceLocation("ops", ++line);
    }

    /** The row with another value for a property. */
    private Row changed(TestGraph test, EntityKey key) {
        Schema schema = schema(test);
        return switch (key) {
            case EntityKey.NodeKey node -> {
                Map<String, @Nullable Object> row = new LinkedHashMap<>();
                EntityType type = schema.node(node.type()).orElseThrow();
                for (int i = 0; i < type.key().size(); i++) {
                    row.put(type.key().get(i).name(), node.key().get(i));
                }
                row.put(
                        switch (node.type()) {
                            case "Thing" -> "id";
                            case "Day" -> "json";
                            default -> "text";
                        },
                        "another");
                Optional<String> id =
                        type.key().isEmpty()
                                ? Optional.of(node.key().getFirst().toString())
                                : Optional.empty();
                yield new Row.NodeRow(
                        place(), RowOperation.MERGE, node.type(), id, Optional.empty(), row);
            }
            case EntityKey.EdgeKey edge -> {
                Map<String, @Nullable Object> row = new LinkedHashMap<>();
                EntityType type = schema.edge(edge.type()).orElseThrow();
                for (int i = 0; i < type.key().size(); i++) {
                    row.put(type.key().get(i).name(), edge.key().get(i));
                }
                Optional<String> id = Optional.empty();
                switch (edge.type()) {
                    case "Plain" -> row.put("id", 77L);
                    case "Keyed" -> row.put("note", "another");
                    default -> {
                        row.put("at", "2000-01-01T00:00:00Z");
                        id = Optional.of(edge.key().getFirst().toString());
                    }
                }
                yield new Row.EdgeRow(
                        place(),
                        RowOperation.MERGE,
                        edge.type(),
                        id,
                        edge.from(),
                        edge.to(),
                        Optional.empty(),
                        row);
            }
        };
    }

    private static Map<EntityKey, Map<Integer, Object>> state(Graph graph) {
        var state = new HashMap<EntityKey, Map<Integer, Object>>();
        try (GraphView view = graph.view(ViewAddress.MAIN)) {
            for (NodeType type : view.schema().nodes()) {
                view.nodes(type).forEach(node -> state.put(node.entity(), node.values()));
            }
            for (EdgeType type : view.schema().edges()) {
                view.edges(type).forEach(edge -> state.put(edge.entity(), edge.values()));
            }
        }
        return state;
    }

    private static byte[] export(Graph graph) {
        var out = new ByteArrayOutputStream();
        try (GraphView view = graph.view(ViewAddress.MAIN);
                var writer = new RowWriter(out, "export")) {
            assertThat(view.export(writer)).isPositive();
        }
        return out.toByteArray();
    }

    private static void load(Graph graph, byte[] export) {
        var in = new ByteArrayInputStream(export);
        var source = JsonLines.of(in, "export", OptionalLong.of(export.length));
        graph.load(TRUSTED, LoadRequest.of(Branch.MAIN, List.of(source), "ann")).orThrow();
    }

    private List<RowSource> throughTables(Graph graph, Manifest.Format format) throws IOException {
        var files = new HashMap<String, byte[]>();
        try (GraphView view = graph.view(ViewAddress.MAIN)) {
            new ExportWriter(format, files::put, _ -> {}, ResourceAccount.UNLIMITED)
                    .write(
                            new ExportWriter.Subject(
                                    "g",
                                    "id",
                                    0,
                                    "c",
                                    List.of(),
                                    List.of(),
                                    Manifest.Settings.NONE),
                            view.schema(),
                            view::each);
        }
        Path tables = folder.resolve(format.toString());
        for (var file : files.entrySet()) {
            Files.createDirectories(tables.resolve(file.getKey()).resolveSibling(""));
            Files.write(tables.resolve(file.getKey()), file.getValue());
        }
        return new ExportReader(Manifest.read(tables), file -> tables.resolve(file.name()))
                .sources();
    }
}
