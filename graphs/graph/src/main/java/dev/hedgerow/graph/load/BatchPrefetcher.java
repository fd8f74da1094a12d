package dev.hedgerow.graph.load;

import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Task;
import dev.hedgerow.kernel.Threads;
import java.util.ArrayDeque;
import java.util.List;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads batches ahead on a separate thread, up to a small number, so that reading and processing
 * overlap. Closing waits until the thread no longer uses the source.
 */
final class BatchPrefetcher<T> implements AutoCloseable {
    private static final int BATCHES = 8;

    private final Supplier<List<T>> source;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private final ArrayDeque<List<T>> batches = new ArrayDeque<>();
    private @Nullable Task<?> task;
    private boolean ended;
    private boolean stopped;

    /**
     * @param source returns the next batch, or an empty one at the end; only the new thread uses it
     *     from now on
     */
    BatchPrefetcher(Supplier<List<T>> source) {
        this.source = source;
    }

    void start(Threads threads, String name) {
        task = Task.start(threads, name, this::run);
    }

    boolean isStarted() {
        return task != null;
    }

    private void run() {
        try {
            for (List<T> next = source.get(); !next.isEmpty() && give(next); ) {
                next = source.get();
            }
        } finally {
            end();
        }
    }

    /** Adds a batch when there is space. Returns false if the reader has closed. */
    private boolean give(List<T> batch) {
        lock.lock();
        try {
            while (batches.size() >= BATCHES && !stopped) {
                changed.await();
            }
            batches.add(batch);
            changed.signalAll();
            return !stopped;
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        } finally {
            lock.unlock();
        }
    }

    private void end() {
        lock.lock();
        try {
            ended = true;
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** The next batch, or an empty one at the end. Throws the exception of the source. */
    List<T> take() {
        List<T> next = poll();
        if (next == null) {
            if (task != null) {
                var _ = task.await();
            }
            return List.of();
        }
        return next;
    }

    /** The next batch; null at the end. */
    private @Nullable List<T> poll() {
        lock.lock();
        try {
            while (batches.isEmpty() && !ended) {
                changed.await();
            }
            changed.signalAll();
            return batches.poll();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw HedgerowException.causedBy(e, Failure.CANCELLED, Failure.CANCELLED.sentence());
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void close() {
        Task<?> reading = task;
        if (reading == null) {
            return;
        }
        lock.lock();
        try {
            stopped = true;
            changed.signalAll();
            if (!ended) {
                reading.interrupt();
            }
        } finally {
            lock.unlock();
        }
        reading.join();
    }
}
