package dev.hedgerow.store.storage;

import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Keeps RocksDB open while calls into it run. A call on a closed database would crash the process,
 * so the guard counts open cursors and running calls, and {@link #close} waits for them.
 */
final class NativeAccessGuard {
    /** The flag for a closed guard, above the bits of the counter. */
    private static final int CLOSED = 1 << 30;

    private final AtomicInteger inside = new AtomicInteger();
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition idle = lock.newCondition();
    private volatile @Nullable HedgerowException damage;

    /**
     * Registers a call. Fails with SHUTTING_DOWN after {@link #close}, and with CORRUPT after
     * {@link #damaged}.
     */
    void enter() {
        if (inside.incrementAndGet() > CLOSED) {
            leave();
            throw HedgerowException.of(
                    Failure.SHUTTING_DOWN,
                    "The store is closed because the server is stopping or restarting; try again when it is running");
        }
        var seen = damage;
        if (seen != null) {
            leave();
            throw HedgerowException.causedBy(
                    seen,
                    Failure.CORRUPT,
                    "The store rejects all requests, because stored data is damaged; restore it from a backup");
        }
    }

    void leave() {
        if (inside.decrementAndGet() == CLOSED) {
            lock.lock();
            try {
                idle.signalAll();
            } finally {
                lock.unlock();
            }
        }
    }

    /** Refuses all further calls, because more data can be damaged. */
    void damaged(HedgerowException how) {
        damage = how;
    }

    /** Waits for all running calls; false if it was closed before. */
    boolean close() {
        lock.lock();
        try {
            if (inside.getAndUpdate(count -> count | CLOSED) >= CLOSED) {
                return false;
            }
            while (inside.get() > CLOSED) {
                idle.awaitUninterruptibly();
            }
            return true;
        } finally {
            lock.unlock();
        }
    }
}
