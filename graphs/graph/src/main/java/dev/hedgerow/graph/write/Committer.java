package dev.hedgerow.graph.write;

import dev.hedgerow.graph.Counts;
import dev.hedgerow.graph.Statement;
import dev.hedgerow.graph.WriteOutcome;
import dev.hedgerow.graph.WriteOutcome.Committed;
import dev.hedgerow.graph.WriteOutcome.Conflict;
import dev.hedgerow.graph.branch.History;
import dev.hedgerow.graph.storage.BranchKeys;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.BranchRecord;
import dev.hedgerow.graph.storage.CommitCodec;
import dev.hedgerow.graph.storage.CommitRequest;
import dev.hedgerow.graph.storage.ErasedRows;
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.graph.storage.IdempotencyRecord;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.RowMapper;
import dev.hedgerow.graph.storage.Violations;
import dev.hedgerow.graph.storage.WriteRejected;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.MemoryReservation;
import dev.hedgerow.store.Store.Outcome;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.TransactionOptions;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Commits writes. One attempt reads the row of the branch (which names the schema) and what the
 * rows and constraints need. Then it writes rows, log entry and head. It reads the head only for a
 * condition, so writers of different keys do not conflict.
 */
public final class Committer {
    /** A commit with more rows reads whole ranges instead of single keys. */
    static final int COARSE_ROWS = 20_000;

    public static final int CONFLICT_KEYS_MAX = 100;

    /**
     * After conflicts for this time, a backfill pauses until the commit, at most for a multiple of
     * it.
     */
    private static final Duration LONG = Duration.ofMillis(100);

    private static final int PAUSE_FACTOR = 10;
    private static final int PAUSES_MAX = 3;

    private final GraphContext graphContext;

    public Committer(GraphContext graphContext) {
        this.graphContext = graphContext;
    }

    /** The result of one attempt. The commit is known after the transaction. */
    private record Result(Counts counts, Optional<CommitTimestamp> unchanged) {}

    /** The schema of the branch has changed since the rows were parsed. */
    public static final class SchemaChanged extends RuntimeException {
        private static final long serialVersionUID = 1;

        private final int version;

        public SchemaChanged(int version) {
            super("schema moved", null, false, false);
            this.version = version;
        }

        int version() {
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

    public WriteOutcome commit(CommitRequest request, TypedRows typed) {
        return commit(
                request,
                (tx, branch) -> {
                    try (var memory = new MemoryReservation()) {
                        return attempt(tx, branch, request, typed, memory);
                    }
                });
    }

    /**
     * Commits the batch of a statement. Whatever has changed since it was encoded is a conflict.
     *
     * @param write writes or publishes its rows, and the log entry
     */
    public WriteOutcome commit(
            CommitRequest request,
            int schemaVersion,
            UpdateBatch batch,
            BiFunction<Transaction, CommitCodec.Head, Counts> write) {
        Statement.ReadSet reads = request.reads().orElseThrow();
        return commit(
                request,
                (tx, branch) -> {
                    if (branch.schemaVersion() != schemaVersion) {
                        throw new SchemaChanged(branch.schemaVersion());
                    }
                    ReadCheck.check(tx, graphContext, branch, graphContext.rows(branch), reads);
                    BranchOverlay now = BranchOverlay.snapshot(graphContext, branch, tx);
                    if (!hasSameEpoch(tx, request)
                            || !batch.isCurrent(tx, branch, now, reads.at(), COARSE_ROWS)) {
                        throw new WriteRejected(new Conflict(now.head(), List.of(), true));
                    }
                    return result(tx, branch, request, write.apply(tx, head(request, branch)));
                });
    }

    private WriteOutcome commit(
            CommitRequest request, BiFunction<Transaction, BranchRecord, Result> attempt) {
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
            CommitRequest request,
            BiFunction<Transaction, BranchRecord, Result> attempt,
            boolean mayPause,
            long pause) {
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
                    return attempt.apply(tx, branch);
                };
        var options = graphContext.options(request.idempotencyKey()).withTimeout(request.timeout());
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
            Transaction tx,
            BranchRecord branch,
            CommitRequest request,
            TypedRows typed,
            LongConsumer memory) {
        if (branch.schemaVersion() != typed.rows().schema().version()) {
            throw new SchemaChanged(branch.schemaVersion());
        }
        if (!typed.violations().isEmpty()) {
            throw new WriteRejected(typed.violations().rejected());
        }
        BranchOverlay branchOverlay = layers(tx, branch, typed);
        request.ifHead().ifPresent(requested -> checkHead(tx, branch, branchOverlay, requested));
        RowMapper rowMapper = graphContext.rows(branch);
        Premises premises = checkReads(tx, branch, request, typed);
        var changeSet = new ChangeSet(rowMapper.schema());
        var reader = new ChangeSetReader(branchOverlay, changeSet, rowMapper, premises, memory);
        Violations violations = typed.violations().fresh();
        var rowApplier = new RowApplier(changeSet, reader, rowMapper, violations);
        typed.list().forEach(rowApplier::apply);
        if (graphContext.policy().origin().isEmpty()) {
            rowApplier.retireIds();
        }
        if (!rowApplier.outdated().isEmpty()) {
            throw new WriteRejected(new Conflict(branchOverlay.head(), rowApplier.outdated()));
        }
        var changeSetCommit =
                new ChangeSetCommit(graphContext, tx, branch, branchOverlay, rowMapper, changeSet);
        changeSetCommit.checkWrite(reader, violations);
        if (!violations.isEmpty()) {
            throw new WriteRejected(violations.rejected());
        }
        return result(tx, branch, request, changeSetCommit.write(head(request, branch), false));
    }

