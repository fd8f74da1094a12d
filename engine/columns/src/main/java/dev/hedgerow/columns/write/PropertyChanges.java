package dev.hedgerow.columns.write;

import dev.hedgerow.columns.read.RawValues;
import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.DurationValue;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.SpellingSuggester;
import dev.hedgerow.kernel.Violation;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.ValueType;
import dev.hedgerow.schema.Values;
import java.time.temporal.Temporal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Converts the properties that a statement sets into values of the graph. */
final class PropertyChanges {
    private PropertyChanges() {}

    /** The values of a new entity by the numbers of their properties, with defaults. */
    static Map<Integer, Object> created(EntityType type, Map<String, Object> properties) {
        requireKnown(type, properties);
        var values = new LinkedHashMap<Integer, Object>();
        for (Property property : type.properties()) {
            Object value = properties.get(property.name());
            if (value != null) {
                values.put(property.number(), typed(type.name(), property, value));
            } else {
                property.defaultValue().ifPresent(each -> values.put(property.number(), each));
            }
        }
        return values;
    }

    /** The values of an entity after assignments. Unchanged properties keep their exact values. */
    static Map<Integer, Object> assigned(
            PendingEntity old, Map<String, @Nullable Object> assigned) {
        requireKnown(old.type(), assigned);
        var values = new LinkedHashMap<Integer, Object>();
        for (Property property : old.type().properties()) {
            Object after = assigned.get(property.name());
            if (!assigned.containsKey(property.name())
                    || Objects.equals(after, old.properties().get(property.name()))) {
                Object kept = old.values().get(property.number());
                if (kept != null) {
                    values.put(property.number(), kept);
                }
                continue;
            }
            if (old.type().key().contains(property)) {
                throw CypherError.UNSUPPORTED.of(
                        "The property '%s' is part of the key of %s and cannot change. Create a new one."
                                .formatted(property.name(), old.key()));
            }
            if (after != null) {
                values.put(property.number(), typed(old.key().toString(), property, after));
            }
        }
        return values;
    }

    private static void requireKnown(
            EntityType type, Map<String, ? extends @Nullable Object> properties) {
        for (String name : properties.keySet()) {
            if (type.property(name).isEmpty()) {
                List<String> names = type.properties().stream().map(Property::name).toList();
                throw CypherError.UNKNOWN_NAME.of(
                        unknown(
                                "%s has no property '%s'".formatted(type.name(), name),
                                name,
                                names));
            }
        }
    }

    /** The message for a name that the schema lacks. */
    static String unknown(String problem, String name, List<String> known) {
        String fix = SpellingSuggester.fix(name, known);
        return problem
                + (fix.isEmpty() ? "" : " (" + fix + ")")
                + ". To add it, use 'hedgerow schema apply'.";
    }

    private static Object typed(String place, Property property, Object value) {
        boolean time = value instanceof Temporal || value instanceof DurationValue;
        if (time && property.type() == ValueType.Scalar.STRING) {
            throw refused(
                    place,
                    "%s: %s is not a string (%s)"
                            .formatted(property.name(), value, property.type()),
                    "convert it with toString()");
        }
        return switch (Values.typed(property, RawValues.of(property.type(), value), place)) {
            case Values.Typed(Object found) when found != null -> found;
            case Values.Typed _ -> throw new IllegalStateException("no value for " + value);
            case Values.Refused(Violation violation) -> throw refused(violation);
        };
    }

    static HedgerowException refused(String place, String problem, String fix) {
        return refused(new Violation(place, problem, fix));
    }

    private static HedgerowException refused(Violation violation) {
        return HedgerowException.refused(
                Failure.ROWS_INVALID, "Nothing was written: " + violation, List.of(violation));
    }
}
