package dev.hedgerow.operations.record;

import dev.hedgerow.kernel.OperationId;
import dev.hedgerow.operations.Operation;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Tuple;
import java.util.List;
import java.util.Optional;

/** Adds the indexes by tenant to a store of an earlier version, which has only the records. */
public final class TenantIndex {
    private static final int BATCH = 500;

    private final Store store;
    private boolean complete;

    public TenantIndex(Store store) {
        this.store = store;
    }

    /** Completes the indexes. Does nothing if they are complete. */
    public void complete() {
        if (complete) {
            return;
        }
        Optional<OperationId> last = Optional.empty();
        do {
            Optional<OperationId> after = last;
            last = store.transact(tx -> batch(tx, after));
        } while (last.isPresent());
        complete = true;
    }

    /** Adds the next operations. Returns the last one, or empty if there are no more. */
    private static Optional<OperationId> batch(Transaction tx, Optional<OperationId> after) {
        if (tx.get(Keys.tenantsIndexed()).isPresent()) {
            return Optional.empty();
        }
        List<Operation> operations = OperationQueries.oldest(tx, after, BATCH);
        for (Operation operation : operations) {
            IndexKeys.ofTenant(operation).forEach(tx::put);
        }
        if (operations.size() < BATCH) {
            tx.put(Keys.tenantsIndexed(), Tuple.of());
            return Optional.empty();
        }
        return Optional.of(operations.getLast().id());
    }
}
