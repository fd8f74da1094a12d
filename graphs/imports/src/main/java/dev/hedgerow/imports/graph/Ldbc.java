package dev.hedgerow.imports.graph;

import dev.hedgerow.files.Compression;
import dev.hedgerow.files.Csv;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * The CSV files of the LDBC Social Network Benchmark, in the layouts of its Hadoop generator:
 * {@code person_0_0.csv}, {@code person_knows_person_0_0.csv} and {@code
 * person_email_emailaddress_0_0.csv}. Fields are never quoted.
 */
public final class Ldbc {
    /**
     * The columns that the layout MergeForeign has in place of files of relationships: their types
     * and targets. A {@code <} reverses one.
     */
    private static final Map<String, String> REFERENCES =
            Map.ofEntries(
                    Map.entry("comment.creator", "hasCreator person"),
                    Map.entry("comment.place", "isLocatedIn place"),
                    Map.entry("comment.replyofpost", "replyOf post"),
                    Map.entry("comment.replyofcomment", "replyOf comment"),
                    Map.entry("forum.moderator", "hasModerator person"),
                    Map.entry("organisation.place", "isLocatedIn place"),
                    Map.entry("person.place", "isLocatedIn place"),
                    Map.entry("place.ispartof", "isPartOf place"),
                    Map.entry("post.creator", "hasCreator person"),
                    Map.entry("post.forum.id", "<containerOf forum"),
                    Map.entry("post.place", "isLocatedIn place"),
                    Map.entry("tag.hastype", "hasType tagclass"),
                    Map.entry("tagclass.issubclassof", "isSubclassOf tagclass"));

    private final GraphSink sink;
    private final List<String> words;
    private final List<String> header = new ArrayList<>();
    private final PropertyValues.Columns columns = new PropertyValues.Columns();

    private Ldbc(GraphFile file, GraphSink sink) {
        this.sink = sink;
        this.words =
                List.of(
                        Compression.plainName(file.name())
                                .replaceFirst("(_[0-9]+)*\\.csv$", "")
                                .split("_", -1));
    }

    public static void read(List<GraphFile> files, GraphSink sink) {
        sink.key("id");
        for (GraphFile file : files) {
            var table = new Ldbc(file, sink);
            file.lines(line -> table.observe(fields(line)));
            sink.begin(file)
                    .lines(line -> {
                        if (file.line() > 1) {
                            table.write(fields(line));
                        }
                    });
        }
    }

    private static List<String> fields(String line) {
        return List.of(line.split("\\|", Csv.MAX_COLUMNS));
    }

    private void observe(List<String> fields) {
        if (header.isEmpty()) {
            header.addAll(fields);
            return;
        }
        GraphFile.requireWidth(fields, header.size());
        columns.observe(fields);
    }

    private void write(List<String> fields) {
        if (words.size() == 1 && header.contains("id")) {
            node(fields);
            return;
        }
        int[] ends =
                IntStream.range(0, header.size())
                        .filter(i -> header.get(i).endsWith(".id"))
                        .toArray();
        if (words.size() != 3 || ends.length == 0) {
            throw new IllegalArgumentException(
                    "expected a file such as person_0_0.csv with the column 'id', or person_knows_person_0_0.csv with the column 'Person.id'");
        }
        String from = id(words.getFirst(), fields.get(ends[0]));
        int last = ends[Math.min(1, ends.length - 1)];
        Map<String, Object> properties =
                columns.properties(header, fields, i -> i != ends[0] && i != last);
        if (ends.length > 1) {
            sink.relationship(
                    from, type(words.get(1)), id(words.getLast(), fields.get(last)), properties);
        } else {
            properties.forEach((name, value) -> sink.attribute(from, name, List.of(value)));
        }
    }

    private void node(List<String> fields) {
        String table = words.getFirst();
        String id = id(table, fields.get(header.indexOf("id")));
        IntFunction<String> reference =
                i ->
                        REFERENCES.getOrDefault(
                                (table + "." + header.get(i)).toLowerCase(Locale.ROOT), "");
        String label =
                table.equals("tagclass")
                        ? "TagClass"
                        : table.substring(0, Math.min(1, table.length())).toUpperCase(Locale.ROOT)
                                + table.substring(Math.min(1, table.length()));
        sink.node(
                id,
                List.of(label),
                columns.properties(header, fields, i -> reference.apply(i).isEmpty()));
        for (int i = 0; i < fields.size(); i++) {
            String[] edge = reference.apply(i).split(" ", -1);
            if (edge.length > 1 && !fields.get(i).isEmpty()) {
                String other = id(edge[1], fields.get(i));
                boolean isReversed = edge[0].startsWith("<");
                sink.relationship(
                        isReversed ? other : id,
                        type(edge[0].replace("<", "")),
                        isReversed ? id : other,
                        Map.of());
            }
        }
    }

    private static String id(String table, String id) {
        return GraphSink.scoped(table.toLowerCase(Locale.ROOT), id);
    }

    /** As the benchmark's queries in Cypher write it. */
    private static String type(String camelCase) {
        return camelCase.replaceAll("(?<=[a-z])(?=[A-Z])", "_").toUpperCase(Locale.ROOT);
    }
}
