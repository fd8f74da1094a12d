package dev.hedgerow.operations.record;

import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Ids;
import dev.hedgerow.kernel.OperationId;
import dev.hedgerow.operations.Event;
import dev.hedgerow.operations.Operation;
import dev.hedgerow.operations.OperationType;
import dev.hedgerow.operations.Origin;
import dev.hedgerow.operations.Priority;
import dev.hedgerow.operations.Status;
import dev.hedgerow.operations.Target;
import dev.hedgerow.store.Transaction;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Creates operations: record, target entries, queue entry and event in the caller's transaction.
 */
public final class Enqueue {
    private static final Duration ATTACHED_TIME = Duration.ofDays(7);

    private final Ids ids;
    private final int cell;
    private final Records records;
    private final TargetQueues targetQueues;

    public Enqueue(int cell, Environment environment, Records records, TargetQueues targetQueues) {
        this.cell = cell;
        this.ids = new Ids(environment);
        this.records = records;
        this.targetQueues = targetQueues;
    }

    public <Q> OperationId enqueue(
            Transaction transaction, OperationType<Q> type, Q request, Origin origin) {
        return enqueue(transaction, type, request, origin, Optional.empty());
    }

    /**
     * @param inline does the work and returns the output, unless the operation has to wait
     */
    public <Q> OperationId enqueue(
            Transaction transaction,
            OperationType<Q> type,
            Q request,
            Origin origin,
            Optional<Supplier<?>> inline) {
        String json =
                Limits.sized(
                        type.kind() + " request", Json.write(request), Limits.REQUEST_CHARS_MAX);
        Optional<OperationId> made = made(transaction, type, json, origin);
        if (made.isPresent()) {
            return made.get();
        }
        Dependencies.validate(transaction, origin);
        var work =
                new Operation.Work(
                        type.kind(),
                        type.version(),
                        json,
                        targetQueues.enqueue(transaction, targets(type, request)),
                        type.lane(),
                        records.now()
                                .plus(type.deadline())
                                .plus(
                                        origin.prerequisites()
                                                .map(Origin.Prerequisites::maxWait)
                                                .orElse(Duration.ZERO)),
                        type.retention(),
                        false);
        Operation operation = queued(transaction, work, origin);
        return inline.isPresent() && operation.status() instanceof Status.Ready
                ? succeeded(transaction, operation, inline.get().get())
                : create(transaction, operation);
    }

    /** Nothing can wait for it yet, and it enters no queue. */
    private OperationId succeeded(Transaction transaction, Operation ready, Object output) {
        Operation ended =
                ready.withJournal(ready.journal().claimed(ready.created()))
                        .withStatus(
                                new Status.Succeeded(
                                        records.now(), Optional.of(Json.write(output))));
        var change = Records.Change.of(ready.origin().actor(), Event.EventType.SUCCEEDED);
        return records.create(transaction, ended, change).id();
    }

    /** Creates an operation with the request and the targets of another one. */
    public OperationId repeat(Transaction transaction, Operation earlier, Origin origin) {
        Operation.Work old = earlier.work();
        // A preemption can have shortened the earlier deadline.
        Duration time =
                earlier.origin().isPreemptible()
                        ? OperationType.DEADLINE
                        : Duration.between(earlier.created(), old.deadline());
        var work =
                new Operation.Work(
                        old.kind(),
                        old.version(),
                        old.request(),
                        targetQueues.enqueue(transaction, earlier.targets()),
                        old.lane(),
                        records.now().plus(time),
                        old.retention(),
                        false);
        return create(transaction, queued(transaction, work, origin));
    }

    /** Creates an attached operation, which the caller claims in the same transaction. */
    public OperationId attach(
            Transaction transaction,
            String kind,
            Object request,
            List<Target> targets,
            Origin origin) {
        var work =
                new Operation.Work(
                        kind,
                        1,
                        Json.write(request),
                        targetQueues.enqueue(transaction, targets),
                        Priority.INTERACTIVE,
                        records.now().plus(ATTACHED_TIME),
                        ATTACHED_TIME,
                        true);
        return create(transaction, queued(transaction, work, origin));
    }

    private Operation queued(Transaction transaction, Operation.Work work, Origin origin) {
        Instant now = records.now();
        var waiting =
                new Operation(
                        ids.operation(cell),
                        work,
                        origin,
                        now,
                        Operation.Journal.EMPTY,
                        Optional.empty(),
                        new Status.Waiting(origin.prerequisites().map(_ -> now)));
        if (origin.isPreemptible()) {
            waiting.targets()
                    .forEach(each -> TargetQueues.requireRoomForPreemptible(transaction, each));
        }
        if (origin.prerequisites().isPresent()) {
            return waiting;
        }
        if (!TargetQueues.blocked(transaction, waiting)) {
            return waiting.become(new Status.Ready(now));
        }
        targetQueues.preemptFor(transaction, waiting);
        return waiting;
    }

    private OperationId create(Transaction transaction, Operation operation) {
        var change = Records.Change.of(operation.origin().actor(), Event.EventType.CREATED);
        return records.create(transaction, operation, change).id();
    }

    private static Optional<OperationId> made(
            Transaction transaction, OperationType<?> type, String request, Origin origin) {
        return origin.idempotencyKey()
                .flatMap(key -> transaction.get(Keys.token(origin.tenant(), key)))
                .map(entry -> new OperationId(entry.tuple().string(0)))
                .map(id -> {
                    var work = Records.require(transaction, id).work();
                    if (!type.kind().equals(work.kind()) || !work.request().equals(request)) {
                        throw reused(id, origin);
                    }
                    return id;
                });
    }

    private static HedgerowException reused(OperationId id, Origin origin) {
        return HedgerowException.of(
                Failure.TOKEN_REUSED,
                "The idempotency key '%s' was used for operation %s with another request; use a new one"
                        .formatted(origin.idempotencyKey().orElseThrow(), id),
                Map.of("operation", id.value()));
    }

    private static <Q> List<Target> targets(OperationType<Q> type, Q request) {
        List<Target> targets = type.targets(request);
        boolean twice =
                targets.stream().anyMatch(a -> targets.stream().filter(a::sameThing).count() > 1);
        if (targets.isEmpty() || targets.size() > Limits.TARGETS_MAX || twice) {
            throw new IllegalStateException(
                    "%s must have 1 to %d different targets, not %s"
                            .formatted(type.kind(), Limits.TARGETS_MAX, targets));
        }
        return targets;
    }
}
