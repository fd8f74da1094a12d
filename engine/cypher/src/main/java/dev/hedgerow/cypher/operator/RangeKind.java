package dev.hedgerow.cypher.operator;

import dev.hedgerow.cypher.ValueRange;
import org.jspecify.annotations.Nullable;

/** How a value confines a property. */
public enum RangeKind {
    EQUAL("="),
    /** The value is a list, and the property equals one of its elements. */
    IN("IN"),
    PREFIX("STARTS WITH"),
    BELOW("<"),
    AT_MOST("<="),
    ABOVE(">"),
    AT_LEAST(">=");

    private final String symbol;

    RangeKind(String symbol) {
        this.symbol = symbol;
    }

    /**
     * The range for a value, or for one element if the kind is {@link #IN}.
     *
     * @return null if no property satisfies the predicate
     */
    public @Nullable ValueRange range(@Nullable Object value) {
        if (value == null) {
            return null;
        }
        return switch (this) {
            case EQUAL, IN -> ValueRange.point(value);
            case PREFIX -> value instanceof String text ? ValueRange.prefix(text) : null;
            case BELOW, AT_MOST -> ValueRange.below(value, this == AT_MOST);
            case ABOVE, AT_LEAST -> ValueRange.above(value, this == AT_LEAST);
        };
    }

    @Override
    public String toString() {
        return symbol;
    }
}
