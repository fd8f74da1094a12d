package dev.hedgerow.cypher.apoc;

import static dev.hedgerow.cypher.function.Arguments.list;
import static dev.hedgerow.cypher.function.Arguments.text;

import dev.hedgerow.cypher.NodeValue;
import dev.hedgerow.cypher.PathValue;
import dev.hedgerow.cypher.RelationshipValue;
import dev.hedgerow.cypher.procedure.Call;
import dev.hedgerow.cypher.value.Properties;
import dev.hedgerow.cypher.value.ValueFormat;
import dev.hedgerow.kernel.PointValue;
import dev.hedgerow.kernel.VectorValue;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Writes CSV (RFC 4180), JSON and GraphML in the layouts of APOC. */
final class ExportWriter {
    private static final Pattern NOT_XML =
            Pattern.compile("[\\x00-\\x08\\x0b\\x0c\\x0e-\\x1f\\ufffe\\uffff]");

    private final Call.Options options;
    private final Exports.Content content;
    private final TextBuffer out;

    ExportWriter(Call.Options options, Exports.Content content, TextBuffer out) {
        this.options = options;
        this.content = content;
        this.out = out;
    }

    /** An option that is one of some words, by default the first. */
    static String choice(Call.Options options, String name, String... words) {
        String given = options.get(String.class, name, words[0]);
        return Stream.of(words)
                .filter(given::equalsIgnoreCase)
                .findAny()
                .orElseThrow(() ->
                        options.call()
                                .failure(
                                        "'%s' must be one of %s.".formatted(name, List.of(words))));
    }

    void json(boolean isTable) {
        var json = new JsonOutput(out);
        List<Object> nodes = List.copyOf(content.nodes());
        List<Object> relationships = List.copyOf(content.relationships());
        List<?> all =
                isTable
                        ? content.rows()
                        : Stream.concat(nodes.stream(), relationships.stream()).toList();
        switch (isTable
                ? choice(options, "jsonFormat", "JSON_LINES", "ARRAY_JSON")
                : choice(options, "jsonFormat", "JSON_LINES", "ARRAY_JSON", "JSON")) {
            case "JSON_LINES" -> out.join(all, "\n", json::write);
            case "ARRAY_JSON" -> json.write(all);
            default -> json.write(new TreeMap<>(Map.of("nodes", nodes, "rels", relationships)));
        }
    }

    void csv(boolean isTable) {
        String delimiter = options.get(String.class, "delim", ",");
        if (delimiter.length() != 1) {
            throw options.call().failure("'delim' must be a single character.");
        }
        String quotes = choice(options, "quotes", "always", "ifNeeded", "none");
        Consumer<Stream<?>> line =
                fields ->
                        out.join(fields.toList(), delimiter, each -> field(each, delimiter, quotes))
                                .append('\n');
        if (isTable) {
            line.accept(content.columns().stream());
            content.rows().forEach(row -> line.accept(row.values().stream().map(this::plain)));
            return;
        }
        Set<String> ofNodes = keys(content.nodes()).keySet();
        Set<String> ofRelationships = keys(content.relationships()).keySet();
        line.accept(
                joined(
                        List.of("_id", "_labels"),
                        ofNodes,
                        List.of("_start", "_end", "_type"),
                        ofRelationships));
        for (NodeValue node : content.nodes()) {
            line.accept(
                    joined(
                            List.of(node.numericId(), labels(node)),
                            values(node, ofNodes),
                            Collections.nCopies(3 + ofRelationships.size(), null)));
        }
        for (RelationshipValue each : content.relationships()) {
            line.accept(
                    joined(
                            Collections.nCopies(2 + ofNodes.size(), null),
                            List.of(
                                    each.source().numericId(),
                                    each.target().numericId(),
                                    each.type()),
                            values(each, ofRelationships)));
        }
    }

    private static Stream<?> joined(Collection<?>... parts) {
        return Stream.of(parts).flatMap(Collection::stream);
    }

    private List<String> values(Object entity, Set<String> names) {
        return names.stream().map(name -> plain(Properties.get(entity, name))).toList();
    }

    private void field(@Nullable Object value, String delimiter, String quotes) {
        String text = Objects.toString(value, "");
        boolean isQuoted =
                quotes.equals("always")
                        ? value != null
                        : quotes.equals("ifNeeded")
                                && Stream.of(delimiter, "\"", "\n", "\r").anyMatch(text::contains);
        out.append(isQuoted ? '"' + text.replace("\"", "\"\"") + '"' : text);
    }

