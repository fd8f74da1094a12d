package dev.hedgerow.cli.imports;

import dev.hedgerow.api.AccessEndpoints;
import dev.hedgerow.api.HiddenProperties;
import dev.hedgerow.api.OfGraph;
import dev.hedgerow.api.WriteResult;
import dev.hedgerow.cli.session.GraphAddress;
import dev.hedgerow.cli.session.Session;
import dev.hedgerow.cli.session.UsageErrors;
import dev.hedgerow.cli.terminal.CellFormat;
import dev.hedgerow.cli.terminal.ProgressBar;
import dev.hedgerow.cli.terminal.TextFormat;
import dev.hedgerow.client.Export;
import dev.hedgerow.client.GraphClient;
import dev.hedgerow.files.MigrationLine;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.LabelRule;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.Schemas;
import dev.hedgerow.schema.Values;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Copies one commit of an open graph into a new graph with a schema. The first label of a node
 * becomes its type. It reads the commit twice, and holds the key of every node in memory.
 */
public final class GraphConversion {
    private static final JsonMapper JSON = new JsonMapper();
    private static final int STRIDE = 1_000;

    private final Session session;
    private final GraphClient source;
    private final String original;
    private final String commit;
    private final Schema open;
    private final List<LabelRule> rules;
    private final List<String> hidden;
    private final Map<String, ProposedType> nodes = new TreeMap<>();
    private final Map<List<String>, ProposedType> edges =
            new TreeMap<>(Comparator.comparing(List::toString));
    private final Set<List<String>> parallel = new HashSet<>();
    private final Map<UUID, End> ends = new HashMap<>();

    /** The data of the export's {@link MigrationLine}, which the first pass finds. */
    private final Map<String, Object> migrations = new HashMap<>();

    /** The type of a node and, from the second pass, its key. */
    private record End(String type, Object key) {}

    /**
     * The proposal, and the commit if the graph was created.
     *
     * @param notes what the schema does not express
     */
    record Converted(String schema, List<String> notes, Optional<WriteResult> written) {}

    public GraphConversion(Session session, GraphAddress address) {
        this.session = session;
        this.source = session.server().graph(address.graph());
        var found = source.schema(address.at());
        if (!found.open()) {
            throw UsageErrors.of(
                    "The graph %s already has a schema: change it with 'hedgerow schema apply'"
                            .formatted(found.graph()));
        }
        original = found.graph();
        commit = found.commit();
        open = Schemas.parse(found.graph(), found.text());
        rules = open.labelRules();
        this.hidden =
                session.server()
                        .call(AccessEndpoints.SHOW_HIDDEN_PROPERTIES, new OfGraph(original))
                        .properties();
    }

    /**
     * @param isPreview whether it only shows the proposal
     */
    public int run(String name, boolean isPreview) throws IOException {
        String text;
        Optional<WriteResult> written = Optional.empty();
        try (var bar = new ProgressBar(session.terminal(), session.environment().clock());
                var rows = new RowFile()) {
            text = Schemas.print(Schemas.parse(name + ".pg", propose(bar)));
            if (!isPreview) {
                write(Schemas.parse(name, text), rows, bar);
                session.server().graphs().create(name, text);
                hide(name, Schemas.parse(name, text));
                written = Optional.of(rows.fill(session, name, "convert " + commit, bar, () -> {}));
            }
        }
        return session.answer(
                new Converted(text, notes(), written),
                converted -> {
                    session.lines(converted.schema());
                    converted.notes().forEach(session::print);
                    session.print(
                            converted
                                    .written()
                                    .map(result ->
                                            "Created graph %s with %s"
                                                    .formatted(
                                                            name,
                                                            CellFormat.counts(result.counts())))
                                    .orElse("Nothing was written."));
                });
    }

    /** Hides the original's hidden properties in the copy too, before the copy has rows. */
    private void hide(String name, Schema typed) {
        List<String> marks =
                hidden.stream()
                        .filter(mark ->
                                Stream.<EntityType>concat(
                                                typed.nodes().stream(), typed.edges().stream())
                                        .anyMatch(type ->
                                                type.property(mark.substring(mark.indexOf('.') + 1))
                                                        .isPresent()))
                        .toList();
        if (!marks.isEmpty()) {
            var change =
                    new HiddenProperties.Change(
                            Optional.of(marks), Optional.empty(), Optional.empty());
            var _ =
                    session.server()
                            .call(
                                    AccessEndpoints.HIDE_PROPERTIES,
                                    new AccessEndpoints.HideRequest(name, change));
        }
    }

