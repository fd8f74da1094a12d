package dev.hedgerow.cypher.parallel;

import dev.hedgerow.cypher.execution.Batch;
import dev.hedgerow.kernel.Clock;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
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

    private <T extends @Nullable Object> T read(Supplier<T> action) {
        lock.lock();
        try {
            return action.get();
        } finally {
            lock.unlock();
        }
    }

    private void change(Runnable action) {
        lock.lock();
        try {
            action.run();
            version.incrementAndGet();
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    long version() {
        return version.get();
    }

    /** Waits for a short time, unless something has changed since a version. */
    boolean await(long seen) {
        return read(() -> version.get() != seen || clock.await(lock, changed, WAIT));
    }

    /** Wakes the threads that wait. */
    void wake() {
        change(() -> {});
    }

    int size() {
        return read(morsels::size);
    }

    void add(long[] entities) {
        change(() -> morsels.add(new Morsel(entities)));
    }

    /** The first morsel that no thread works on, or null. */
    @Nullable Morsel claim() {
        return this.<@Nullable Morsel>read(() -> {
            for (Morsel each : morsels) {
                if (!each.isClaimed) {
                    each.isClaimed = true;
                    return each;
                }
            }
            return null;
        });
    }

    boolean isFull(Morsel morsel) {
        return read(() -> morsel.bytes >= BUFFERED_BYTES);
    }

    void put(Morsel morsel, Batch batch, long bytes) {
        change(() -> {
            morsel.batches.add(new Buffered(batch, bytes));
            morsel.bytes += bytes;
        });
    }

    /**
     * @param failure is thrown when the consumer has read the morsel's batches, as it would be
     *     without threads
     */
    void complete(Morsel morsel, @Nullable RuntimeException failure) {
        change(() -> {
            morsel.isComplete = true;
            morsel.failure = failure;
        });
    }

    /** Whether the consumer reads a morsel's batches next. */
    boolean isFirst(Morsel morsel) {
        return read(() -> morsels.peek() == morsel && morsel.batches.isEmpty());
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
