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
}
