package dev.hedgerow.columns;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;

/**
 * The {@link VersionTask}s that threads work on, each at most once (single flight). Thread-safe.
 */
final class RunningTasks {
    private final Clock clock;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition ended = lock.newCondition();

    /** With the epoch of the view that each was started for. */
    @GuardedBy("lock")
    private final Map<VersionTask, Long> epochs = new HashMap<>();

    RunningTasks(Clock clock) {
        this.clock = clock;
    }

    boolean tryStart(VersionTask task, VersionTarget target) {
        long epoch = target.view().lineage().epoch();
        lock.lock();
        try {
            return epochs.putIfAbsent(task, epoch) == null;
        } finally {
            lock.unlock();
        }
    }

    boolean isRunning(VersionTask task) {
        lock.lock();
        try {
            return epochs.containsKey(task);
        } finally {
            lock.unlock();
        }
    }

    /** Whether a task works on a graph as it was before an epoch. */
    boolean hasOlder(GraphId graph, long epoch) {
        lock.lock();
        try {
            return epochs.entrySet().stream()
                    .anyMatch(
                            each -> each.getKey().graph().equals(graph) && each.getValue() < epoch);
        } finally {
            lock.unlock();
        }
    }

    void end(VersionTask task) {
        lock.lock();
        try {
            epochs.remove(task);
            ended.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /**
     * @param condition is tested again whenever a task ends
     * @throws HedgerowException DEADLINE_EXCEEDED
     */
    boolean await(BooleanSupplier condition, Deadline deadline) {
        lock.lock();
        try {
            while (!condition.getAsBoolean()) {
                if (deadline.passed(clock)) {
                    throw HedgerowException.of(
                            Failure.DEADLINE_EXCEEDED,
                            "Timed out loading the graph into memory. Try again.");
                }
                var _ = clock.await(lock, ended, deadline.left(clock));
            }
            return true;
        } finally {
            lock.unlock();
        }
    }
}