    private String propose(ProgressBar bar) {
        var last = new ArrayList<Object>();
        read(
                bar,
                node -> {
                    nodes.computeIfAbsent(
                                    node.type(),
                                    label -> new ProposedType(label, true, rules, hidden))
                            .add(node);
                    ends.put(node.id(), new End(node.type().intern(), ""));
                },
                (edge, ids) -> {
                    List<String> pair = pair(edge, ids);
                    edges.computeIfAbsent(
                                    pair, _ -> new ProposedType(edge.type(), false, rules, hidden))
                            .add(edge);
                    // an export has parallel relationships in a row
                    if (last.equals(List.of(edge.type(), ids))) {
                        parallel.add(pair);
                    }
                    last.clear();
                    last.addAll(List.of(edge.type(), ids));
                });
        if (nodes.isEmpty()) {
            throw UsageErrors.of(
                    "The graph has no nodes at commit %s, so there is no schema to propose"
                            .formatted(commit));
        }
        var text = new StringBuilder();
        nodes.forEach((label, type) ->
                text.append("node %s %s".formatted(Schemas.quoted(label), type.body())));
        edges.forEach((pair, type) ->
                text.append(
                        "edge %s: %s -> %s%s %s"
                                .formatted(
                                        Schemas.quoted(pair.get(1)),
                                        Schemas.quoted(pair.get(0)),
                                        Schemas.quoted(pair.get(2)),
                                        parallel.contains(pair) ? " @multi" : "",
                                        type.body())));
        return text.toString();
    }

    private List<String> notes() {
        List<ProposedType> all =
                Stream.concat(nodes.values().stream(), edges.values().stream()).toList();
        return Stream.concat(
                        all.stream().flatMap(ProposedType::misfits),
                        rules.stream()
                                .filter(rule -> all.stream().noneMatch(type -> type.keeps(rule)))
                                .map(rule ->
                                        "The %s %s is not in the schema"
                                                .formatted(rule.kind(), rule.name())))
                .toList();
    }

    private void write(Schema typed, RowFile rows, ProgressBar bar) {
        if (!migrations.isEmpty()) {
            rows.node(MigrationLine.TYPE, migrations);
        }
        var names = new HashMap<List<String>, String>();
        typed.edges()
                .forEach(type ->
                        names.put(
                                List.of(type.from().name(), type.declaredName(), type.to().name()),
                                type.name()));
        read(
                bar,
                node -> {
                    ProposedType type = Objects.requireNonNull(nodes.get(node.type()));
                    ends.put(node.id(), new End(end(node.id()).type(), type.key(node)));
                    rows.node(node.type(), type.data(node));
                },
                (edge, ids) -> {
                    List<String> pair = pair(edge, ids);
                    rows.edge(
                            Objects.requireNonNull(names.get(pair)),
                            end(ids.getFirst()).key(),
                            end(ids.getLast()).key(),
                            Objects.requireNonNull(edges.get(pair)).data(edge));
                });
    }

    private End end(UUID id) {
        return Objects.requireNonNull(ends.get(id));
    }

    private List<String> pair(OpenRow edge, List<UUID> ids) {
        return List.of(end(ids.getFirst()).type(), edge.type(), end(ids.getLast()).type());
    }

    /**
     * @param relationships also gets the ids of the ends
     */
    private void read(
            ProgressBar bar,
            Consumer<OpenRow> nodeRows,
            BiConsumer<OpenRow, List<UUID>> relationships) {
        try (Export export = source.export(Optional.of(commit))) {
            long count = 0;
            for (Optional<String> line = export.next(); line.isPresent(); line = export.next()) {
                JsonNode row = JSON.readTree(line.get());
                if (row.has("edge")) {
                    relationships.accept(
                            row(open.edges().getFirst(), row),
                            Stream.of("from", "to")
                                    .map(end -> UUID.fromString(row.get(end).asString()))
                                    .toList());
                } else if (row.path("type").asString("").equals(OpenRow.NODE)) {
                    nodeRows.accept(row(open.nodes().getFirst(), row));
                } else if (row.path("type").asString("").equals(MigrationLine.TYPE)) {
                    row.get("data").forEachEntry(migrations::put);
                }
                if (++count % STRIDE == 0) {
                    bar.show("reading", count, 0, TextFormat.count(count) + " rows");
                }
            }
        }
    }

    private static OpenRow row(EntityType type, JsonNode line) {
        Map<?, ?> data = JSON.treeToValue(line.get("data"), Map.class);
        var values = new HashMap<Integer, Object>();
        type.properties()
                .forEach(property ->
                        values.compute(
                                property.number(),
                                (_, _) ->
                                        switch (Values.typed(
                                                property, data.get(property.name()), "export")) {
                                            case Values.Typed typed -> typed.value();
                                            case Values.Refused refused ->
                                                    throw new IllegalStateException(
                                                            refused.violation().toString());
                                        }));
        return OpenRow.of(values);
    }
}
