package dev.hedgerow.operations;

import dev.hedgerow.kernel.Failpoints;
import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.kernel.Threads;
import dev.hedgerow.operations.record.Limits;
import dev.hedgerow.operations.record.OperationsContext;
import dev.hedgerow.operations.record.Types;
import dev.hedgerow.operations.runner.AttachedRuns;
import dev.hedgerow.operations.runner.Claims;
import dev.hedgerow.operations.runner.DispatchLoop;
import dev.hedgerow.operations.runner.DueSchedules;
import dev.hedgerow.operations.runner.ExpiredLeases;
import dev.hedgerow.operations.runner.LeaseRenewer;
import dev.hedgerow.operations.runner.Timers;
import dev.hedgerow.operations.runner.Worker;
import dev.hedgerow.operations.runner.WorkerPool;
import dev.hedgerow.operations.runner.WorkerSlots;
import java.time.Duration;
import java.util.List;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs operations on this server: a fixed number of workers, one thread that renews their leases,
 * and one that handles timers and lost workers.
 */
public final class OperationsRunner {
    /** The duration of a lease without renewal. */
    public static final Duration LEASE = Duration.ofSeconds(15);

    public static final Duration RENEWAL = Duration.ofSeconds(5);

    /**
     * The maximum time that a running step gets to reach its next progress report during shutdown.
     */
    private static final Duration CLOSING_MAX = Duration.ofSeconds(2);

    private final Operations operations;
    private final int workers;
    private final Failpoints<RunnerFailpoint> failpoints;
    private final Types types;
    private BiConsumer<Steps, Runnable> charging = (_, work) -> work.run();
    private @Nullable WorkerPool workerPool;
    private @Nullable DispatchLoop dispatchLoop;

    /**
     * @param types the operations that this server can run; others are left to other servers
     * @param workers the number of concurrent operations, 1 to 1,000; while long ones occupy them
     *     all, up to 16 more run for other tenants
     */
    public OperationsRunner(
            Operations operations,
            List<OperationType<?>> types,
            int workers,
            Failpoints<RunnerFailpoint> failpoints) {
        Limits.range("number of workers", workers, 1, 1000);
        this.operations = operations;
        this.workers = workers;
        this.failpoints = failpoints;
        this.types = new Types(types);
    }

    /**
     * Sets what runs the {@linkplain OperationType#isCharged charged} operations, before the start.
     */
    public void chargeWith(BiConsumer<Steps, Runnable> runner) {
        charging = runner;
    }

    /**
     * Starts to run operations. Can be called once.
     *
     * @param incarnation larger than at any earlier start of this instance. Operations of earlier
     *     incarnations are taken over at once, those of other instances when their lease has
     *     expired
     */
    public void start(InstanceId instance, long incarnation) {
        if (workerPool != null) {
            throw new IllegalStateException("the runner is already started");
        }
        OperationsContext operationsContext = operations.core();
        var claims =
                new Claims(
                        operationsContext,
                        instance,
                        incarnation,
                        types,
                        new WorkerSlots(operationsContext.environment().clock(), workers));
        var members = new WorkerPool(operationsContext.environment().clock());
        var dispatcher =
                new DispatchLoop(
                        operationsContext,
                        members,
                        new ExpiredLeases(operationsContext, instance, incarnation, LEASE),
                        new Timers(operationsContext),
                        new DueSchedules(operationsContext, operations.enqueue(), types));
        workerPool = members;
        operations.runAttachedBy(new AttachedRuns(operationsContext, members, claims));
        dispatchLoop = dispatcher;
        members.begin(workers + WorkerSlots.SPARE);
        Threads threads = operationsContext.environment().threads();
        threads.start("operations-rounds", dispatcher);
        threads.start("operations-leases", new LeaseRenewer(operationsContext, members, claims));
        for (int i = 1; i <= workers + WorkerSlots.SPARE; i++) {
            var worker =
                    new Worker(operationsContext, members, claims, types, charging, failpoints);
            threads.start("operations-worker-" + i, worker);
        }
    }

    /**
     * Stops to claim operations and waits for the running ones. They end, or are released at their
     * next step and, after the grace period, at their next progress report. The next incarnation
     * takes over the others.
     *
     * @return whether all workers have ended
     */
    public boolean stop(Duration grace) {
        WorkerPool members = workerPool;
        if (members == null) {
            return true;
        }
        members.enter(WorkerPool.Phase.DRAINING);
        endRounds();
        boolean empty = members.awaitEmpty(grace);
        if (!empty) {
            members.enter(WorkerPool.Phase.CLOSING);
            empty = members.awaitEmpty(CLOSING_MAX);
        }
        members.leave();
        return empty;
    }

    /** Stops like a killed process: no operation is released, and no lease is renewed. */
    void abandon() {
        WorkerPool members = workerPool;
        if (members != null) {
            members.enter(WorkerPool.Phase.ABANDONED);
            endRounds();
        }
    }

    /** Waits for the workers after {@link #stop} or {@link #abandon}. */
    boolean awaitWorkers(Duration max) {
        WorkerPool members = workerPool;
        return members == null || members.awaitEmpty(max);
    }

    private void endRounds() {
        DispatchLoop dispatcher = dispatchLoop;
        if (dispatcher != null) {
            dispatcher.close();
        }
    }
}
