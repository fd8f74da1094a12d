package dev.hedgerow.graph;

import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.store.Transaction;
import java.util.ArrayList;
import java.util.List;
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
    private static final ScopedValue<List<CommitCondition>> CURRENT = ScopedValue.newInstance();

    /** Runs writes on this thread under the condition, and under those that hold already. */
    public <T> T during(Supplier<T> writes) {
        List<CommitCondition> all = new ArrayList<>(CURRENT.orElse(List.of()));
        all.add(this);
        return ScopedValue.where(CURRENT, all).call(writes::get);
    }

    /** Checks the thread's conditions. The writer of log entries calls this. */
    public static void require(Transaction tx, Predicate<GraphId> isWritten) {
        for (CommitCondition condition : CURRENT.orElse(List.of())) {
            if (isWritten.test(condition.graph)) {
                condition.check.accept(tx);
            }
        }
    }
}
