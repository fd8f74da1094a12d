package dev.hedgerow.graph;

import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.store.Transaction;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * A condition that the transaction of each commit checks, while a thread writes to a graph. The
 * condition is a scoped value, so that no path to a commit can omit it.
 *
 * @param check throws to prevent the commit
 */
public record CommitCondition(GraphId graph, Consumer<Transaction> check) {
    private static final ScopedValue<CommitCondition> CURRENT = ScopedValue.newInstance();

    /** Runs writes on this thread under the condition. */
    public <T> T during(Supplier<T> writes) {
        return ScopedValue.where(CURRENT, this).call(writes::get);
    }

    /** Checks the thread's condition, if any. The writer of log entries calls this. */
    public static void require(Transaction tx, Predicate<GraphId> isWritten) {
        if (CURRENT.isBound() && isWritten.test(CURRENT.get().graph)) {
            CURRENT.get().check.accept(tx);
        }
    }
}
