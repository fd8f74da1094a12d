package dev.hedgerow.imports.graph;

import dev.hedgerow.files.GraphMl;
import dev.hedgerow.files.JsonObjects;
import dev.hedgerow.imports.format.FileFormat;
import dev.hedgerow.imports.format.GraphColumn;
import dev.hedgerow.schema.TextValues;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The output of {@code apoc.export.json}, {@code csv} and {@code graphml}. */
public final class ApocFiles {
    private ApocFiles() {}

    /** In lines, in one array, or in the arrays {@code nodes} and {@code rels}. */
    public static void json(List<GraphFile> files, GraphSink sink) {
        for (GraphFile file : files) {
            String head = FileFormat.head(file.path());
            sink.begin(file)
                    .rows(
                            bytes ->
                                    head.matches("(?s)[^{]*\\[.*")
                                            ? JsonObjects.ofArray(
                                                    bytes, file.name(), OptionalLong.empty())
                                            : head.matches("(?s)[^{]*\\{\\s*\"nodes\".*")
                                                    ? JsonObjects.ofMembers(
                                                            bytes,
                                                            file.name(),
                                                            Set.of("nodes", "rels"))
                                                    : JsonObjects.of(
                                                            bytes,
                                                            file.name(),
                                                            OptionalLong.empty()),
                            row -> entity(new Members(row.values()), sink));
        }
    }

    private static void entity(Members entity, GraphSink sink) {
        switch (entity.text("type")) {
            case "node" ->
                    sink.node(
                            entity.id("id"),
                            entity.texts("labels"),
                            entity.object("properties").values());
            case "relationship" ->
                    sink.relationship(
                            entity.object("start").id("id"),
                            entity.text("label"),
                            entity.object("end").id("id"),
                            entity.object("properties").values());
            default ->
                    throw new IllegalArgumentException(
                            "the field 'type' must be 'node' or 'relationship'");
        }
    }

    /**
     * The columns are {@code _id}, {@code _labels}, those of nodes, {@code _start}, {@code _end},
     * {@code _type}, and those of relationships.
     */
    public static void csv(List<GraphFile> files, GraphSink sink) {
        sink.note("CSV has no types: each column's type is inferred from its values.");
        for (GraphFile file : files) {
            String rest = FileFormat.head(file.path()).replaceFirst("(?s)^[^_]*_\\w+\"?", "");
            char separator = rest.isEmpty() ? ',' : rest.charAt(0);
            var header = new ArrayList<@Nullable String>();
            var columns = new PropertyValues.Columns();
            file.records(
                    separator,
                    fields -> {
                        if (header.isEmpty()) {
                            header.addAll(fields);
                        } else {
                            columns.observe(fields);
                        }
                    });
            int start = header.contains("_start") ? header.lastIndexOf("_start") : header.size();
            if (start < header.size()
                    && header.subList(start, header.size()).indexOf("_type") != 2) {
                throw file.invalid(1, "expected the columns _start, _end and _type");
            }
            sink.begin(file)
                    .records(
                            separator,
                            fields -> {
                                if (file.line() == 1) {
                                    return;
                                }
                                if (start > 0 && !text(fields, 0).isEmpty()) {
                                    sink.node(
                                            text(fields, 0),
                                            labels(text(fields, 1), ":"),
                                            columns.properties(
                                                    header, fields, i -> i > 1 && i < start));
                                } else {
                                    sink.relationship(
                                            text(fields, start),
                                            text(fields, start + 2),
                                            text(fields, start + 1),
                                            columns.properties(header, fields, i -> i > start + 2));
                                }
                            });
        }
    }

    private static String text(List<@Nullable String> fields, int index) {
        return index < fields.size() ? Objects.toString(fields.get(index), "") : "";
    }

    private static List<String> labels(String text, String separator) {
        return Stream.of(text.split(separator, -1)).filter(each -> !each.isEmpty()).toList();
    }

    public static void graphMl(List<GraphFile> files, GraphSink sink) {
        for (GraphFile file : files) {
            sink.begin(file)
                    .rows(
                            bytes -> GraphMl.of(bytes, file.name(), OptionalLong.empty()),
                            row -> {
                                var element = new Members(row.values());
                                var properties = new HashMap<String, @Nullable Object>();
                                row.values()
                                        .forEach((header, value) -> {
                                            GraphColumn column = GraphColumn.parse(header);
                                            if (column.role() == GraphColumn.Role.PROPERTY
                                                    && value instanceof String text) {
                                                properties.put(column.name(), value(column, text));
                                            }
                                        });
                                String label = element.text("~label");
                                if (row.values().containsKey("~from")) {
                                    sink.relationship(
                                            element.id("~from"),
                                            label,
                                            element.id("~to"),
                                            properties);
                                } else {
                                    sink.node(
                                            element.id("~id"),
                                            label.startsWith(";") ? labels(label, ";") : List.of(),
                                            properties);
                                }
                            });
        }
    }

    private static @Nullable Object value(GraphColumn column, String text) {
        if (column.type().matches("double|float") && text.matches("NaN|-?Infinity")) {
            return Double.valueOf(text);
        }
        return column.type().equals("json") || text.startsWith("{\"crs\"")
                ? TextValues.guessed(text)
                : column.value(text);
    }
}
