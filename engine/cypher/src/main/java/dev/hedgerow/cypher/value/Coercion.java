package dev.hedgerow.cypher.value;

import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Converts a value, or the elements of a list, for a typed property.
 *
 * @param type of the property, in the schema language
 * @param conversion returns what it cannot convert unchanged
 */
public record Coercion(String type, UnaryOperator<Object> conversion) {
    public @Nullable Object apply(@Nullable Object value) {
        Object result = value == null ? null : conversion.apply(value);
        // A list can have become a vector.
        return result instanceof List<?> list
                ? list.stream().<@Nullable Object>map(this::apply).toList()
                : result;
    }

    /** By its type, because ORDER BY finds its column by the structure of an expression. */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Coercion coercion && type.equals(coercion.type);
    }

    @Override
    public int hashCode() {
        return type.hashCode();
    }
}
