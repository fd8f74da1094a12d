package dev.hedgerow.operations.runner;

import dev.hedgerow.kernel.Failpoints;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Span;
import dev.hedgerow.kernel.Tracer;
import dev.hedgerow.operations.Operation;
import dev.hedgerow.operations.OperationError;
import dev.hedgerow.operations.OperationType;
import dev.hedgerow.operations.RetryPolicy;
import dev.hedgerow.operations.RunnerFailpoint;
import dev.hedgerow.operations.Steps;
import dev.hedgerow.operations.record.Limits;
import dev.hedgerow.operations.record.OperationsContext;
import dev.hedgerow.operations.record.RunOutcome;
import dev.hedgerow.operations.record.Types;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;

/** Claims operations, runs them and records their results. */
public final class Worker implements Runnable {
    private static final System.Logger LOG = System.getLogger(Worker.class.getName());

    private final OperationsContext operationsContext;
    private final WorkerPool workerPool;
    private final Claims claims;
    private final Types types;
    private final BiConsumer<Steps, Runnable> charging;
    private final Failpoints<RunnerFailpoint> failpoints;

    public Worker(
            OperationsContext operationsContext,
            WorkerPool workerPool,
            Claims claims,
            Types types,
            BiConsumer<Steps, Runnable> charging,
            Failpoints<RunnerFailpoint> failpoints) {
        this.operationsContext = operationsContext;
        this.workerPool = workerPool;
        this.claims = claims;
        this.types = types;
        this.charging = charging;
        this.failpoints = failpoints;
    }

    @Override
    public void run() {
        try {
            while (workerPool.working()) {
                long before = workerPool.newsCount();
                Optional<Claims.Claimed> claimed = claim();
                if (claimed.isPresent()) {
                    // the queue may have more operations
                    workerPool.signalWork();
                    try {
                        hold(claimed.get().operation());
                    } finally {
                        claims.release(claimed.get());
                    }
                } else {
                    workerPool.awaitWork(before);
                }
            }
        } finally {
            workerPool.workerLeaves();
        }
    }

    private Optional<Claims.Claimed> claim() {
        try {
            return claims.claim();
        } catch (RuntimeException e) {
            LOG.log(Level.WARNING, "No operation could be claimed; trying again soon", e);
            return Optional.empty();
        }
    }

    private void hold(Operation operation) {
        var claim = new Claim(operation, operationsContext.environment().clock().nanos());
        workerPool.hold(claim);
        try {
            failpoints.reached(RunnerFailpoint.CLAIMED);
            Optional<RunOutcome> ending = run(operation, claim);
            failpoints.reached(RunnerFailpoint.ENDING);
            ending.ifPresent(end -> record(operationsContext, claim, end));
            failpoints.reached(RunnerFailpoint.ENDED);
        } catch (RuntimeException e) {
            notRecorded(claim, e);
        } finally {
            workerPool.drop(claim);
        }
    }

    /**
     * The record says that the operation runs, but its lease is not renewed. Another worker takes
     * over.
     */
    static void notRecorded(Claim claim, RuntimeException cause) {
        if (claim.hint() == Claim.Hint.LOST) {
            LOG.log(Level.INFO, "{0} was taken over while it ran here", claim.id());
        } else {
            LOG.log(
                    Level.WARNING,
                    "The outcome of " + claim.id() + " could not be recorded",
                    cause);
        }
    }

    static void record(OperationsContext operationsContext, Claim claim, RunOutcome runOutcome) {
        operationsContext
                .store()
                .transact(tx -> {
                    Operation running = Claims.guard(tx, claim);
                    String worker = claim.lease().worker();
                    return operationsContext.endings().apply(tx, running, runOutcome, worker);
                });
    }

    private Optional<RunOutcome> run(Operation operation, Claim claim) {
        OperationType<?> type = types.find(operation.kind()).orElseThrow();
        var steps = new WorkerSteps(operationsContext, workerPool, claim, operation, failpoints);
        Tracer tracer = operationsContext.environment().tracer();
        try (Span span =
                tracer.begin(
                        Tracer.Kind.INTERNAL, "operation " + operation.kind(), Optional.empty())) {
            span.set("hedgerow.operation", operation.id().value());
            return run(type, operation, steps);
        }
    }

    /**
     * The result of the run; absent if another worker has the operation. Any exception of a type
     * becomes the failure of its operation.
     */
    private <Q> Optional<RunOutcome> run(
            OperationType<Q> type, Operation operation, WorkerSteps steps) {
        Optional<RunOutcome> outcome;
        try {
            Operation.Work work = operation.work();
            Q request = Types.request(type, work.version(), work.request());
            if (type.isCharged()) {
                charging.accept(steps, () -> type.run(request, steps));
            } else {
                type.run(request, steps);
            }
            outcome = stopped(steps);
            return outcome.isPresent() || lost(steps)
                    ? outcome
                    : Optional.of(new RunOutcome.Done(steps.output()));
        } catch (Throwable e) {
            outcome = stopped(steps);
            return outcome.isPresent() || lost(steps)
                    ? outcome
                    : Optional.of(broken(type, operation, steps, e));
        }
    }

    private static boolean lost(WorkerSteps steps) {
        return steps.verdict().equals(Optional.of(StopReason.LOST));
    }

    private static Optional<RunOutcome> stopped(WorkerSteps steps) {
        return steps.verdict()
                .flatMap(stopReason ->
                        switch (stopReason) {
                            case CANCELLED -> Optional.of(new RunOutcome.Cancelled());
                            case EXPIRED -> Optional.of(new RunOutcome.Expired());
                            case RELEASED -> Optional.of(new RunOutcome.Released());
                            case LOST -> Optional.empty();
                        });
    }

    private RunOutcome broken(
            OperationType<?> type, Operation operation, WorkerSteps steps, Throwable cause) {
        OperationError operationError = fault(operation, steps, cause);
        operationsContext.environment().tracer().current().fail(operationError.code());
        if (operationError.code() == Failure.INTERNAL) {
            LOG.log(Level.ERROR, "Operation " + operation.id() + " failed unexpectedly", cause);
        }
        int attempt = operation.journal().attempt();
        RetryPolicy retry = type.retry();
        Optional<Duration> again =
                retry.triesAgain(operationError.code(), attempt)
                        ? Optional.of(
                                retry.delay(attempt, operationsContext.environment().random()))
                        : Optional.empty();
        return new RunOutcome.AttemptFailed(operationError, again, steps.output());
    }

    private static OperationError fault(Operation operation, WorkerSteps steps, Throwable cause) {
        Map<String, String> context = new LinkedHashMap<>();
        Failure code = Failure.INTERNAL;
        String sentence =
                "An unexpected error stopped the %s: %s".formatted(operation.kind(), cause);
        if (cause instanceof HedgerowException known) {
            code = known.failure();
            sentence = String.valueOf(known.getMessage());
            known.context().forEach((key, value) -> context.put(key, String.valueOf(value)));
        }
        int end = Math.min(sentence.length(), Limits.SENTENCE_CHARS_MAX);
        return new OperationError(code, sentence.substring(0, end), context, steps.step());
    }
}
