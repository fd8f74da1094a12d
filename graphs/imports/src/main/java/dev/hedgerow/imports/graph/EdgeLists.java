package dev.hedgerow.imports.graph;

import dev.hedgerow.files.JsonTree;
import dev.hedgerow.schema.TextValues;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Edge lists as SNAP, KONECT and NetworkX write them: two ids, and then a weight and further
 * values, or a dictionary of Python.
 */
public final class EdgeLists {
    private static final Pattern ANY_SEPARATOR = Pattern.compile("[ \\t,]+");
    private static final Pattern TABS = Pattern.compile("\\t[ \\t]*+");
    private static final Pattern ONLY_NUMBERS = Pattern.compile("[-+.eE0-9 \\t]*+");
    private static final Pattern NUMBER =
            Pattern.compile("(?i)[-+]?+(?:[0-9.]++(?:e[-+]?+[0-9]++)?+|inf|nan)");
    private static final String ADVICE =
            ". If names have spaces, separate the fields with tabs, or name the separator (--separator)";
    private static final Pattern PYTHON =
            Pattern.compile("'((?:[^'\"\\\\]|\\\\\\\\)*+)'|\\b(True|False|None)\\b");
    private static final int FIELDS_MAX = 16;

    private final GraphSink sink;
    private final GraphFile file;
    private Optional<Pattern> separator;
    private boolean isBipartite;
    private int width;

    private EdgeLists(GraphSink sink, GraphFile file) {
        this.sink = sink;
        this.file = file;
        this.separator = file.separator().map(each -> Pattern.compile("" + each, Pattern.LITERAL));
    }

    public static void read(List<GraphFile> files, GraphSink sink) {
        sink.key("id");
        sink.imply(id -> {
            int scope = id.indexOf('\0');
            String text = id.substring(scope + 1);
            return Optional.of(
                    new GraphSink.Implied(
                            id.substring(0, scope),
                            Map.of(
                                    "id",
                                    TextValues.guessed(text) instanceof Long number
                                            ? number
                                            : text)));
        });
        files.forEach(file -> sink.begin(file).lines(new EdgeLists(sink, file)::line));
    }

    private void line(String text) {
        if (text.startsWith("#") || text.startsWith("%")) {
            // KONECT numbers both sides of a bipartite graph from 1
            isBipartite |= text.startsWith("% bip");
            return;
        }
        int dictionary = text.indexOf('{');
        List<String> fields = fields(text, dictionary);
        width = width == 0 ? Math.clamp(fields.size(), 2, FIELDS_MAX) : width;
        check(fields);
        Map<String, @Nullable Object> properties =
                dictionary < 0 ? new HashMap<>() : dictionary(text.substring(dictionary));
        for (int i = 2; i < fields.size(); i++) {
            properties.put(
                    i == 2 ? "weight" : "column_" + (i + 1), TextValues.guessed(fields.get(i)));
        }
        sink.relationship(
                GraphSink.scoped(isBipartite ? "Left" : GraphSink.NODE, fields.get(0)),
                GraphSink.EDGE,
                GraphSink.scoped(isBipartite ? "Right" : GraphSink.NODE, fields.get(1)),
                properties);
    }

    private List<String> fields(String line, int dictionary) {
        String text = (dictionary < 0 ? line : line.substring(0, dictionary)).strip();
        // KONECT mixes tabs and spaces between its numbers
        if (separator.isEmpty() && text.contains("\t") && !ONLY_NUMBERS.matcher(text).matches()) {
            separator = Optional.of(TABS);
        }
        List<String> fields =
                Stream.of(separator.orElse(ANY_SEPARATOR).split(text, FIELDS_MAX + 1))
                        .map(String::strip)
                        .toList();
        return dictionary >= 0 && fields.getLast().isEmpty()
                ? fields.subList(0, fields.size() - 1)
                : fields;
    }

    /** A name that was split at its spaces shows as a further field, or as a word for a weight. */
    private void check(List<String> fields) {
        if (fields.size() != width) {
            throw new IllegalArgumentException(
                    "expected %d fields, got %d%s"
                            .formatted(width, fields.size(), separator.isEmpty() ? ADVICE : ""));
        }
        if (fields.get(0).isEmpty() || fields.get(1).isEmpty()) {
            throw new IllegalArgumentException("expected two ids, got an empty field");
        }
        if (width > 2 && !NUMBER.matcher(fields.get(2)).matches()) {
            if (separator.isEmpty()) {
                throw new IllegalArgumentException(
                        "the third field, '%.40s', is not a numeric weight%s"
                                .formatted(fields.get(2), ADVICE));
            }
            sink.note(
                    "The third field of %s becomes 'weight', but is not always a number. To name the fields, use --columns."
                            .formatted(file.name()));
        }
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
