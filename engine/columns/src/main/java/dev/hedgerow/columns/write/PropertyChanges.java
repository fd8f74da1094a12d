package dev.hedgerow.columns.write;

import dev.hedgerow.columns.read.RawValues;
import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.kernel.DurationValue;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.SchemaAdvice;
import dev.hedgerow.kernel.SpellingSuggester;
import dev.hedgerow.kernel.Violation;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.ValueType;
import dev.hedgerow.schema.Values;
import java.time.temporal.Temporal;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Converts the properties that a statement sets into values of the graph. */
final class PropertyChanges {
    private PropertyChanges() {}

    /** The values of a new entity in the order of its properties, with defaults. */
    static @Nullable Object[] created(EntityType type, Map<String, Object> properties) {
        List<Property> all = type.properties();
        @Nullable Object[] values = new Object[all.size()];
        properties.forEach((name, value) -> values[column(type, name, value)] = value);
        for (int i = 0; i < values.length; i++) {
            Object value = values[i];
            values[i] =
                    value == null
                            ? all.get(i).defaultValue().orElse(null)
                            : typed(type::name, type, all.get(i), value);
        }
        return values;
    }

    /** The value of a property after it was assigned another one than it has. */
    static @Nullable Object assigned(
            EntityType type,
            Property property,
            @Nullable Object value,
            Supplier<EntityKey> entity) {
        if (type.key().contains(property)) {
            throw CypherError.UNSUPPORTED.of(
                    "The property '%s' is part of the key of %s and cannot change. Create a new node or relationship instead."
                            .formatted(property.name(), entity.get()));
        }
        return value == null ? null : typed(() -> entity.get().toString(), type, property, value);
    }

    /** The place of a property among those of its type. The value is only for the error. */
    static int column(EntityType type, String name, @Nullable Object value) {
        List<Property> all = type.properties();
        for (int i = 0; i < all.size(); i++) {
            if (all.get(i).name().equals(name)) {
                return i;
            }
        }
        throw unknown(
                "%s has no property '%s'".formatted(type.name(), name),
                name,
                all.stream().map(Property::name).toList(),
                SchemaAdvice.addProperty(type.name(), name, SchemaAdvice.typeOf(value)));
    }

    /** The error for a name that the schema lacks. */
    static HedgerowException unknown(
            String problem, String name, List<String> known, SchemaAdvice advice) {
        String fix = SpellingSuggester.fix(name, known);
        return advice.addedTo(
                CypherError.UNKNOWN_NAME.of(
                        problem + (fix.isEmpty() ? "" : " (" + fix + ")") + "."));
    }

    private static Object typed(
            Supplier<String> place, EntityType type, Property property, Object value) {
        boolean time = value instanceof Temporal || value instanceof DurationValue;
        if (time && property.type() == ValueType.Scalar.STRING) {
            throw refused(
                    place.get(),
                    "%s: %s is not a string (%s)"
                            .formatted(property.name(), value, property.type()),
                    "convert it with toString()");
        }
        return switch (Values.typed(type, property, RawValues.of(property.type(), value), "")) {
            case Values.Typed(Object found) when found != null -> found;
            case Values.Typed _ -> throw new IllegalStateException("no value for " + value);
            case Values.Refused(Violation violation) -> throw refused(violation.at(place.get()));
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
