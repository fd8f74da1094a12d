package dev.hedgerow.cypher.execution;

import org.jspecify.annotations.Nullable;

/**
 * A physical operator in the iterator model (Graefe, "Volcano", TKDE 1994), which returns a batch
 * of rows per call. It belongs to one execution and one thread.
 */
public abstract class Operator {
    /**
     * Starts from the beginning; called before the first {@link #next()} and for each repetition.
     */
    public abstract void open();

    /** The next rows, at least one; null at the end. */
    public abstract @Nullable Batch next();
}
