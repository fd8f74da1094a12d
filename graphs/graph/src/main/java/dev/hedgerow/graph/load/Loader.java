package dev.hedgerow.graph.load;

import dev.hedgerow.files.Row;
import dev.hedgerow.files.RowSource;
import dev.hedgerow.graph.Counts;
import dev.hedgerow.graph.Dataset;
import dev.hedgerow.graph.FirstLoad;
import dev.hedgerow.graph.IdempotencyKey;
import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.graph.MergePreview;
import dev.hedgerow.graph.Statement;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.graph.WriteOutcome;
import dev.hedgerow.graph.WriteOutcome.Committed;
import dev.hedgerow.graph.branch.ChangePage;
import dev.hedgerow.graph.storage.BranchKeys;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.BranchRecord;
import dev.hedgerow.graph.storage.BranchSnapshot;
import dev.hedgerow.graph.storage.CommitCodec;
import dev.hedgerow.graph.storage.CommitRequest;
import dev.hedgerow.graph.storage.CommitWriter;
import dev.hedgerow.graph.storage.ErasedRows;
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.graph.storage.IdempotencyRecord;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.RowMapper;
import dev.hedgerow.graph.storage.Violations;
import dev.hedgerow.graph.storage.WriteRejected;
import dev.hedgerow.graph.write.Committer;
import dev.hedgerow.graph.write.LoadViolations;
import dev.hedgerow.graph.write.ReadCheck;
import dev.hedgerow.graph.write.RowValidator;
import dev.hedgerow.graph.write.TypedRow;
import dev.hedgerow.graph.write.TypedRows;
import dev.hedgerow.graph.write.UpdateBatch;
import dev.hedgerow.graph.write.Writer;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.store.BulkLoad;
import dev.hedgerow.store.Store.Outcome;
import dev.hedgerow.store.Transaction;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;

/**
 * Loads rows into a branch as one commit, and chooses the path for that. The {@linkplain
 * dev.hedgerow.graph.load package} describes the protocol.
 *
 * <p>The size of a load is unknown until its sources end, and they can be read only once. So {@link
 * LoadInput} buffers rows as a transaction needs them, and moves them to an external sort when they
 * exceed {@code transactionBytes}. Then {@link #write} takes one of four paths:
 *
 * <ul>
 *   <li>{@link #commitSmall}: an ordinary transaction.
 *   <li>{@link #commitSmallTables}: a plan, or the tables of an open graph, are joined with the
 *       head, and a transaction commits the result if that is still the head.
 *   <li>{@link #commitLarge}: a bulk load under a lock, published by a small transaction.
 *   <li>{@link #dryRun}: the checks of a large load without lock and writes, for a preview, and for
 *       a load with an invalid row, so that one answer has all its problems.
 * </ul>
 *
 * <p>The changes of a Cypher statement take the same paths, with a read set that the commit
 * validates.
 */
public final class Loader {
    /** The maximum number of listed invalid lines. */
    public static final int VIOLATIONS_MAX = LoadInput.VIOLATIONS_MAX;

    private static final int TABLE_ATTEMPTS = 3;

    private final GraphContext graphContext;
    private final Committer committer;
    private final Function<String, List<Dataset>> datasetsOfBranch;

    public Loader(GraphContext graphContext, Function<String, List<Dataset>> datasetsOfBranch) {
        this.datasetsOfBranch = datasetsOfBranch;
        this.graphContext = graphContext;
        this.committer = new Committer(graphContext);
    }

    public WriteOutcome load(LoadRequest request) {
        return load(request, true);
    }

    /**
     * Commits or previews the rows of a plan. The head of the result is the commit, if there is
     * one.
     */
    public LoadRequest.Preview load(LoadRequest request, LoadPlan plan, boolean isPreview) {
        try (var input = input(request, true)) {
            input.plan = Optional.of(plan);
            input.digested =
                    IdempotencyRecord.digestOfStatement(request.branch(), request.message());
            try (var head =
                    BranchSnapshot.open(graphContext, new ViewAddress.Head(request.branch()))) {
                input.isLarge = plan.prepare(head);
            }
            var page = new ChangePage(MergePreview.Page.FIRST);
            Committed done = (isPreview ? dryRun(input, page::add) : write(input)).orThrow();
            return new LoadRequest.Preview(done.commit(), done.counts(), page.changes());
        } catch (Committer.SchemaChanged moved) {
            throw schemaChanged();
        }
    }

