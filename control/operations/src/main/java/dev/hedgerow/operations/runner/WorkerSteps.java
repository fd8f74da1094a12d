package dev.hedgerow.operations.runner;

import dev.hedgerow.kernel.Failpoints;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.OperationId;
import dev.hedgerow.kernel.ShellWords;
import dev.hedgerow.kernel.Span;
import dev.hedgerow.kernel.Tracer;
import dev.hedgerow.operations.Event;
import dev.hedgerow.operations.Operation;
import dev.hedgerow.operations.Origin;
import dev.hedgerow.operations.Progress;
import dev.hedgerow.operations.RecordedStep;
import dev.hedgerow.operations.RunnerFailpoint;
import dev.hedgerow.operations.Status;
import dev.hedgerow.operations.Steps;
import dev.hedgerow.operations.record.Json;
import dev.hedgerow.operations.record.Keys;
import dev.hedgerow.operations.record.Limits;
import dev.hedgerow.operations.record.OperationQueries;
import dev.hedgerow.operations.record.OperationsContext;
import dev.hedgerow.operations.record.Records;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.TransactionOptions;
import java.time.Instant;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The steps of one run of one operation. Only the thread of the worker uses it. */
final class WorkerSteps implements Steps {
    private static final String NOTHING = "null";

    private final OperationsContext operationsContext;
    private final WorkerPool workerPool;
    private final Claim claim;
    private final Operation operation;
    private final Failpoints<RunnerFailpoint> failpoints;
    private final Map<String, RecordedStep> recorded = new LinkedHashMap<>();
    private final Set<String> passed = new HashSet<>();
    private final ProgressThrottle progressThrottle;
    private @Nullable String current;
    private @Nullable String output;
    private @Nullable StopReason stopReason;

    WorkerSteps(
            OperationsContext operationsContext,
            WorkerPool workerPool,
            Claim claim,
            Operation operation,
            Failpoints<RunnerFailpoint> failpoints) {
        this.operationsContext = operationsContext;
        this.workerPool = workerPool;
        this.claim = claim;
        this.operation = operation;
        this.failpoints = failpoints;
        this.progressThrottle = new ProgressThrottle(this, operationsContext);
        try (Store.Snapshot snapshot = operationsContext.store().snapshot()) {
            OperationQueries.steps(snapshot, operation.id())
                    .forEach(step -> recorded.put(step.name(), step));
        }
    }

    @Override
    public OperationId id() {
        return claim.id();
    }

    @Override
    public long epoch() {
        return claim.lease().epoch();
    }

    @Override
    public int attempt() {
        return operation.journal().attempt();
    }

    @Override
    public Origin origin() {
        return operation.origin();
    }

    @Override
    public <T> T run(String name, Class<T> type, Supplier<T> body) {
        return Json.read(name, perform(name, () -> Json.write(body.get())), type);
    }

    @Override
    public void run(String name, Runnable body) {
        perform(
                name,
                () -> {
                    body.run();
                    return NOTHING;
                });
    }

    @Override
    public <T> T commit(String name, Class<T> type, Function<Transaction, T> body) {
        return Json.read(name, performIn(name, tx -> Json.write(body.apply(tx))), type);
    }

    @Override
    public void commit(String name, Consumer<Transaction> body) {
        performIn(
                name,
                tx -> {
                    body.accept(tx);
                    return NOTHING;
                });
    }

    @Override
    public Progress progress() {
        return progressThrottle;
    }

    @Override
    public void output(Object value) {
        output =
                Limits.sized(
                        operation.kind() + " output", Json.write(value), Limits.RESULT_CHARS_MAX);
    }

    Optional<String> output() {
        return Optional.ofNullable(output);
    }

    /** The reason why the run must stop, if there is one. */
    Optional<StopReason> verdict() {
        return Optional.ofNullable(stopReason);
    }

    /** The current step, which is the source of a failure; empty between steps. */
    Optional<String> step() {
        return Optional.ofNullable(current);
    }

    String current() {
        return step().orElse("");
    }

    private String perform(String name, Supplier<String> body) {
        RecordedStep before = pass(name);
        return before != null ? before.result() : span(name).around(() -> performNew(name, body));
    }

    private Span span(String name) {
        Span span =
                operationsContext
                        .environment()
                        .tracer()
                        .current()
                        .child(Tracer.Kind.INTERNAL, "step");
        span.set("hedgerow.step", name);
        return span;
    }

    private String performNew(String name, Supplier<String> body) {
        Instant began = operationsContext.records().now();
        operationsContext.store().transact(tx -> started(tx, name));
        failpoints.reached(RunnerFailpoint.STEP_STARTED);
        String result = sized(name, body.get());
        failpoints.reached(RunnerFailpoint.STEP_DONE);
        operationsContext.store().transact(tx -> record(tx, guard(tx), name, began, result));
        failpoints.reached(RunnerFailpoint.STEP_RECORDED);
        current = null;
        return result;
    }

