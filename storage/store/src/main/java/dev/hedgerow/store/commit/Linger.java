package dev.hedgerow.store.commit;

import dev.hedgerow.kernel.Clock;
import java.time.Duration;
import java.util.Collection;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Delays an entry for clients that are about to submit their next transaction. It ends when as many
 * transactions wait as were recently in progress, or when no more arrive.
 */
final class Linger {
    /** With fewer clients, a shared entry saves less than the delay costs. */
    private static final int CLIENTS_MIN = 4;

    private static final Duration STEP = Duration.ofMillis(1);

    private final Collection<?> queue;
    private final Clock clock;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition arrived = lock.newCondition();

    /** The length of the queue at which the wait ends; 0 without a wait. */
    private volatile int awaited;

    private int clients;

    Linger(Collection<?> queue, Clock clock) {
        this.queue = queue;
        this.clock = clock;
    }

    /**
     * Counts the clients, just before those of an entry get their verdicts. The estimate falls
     * slowly.
     */
    void count(int inEntry) {
        clients = Math.max(inEntry + queue.size(), clients - Math.ceilDiv(clients, 8));
    }

    /**
     * Waits for one step. Returns whether there are more transactions for an entry with this
     * number.
     */
    boolean awaitMore(int inEntry) {
        if (clients < CLIENTS_MIN || inEntry >= clients) {
            return false;
        }
        lock.lock();
        try {
            awaited = clients - inEntry;
            if (queue.size() < awaited) {
                clock.await(lock, arrived, STEP);
            }
            return !queue.isEmpty();
        } finally {
            awaited = 0;
            lock.unlock();
        }
    }

    /** Called by any thread that has added to the queue. */
    void signal() {
        int length = awaited;
        if (length > 0 && queue.size() >= length) {
            lock.lock();
            try {
                arrived.signal();
            } finally {
                lock.unlock();
            }
        }
    }
}
