package dev.hedgerow.database.host;

import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.ForwardingStore;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.TransactionOptions;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The store as a crashing process sees it. The process ends at one of its writes: before the
 * commit, or between the commit and the response. After that, none of its calls reaches the store.
 */
final class CrashingStore extends ForwardingStore {
    private final AtomicInteger left = new AtomicInteger(Integer.MAX_VALUE);
    private volatile boolean afterCommit;

    CrashingStore(Store store) {
        super(store);
    }

    /** Ends the process at the write after this many others. */
    void dieAt(int write, boolean after) {
        afterCommit = after;
        left.set(write);
    }

    boolean isDead() {
        return left.get() < 0;
    }

    private static HedgerowException dead() {
        return HedgerowException.of(Failure.SHUTTING_DOWN, "The process is dead");
    }

    @Override
    public <T extends @Nullable Object> Outcome<T> transact(
            TransactionOptions options, Function<Transaction, T> function) {
        Outcome<T> outcome =
                super.transact(
                        options,
                        tx -> {
                            T value = function.apply(tx);
                            if (isDead() || (left.get() == 0 && !afterCommit)) {
                                left.set(-1);
                                throw dead();
                            }
                            return value;
                        });
        if (left.getAndUpdate(n -> n < 0 ? n : n - 1) <= 0) {
            throw dead();
        }
        return outcome;
    }

    /** A dead process closes nothing. */
    @Override
    public void close() {}
}