    private String performIn(String name, Function<Transaction, String> body) {
        RecordedStep before = pass(name);
        return before != null ? before.result() : span(name).around(() -> performNewIn(name, body));
    }

    private String performNewIn(String name, Function<Transaction, String> body) {
        Instant began = operationsContext.records().now();
        var options = TransactionOptions.DEFAULT.withTimeout(TransactionOptions.TIMEOUT_MAX);
        String committed =
                operationsContext
                        .store()
                        .transact(
                                options,
                                tx -> {
                                    Operation running = guard(tx);
                                    String result = sized(name, body.apply(tx));
                                    failpoints.reached(RunnerFailpoint.STEP_COMMITTING);
                                    return record(tx, running, name, began, result);
                                })
                        .committed()
                        .value();
        failpoints.reached(RunnerFailpoint.STEP_COMMITTED);
        current = null;
        return committed;
    }

    private static String sized(String name, String result) {
        return Limits.sized("result of step '%s'".formatted(name), result, Limits.RESULT_CHARS_MAX);
    }

    /** The recorded result of the step; null when the step must run. */
    private @Nullable RecordedStep pass(String name) {
        Limits.name("step name", name, Limits.NAME_CHARS_MAX);
        if (!passed.add(name) || passed.size() > Limits.STEPS_MAX) {
            throw new IllegalStateException(
                    "step '%s' of %s repeats a name, or is above the limit of %d"
                            .formatted(name, operation.kind(), Limits.STEPS_MAX));
        }
        RecordedStep before = recorded.get(name);
        if (before == null) {
            current = name;
            progressThrottle.reset();
            if (workerPool.draining()) {
                throw stop(StopReason.RELEASED);
            }
            checkHints();
        }
        return before;
    }

    private boolean started(Transaction transaction, String name) {
        Operation running = guard(transaction);
        var since = ((Status.Running) running.status()).since();
        Operation inStep =
                running.withStatus(new Status.Running(claim.lease(), since, Optional.of(name)));
        operationsContext
                .records()
                .save(
                        transaction,
                        running,
                        inStep,
                        Records.Change.ofStep(worker(), Event.EventType.STEP_STARTED, name));
        return true;
    }

    private String record(
            Transaction transaction, Operation running, String name, Instant began, String result) {
        Operation after = running.withJournal(running.journal().recorded());
        var step =
                new RecordedStep(
                        name,
                        after.journal().steps(),
                        attempt(),
                        epoch(),
                        began,
                        operationsContext.records().now(),
                        result);
        transaction.put(Keys.step(id(), name), Json.bytes(step));
        progressThrottle.flush(transaction);
        operationsContext
                .records()
                .save(
                        transaction,
                        running,
                        after,
                        Records.Change.ofStep(worker(), Event.EventType.STEP_RECORDED, name));
        return result;
    }

    private String worker() {
        return claim.lease().worker();
    }

    /**
     * Reads the operation, and checks that the claim is valid and the run does not have to stop.
     * Every transaction calls it.
     */
    Operation guard(Transaction transaction) {
        if (claim.hint() == Claim.Hint.LOST) {
            throw stop(StopReason.LOST);
        }
        Operation running;
        try {
            running = Claims.guard(transaction, claim);
        } catch (HedgerowException e) {
            stopReason = claim.hint() == Claim.Hint.LOST ? StopReason.LOST : stopReason;
            throw e;
        }
        if (running.cancelRequest().isPresent()) {
            throw stop(StopReason.CANCELLED);
        }
        obeyDeadline();
        return running;
    }

    /** Stops if another thread has recorded a reason, without reading the store. */
    void checkHints() {
        switch (claim.hint()) {
            case LOST -> throw stop(StopReason.LOST);
            case CANCEL -> throw stop(StopReason.CANCELLED);
            case NONE -> obeyDeadline();
        }
        if (workerPool.closing()) {
            throw stop(StopReason.RELEASED);
        }
    }

    private void obeyDeadline() {
        if (!claim.deadline().isAfter(operationsContext.records().now())) {
            throw stop(StopReason.EXPIRED);
        }
    }

    private HedgerowException stop(StopReason why) {
        stopReason = why;
        return switch (why) {
            case LOST -> Claims.stale(claim);
            case CANCELLED ->
                    HedgerowException.of(
                            Failure.CANCELLED, "Operation %s was cancelled".formatted(id()));
            case EXPIRED ->
                    HedgerowException.of(
                            Failure.DEADLINE_EXCEEDED,
                            "Operation %s did not finish before its deadline of %s"
                                    .formatted(id(), claim.deadline()));
            case RELEASED ->
                    HedgerowException.of(
                            Failure.SHUTTING_DOWN,
                            "Operation %s will continue on another server or after the restart, because this server has stopped running it: see %s"
                                    .formatted(
                                            id(),
                                            ShellWords.cited("hedgerow operation show", id())));
        };
    }
}
