package dev.hedgerow.graph.storage;

import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.store.Transaction;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * What must hold in the transaction of each commit that a thread makes on a graph. It is a scoped
 * value, so that no path to a commit can leave it out.
 */
public record CommitCondition(GraphId graph, Consumer<Transaction> check) {
    private static final ScopedValue<CommitCondition> CURRENT = ScopedValue.newInstance();

    public <T> T during(Supplier<T> writes) {
        return ScopedValue.where(CURRENT, this).call(writes::get);
    }

    static void require(Transaction tx, BranchKeys space) {
        if (CURRENT.isBound() && space.isOf(CURRENT.get().graph)) {
            CURRENT.get().check.accept(tx);
        }
    }
}
