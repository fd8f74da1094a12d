package dev.hedgerow.operations.runner;

import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Failpoints;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.OperationId;
import dev.hedgerow.operations.AttachedOperation;
import dev.hedgerow.operations.Operation;
import dev.hedgerow.operations.OperationError;
import dev.hedgerow.operations.Steps;
import dev.hedgerow.operations.Target;
import dev.hedgerow.operations.record.Json;
import dev.hedgerow.operations.record.Keys;
import dev.hedgerow.operations.record.OperationQueries;
import dev.hedgerow.operations.record.OperationsContext;
import dev.hedgerow.operations.record.Records;
import dev.hedgerow.operations.record.RunOutcome;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Transaction;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Starts attached operations, whose leases the runner renews together with those of its workers.
 */
public final class AttachedRuns {
    private static final Duration WAIT_MAX = Duration.ofSeconds(30);
    private static final int STRIPES = 64;

    private final OperationsContext context;
    private final WorkerPool pool;
    private final Claims claims;

    /** Starts on one target compete for its next position, so those of one server take turns. */
    private final List<ReentrantLock> turns =
            Stream.generate(() -> new ReentrantLock(true)).limit(STRIPES).toList();

    public AttachedRuns(OperationsContext context, WorkerPool pool, Claims claims) {
        this.context = context;
        this.pool = pool;
        this.claims = claims;
    }

    /** Creates and claims an operation in one transaction, once no other one excludes it. */
    public AttachedOperation start(Target target, Function<Transaction, OperationId> create) {
        Clock clock = context.environment().clock();
        Deadline deadline = clock.deadline(WAIT_MAX);
        try (Store.Watch watch = context.store().watch(Keys.news())) {
            while (true) {
                try {
                    var run = new Run(inTurn(target, deadline, create));
                    pool.hold(run.claim);
                    return run;
                } catch (HedgerowException e) {
                    if (e.failure() != Failure.LOCKED
                            || deadline.passed(clock)
                            || !watch.await(deadline.left(clock))) {
                        throw e;
                    }
                }
            }
        }
    }

    private Operation inTurn(
            Target target, Deadline deadline, Function<Transaction, OperationId> create) {
        ReentrantLock turn = turns.get(Math.floorMod(target.id().hashCode(), STRIPES));
        turn.lock();
        try {
            if (deadline.passed(context.environment().clock())) {
                throw HedgerowException.of(
                        Failure.OVERLOADED,
                        "Too many requests are starting on %s; try again later".formatted(target));
            }
            return context.store().transact(tx -> claim(tx, create.apply(tx)));
        } finally {
            turn.unlock();
        }
    }

    private Operation claim(Transaction tx, OperationId id) {
        List<Operation> blockers = OperationQueries.blockedBy(tx, id, 1);
        if (!blockers.isEmpty()) {
            Operation blocker = blockers.getFirst();
            throw HedgerowException.of(
                    Failure.LOCKED,
                    "The operation %s (%s) blocks this request; wait for it to finish"
                            .formatted(blocker.id(), blocker.kind()));
        }
        return claims.claim(tx, Records.require(tx, id));
    }

    private final class Run implements AttachedOperation {
        private final Claim claim;
        private final WorkerSteps steps;

        Run(Operation operation) {
            claim = new Claim(operation, context.environment().clock().nanos());
            steps = new WorkerSteps(context, pool, claim, operation, Failpoints.none());
        }

        @Override
        public Steps steps() {
            return steps;
        }

        @Override
        public void succeed(Object output) {
            end(new RunOutcome.Done(Optional.of(Json.write(output))));
        }

        @Override
        public void fail(Failure code, String sentence) {
            end(
                    new RunOutcome.AttemptFailed(
                            new OperationError(code, sentence, Map.of(), Optional.empty()),
                            Optional.empty(),
                            Optional.empty()));
        }

        private void end(RunOutcome outcome) {
            try {
                Worker.record(context, claim, outcome);
            } catch (RuntimeException e) {
                Worker.notRecorded(claim, e);
            } finally {
                pool.drop(claim);
            }
        }
    }
}