    private static CommitCodec.Head head(CommitRequest request, BranchRecord branch) {
        return new CommitCodec.Head(
                request.actor(), request.message(), Optional.empty(), branch.schemaVersion());
    }

    private Result result(
            Transaction tx, BranchRecord branch, CommitRequest request, Counts counts) {
        Optional<CommitTimestamp> unchanged =
                counts.total() > 0
                        ? Optional.empty()
                        : Optional.of(BranchOverlay.snapshot(graphContext, branch, tx).head());
        Counts reported = request.counts().orElse(counts);
        tx.setIdempotentResult(
                new IdempotencyRecord(request.digest(), reported, unchanged).encode());
        return new Result(reported, unchanged);
    }

    private Premises checkReads(
            Transaction tx, BranchRecord branch, CommitRequest request, TypedRows typed) {
        if (request.reads().isEmpty()) {
            return Premises.NONE;
        }
        var space = new BranchKeys(graphContext.id(), branch.number());
        Consumer<Ref> depend =
                typed.list().size() <= COARSE_ROWS
                        ? ref -> tx.addReadConflict(space.row(ref))
                        : _ -> {};
        Premises premises =
                ReadCheck.premises(
                        tx,
                        graphContext,
                        branch,
                        graphContext.rows(branch),
                        request.reads().get(),
                        depend);
        return hasSameEpoch(tx, request) ? premises : Premises.NONE;
    }

    /** An erasure removes rows and their traces in the log. */
    private boolean hasSameEpoch(Transaction tx, CommitRequest request) {
        return request.epoch().equals(OptionalLong.of(ErasedRows.epoch(tx, graphContext.id())));
    }

    private BranchOverlay layers(Transaction tx, BranchRecord branch, TypedRows typed) {
        if (typed.list().size() <= COARSE_ROWS) {
            return BranchOverlay.of(graphContext, branch, tx);
        }
        new BranchKeys(graphContext.id(), branch.number()).rows().forEach(tx::addReadConflict);
        return BranchOverlay.snapshot(graphContext, branch, tx);
    }

    private void checkHead(
            Transaction tx,
            BranchRecord branch,
            BranchOverlay branchOverlay,
            CommitTimestamp requested) {
        CommitTimestamp head = branchOverlay.head();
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
}