    /** A small load can start again with its rows after a schema change. */
    private WriteOutcome load(LoadRequest request, boolean mayRetry) {
        List<Row> rows;
        try (var input = input(request, request.mode() == LoadRequest.Mode.SYNC)) {
            try {
                return write(input);
            } catch (Committer.SchemaChanged moved) {
                if (!mayRetry
                        || input.isLarge
                        || input.rowCount > LoadInput.RETRY_ROWS_MAX
                        || input.tables.isPresent()) {
                    throw schemaChanged();
                }
                rows = input.rowsForRetry;
            }
        } catch (WriteRejected rejected) {
            return rejected.outcome();
        }
        return load(request.withSources(List.of(RowSource.of("load", rows))), false);
    }

    /** See {@code Graph.commit}. */
    public WriteOutcome commit(Statement.Write write) {
        var request =
                new LoadRequest(
                        write.branch(),
                        List.of(),
                        write.message(),
                        write.actor(),
                        write.idempotencyKey(),
                        (_, _) -> {});
        RowMapper rowMapper = graphContext.rows(write.schemaVersion());
        try (var input =
                new LoadInput(
                        graphContext,
                        datasetsOfBranch,
                        request,
                        Optional.of(write.statement()),
                        rowMapper,
                        false)) {
            input.epoch = OptionalLong.of(write.epoch());
            if (write.batch().isPresent()) {
                return new BatchCommit(graphContext, input.commit(), write.schemaVersion())
                        .run((UpdateBatch) write.batch().get());
            }
            write.changes().forEach(input::add);
            return write(input);
        } catch (Committer.SchemaChanged moved) {
            return new WriteOutcome.Conflict(
                    new Writer(graphContext).head(write.branch()), List.of(), true);
        } catch (WriteRejected rejected) {
            return rejected.outcome();
        }
    }

    private WriteOutcome write(LoadInput input) {
        Violations violations = input.validator.violations();
        if (!violations.isEmpty()) {
            return input.statement.isPresent() ? violations.rejected() : dryRun(input);
        }
        if (input.tables.isEmpty() && input.plan.isEmpty() && !input.isLarge) {
            return commitSmall(input);
        }
        WriteOutcome outcome =
                (input.isLarge ? Optional.<WriteOutcome>empty() : commitSmallTables(input))
                        .orElseGet(() -> commitLarge(input));
        // These paths check the rows before a transaction sees the idempotency key, and a
        // repetition finds its own rows: an insert exists already, and an ifVersion is outdated.
        return input.request
                .idempotencyKey()
                .filter(_ -> input.statement.isEmpty() && !(outcome instanceof Committed))
                .<WriteOutcome>flatMap(key -> replay(key, input.digest()))
                .orElse(outcome);
    }

    /**
     * Empty if the changes are too large for a transaction, or if other commits keep coming first.
     */
    private Optional<WriteOutcome> commitSmallTables(LoadInput input) {
        for (int attempt = 0; attempt < (input.plan.isEmpty() ? TABLE_ATTEMPTS : 1); attempt++) {
            var changes =
                    new RowValidator(input.rowMapper, input.ids, Optional.empty(), VIOLATIONS_MAX);
            long bytesMax = graphContext.loads().transactionBytes();
            WriteOutcome checked =
                    dryRun(
                            input,
                            (ref, _, _, change) -> {
                                // The transaction retires the ids itself.
                                if (changes.bytes() <= bytesMax
                                        && !input.rowMapper.typeName(ref).equals(OpenRow.RETIRED)) {
                                    changes.add(change.get());
                                }
                            });
            if (!(checked instanceof Committed(CommitTimestamp head, Counts counts, _))) {
                return Optional.of(checked);
            }
            if (changes.bytes() > bytesMax || input.migration().isPresent()) {
                break;
            }
            WriteOutcome outcome =
                    committer.commit(
                            input.commit(Optional.of(head), Optional.of(counts)),
                            changes.rows().deletionsFirst());
            if (!(outcome instanceof WriteOutcome.Conflict)) {
                return Optional.of(outcome);
            }
        }
        return Optional.empty();
    }

    /**
     * The outcome of an earlier request with the same idempotency key.
     *
     * @param statement its text, as in {@link Statement}
     */
    public Optional<Committed> replay(IdempotencyKey key, String branch, String statement) {
        return replay(key, IdempotencyRecord.digestOfStatement(branch, statement));
    }

