package dev.hedgerow.columns;

import static dev.hedgerow.graph.CommitPolicy.TRUSTED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.columns.table.GraphTables;
import dev.hedgerow.columns.table.TablePatch;
import dev.hedgerow.files.JsonLines;
import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.graph.GraphView;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.graph.Graphs.CreateGraph;
import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.graph.storage.TypeRowCodec;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.simulationruntime.MemoryDisk;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Stores;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A commit encodes a typed row from the columns, which must therefore have exactly what is stored.
 */
class TypedRowsTest {
    private static final String SCHEMA =
            """
            node A {
              id: I64 @key  n: I64?  t: Bool?  small: I32?  u32: U32?  u64: U64?  f32: F32?  f64: F64?
              exact: Decimal(30, 4)?  s: String?  long: String?  day: Date?  at: DateTime?  uuid: Uuid?
              json: Json?  blob: Blob?  kind: enum(a, b)?  v: Vector(2)?  u64s: [U64]?  f32s: [F32]?
              ats: [DateTime]?  jsons: [Json]?  cleared: I64? @default(7)  %s
            }
            """;
    private static final String ROWS =
            """
            {"type": "A", "data": {"id": 1, "t": false, "small": -2147483648, "u32": 4294967295,\
             "u64": 18446744073709551615, "f32": 0.1, "f64": 1e-320, "exact": "12345678901234567890.1200",\
             "s": "é\\u0000😀", "long": "%s", "day": "0001-01-01", "at": "9999-12-31T23:59:59.999999Z",\
             "uuid": "ffffffff-0000-4000-8000-000000000001", "json": {"a": [1.10, 1e40, 0.12345678901234567890123, null]},\
             "blob": "base64:AP8A", "kind": "b", "v": [0.1, -0.0], "u64s": [1, 18446744073709551615], "f32s": [0.1],\
             "ats": ["1969-12-31T23:59:59.999999Z"], "jsons": [{"a": 0.12345678901234567890123}], "cleared": null}}
            {"type": "A", "data": {"id": 2, "u64": 1, "f32s": [], "s": ""}}
            """
                    .formatted("x".repeat(5_000));

    private final Environment environment = Environment.system();
    private final Store store =
            Stores.open(new MemoryDisk(environment.clock()).attach(), environment);

    @TempDir private Path files;

    @AfterEach
    void close() {
        store.close();
    }

    private OpenStore create(String schema, GraphVersions versions) {
        return new OpenStore(
                store,
                new Graphs(store, environment)
                        .create(new CreateGraph("default", "g", schema, "g.pg", "ann")),
                versions,
                environment);
    }

    /** The encoded values of each row, without the property {@code n}. */
    private static List<String> stored(OpenStore typed) {
        var rows = new ArrayList<String>();
        try (GraphView view = typed.graph().view(ViewAddress.MAIN)) {
            NodeType type = view.schema().node("A").orElseThrow();
            view.nodes(type)
                    .forEach(node -> {
                        var values = new HashMap<>(node.values());
                        values.remove(type.property("n").orElseThrow().number());
                        rows.add(HexFormat.of().formatHex(new TypeRowCodec(type).encode(values)));
                    });
        }
        return rows;
    }

    @ParameterizedTest
    @ValueSource(longs = {16 << 20, 2_000})
    void valuesOfAllTypesSurviveTheUpdateOfAnotherProperty(long memory) {
        OpenStore typed =
                create(SCHEMA.formatted(""), new GraphVersions(environment, memory, files));
        var input = new ByteArrayInputStream(ROWS.getBytes(StandardCharsets.UTF_8));
        var _ =
                typed.graph()
                        .load(
                                TRUSTED,
                                LoadRequest.of(
                                        "main",
                                        List.of(
                                                JsonLines.of(
                                                        input, "g.jsonl", OptionalLong.empty())),
                                        "ann"))
                        .orThrow();

        long n = 0;
        for (String added : List.of("", "later: F32 @default(0.1)", "later: F32 @default(0.2)")) {
            if (!added.isEmpty()) {
                typed.migrateTo("main", SCHEMA.formatted(added));
            }
            List<String> before = stored(typed);
            var _ = typed.run("main", "MATCH (a:A) SET a.n = " + ++n);

            assertThat(stored(typed)).hasSize(2).isEqualTo(before);
            assertThat(typed.run("main", "MATCH (a:A) RETURN DISTINCT a.n"))
                    .containsExactly(List.of(n));
        }
    }

    /** The statement is not charged for them. */
    @Test
    void nullsOfNewRowsAreNotBuffered() {
        OpenStore typed =
                create(
                        "node A { id: I64 @key  n: I64?  s: String?  v: [I64]? }",
                        new GraphVersions(environment.clock(), 16 << 20));
        var _ =
                typed.run(
                        "main",
                        "UNWIND range(1, 2100) AS i CREATE (:A {id: i, n: CASE i WHEN 5 THEN 1 END})");
        var patch =
                new TablePatch(((GraphTables) typed.version("main").tables()).nodes().getFirst());
        int row = patch.add(new TablePatch.Added(EntityKey.NodeKey.of("A", 0L), -1, -1));

        assertThat(patch.put(row, 1, null)).isZero();
        assertThat(patch.isPatched(row, 1)).isFalse();
        assertThat(
                        typed.run(
                                "main",
                                "MATCH (a:A) RETURN count(a), count(a.n), count(a.s), count(a.v)"))
                .containsExactly(List.of(2100L, 1L, 0L, 0L));
    }
}
