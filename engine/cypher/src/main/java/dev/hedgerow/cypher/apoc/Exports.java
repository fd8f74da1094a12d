package dev.hedgerow.cypher.apoc;

import static dev.hedgerow.cypher.function.Arguments.text;

import dev.hedgerow.cypher.GraphData;
import dev.hedgerow.cypher.NodeValue;
import dev.hedgerow.cypher.PathValue;
import dev.hedgerow.cypher.RelationshipValue;
import dev.hedgerow.cypher.ValueSizes;
import dev.hedgerow.cypher.ast.Keywords;
import dev.hedgerow.cypher.function.NestedQuery;
import dev.hedgerow.cypher.procedure.Call;
import dev.hedgerow.cypher.procedure.Procedure;
import dev.hedgerow.cypher.value.MapValue;
import dev.hedgerow.cypher.value.Properties;
import dev.hedgerow.kernel.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import org.jspecify.annotations.Nullable;

/**
 * {@code apoc.export} with {@code stream: true}: the text is one value of the result, within the
 * memory of the query. No procedure writes a file.
 */
final class Exports {
    private static final String COUNTS =
            "source: STRING, format: STRING, nodes: INTEGER, relationships: INTEGER, properties: INTEGER, time: INTEGER, rows: INTEGER, batchSize: INTEGER, ";
    private static final String STREAM = "stream";

    private Exports() {}

    /** Each has its own option. */
    enum Format {
        CSV("delim", "quotes"),
        JSON("jsonFormat"),
        GRAPHML("useTypes"),
        CYPHER("format", "streamStatements");

        private final String options;

        Format(String... options) {
            this.options = String.join(" ", options);
        }

        String word() {
            return Keywords.lower(name());
        }
    }

    /** What is exported: entities, or else the rows of a query. */
    record Content(
            SequencedSet<NodeValue> nodes,
            SequencedSet<RelationshipValue> relationships,
            List<String> columns,
            List<MapValue> rows) {
        Content() {
            this(
                    new LinkedHashSet<>(),
                    new LinkedHashSet<>(),
                    new ArrayList<>(),
                    new ArrayList<>());
        }

        long properties() {
            return nodes().stream().mapToLong(each -> each.properties().size()).sum()
                    + relationships().stream().mapToLong(each -> each.properties().size()).sum()
                    + rows().stream()
                            .flatMap(row -> row.values().stream())
                            .filter(each ->
                                    !(each instanceof NodeValue
                                            || each instanceof RelationshipValue
                                            || each instanceof PathValue))
                            .count();
        }

        /**
         * Adds the entities in a value, and the ends of its relationships if it must be a graph.
         */
        void add(Call call, @Nullable Object value, boolean withEnds) {
            call.reserve(64);
            switch (value) {
                case NodeValue node -> nodes.add(node);
                case RelationshipValue each -> {
                    relationships.add(each);
                    if (withEnds) {
                        nodes.addAll(List.of(each.source(), each.target()));
                    }
                }
                case PathValue path ->
                        add(call, List.of(path.nodes(), path.relationships()), withEnds);
                case Map<?, ?> map -> add(call, map.values(), withEnds);
                case Collection<?> values -> values.forEach(each -> add(call, each, withEnds));
                case null, default -> {}
            }
        }
    }

    static List<Procedure> all() {
        var all = new ArrayList<Procedure>();
        for (Format format : Format.values()) {
            all.add(procedure(format, "all(", "the graph", 0));
            all.add(
                    procedure(
                            format,
                            "query(statement: STRING, ",
                            "the result of a query with `params`",
                            1));
            all.add(
                    procedure(
                            format,
                            "data(nodes: LIST, rels: LIST, ",
                            "some nodes and relationships",
                            2));
        }
        return all;
    }

    /**
     * @param file the index of that argument, which tells the three sources apart
     */
    private static Procedure procedure(Format format, String begin, String what, int file) {
        String columns =
                format == Format.CYPHER
                        ? "batches: INTEGER, " + COUNTS + "cypherStatements: STRING"
                        : COUNTS + "batches: INTEGER, done: BOOLEAN, data: STRING";
        return Procedure.reading(
                "apoc.export.%s.%sfile: STRING, config: MAP) YIELD file: STRING, %s"
                        .formatted(format.word(), begin, columns),
                "Returns %s as one string. It needs the file null and `stream: true`. Options: `%s`."
                        .formatted(what, format.options.replace(" ", "`, `")),
                call -> export(call, format, file));
    }

    private static void export(Call call, Format format, int file) {
        Call.Options options =
                call.options(
                        file + 1,
                        (STREAM + (file == 1 ? " params " : " ") + format.options).split(" ", -1));
        if (call.value(file) != null
                || !(options.get(Boolean.class, STREAM, false)
                        || options.get(Boolean.class, "streamStatements", false))) {
            throw call.failure(
                    "Exporting to a file is not supported. Pass null and {stream: true}, or use 'hedgerow export'.");
        }
        Clock clock = call.execution().context().clock();
        long begun = clock.nanos();
        boolean isTable = file == 1 && (format == Format.CSV || format == Format.JSON);
        Content content = content(options, file, isTable);
        var out = new TextBuffer(call.budget());
        var writer = new ExportWriter(options, content, out);
        switch (format) {
            case CSV -> writer.csv(isTable);
            case JSON -> writer.json(isTable);
            case GRAPHML -> writer.graphMl();
            case CYPHER -> new ScriptWriter(options, content, out).write(file == 0);
        }
        long nodes = content.nodes().size();
        long relationships = content.relationships().size();
        long properties = content.properties();
        String source =
                isTable
                        ? "statement: cols(%d)".formatted(content.columns().size())
                        : "%s: nodes(%d), rels(%d)"
                                .formatted(
                                        List.of("database", "statement", "data").get(file),
                                        nodes,
                                        relationships);
        var row =
                new ArrayList<@Nullable Object>(
                        List.of(
                                source,
                                format.word(),
                                nodes,
                                relationships,
                                properties,
                                Duration.ofNanos(clock.nanos() - begun).toMillis(),
                                isTable ? content.rows().size() : nodes + relationships,
                                -1L));
        row.addAll(
                format == Format.CYPHER ? 0 : row.size(),
                format == Format.CYPHER ? List.of(1L) : List.of(1L, true));
        row.addFirst(null);
        row.add(out.toString());
        call.emit(row.toArray());
    }

    private static Content content(Call.Options options, int file, boolean isTable) {
        Call call = options.call();
        GraphData graph = call.graph();
        var content = new Content();
        switch (file) {
            case 0 -> {
                call.read(graph.nodes(_ -> true).scan())
                        .forEach(each -> content.add(call, new NodeValue(graph, each), false));
                call.read(graph.relationships(_ -> true).scan())
                        .forEach(each ->
                                content.add(call, new RelationshipValue(graph, each), false));
            }
            case 1 -> {
                var text =
                        new NestedQuery.Text(
                                call.get(String.class, 0),
                                Properties.all(options.get(Map.class, "params", Map.of())),
                                false);
                try (var query =
                        call.execution()
                                .context()
                                .statement()
                                .queries()
                                .open(call.execution().context(), text, null)) {
                    content.columns().addAll(query.columns());
                    query.forEach(row -> {
                        content.add(call, row, !isTable);
                        if (isTable) {
                            call.reserve(ValueSizes.of(row));
                            content.rows().add(row);
                        }
                    });
                }
            }
            default -> content.add(call, List.of(call.list(0), call.list(1)), false);
        }
        return content;
    }
}
