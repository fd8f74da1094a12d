package dev.hedgerow.graph.commit;

import dev.hedgerow.graph.Counts;
import dev.hedgerow.graph.IdempotencyKey;
import dev.hedgerow.graph.WriteOutcome;
import dev.hedgerow.graph.WriteOutcome.Committed;
import dev.hedgerow.graph.WriteOutcome.Conflict;
import dev.hedgerow.graph.branch.History;
import dev.hedgerow.graph.storage.BranchKeys;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.BranchRecord;
import dev.hedgerow.graph.storage.CommitCodec;
import dev.hedgerow.graph.storage.CommitRequest;
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.graph.storage.IdempotencyRecord;
import dev.hedgerow.graph.storage.WriteRejected;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.Store.Outcome;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.TransactionOptions;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Runs the transaction that commits a write, a statement or a load. One attempt reads the row of
 * the branch, which names the schema, and what its {@link Attempt} needs. Then it writes rows, log
 * entry, head and the receipt of the idempotency key. It reads the head only for a condition, so
 * writers of different keys do not conflict.
 */
public final class Committer {
    public static final int CONFLICT_KEYS_MAX = 100;

    /**
     * After conflicts for this time, a backfill pauses until the commit, at most for a multiple of
     * it.
     */
    private static final Duration LONG = Duration.ofMillis(100);

    private static final int PAUSE_FACTOR = 10;
    private static final int PAUSES_MAX = 3;

    private final GraphContext graphContext;
    private final Executor submitter;

    public Committer(GraphContext graphContext) {
        this(graphContext, Runnable::run);
    }

    /**
     * @param submitter see {@link TransactionOptions#withSubmitter}
     */
    public Committer(GraphContext graphContext, Executor submitter) {
        this.submitter = submitter;
        this.graphContext = graphContext;
    }

    /** The part of an attempt that depends on the writer. */
    public interface Attempt {
        /**
         * The valid changes. Those of a bulk load were checked before the transaction.
         *
         * @throws WriteRejected with any other outcome
         */
        CheckedChanges check(Transaction tx, BranchRecord branch);

        /** What the outcome reports, from the counts by stored type. */
        default Counts reported(Counts stored) {
            return stored;
        }

        /** Returns the schema version of the commit, and can give the branch a new one. */
        default int adoptSchema(Transaction tx, BranchRecord branch) {
            return branch.schemaVersion();
        }
    }

    /** The result of one attempt. The commit is known after the transaction. */
    private record Result(Counts counts, Optional<CommitTimestamp> unchanged) {}

    /** The schema of the branch has changed since the rows were parsed. */
    public static final class SchemaChanged extends RuntimeException {
        private static final long serialVersionUID = 1;

        private final int version;

        private SchemaChanged(int version) {
            super("schema moved", null, false, false);
            this.version = version;
        }

        public int version() {
            return version;
        }
    }

    /**
     * A transaction that takes long conflicts with the backfill of a schema change again and again.
     */
    private static final class Overtaken extends RuntimeException {
        private static final long serialVersionUID = 1;

        private final transient BranchKeys space;
        private final Duration spent;

        Overtaken(BranchKeys space, Duration spent) {
            super("overtaken", null, false, false);
            this.space = space;
            this.spent = spent;
        }
    }

    /**
     * @throws SchemaChanged unless the branch has this version
     */
    public static void requireSchema(BranchRecord branch, int version) {
        if (branch.schemaVersion() != version) {
            throw new SchemaChanged(branch.schemaVersion());
        }
    }

    /** Commits the changes. If they have no effect, it makes no commit and reports the head. */
    public WriteOutcome commit(CommitRequest request, Attempt attempt) {
        long pause = 0;
        for (int pauses = 0; ; pauses++) {
            try {
                return commit(request, attempt, pauses < PAUSES_MAX, pause);
            } catch (Overtaken overtaken) {
                pause = pauseBackfill(overtaken);
            }
        }
    }

    /** Returns the end of the pause, in milliseconds since 1970. */
    private long pauseBackfill(Overtaken writer) {
        Duration length =
                Collections.min(
                        List.of(
                                writer.spent.multipliedBy(PAUSE_FACTOR),
                                TransactionOptions.TIMEOUT_MAX));
        long until = graphContext.store().time().plus(length).toEpochMilli();
        return graphContext
                .store()
                .transact(tx -> {
                    tx.max(writer.space.migrationPause(), until);
                    return until;
                });
    }

    /**
     * Lets the backfill continue with this commit, unless another writer has asked for more time.
     */
    private void endPause(Transaction tx, BranchRecord branch, long pause) {
        var key = new BranchKeys(graphContext.id(), branch.number()).migrationPause();
        if (pause != 0
                && tx.snapshot()
                        .get(key)
                        .filter(until -> Transaction.counter(until) == pause)
                        .isPresent()) {
            tx.delete(key);
        }
    }