    private Optional<Committed> replay(IdempotencyKey key, byte[] digest) {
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

    private static HedgerowException schemaChanged() {
        return HedgerowException.of(
                Failure.TRANSACTION_CONFLICT,
                "The schema changed during the load; nothing was written: load again");
    }

    /** Previews the load, or returns the reason for its refusal. */
    public LoadRequest.Preview preview(LoadRequest request) {
        try (var input = input(request, true)) {
            var page = new ChangePage(MergePreview.Page.FIRST);
            Committed checked = dryRun(input, page::add).orThrow();
            return new LoadRequest.Preview(checked.commit(), checked.counts(), page.changes());
        } catch (Committer.SchemaChanged moved) {
            throw schemaChanged();
        }
    }

    private WriteOutcome dryRun(LoadInput input) {
        return dryRun(input, (_, _, _, _) -> {});
    }

    /** Checks all rows, and writes nothing. A valid load gets the head as its commit. */
    private WriteOutcome dryRun(LoadInput input, ChangePage.Sink page) {
        input.validator.take(input::sort);
        Violations violations = input.validator.violations();
        boolean isInvalid = !violations.isEmpty();
        try (var open =
                        BranchSnapshot.open(
                                graphContext, new ViewAddress.Head(input.request.branch()));
                var writer =
                        writer(
                                new ListedChanges(input.rowMapper, open.layers(), page),
                                open,
                                input,
                                violations)) {
            var _ = input.write(writer, open, violations);
            return isInvalid
                    ? violations.rejected()
                    : rejection(writer, open.layers(), violations)
                            .orElseGet(() ->
                                    new Committed(
                                            open.layers().head(), input.counts(writer), false));
        }
    }

    /** Reads all rows. */
    private LoadInput input(LoadRequest request, boolean isLarge) {
        int version;
        try (var now = graphContext.store().snapshot()) {
            version = BranchRecord.read(now, graphContext.id(), request.branch()).schemaVersion();
        }
        var input =
                new LoadInput(
                        graphContext,
                        datasetsOfBranch,
                        request,
                        Optional.empty(),
                        graphContext.rows(version),
                        isLarge);
        try {
            input.read();
            return input;
        } catch (RuntimeException | Error e) {
            input.close();
            throw e;
        }
    }

    private WriteOutcome commitSmall(LoadInput input) {
        assert !input.isLarge : "a transaction would commit only the rows that are not yet sorted";
        TypedRows typed = input.validator.rows();
        var refs = new HashSet<Ref>();
        // A statement has one change for each entity.
        if (input.statement.isEmpty()
                && !typed.list().stream().map(TypedRow::ref).allMatch(refs::add)) {
            return dryRun(input);
        }
        WriteOutcome outcome = committer.commit(input.commit(), typed.deletionsFirst());
        // A transaction leaves out a node that lacks a property, and then rejects its relationships
        // too.
        return outcome instanceof WriteOutcome.Rejected
                        && input.statement.isEmpty()
                        && dryRun(input) instanceof WriteOutcome.Rejected all
                ? all
                : outcome;
    }

    private LoadWriter writer(
            BulkLoadSink target, BranchSnapshot open, LoadInput input, Violations violations) {
        requireSameBranchAndSchema(open.branch(), open.branch(), input);
        var _ = input.plan.map(plan -> plan.prepare(open));
        return new LoadWriter(
                target,
                open.layers(),
                input.migration()
                        .map(RowMapper::new)
                        .orElseGet(() -> graphContext.rows(open.branch())),
                graphContext,
                new LoadWriter.Input(
                        input.plan.map(LoadPlan::locations).orElse(input.locations),
                        input.sync(),
                        input.validator.unread(),
                        input.plan.isPresent() ? input.plan.get()::written : input::written,
                        input::deleted,
                        Optional.empty()),
                violations);
    }

    private static Optional<WriteOutcome> rejection(
            LoadWriter writer, BranchOverlay branchOverlay, Violations violations) {
        if (!writer.outdated().isEmpty()) {
            return Optional.of(new WriteOutcome.Conflict(branchOverlay.head(), writer.outdated()));
        }
        return violations.isEmpty() ? Optional.empty() : Optional.of(violations.rejected());
    }

    /**
     * The order of the resources matters: what is read after the lock stays true until the commit.
     */
    private WriteOutcome commitLarge(LoadInput input) {
        BranchRecord branch;
        try (var now = graphContext.store().snapshot()) {
            branch = BranchRecord.read(now, graphContext.id(), input.request.branch());
        }
        var space = new BranchKeys(graphContext.id(), branch.number());
        var violations = new LoadViolations(VIOLATIONS_MAX);
        Optional<RankedRows> first;
        long epoch;
        WriteOutcome outcome;
        try (BulkLoad load = graphContext.store().bulkLoad(space.loaded());
                var open = BranchSnapshot.open(graphContext, new ViewAddress.Head(branch.name()));
                var writer =
                        writer(BulkLoadSink.of(load, open.layers()), open, input, violations)) {
            assert !load.begun().isAfter(open.now().stamp())
                    : "the branch was read before it was locked";
            requireSameBranchAndSchema(open.branch(), branch, input);
            first = input.write(writer, open, violations);
            epoch = ErasedRows.epoch(open.now(), graphContext.id());
            Optional<WriteOutcome> rejection = rejection(writer, open.layers(), violations);
            if (rejection.isPresent()) {
                return readConflict(branch, input).orElse(rejection.get());
            }
            load.finish();
            outcome = publish(load, writer, branch, input);
        }
        if (first.isPresent() && outcome instanceof Committed done && !done.replayed()) {
            graphContext
                    .firstLoads()
                    .committed(
                            new FirstLoad(
                                    graphContext.id(),
                                    branch.name(),
                                    done.commit(),
                                    epoch,
                                    done.counts().total(),
                                    first.get(),
                                    input.request.progress()));
        }
        return outcome;
    }

    /**
     * The conflict of a statement with later commits. Rows that it computed from old data can break
     * a rule only because of them, so it has to run again.
     */
    private Optional<WriteOutcome> readConflict(BranchRecord branch, LoadInput input) {
        if (input.statement.isEmpty()) {
            return Optional.empty();
        }
        var reads = input.statement.get().reads();
        try {
            return graphContext
                    .store()
                    .transact(tx -> {
                        ReadCheck.check(tx, graphContext, branch, input.rowMapper, reads);
                        return Optional.empty();
                    });
        } catch (WriteRejected conflict) {
            return Optional.of(conflict.outcome());
        }
    }

    private static void requireSameBranchAndSchema(
            BranchRecord now, BranchRecord branch, LoadInput input) {
        if (now.number() != branch.number()) {
            throw HedgerowException.of(
                    Failure.BRANCH_NOT_FOUND,
                    "The branch '%s' was deleted during the load; nothing was written"
                            .formatted(branch.name()));
        }
        if (now.schemaVersion() != input.rowMapper.schema().version()) {
            throw new Committer.SchemaChanged(now.schemaVersion());
        }
    }

    private WriteOutcome publish(
            BulkLoad load, LoadWriter writer, BranchRecord branch, LoadInput input) {
        CommitRequest commit = input.commit();
        var options = graphContext.options(commit.idempotencyKey()).withTimeout(commit.timeout());
        Counts counts = input.counts(writer);
        Outcome<Optional<CommitTimestamp>> outcome =
                graphContext
                        .store()
                        .transact(
                                options,
                                tx -> {
                                    Optional<CommitTimestamp> unchanged =
                                            publish(tx, load, writer, branch, input);
                                    var idempotencyRecord =
                                            new IdempotencyRecord(
                                                    commit.digest(), counts, unchanged);
                                    tx.setIdempotentResult(idempotencyRecord.encode());
                                    return unchanged;
                                });
        return switch (outcome) {
            case Outcome.Committed<Optional<CommitTimestamp>>(
                            var unchanged,
                            CommitTimestamp commitTimestamp) ->
                    new Committed(unchanged.orElse(commitTimestamp), counts, false);
            case Outcome.Replayed<Optional<CommitTimestamp>>(
                            byte[] bytes,
                            CommitTimestamp commitTimestamp) ->
                    IdempotencyRecord.committed(bytes, commit.digest(), commitTimestamp);
        };
    }

    /** Publishes the load as a commit. If it changes nothing, returns the head instead. */
    private Optional<CommitTimestamp> publish(
            Transaction tx,
            BulkLoad load,
            LoadWriter writer,
            BranchRecord branch,
            LoadInput input) {
        BranchRecord now = BranchRecord.read(tx, graphContext.id(), branch.name());
        requireSameBranchAndSchema(now, branch, input);
        input.statement.ifPresent(statement ->
                ReadCheck.check(tx, graphContext, now, input.rowMapper, statement.reads()));
        if (writer.counts().total() == 0) {
            return Optional.of(BranchOverlay.snapshot(graphContext, now, tx).head());
        }
        assert writer.outdated().isEmpty() : "a load with a failed ifVersion is published";
        assert load.rows() >= writer.counts().total()
                : "the load counts more changes than it has written";
        tx.publish(load);
        writer.deltas().forEach(tx::add);
        var head =
                new CommitCodec.Head(
                        input.request.actor(),
                        input.request.message(),
                        Optional.empty(),
                        input.plan
                                .map(plan -> plan.adoptSchema(tx, now))
                                .orElse(branch.schemaVersion()));
        var space = new BranchKeys(graphContext.id(), branch.number());
        new CommitWriter(graphContext, tx, space)
                .writeLoaded(
                        writer.annotations().report(head, writer.counts()),
                        writer.counts(),
                        load.begun());
        return Optional.empty();
    }
}