    /** Values with parts are JSON. */
    private String plain(@Nullable Object value) {
        return switch (value) {
            case null -> "";
            case List<?> _,
                    Map<?, ?> _,
                    NodeValue _,
                    RelationshipValue _,
                    PathValue _,
                    PointValue _,
                    VectorValue _ ->
                    JsonOutput.of(value, out.budget());
            default -> value instanceof Number ? ValueFormat.of(value) : TextBuffer.scalar(value);
        };
    }

    private String labels(NodeValue node) {
        if (node.labels().stream().anyMatch(label -> label.contains(":") || label.contains(";"))) {
            throw options.call()
                    .failure(
                            "Cannot export a label that contains ':' or ';' in this format. Use JSON or Cypher.");
        }
        return node.labels().stream()
                .sorted()
                .map(label -> ":" + label)
                .collect(Collectors.joining());
    }

    /**
     * The names of the properties of some entities, each with the attributes for its type in
     * GraphML.
     */
    private Map<String, String> keys(Collection<?> entities) {
        var types = new TreeMap<String, String>();
        for (Object entity : entities) {
            out.budget().step();
            Properties.all(entity)
                    .forEach((name, value) ->
                            types.merge(
                                    name,
                                    value instanceof List<?> list
                                            ? "string\" attr.list=\""
                                                    + type(list.isEmpty() ? "" : list.getFirst())
                                            : type(value),
                                    (one, other) -> one.equals(other) ? one : "string"));
        }
        return types;
    }

    private static String type(@Nullable Object value) {
        return switch (value) {
            case Long _ -> "long";
            case Double _ -> "double";
            case Boolean _ -> "boolean";
            case null, default -> "string";
        };
    }

    void graphMl() {
        out.append(
                "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<graphml xmlns=\"http://graphml.graphdrawing.org/xmlns\">\n");
        boolean showsLabels = declare("node", content.nodes(), "labels");
        boolean showsType = declare("edge", content.relationships(), "label");
        out.append("<graph id=\"G\" edgedefault=\"directed\">\n");
        for (NodeValue node : content.nodes()) {
            out.append(
                    "<node id=\"n%d\" labels=\"%s\">"
                            .formatted(node.numericId(), xml(labels(node))));
            data("node", showsLabels ? Map.of("labels", labels(node)) : Map.of(), node)
                    .append("</node>\n");
        }
        for (RelationshipValue each : content.relationships()) {
            out.append(
                    "<edge id=\"e%d\" source=\"n%d\" target=\"n%d\" label=\"%s\">"
                            .formatted(
                                    each.numericId(),
                                    each.source().numericId(),
                                    each.target().numericId(),
                                    xml(each.type())));
            data("edge", showsType ? Map.of("label", each.type()) : Map.of(), each)
                    .append("</edge>\n");
        }
        out.append("</graph>\n</graphml>\n");
    }

    /**
     * The ids of keys are unique in a document, also if nodes and edges have a property of one
     * name. Returns whether there is a key for the labels, which a property of its name prevents.
     */
    private boolean declare(String element, Collection<?> entities, String label) {
        boolean isTyped = options.get(Boolean.class, "useTypes", false);
        String key = "<key id=\"%s\" for=\"%s\" attr.name=\"%s\" attr.type=\"%s\"/>\n";
        Map<String, String> keys = keys(entities);
        if (!keys.containsKey(label)) {
            out.append(key.formatted(label, element, label, "string"));
        }
        keys.forEach((name, type) ->
                out.append(
                        key.formatted(
                                id(element, name), element, xml(name), isTyped ? type : "string")));
        return !keys.containsKey(label);
    }

    private String id(String element, String name) {
        return element + "." + xml(name);
    }

    private TextBuffer data(String element, Map<String, String> labels, Object entity) {
        labels.forEach((key, names) ->
                out.append("<data key=\"%s\">%s</data>".formatted(key, xml(names))));
        Properties.all(entity)
                .forEach((name, value) ->
                        out.append(
                                "<data key=\"%s\">%s</data>"
                                        .formatted(id(element, name), xml(plain(value)))));
        return out;
    }

    private String xml(String text) {
        if (NOT_XML.matcher(text).find()) {
            throw options.call()
                    .failure(
                            "Cannot export %s as XML: it contains a control character. Use another format."
                                    .formatted(ValueFormat.described(text)));
        }
        out.budget().admit(12L * text.length());
        return text.replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;")
                .replace("\"", "&quot;")
                .replace("\r", "&#13;");
    }
}
