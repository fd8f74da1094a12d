package dev.hedgerow.server.runtime;

import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.ForwardingStore;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.TransactionOptions;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The store of a server that starts. Its cluster can lose the leader meanwhile. Until the server
 * has started, calls wait for the next leader, because a failure would end the process.
 */
final class StartupStore extends ForwardingStore {
    private static final Logger LOG = System.getLogger(StartupStore.class.getName());

    private volatile boolean hasStarted;

    StartupStore(Store store) {
        super(store);
    }

    /** From now on, calls fail as usual, and the callers decide whether they try again. */
    void endStartup() {
        hasStarted = true;
    }

    @Override
    public <T extends @Nullable Object> Outcome<T> transact(
            TransactionOptions options, Function<Transaction, T> function) {
        if (hasStarted) {
            return super.transact(options, function);
        }
        // long enough to learn from the next leader whether a transaction was committed
        var patient = options.withTimeout(TransactionOptions.TIMEOUT_MAX);
        return awaitLeader(() -> super.transact(patient, function));
    }

    @Override
    public Snapshot snapshot() {
        return awaitLeader(super::snapshot);
    }

    /** Repeats a call that has done nothing because there was no leader. */
    private <T> T awaitLeader(Supplier<T> call) {
        while (true) {
            try {
                return call.get();
            } catch (HedgerowException e) {
                if (hasStarted || e.failure() != Failure.NOT_READY) {
                    throw e;
                }
                LOG.log(Level.WARNING, "This server cannot start yet: {0}", e.getMessage());
            }
        }
    }
}
