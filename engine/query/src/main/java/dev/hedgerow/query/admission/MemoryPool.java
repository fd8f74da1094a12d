package dev.hedgerow.query.admission;

import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;

/**
 * The working memory of all queries and imports. One owner can take half of it. The last eighth is
 * only for owners that hold little, so that two greedy tokens still leave room for small queries.
 */
final class MemoryPool {
    private static final int RESERVE_SHARE = 8;
    private static final int SMALL_SHARE = 16;

    private final long total;
    private final ReentrantLock lock = new ReentrantLock();
    private final Map<String, Long> held = new HashMap<>();
    private long used;
    private volatile LongSupplier cap = () -> 0;

    MemoryPool(long total) {
        this.total = total;
    }

    /** The most bytes of one owner. */
    long share() {
        long most = cap.getAsLong();
        return most == 0 ? total / 2 : Math.min(most, total / 2);
    }

    void cap(LongSupplier bytes) {
        cap = bytes;
    }

    /**
     * @throws HedgerowException OVERLOADED
     */
    void take(String owner, long bytes) {
        lock.lock();
        try {
            long own = held.getOrDefault(owner, 0L) + bytes;
            if (own > share()) {
                throw overloaded("of this token", share());
            }
            if (used + bytes
                    > (own <= total / SMALL_SHARE ? total : total - total / RESERVE_SHARE)) {
                throw overloaded("of the server", total);
            }
            held.put(owner, own);
            used += bytes;
        } finally {
            lock.unlock();
        }
    }

    private static HedgerowException overloaded(String whose, long max) {
        return HedgerowException.of(
                Failure.OVERLOADED,
                "Other queries, imports and projections hold the %,d MiB of working memory %s: try again when they have ended, or cancel them"
                        .formatted(max >> 20, whose),
                Map.of("memoryMax", max));
    }

    void give(String owner, long bytes) {
        lock.lock();
        try {
            held.computeIfPresent(owner, (_, own) -> own == bytes ? null : own - bytes);
            used -= bytes;
        } finally {
            lock.unlock();
        }
    }

    long used() {
        lock.lock();
        try {
            return used;
        } finally {
            lock.unlock();
        }
    }
}
