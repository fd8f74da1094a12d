package dev.hedgerow.operations.record;

import dev.hedgerow.kernel.OperationId;
import dev.hedgerow.operations.Event;
import dev.hedgerow.operations.Operation;
import dev.hedgerow.operations.Status;
import dev.hedgerow.operations.Target;
import dev.hedgerow.store.Reader.Direction;
import dev.hedgerow.store.Reader.Entry;
import dev.hedgerow.store.Transaction;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Cancels operations: ends those that do not run, and requests a stop from those that run. */
public final class Cancellation {
    private final Records records;
    private final RunOutcomeHandler runOutcomeHandler;

    public Cancellation(Records records, RunOutcomeHandler runOutcomeHandler) {
        this.records = records;
        this.runOutcomeHandler = runOutcomeHandler;
    }

    public Operation cancel(Transaction transaction, OperationId id, String actor) {
        Operation operation = Records.require(transaction, id);
        return switch (operation.status()) {
            case Status.Waiting _, Status.Ready _ ->
                    runOutcomeHandler.cancelled(transaction, operation, actor);
            case Status.Running _ -> ask(transaction, operation, actor);
            case Status.Ended _ -> operation;
        };
    }

    private Operation ask(Transaction transaction, Operation running, String actor) {
        if (running.cancelRequest().isPresent()) {
            return running;
        }
        var request = new Operation.CancelRequest(actor, records.now());
        return records.save(
                transaction,
                running,
                running.withCancelRequest(request),
                Records.Change.of(actor, Event.EventType.CANCEL_REQUESTED));
    }

    public List<OperationId> cancelAll(Transaction transaction, Target target, String actor) {
        List<Entry> open =
                new ArrayList<>(
                        transaction.scan(Keys.open(target), Limits.LINE_MAX, Direction.ASCENDING));
        // in reverse order, so that no operation becomes ready before it is cancelled
        open.sort(
                Comparator.comparingLong((Entry entry) -> TargetQueues.placeOf(entry.key()))
                        .reversed());
        return open.stream()
                .map(entry -> cancel(transaction, Keys.lastId(entry.key()), actor))
                .filter(operation -> !operation.state().ended())
                .map(Operation::id)
                .toList();
    }
}
