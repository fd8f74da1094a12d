package dev.hedgerow.exports;

import dev.hedgerow.schema.EdgeType;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.Json;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.RowField;
import dev.hedgerow.schema.ValueType;
import dev.hedgerow.schema.ValueType.Scalar;
import dev.hedgerow.schema.Values;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * A column of a type's files. The names {@code id}, {@code src} and {@code dst} are those of
 * GraphFrames. They get underscores in front while a property has the name. An id is the value of
 * the key, the generated id, or a JSON array of a composite key.
 */
record Column(String name, ValueType type, RowField field) {
    /** The ids, then the other properties. */
    static List<Column> of(EntityType type) {
        return Stream.concat(ids(type).stream(), type.properties().stream().map(Column::property))
                .distinct()
                .toList();
    }

    static List<Column> ids(EntityType type) {
        if (type instanceof EdgeType edge) {
            var ids = new ArrayList<>(List.of(end(edge, "src", true), end(edge, "dst", false)));
            if (edge.isMulti()) {
                ids.add(new Column(unused("id", type), Scalar.STRING, new RowField.Key()));
            }
            return ids;
        }
        if (type.key().size() != 1) {
            return List.of(new Column(unused("id", type), Scalar.STRING, new RowField.Key()));
        }
        Property key = type.key().getFirst();
        return List.of(
                key.name().equals("id")
                        ? property(key)
                        : new Column(unused("id", type), key.type(), new RowField.OnlyKey()));
    }

    private static Column property(Property property) {
        return new Column(property.name(), property.type(), new RowField.Value(property));
    }

    private static Column end(EdgeType edge, String name, boolean outgoing) {
        List<Property> key = edge.end(outgoing).key();
        return key.size() == 1
                ? new Column(
                        unused(name, edge), key.getFirst().type(), new RowField.OnlyEnd(outgoing))
                : new Column(unused(name, edge), Scalar.STRING, new RowField.End(outgoing));
    }

    /** Spark and DuckDB ignore the case of names. */
    private static String unused(String name, EntityType type) {
        return type.properties().stream().anyMatch(each -> each.name().equalsIgnoreCase(name))
                ? unused("_" + name, type)
                : name;
    }

    /** Whether the store passes a list with the values of a key. */
    boolean isKeyList() {
        return field instanceof RowField.Key || field instanceof RowField.End;
    }

    /** Whether its values are mostly distinct: keys, ids, or the property maps of an open graph. */
    boolean seldomRepeats() {
        return field instanceof RowField.Key
                || field instanceof RowField.OnlyKey
                || type == Scalar.UUID
                || type instanceof ValueType.OpenMap;
    }

    /** A value as CSV has it: ISO 8601, base64, and JSON for what is nested. */
    static String text(Object value) {
        if (value instanceof String text) {
            return text;
        }
        if (value instanceof Json json) {
            return json.text();
        }
        Object plain = Values.toJson(value, false);
        return plain instanceof String text ? text : Manifest.JSON.writeValueAsString(plain);
    }
}
