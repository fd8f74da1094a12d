package dev.hedgerow.imports.graph;

import dev.hedgerow.files.JsonTree;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Edge lists as SNAP, KONECT and NetworkX write them: two ids, and then a weight and further
 * values, or a dictionary of Python.
 */
public final class EdgeLists {
    private static final Pattern SEPARATOR = Pattern.compile("[ \\t,]+");
    private static final Pattern PYTHON =
            Pattern.compile("'((?:[^'\"\\\\]|\\\\\\\\)*+)'|\\b(True|False|None)\\b");
    private static final int FIELDS_MAX = 16;

    private final GraphSink sink;
    private boolean isBipartite;
    private int width;

    private EdgeLists(GraphSink sink) {
        this.sink = sink;
    }

    public static void read(List<GraphFile> files, GraphSink sink) {
        sink.imply(id -> {
            int scope = id.indexOf('\0');
            String text = id.substring(scope + 1);
            return Optional.of(
                    new GraphSink.Implied(
                            id.substring(0, scope),
                            Map.of(
                                    "id",
                                    PropertyValues.guessed(text) instanceof Long number
                                            ? number
                                            : text)));
        });
        files.forEach(file -> sink.begin(file).lines(new EdgeLists(sink)::line));
    }

    private void line(String text) {
        if (text.startsWith("#") || text.startsWith("%")) {
            // KONECT numbers both sides of a bipartite graph from 1
            isBipartite |= text.startsWith("% bip");
            return;
        }
        int dictionary = text.indexOf('{');
        List<String> fields =
                List.of(
                        SEPARATOR.split(
                                (dictionary < 0 ? text : text.substring(0, dictionary)).strip(),
                                FIELDS_MAX + 1));
        width = width == 0 ? Math.clamp(fields.size(), 2, FIELDS_MAX) : width;
        GraphFile.requireWidth(fields, width);
        Map<String, @Nullable Object> properties =
                dictionary < 0 ? new HashMap<>() : dictionary(text.substring(dictionary));
        for (int i = 2; i < fields.size(); i++) {
            properties.put(
                    i == 2 ? "weight" : "column_" + (i + 1), PropertyValues.guessed(fields.get(i)));
        }
        sink.relationship(
                GraphSink.scoped(isBipartite ? "Left" : GraphSink.NODE, fields.get(0)),
                GraphSink.EDGE,
                GraphSink.scoped(isBipartite ? "Right" : GraphSink.NODE, fields.get(1)),
                properties);
    }

    private static Map<String, @Nullable Object> dictionary(String python) {
        String json =
                PYTHON.matcher(python)
                        .replaceAll(found ->
                                Matcher.quoteReplacement(
                                        found.group(1) != null
                                                ? '"' + found.group(1) + '"'
                                                : found.group()
                                                        .replace("None", "null")
                                                        .toLowerCase(Locale.ROOT)));
        Object parsed =
                JsonTree.parse(json)
                        .map(JsonTree::root)
                        .orElseThrow(() ->
                                new IllegalArgumentException(
                                        "the dictionary cannot be read: write the graph as GML or node-link JSON"));
        return new Members(Map.of("dictionary", parsed)).object("dictionary").without();
    }
}
