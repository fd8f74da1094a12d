package dev.hedgerow.operations.record;

import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.OperationId;
import dev.hedgerow.operations.Operation;
import dev.hedgerow.operations.Origin;
import dev.hedgerow.operations.State;
import dev.hedgerow.operations.Status;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Transaction;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Waiting for prerequisites. A dependent operation waits on a timer, which the end of a
 * prerequisite makes due. So a failure travels along a chain in one small transaction for each
 * operation.
 */
public final class Dependencies {
    private Dependencies() {}

    /** The prerequisites of an operation that has not passed them yet. */
    static List<OperationId> awaited(Operation operation) {
        boolean waits =
                operation.journal().epoch() == 0
                        && operation.status() instanceof Status.Waiting waiting
                        && waiting.until().isPresent();
        return operation
                .origin()
                .prerequisites()
                .filter(_ -> waits)
                .map(Origin.Prerequisites::all)
                .orElse(List.of());
    }

    /** Those of them that have not ended. */
    static List<OperationId> pending(Reader reader, Operation operation) {
        return awaited(operation).stream()
                .filter(id ->
                        Records.find(reader, id)
                                .filter(found -> !found.state().ended())
                                .isPresent())
                .toList();
    }

    static void validate(Reader reader, Origin origin) {
        for (OperationId id :
                origin.prerequisites().map(Origin.Prerequisites::all).orElse(List.of())) {
            if (!Records.require(reader, id).origin().tenant().equals(origin.tenant())) {
                throw HedgerowException.of(
                        Failure.OPERATION_NOT_FOUND, "Unknown operation %s".formatted(id));
            }
            if (dependents(reader, id).size() == Limits.DEPENDENCIES_MAX) {
                throw HedgerowException.of(
                        Failure.LIMIT_EXCEEDED,
                        "Too many operations (%d) are waiting for %s; make the new operation depend on one of those instead, or try again later"
                                .formatted(Limits.DEPENDENCIES_MAX, id));
            }
        }
    }

    /** The operations that still need the outcome of this one. */
    public static List<OperationId> dependents(Reader reader, OperationId id) {
        return reader
                .scan(Keys.dependents(id), Limits.DEPENDENCIES_MAX, Reader.Direction.ASCENDING)
                .stream()
                .map(entry -> Keys.lastId(entry.key()))
                .toList();
    }

    static void wake(Transaction tx, Records records, OperationId ended) {
        for (OperationId id : dependents(tx, ended)) {
            checkAt(tx, records, Records.require(tx, id), records.now());
        }
    }

    private static void checkAt(
            Transaction tx, Records records, Operation operation, Instant time) {
        records.saveQuietly(
                tx, operation, operation.withStatus(new Status.Waiting(Optional.of(time))));
    }

    /**
     * Whether an operation whose timer is due may start. If not, it fails or gets its next timer.
     */
    public static boolean pass(Transaction tx, OperationsContext context, Operation operation) {
        if (awaited(operation).isEmpty()) {
            return true;
        }
        Origin.Prerequisites prerequisites = operation.origin().prerequisites().orElseThrow();
        for (OperationId id : prerequisites.dependsOn()) {
            // only an erasure removes a record that has dependents
            State state = Records.find(tx, id).map(Operation::state).orElse(State.FAILED);
            if (state.ended() && state != State.SUCCEEDED) {
                context.endings()
                        .fail(
                                tx,
                                operation,
                                Failure.PRECONDITION_FAILED,
                                "The operation depends on %s, which did not succeed".formatted(id),
                                id.value());
                return false;
            }
        }
        List<OperationId> pending = pending(tx, operation);
        if (pending.isEmpty()) {
            return true;
        }
        Instant limit = operation.created().plus(prerequisites.maxWait());
        if (limit.isAfter(context.records().now())) {
            checkAt(tx, context.records(), operation, limit);
        } else {
            context.endings()
                    .fail(
                            tx,
                            operation,
                            Failure.DEADLINE_EXCEEDED,
                            "It waited until %s for %s, which has not finished"
                                    .formatted(limit, pending.getFirst()),
                            "timer");
        }
        return false;
    }
}
