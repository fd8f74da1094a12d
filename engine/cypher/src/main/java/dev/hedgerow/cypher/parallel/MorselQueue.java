package dev.hedgerow.cypher.parallel;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.hedgerow.cypher.execution.Batch;
import dev.hedgerow.kernel.Clock;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * The morsels that have been cut from a scan and not consumed yet, each with the batches that have
 * been computed for it. One consumer adds morsels and takes batches in their order; any thread can
 * claim a morsel. Thread-safe.
 */
final class MorselQueue {
    /** A morsel's producer pauses when its batches have so many bytes. */
    static final long BUFFERED_BYTES = 512 << 10;

    /** After so long, a waiting thread checks its deadline and cancellation. */
    private static final Duration WAIT = Duration.ofMillis(20);

    private final Clock clock;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();

    @GuardedBy("lock")
    private final Deque<Morsel> morsels = new ArrayDeque<>();

    /** Counts changes, so that a thread which looked without the lock misses none. */
    private final AtomicLong version = new AtomicLong();

    /** Some entities of the scan. Its state is guarded by the lock of the queue. */
    static final class Morsel {
        final long[] entities;
        private final Deque<Buffered> batches = new ArrayDeque<>();
        private long bytes;
        private boolean isClaimed;
        private boolean isComplete;
        private @Nullable RuntimeException failure;

        Morsel(long[] entities) {
            this.entities = entities;
        }
    }

    private record Buffered(Batch batch, long bytes) {}

    MorselQueue(Clock clock) {
        this.clock = clock;
    }

    @GuardedBy("lock")
    private void signalChange() {
        version.incrementAndGet();
        changed.signalAll();
    }

    long version() {
        return version.get();
    }

    /** Waits for a short time, unless something has changed since a version. */
    boolean await(long seen) {
        lock.lock();
        try {
            return version.get() != seen || clock.await(lock, changed, WAIT);
        } finally {
            lock.unlock();
        }
    }

    /** Wakes the threads that wait. */
    void wake() {
        lock.lock();
        try {
            signalChange();
        } finally {
            lock.unlock();
        }
    }

    int size() {
        lock.lock();
        try {
            return morsels.size();
        } finally {
            lock.unlock();
        }
    }

    void add(long[] entities) {
        lock.lock();
        try {
            morsels.add(new Morsel(entities));
            signalChange();
        } finally {
            lock.unlock();
        }
    }

    /** The first morsel that no thread works on, or null. */
    @Nullable Morsel claim() {
        lock.lock();
        try {
            for (Morsel each : morsels) {
                if (!each.isClaimed) {
                    each.isClaimed = true;
                    return each;
                }
            }
            return null;
        } finally {
            lock.unlock();
        }
    }

    boolean isFull(Morsel morsel) {
        lock.lock();
        try {
            return morsel.bytes >= BUFFERED_BYTES;
        } finally {
            lock.unlock();
        }
    }

    void put(Morsel morsel, Batch batch, long bytes) {
        lock.lock();
        try {
            morsel.batches.add(new Buffered(batch, bytes));
            morsel.bytes += bytes;
            signalChange();
        } finally {
            lock.unlock();
        }
    }

    /**
     * @param failure is thrown when the consumer has read the morsel's batches, as it would be
     *     without threads
     */
    void complete(Morsel morsel, @Nullable RuntimeException failure) {
        lock.lock();
        try {
            morsel.isComplete = true;
            morsel.failure = failure;
            signalChange();
        } finally {
            lock.unlock();
        }
    }

    /** Whether the consumer reads a morsel's batches next. */
    boolean isFirst(Morsel morsel) {
        lock.lock();
        try {
            return morsels.peek() == morsel && morsel.batches.isEmpty();
        } finally {
            lock.unlock();
        }
    }

    /** The next batch in the order of the scan, or null if it is not there yet. */
    @Nullable Batch poll() {
        lock.lock();
        try {
            for (Morsel first = morsels.peek(); first != null; first = morsels.peek()) {
                Buffered next = first.batches.poll();
                if (next != null) {
                    first.bytes -= next.bytes();
                    if (first.bytes + next.bytes() >= BUFFERED_BYTES) {
                        wake();
                    }
                    return next.batch();
                }
                if (first.failure != null) {
                    throw first.failure;
                }
                if (!first.isComplete) {
                    break;
                }
                morsels.remove();
            }
            return null;
        } finally {
            lock.unlock();
        }
    }
}
