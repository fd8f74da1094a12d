package dev.hedgerow.files;

import dev.hedgerow.files.text.JsonTreeParser;
import dev.hedgerow.kernel.Violation;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Rows as JSON objects, in the form that load, mutate, export and feed share. */
public final class JsonRows {
    private static final int MAX_KEY_VALUES = 16;

    private JsonRows() {}

    /**
     * Converts a JSON object to a row, or to a {@link Row.BadRow} if it is invalid.
     *
     * @param sourceLocation the position of the object; {@code new SourceLocation("ops", 3)} for
     *     the third of a request
     * @param json the members, with raw values as {@link Row} describes them
     */
    public static Row read(
            SourceLocation sourceLocation, Map<String, ? extends @Nullable Object> json) {
        return new RowParser(sourceLocation, json, Map.of()).row();
    }

    /** Parses a line of text. */
    public static Row parse(SourceLocation sourceLocation, String line) {
        Row row = parse(sourceLocation, line, false);
        // the second parse finds the column: few lines are invalid
        return row instanceof Row.BadRow ? parse(sourceLocation, line, true) : row;
    }

    private static Row parse(SourceLocation sourceLocation, String line, boolean withColumns) {
        return switch (JsonTreeParser.parse(sourceLocation, line, withColumns)) {
            case JsonTreeParser.Refused(Violation violation) ->
                    new Row.BadRow(sourceLocation, violation);
            case JsonTreeParser.Parsed(var members, var columns) ->
                    new RowParser(sourceLocation, members, columns).row();
        };
    }

    /**
     * The JSON object of a node or relationship row, in the order {@code op, type} or {@code edge,
     * from, to, id, ifVersion, data}; values as the row has them.
     */
    public static Map<String, @Nullable Object> write(Row row) {
        var json = new LinkedHashMap<String, @Nullable Object>();
        switch (row) {
            case Row.NodeRow node -> {
                putOp(json, node.op());
                json.put("type", node.type());
                putRest(json, node.id(), node.ifVersion(), node.values());
            }
            case Row.EdgeRow edge -> {
                putOp(json, edge.op());
                json.put("edge", edge.type());
                json.put("from", key(edge.from()));
                json.put("to", key(edge.to()));
                putRest(json, edge.id(), edge.ifVersion(), edge.values());
            }
            case Row.BadRow bad -> throw new IllegalArgumentException(bad.violation().toString());
        }
        return json;
    }

    private static void putOp(Map<String, @Nullable Object> json, RowOperation rowOperation) {
        if (rowOperation != RowOperation.DEFAULT) {
            json.put("op", rowOperation.word());
        }
    }

    private static void putRest(
            Map<String, @Nullable Object> json,
            Optional<String> id,
            Optional<String> ifVersion,
            Map<String, @Nullable Object> values) {
        id.ifPresent(it -> json.put("id", it));
        ifVersion.ifPresent(it -> json.put("ifVersion", it));
        json.put("data", values);
    }

    private static Object key(List<Object> key) {
        return key.size() == 1 ? key.getFirst() : key;
    }

    /** Parses one object. The first error wins. */
    private static final class RowParser {
        private static final List<String> NODE_FIELDS =
                List.of("op", "type", "id", "ifVersion", "data");
        private static final List<String> EDGE_FIELDS =
                List.of("op", "edge", "from", "to", "id", "ifVersion", "data");

        private final SourceLocation sourceLocation;
        private final Map<String, ? extends @Nullable Object> json;
        private final Map<String, Integer> columns;

        RowParser(
                SourceLocation sourceLocation,
                Map<String, ? extends @Nullable Object> json,
                Map<String, Integer> columns) {
            this.sourceLocation = sourceLocation;
            this.json = json;
            this.columns = columns;
        }

        Row row() {
            try {
                return json.containsKey("edge") ? edge() : node();
            } catch (Refusal refusal) {
                return new Row.BadRow(sourceLocation, refusal.violation);
            }
        }

        private Row node() throws Refusal {
            if (!json.containsKey("type")) {
                throw refuse(
                        "",
                        "the row is neither a node nor a relationship",
                        "add \"type\" or \"edge\"");
            }
            checkFields(NODE_FIELDS);
            return new Row.NodeRow(
                    sourceLocation, op(), name("type"), word("id"), word("ifVersion"), data());
        }

