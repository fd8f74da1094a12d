package dev.hedgerow.operations;

import dev.hedgerow.kernel.OperationId;
import dev.hedgerow.store.Transaction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The steps of one operation, as its worker sees them. The name of a step is unique in its
 * operation. A step that an earlier run has recorded does not run again, and its result is
 * returned. Results are records, strings, numbers or lists of them, stored as JSON.
 *
 * <p>Every step first checks whether the operation must stop, and then fails with CANCELLED,
 * DEADLINE_EXCEEDED, SHUTTING_DOWN, or with STALE_EPOCH if another worker has taken over.
 * Operations must not catch these failures.
 */
public interface Steps {
    OperationId id();

    /** Grows with each claim. Changes outside the store must use it as a fencing token. */
    long epoch();

    /** The number of the attempt, from 1. It grows after a failed attempt. */
    int attempt();

    Origin origin();

    /**
     * Runs the step and records its result. After a crash in between it runs again, so it must be
     * idempotent.
     */
    <T> T run(String name, Class<T> type, Supplier<T> body);

    /** {@link #run} without a result. */
    void run(String name, Runnable body);

    /**
     * Runs the step and records it in one store transaction: exactly once. The transaction can call
     * the body several times before it commits.
     */
    <T> T commit(String name, Class<T> type, Function<Transaction, T> body);

    /** {@link #commit} without a result. */
    void commit(String name, Consumer<Transaction> body);

    /** Receives the progress of the current step. */
    Progress progress();

    /** Sets the result of the operation, which it keeps if it then fails. The last call wins. */
    void output(Object output);
}
