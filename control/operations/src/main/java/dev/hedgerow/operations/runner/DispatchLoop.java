package dev.hedgerow.operations.runner;

import dev.hedgerow.operations.OperationsRunner;
import dev.hedgerow.operations.record.Keys;
import dev.hedgerow.operations.record.OperationsContext;
import dev.hedgerow.store.Store;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.stream.Stream;

/**
 * Checks timers, schedules and the leases of workers, and wakes idle workers. The loop runs when
 * the queue or a timer changes, when the next timer is due, and every few seconds.
 */
public final class DispatchLoop implements Runnable, AutoCloseable {
    private static final System.Logger LOG = System.getLogger(DispatchLoop.class.getName());

    private final OperationsContext operationsContext;
    private final WorkerPool workerPool;
    private final ExpiredLeases leases;
    private final Timers timers;
    private final DueSchedules dueSchedules;
    private final Store.Watch watch;
    private Duration pause = Duration.ZERO;

    public DispatchLoop(
            OperationsContext operationsContext,
            WorkerPool workerPool,
            ExpiredLeases leases,
            Timers timers,
            DueSchedules dueSchedules) {
        this.operationsContext = operationsContext;
        this.workerPool = workerPool;
        this.leases = leases;
        this.timers = timers;
        this.dueSchedules = dueSchedules;
        this.watch = operationsContext.store().watch(Keys.wakes());
    }

    @Override
    public void run() {
        while (workerPool.working()) {
            workerPool.runIfOpen(this::runOnce);
            workerPool.signalWork();
            watch.await(pause);
        }
    }

    private void runOnce() {
        pause = OperationsRunner.RENEWAL;
        try {
            leases.check();
            Stream.concat(timers.fire().stream(), dueSchedules.take().stream())
                    .min(Comparator.naturalOrder())
                    .ifPresent(next -> pause = until(next));
        } catch (RuntimeException e) {
            LOG.log(Level.WARNING, "Timers and leases could not be read; they will be retried", e);
        }
    }

    private Duration until(Instant next) {
        Duration left = Duration.between(operationsContext.records().now(), next);
        Duration max = OperationsRunner.RENEWAL;
        return left.isNegative() ? Duration.ZERO : left.compareTo(max) < 0 ? left : max;
    }

    @Override
    public void close() {
        watch.close();
    }
}
