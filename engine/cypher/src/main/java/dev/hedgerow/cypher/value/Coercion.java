package dev.hedgerow.cypher.value;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Converts a value, or the elements of a list, for a typed property.
 *
 * @param type of the property, in the schema language
 * @param conversion returns what it cannot convert unchanged
 */
public record Coercion(String type, UnaryOperator<Object> conversion) {
    /** Rounds the fractions in a value to floats, which is how queries read {@code Json} values. */
    public static final Coercion JSON = new Coercion("Json", Coercion::rounded);

    private static Object rounded(Object value) {
        if (value instanceof Map<?, ?> map) {
            var copy = new LinkedHashMap<Object, @Nullable Object>();
            map.forEach((name, each) -> copy.put(name, JSON.apply(each)));
            return copy;
        }
        return value instanceof BigDecimal number && number.scale() != 0
                ? number.doubleValue()
                : value;
    }

    @SuppressWarnings("ReferenceEquality")
    public @Nullable Object apply(@Nullable Object value) {
        Object result =
                value == null || (value instanceof List && !type.startsWith("Vector"))
                        ? value
                        : conversion.apply(value);
        if (!(result instanceof List<?> list)) {
            return result;
        }
        // Most lists have nothing to convert, and a packed one would grow by a copy.
        List<@Nullable Object> copy = null;
        for (int i = 0; i < list.size(); i++) {
            Object element = list.get(i);
            Object converted = apply(element);
            if (converted != element) {
                copy = copy == null ? new ArrayList<@Nullable Object>(list) : copy;
                copy.set(i, converted);
            }
        }
        return copy == null ? list : copy;
    }

    /**
     * Compares only the type, because ORDER BY finds its column by the structure of an expression.
     */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Coercion coercion && type.equals(coercion.type);
    }

    @Override
    public int hashCode() {
        return type.hashCode();
    }
}
