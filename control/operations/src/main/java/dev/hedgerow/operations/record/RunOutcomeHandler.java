package dev.hedgerow.operations.record;

import dev.hedgerow.kernel.Failure;
import dev.hedgerow.operations.Event;
import dev.hedgerow.operations.Operation;
import dev.hedgerow.operations.OperationError;
import dev.hedgerow.operations.OperationType;
import dev.hedgerow.operations.Status;
import dev.hedgerow.store.Transaction;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;

/** Applies the result of an attempt to the operation: success, retry, failure or cancellation. */
public final class RunOutcomeHandler {
    private final Records records;
    private final TargetQueues targetQueues;
    private final List<BiConsumer<Transaction, Operation>> failureListeners =
            new CopyOnWriteArrayList<>();

    RunOutcomeHandler(Records records, TargetQueues targetQueues) {
        this.records = records;
        this.targetQueues = targetQueues;
    }

    /**
     * Ends an operation finally: removes it from its queues, and releases the operations that
     * waited for it.
     */
    Operation end(
            Transaction transaction,
            Operation operation,
            Status.Ended status,
            Records.Change change) {
        Operation ended = records.save(transaction, operation, operation.become(status), change);
        targetQueues.releaseNext(transaction, ended);
        Dependencies.wake(transaction, records, ended.id());
        if (status instanceof Status.Failed || status instanceof Status.Expired) {
            failureListeners.forEach(listener -> listener.accept(transaction, ended));
        }
        return ended;
    }

    public void onFailure(BiConsumer<Transaction, Operation> listener) {
        failureListeners.add(listener);
    }

    Operation fail(
            Transaction transaction,
            Operation operation,
            Failure code,
            String sentence,
            String who) {
        var error = new OperationError(code, sentence, Map.of(), Optional.empty());
        return end(
                transaction,
                operation,
                new Status.Failed(records.now(), error),
                Records.Change.of(who, Event.EventType.FAILED, error));
    }

    /** Applies the result of a run to the running operation. */
    public Operation apply(
            Transaction transaction, Operation running, RunOutcome runOutcome, String worker) {
        Instant now = records.now();
        return switch (runOutcome) {
            case RunOutcome.Done done ->
                    end(
                            transaction,
                            running,
                            new Status.Succeeded(now, done.output()),
                            Records.Change.of(worker, Event.EventType.SUCCEEDED));
            case RunOutcome.Cancelled _ -> cancelled(transaction, running, worker);
            case RunOutcome.Expired _ -> expired(transaction, running, worker);
            case RunOutcome.AttemptFailed attemptFailed ->
                    broken(transaction, running, attemptFailed, worker);
            case RunOutcome.Released _ -> {
                var change = Records.Change.of(worker, Event.EventType.RELEASED);
                yield again(transaction, running, running, change);
            }
            case RunOutcome.Lost _ -> lost(transaction, running, worker);
        };
    }

    Operation cancelled(Transaction transaction, Operation operation, String who) {
        return end(
                transaction,
                operation,
                new Status.Cancelled(records.now()),
                Records.Change.of(who, Event.EventType.CANCELLED));
    }

    public Operation expired(Transaction transaction, Operation operation, String who) {
        if (operation.origin().isPreemptible()) {
            var reason =
                    new OperationError(
                            Failure.DEADLINE_EXCEEDED,
                            "The operation of a restricted caller must finish within %d hours, and within %d s once another operation waits for it. An administrator can retry it without the second limit"
                                    .formatted(
                                            OperationType.DEADLINE.toHours(),
                                            Limits.PREEMPTION_GRACE.toSeconds()),
                            Map.of(),
                            Optional.empty());
            return expire(
                    transaction, operation.withJournal(operation.journal().withFault(reason)), who);
        }
        return expire(transaction, operation, who);
    }

    private Operation expire(Transaction transaction, Operation operation, String who) {
        return end(
                transaction,
                operation,
                new Status.Expired(records.now()),
                Records.Change.of(who, Event.EventType.EXPIRED));
    }

    private Operation broken(
            Transaction transaction,
            Operation running,
            RunOutcome.AttemptFailed attemptFailed,
            String worker) {
        Instant now = records.now();
        OperationError operationError = attemptFailed.fault();
        Optional<Instant> until =
                attemptFailed
                        .again()
                        .map((Duration wait) -> now.plus(wait))
                        .filter(time -> time.isBefore(running.work().deadline()));
        if (running.cancelRequest().isPresent()) {
            return cancelled(transaction, running, worker);
        }
        if (until.isEmpty()) {
            return end(
                    transaction,
                    running,
                    new Status.Failed(now, operationError, attemptFailed.output()),
                    Records.Change.of(worker, Event.EventType.FAILED, operationError));
        }
        Operation waiting =
                running.become(new Status.Waiting(until))
                        .withJournal(running.journal().failed(operationError));
        return records.save(
                transaction,
                running,
                waiting,
                Records.Change.of(worker, Event.EventType.ATTEMPT_FAILED, operationError));
    }

    private Operation lost(Transaction transaction, Operation running, String worker) {
        if (running.work().attached()) {
            return fail(
                    transaction,
                    running,
                    Failure.OUTCOME_UNKNOWN,
                    "The server that ran the request was lost; send the request again with the same idempotency key",
                    worker);
        }
        Operation after = running.withJournal(running.journal().lost());
        if (after.journal().takeovers() < Limits.TAKEOVERS_MAX) {
            var change = Records.Change.of(worker, Event.EventType.WORKER_LOST);
            return again(transaction, running, after, change);
        }
        var operationError =
                new OperationError(
                        Failure.INTERNAL,
                        "%d workers were lost while they ran this operation, so it is not retried"
                                .formatted(Limits.TAKEOVERS_MAX),
                        Map.of(),
                        ((Status.Running) running.status()).step());
        return end(
                transaction,
                running,
                new Status.Failed(records.now(), operationError),
                Records.Change.of(worker, Event.EventType.FAILED, operationError));
    }

    private Operation again(
            Transaction transaction, Operation running, Operation after, Records.Change change) {
        if (running.cancelRequest().isPresent()) {
            return cancelled(transaction, running, change.who());
        }
        Operation ready = after.become(new Status.Ready(records.now()));
        return records.save(transaction, running, ready, change);
    }
}
