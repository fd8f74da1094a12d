package dev.hedgerow.graph;

import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.store.Transaction;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * What must hold in the transaction of each commit that a thread makes on a graph. It is a scoped
 * value, so that no path to a commit can leave it out.
 *
 * @param check an exception from it prevents the commit
 */
public record CommitCondition(GraphId graph, Consumer<Transaction> check) {
    private static final ScopedValue<CommitCondition> CURRENT = ScopedValue.newInstance();

    /** Runs writes on this thread. */
    public <T> T during(Supplier<T> writes) {
        return ScopedValue.where(CURRENT, this).call(writes::get);
    }

    /** For the writer of log entries. */
    public static void require(Transaction tx, Predicate<GraphId> isWritten) {
        if (CURRENT.isBound() && isWritten.test(CURRENT.get().graph)) {
            CURRENT.get().check.accept(tx);
        }
    }
}