        private Row edge() throws Refusal {
            checkFields(EDGE_FIELDS);
            return new Row.EdgeRow(
                    sourceLocation,
                    op(),
                    name("edge"),
                    word("id"),
                    key("from"),
                    key("to"),
                    word("ifVersion"),
                    data());
        }

        private void checkFields(List<String> known) throws Refusal {
            for (var field : json.keySet()) {
                if (!known.contains(field)) {
                    throw refuse(
                            field,
                            "unknown field '" + field + "'",
                            "the fields are "
                                    + String.join(", ", known)
                                    + "; properties belong in \"data\"");
                }
            }
        }

        private RowOperation op() throws Refusal {
            var value = json.get("op");
            if (value == null) {
                return RowOperation.DEFAULT;
            }
            var op =
                    value instanceof String word
                            ? RowOperation.parse(word)
                            : Optional.<RowOperation>empty();
            if (op.isEmpty()) {
                throw refuse(
                        "op", "unknown op " + show(value), "use one of " + RowOperation.words());
            }
            return op.get();
        }

        private String name(String field) throws Refusal {
            if (json.get(field) instanceof String name && !name.isEmpty()) {
                return name;
            }
            throw refuse(field, field + " must be a type name, got " + show(json.get(field)), "");
        }

        private Optional<String> text(String field) throws Refusal {
            return switch (json.get(field)) {
                case null -> Optional.empty();
                case String text -> Optional.of(text);
                case Object other ->
                        throw refuse(field, field + " must be a string, got " + show(other), "");
            };
        }

        /** A text. Other products write it as a whole number too. */
        private Optional<String> word(String field) throws Refusal {
            return json.get(field) instanceof Long number
                    ? Optional.of(number.toString())
                    : text(field);
        }

        private List<Object> key(String field) throws Refusal {
            var value = json.get(field);
            if (!(value instanceof List<?> list)) {
                return List.of(scalar(field, value));
            }
            if (list.isEmpty() || list.size() > MAX_KEY_VALUES) {
                throw refuse(
                        field,
                        field + " has " + list.size() + " values",
                        "a key must have 1 to " + MAX_KEY_VALUES + " values");
            }
            var key = new ArrayList<Object>();
            for (var part : list) {
                key.add(scalar(field, part));
            }
            return key;
        }

        private Object scalar(String field, @Nullable Object value) throws Refusal {
            if (value == null || value instanceof List<?> || value instanceof Map<?, ?>) {
                var found = json.containsKey(field) ? show(value) : "missing";
                throw refuse(
                        field,
                        field + " is " + found,
                        "it must be a node key: a value, or an array for a composite key");
            }
            return value;
        }

        private Map<String, @Nullable Object> data() throws Refusal {
            var data = json.get("data");
            if (data == null && !json.containsKey("data")) {
                return Map.of();
            }
            if (!(data instanceof Map<?, ?> map)) {
                throw refuse("data", "data must be an object of properties, got " + show(data), "");
            }
            var values = LinkedHashMap.<String, @Nullable Object>newLinkedHashMap(map.size());
            map.forEach((name, value) -> values.put(String.valueOf(name), value));
            return values;
        }

        private static String show(@Nullable Object value) {
            return switch (value) {
                case null -> "null";
                case String text ->
                        "\"" + (text.length() > 40 ? text.substring(0, 40) + "…" : text) + "\"";
                case List<?> _ -> "an array";
                case Map<?, ?> _ -> "an object";
                case Object other -> other.toString();
            };
        }

        private Refusal refuse(String field, String problem, String fix) {
            var column = columns.get(field);
            var where = column == null ? sourceLocation.toString() : sourceLocation.column(column);
            return new Refusal(new Violation(where, problem, fix));
        }
    }

    /** Ends the parsing of one object. */
    private static final class Refusal extends Exception {
        private static final long serialVersionUID = 1;

        private final transient Violation violation;

        Refusal(Violation violation) {
            super(null, null, false, false);
            this.violation = violation;
        }
    }
}
