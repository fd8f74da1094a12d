package dev.hedgerow.cypher;

import dev.hedgerow.cypher.value.Comparisons;
import org.jspecify.annotations.Nullable;

/**
 * An interval of values in the order of {@code ORDER BY}. Only {@link #ALL} contains null.
 *
 * @param lower null for no bound
 * @param upper null for no bound
 */
public record ValueRange(
        @Nullable Object lower,
        boolean includesLower,
        @Nullable Object upper,
        boolean includesUpper) {
    /** Every value, and null, which comes last. */
    public static final ValueRange ALL = new ValueRange(null, true, null, true);

    public static ValueRange point(Object value) {
        return new ValueRange(value, true, value, true);
    }

    public static ValueRange above(Object bound, boolean inclusive) {
        return new ValueRange(bound, inclusive, null, false);
    }

    public static ValueRange below(Object bound, boolean inclusive) {
        return new ValueRange(null, true, bound, inclusive);
    }

    /** The strings that start with a prefix, and perhaps other values. */
    public static ValueRange prefix(String prefix) {
        for (int end = prefix.length(); end > 0; end--) {
            // below the surrogates, the next UTF-16 unit is the next code point
            if (prefix.charAt(end - 1) < Character.MIN_SURROGATE - 1) {
                String next = prefix.substring(0, end - 1) + (char) (prefix.charAt(end - 1) + 1);
                return new ValueRange(prefix, true, next, false);
            }
        }
        return above(prefix, true);
    }

    /** The total order of all values, with null last. */
    public static int order(@Nullable Object left, @Nullable Object right) {
        return Comparisons.order(left, right);
    }

    /** The value of a range that was made by {@link #point}, or null. */
    @SuppressWarnings("ReferenceEquality")
    public @Nullable Object point() {
        return lower == upper && includesLower && includesUpper ? lower : null;
    }

    /** Whether a value comes before all values of the range. */
    public boolean startsAfter(@Nullable Object value) {
        return lower != null && order(value, lower) < (includesLower ? 0 : 1);
    }

    /** Whether a value comes after all values of the range. */
    public boolean endsBefore(@Nullable Object value) {
        return order(value, upper) > (includesUpper ? 0 : -1);
    }

    public boolean contains(@Nullable Object value) {
        return !startsAfter(value) && !endsBefore(value);
    }

    /** The intersection, which can be empty. */
    public ValueRange and(ValueRange other) {
        if (point() != null && other.contains(lower)) {
            return this;
        }
        if (other.point() != null && contains(other.lower)) {
            return other;
        }
        ValueRange from = lower == null || other.startsAfter(lower) ? other : this;
        ValueRange to = other.endsBefore(upper) ? other : this;
        return new ValueRange(from.lower, from.includesLower, to.upper, to.includesUpper);
    }
}