    private WriteOutcome commit(
            CommitRequest request, Attempt attempt, boolean mayPause, long pause) {
        Clock clock = graphContext.environment().clock();
        long begun = clock.nanos();
        // the branch of the attempt before, if a backfill can have caused its conflict
        var overtaken = new AtomicReference<@Nullable BranchKeys>();
        Runnable pauseIfLong =
                () -> {
                    BranchKeys space = overtaken.get();
                    var spent = Duration.ofNanos(clock.nanos() - begun);
                    if (space != null && spent.compareTo(LONG) > 0) {
                        throw new Overtaken(space, spent);
                    }
                };
        Function<Transaction, Result> function =
                tx -> {
                    pauseIfLong.run();
                    BranchRecord branch =
                            BranchRecord.read(tx, graphContext.id(), request.branch());
                    if (mayPause && branch.pendingVersion() != 0) {
                        overtaken.set(new BranchKeys(graphContext.id(), branch.number()));
                    }
                    endPause(tx, branch, pause);
                    return attempt(tx, branch, request, attempt);
                };
        var options =
                graphContext
                        .options(request.idempotencyKey())
                        .withTimeout(request.timeout())
                        .withSubmitter(submitter);
        try {
            return switch (graphContext.store().transact(options, function)) {
                case Outcome.Committed<Result>(Result done, CommitTimestamp commitTimestamp) ->
                        new Committed(
                                done.unchanged().orElse(commitTimestamp), done.counts(), false);
                case Outcome.Replayed<Result>(byte[] bytes, CommitTimestamp commitTimestamp) ->
                        IdempotencyRecord.committed(bytes, request.digest(), commitTimestamp);
            };
        } catch (WriteRejected writeRejected) {
            return writeRejected.outcome();
        } catch (HedgerowException e) {
            if (e.failure() == Failure.DEADLINE_EXCEEDED
                    || e.failure() == Failure.TRANSACTION_CONFLICT) {
                pauseIfLong.run();
            }
            throw e;
        }
    }

    private Result attempt(
            Transaction tx, BranchRecord branch, CommitRequest request, Attempt attempt) {
        CheckedChanges changes = attempt.check(tx, branch);
        Optional<CommitTimestamp> unchanged = Optional.empty();
        if (changes.counts().total() > 0) {
            changes.publish(
                    tx,
                    new CommitCodec.Head(
                            request.actor(),
                            request.message(),
                            Optional.empty(),
                            attempt.adoptSchema(tx, branch)));
        } else {
            unchanged = Optional.of(BranchOverlay.snapshot(graphContext, branch, tx).head());
        }
        Counts reported = attempt.reported(changes.counts());
        if (request.idempotencyKey().isPresent()) {
            tx.setIdempotentResult(
                    new IdempotencyRecord(request.digest(), reported, unchanged).encode());
        }
        return new Result(reported, unchanged);
    }

    /**
     * @throws WriteRejected with a conflict, unless the branch has this head
     */
    public void requireHead(Transaction tx, BranchRecord branch, CommitTimestamp requested) {
        CommitTimestamp head = BranchOverlay.of(graphContext, branch, tx).head();
        if (!head.equals(requested)) {
            var rowMapper = graphContext.rows(branch.schemaVersion());
            List<String> keys =
                    History.changedSince(
                                    BranchOverlay.snapshot(graphContext, branch, tx),
                                    requested,
                                    CONFLICT_KEYS_MAX)
                            .stream()
                            .filter(ref ->
                                    !ref.isHidden()
                                            && rowMapper.schema().find(ref.type()).isPresent())
                            .limit(CONFLICT_KEYS_MAX)
                            .map(ref -> rowMapper.key(ref).toString())
                            .toList();
            throw new WriteRejected(new Conflict(head, keys));
        }
    }

    /** The outcome of an earlier request with the same idempotency key. */
    public Optional<Committed> replay(IdempotencyKey key, byte[] digest) {
        try {
            Outcome<Committed> outcome =
                    graphContext
                            .store()
                            .transact(
                                    graphContext.options(Optional.of(key)),
                                    _ -> {
                                        throw new NotFound();
                                    });
            return outcome instanceof Outcome.Replayed<Committed>(byte[] bytes, var commit)
                    ? Optional.of(IdempotencyRecord.committed(bytes, digest, commit))
                    : Optional.empty();
        } catch (NotFound _) {
            return Optional.empty();
        }
    }

    /** No earlier request had the idempotency key. */
    private static final class NotFound extends RuntimeException {
        private static final long serialVersionUID = 1;

        NotFound() {
            super("no earlier request", null, false, false);
        }
    }
}
