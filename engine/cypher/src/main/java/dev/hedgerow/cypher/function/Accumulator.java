package dev.hedgerow.cypher.function;

import org.jspecify.annotations.Nullable;

/** Computes an aggregate for one group of rows. */
public interface Accumulator {
    /** Adds the value of a row; never null. */
    void add(Object value);

    default void add(long value) {
        add((Object) value);
    }

    default void add(double value) {
        add((Object) value);
    }

    @Nullable Object result();

    /**
     * What another accumulator of the same aggregate can {@link #add(Object)} in place of the
     * values of this one; null if there were none. Only for {@link Accumulators#isDecomposable}
     * aggregates.
     */
    default @Nullable Object partial() {
        return result();
    }
}
