package dev.hedgerow.graph.load;

import dev.hedgerow.disk.KeyedBytes;
import dev.hedgerow.files.Row;
import dev.hedgerow.files.RowSource;
import dev.hedgerow.graph.Counts;
import dev.hedgerow.graph.Dataset;
import dev.hedgerow.graph.FirstLoad;
import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.graph.MergePreview;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.graph.WriteOutcome;
import dev.hedgerow.graph.WriteOutcome.Committed;
import dev.hedgerow.graph.branch.ChangePage;
import dev.hedgerow.graph.commit.ChangeChecker;
import dev.hedgerow.graph.commit.ChangeSink;
import dev.hedgerow.graph.commit.CheckOptions;
import dev.hedgerow.graph.commit.CheckedChanges;
import dev.hedgerow.graph.commit.Committer;
import dev.hedgerow.graph.commit.ListedChanges;
import dev.hedgerow.graph.commit.LockedBranch;
import dev.hedgerow.graph.commit.RowChange;
import dev.hedgerow.graph.commit.TargetBranch;
import dev.hedgerow.graph.commit.TransactionSink;
import dev.hedgerow.graph.load.rows.LoadSorter;
import dev.hedgerow.graph.load.rows.LoadedRows;
import dev.hedgerow.graph.load.rows.RankedRows;
import dev.hedgerow.graph.storage.BranchRecord;
import dev.hedgerow.graph.storage.BranchSnapshot;
import dev.hedgerow.graph.storage.ErasedRows;
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.graph.storage.IdempotencyRecord;
import dev.hedgerow.graph.storage.RowMapper;
import dev.hedgerow.graph.storage.Violations;
import dev.hedgerow.graph.storage.WriteRejected;
import dev.hedgerow.graph.write.LoadViolations;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Loads rows into a branch as one commit. The {@linkplain dev.hedgerow.graph.load package}
 * describes the protocol.
 *
 * <p>The sorted rows of the {@link LoadInput} pass one {@link #check}, into one of three sinks:
 *
 * <ul>
 *   <li>{@link #inTransaction}, if they fit into one.
 *   <li>{@link #inBulk}: a bulk load under a lock, published by a small transaction.
 *   <li>{@link #dryRun}: none, for a preview, and for a load with an invalid row, so that one
 *       answer has all its problems.
 * </ul>
 */
public final class Loader {
    /** The maximum number of listed invalid lines. */
    public static final int VIOLATIONS_MAX = LoadInput.VIOLATIONS_MAX;

    private static final int TABLE_ATTEMPTS = 3;
    private static final ChangePage.Sink NO_PAGE = (_, _, _, _) -> {};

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
                rows =
                        input.rowsForRetry()
                                .filter(_ -> mayRetry)
                                .orElseThrow(Loader::schemaChanged);
            }
        }
        return load(request.withSources(List.of(RowSource.of("load", rows))), false);
    }

    private WriteOutcome write(LoadInput input) {
        if (!input.validator.violations().isEmpty()) {
            return dryRun(input, NO_PAGE);
        }
        WriteOutcome outcome;
        try {
            outcome = inTransaction(input).orElseGet(() -> inBulk(input));
        } catch (WriteRejected rejected) {
            outcome = rejected.outcome();
        }
        // Rows can be checked before a transaction sees the idempotency key, and a repetition
        // finds its own rows: an insert exists already, and an ifVersion is outdated.
        return outcome instanceof Committed
                ? outcome
                : input.request
                        .idempotencyKey()
                        .<WriteOutcome>flatMap(key -> committer.replay(key, input.digest()))
                        .orElse(outcome);
    }

    /**
     * Commits the load in one transaction. Empty if it is too large, or if its rows depend on the
     * head and other commits move the head in every attempt.
     */
    private Optional<WriteOutcome> inTransaction(LoadInput input) {
        int attempts = input.isLarge ? 0 : input.plan.isEmpty() ? TABLE_ATTEMPTS : 1;
        try {
            for (int attempt = 0; attempt < attempts; attempt++) {
                WriteOutcome outcome = attemptTransaction(input);
                if (!(outcome instanceof WriteOutcome.Conflict && input.dependsOnHead())) {
                    return Optional.of(outcome);
                }
            }
            return Optional.empty();
        } catch (TransactionSink.TooLarge _) {
            return Optional.empty();
        }
    }

    private WriteOutcome attemptTransaction(LoadInput input) {
        var records = new ArrayList<KeyedBytes>();
        long bytesMax = graphContext.loads().transactionBytes();
        CommitTimestamp head;
        try (var open =
                BranchSnapshot.open(graphContext, new ViewAddress.Head(input.request.branch()))) {
            Committer.requireSchema(open.branch(), input.rowMapper.schema().version());
            head = open.layers().head();
            var violations = new LoadViolations(VIOLATIONS_MAX);
            Optional<LoadSorter> sorter = input.sorter(open, violations);
            if (!violations.isEmpty()) {
                // The join has failed. Check the rows on the same snapshot, to report all problems.
                var _ =
                        check(
                                input,
                                open,
                                sorter,
                                new ListedChanges(input.rowMapper, NO_PAGE),
                                violations);
                return violations.rejected();
            }
            if (input.plan.filter(plan -> plan.prepare(open)).isPresent()) {
                throw new TransactionSink.TooLarge();
            }
            long bytes = 0;
            for (var sorted = sorter.map(LoadSorter::sorted).orElseGet(input::sorted);
                    sorted.hasNext(); ) {
                records.add(sorted.next());
                bytes += records.getLast().value().length;
                if (bytes > bytesMax) {
                    throw new TransactionSink.TooLarge();
                }
            }
        }
        return commit(
                input,
                (tx, branch) -> {
                    Committer.requireSchema(branch, input.rowMapper.schema().version());
                    if (input.dependsOnHead()) {
                        committer.requireHead(tx, branch, head);
                    }
                    var target =
                            TargetBranch.in(
                                    tx, graphContext, branch, records.size(), input.locations());
                    return check(
                            input,
                            target,
                            new TransactionSink(target.state(), bytesMax),
                            new LoadViolations(VIOLATIONS_MAX),
                            Optional.empty(),
                            records);
                });
    }

    private WriteOutcome inBulk(LoadInput input) {
        Checked checked;
        long epoch;
        WriteOutcome outcome;
        String name = input.request.branch();
        try (var locked =
                new LockedBranch(graphContext, name, input.rowMapper.schema().version())) {
            checked =
                    check(
                            input,
                            locked.snapshot(),
                            locked.newSink(),
                            new LoadViolations(VIOLATIONS_MAX));
            epoch = ErasedRows.epoch(locked.snapshot().now(), graphContext.id());
            locked.finish();
            outcome =
                    commit(
                            input,
                            (_, branch) -> {
                                locked.requireSame(branch);
                                return checked.changes();
                            });
        }
        if (checked.firstLoad().isPresent()
                && outcome instanceof Committed done
                && !done.replayed()) {
            graphContext
                    .firstLoads()
                    .committed(
                            new FirstLoad(
                                    graphContext.id(),
                                    name,
                                    done.commit(),
                                    epoch,
                                    done.counts().total(),
                                    checked.firstLoad().get(),
                                    input.request.progress()));
        }
        return outcome;
    }

    private WriteOutcome commit(LoadInput input, Committer.Attempt changes) {
        return committer.commit(
                input.commit(),
                new Committer.Attempt() {
                    @Override
                    public CheckedChanges check(Transaction tx, BranchRecord branch) {
                        return changes.check(tx, branch);
                    }

                    @Override
                    public Counts reported(Counts stored) {
                        return input.reported(stored);
                    }

                    @Override
                    public int adoptSchema(Transaction tx, BranchRecord branch) {
                        return input.plan
                                .map(plan -> plan.adoptSchema(tx, branch))
                                .orElse(branch.schemaVersion());
                    }
                });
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

    /** Checks all rows, and writes nothing. A valid load gets the head as its commit. */
    private WriteOutcome dryRun(LoadInput input, ChangePage.Sink page) {
        Violations violations = input.validator.violations();
        boolean isInvalid = !violations.isEmpty();
        try (var open =
                BranchSnapshot.open(graphContext, new ViewAddress.Head(input.request.branch()))) {
            Committer.requireSchema(open.branch(), input.rowMapper.schema().version());
            Checked checked =
                    check(input, open, new ListedChanges(input.rowMapper, page), violations);
            return new Committed(
                    open.layers().head(), input.reported(checked.changes().counts()), false);
        } catch (WriteRejected rejected) {
            return isInvalid ? violations.rejected() : rejected.outcome();
        }
    }

    private record Checked(CheckedChanges changes, Optional<RankedRows> firstLoad) {}

    /** Checks the rows against a snapshot. A first load sorts them faster. */
    private Checked check(
            LoadInput input, BranchSnapshot open, ChangeSink sink, Violations violations) {
        return check(input, open, input.sorter(open, violations), sink, violations);
    }

    private Checked check(
            LoadInput input,
            BranchSnapshot open,
            Optional<LoadSorter> sorter,
            ChangeSink sink,
            Violations violations) {
        Optional<RankedRows> first =
                sorter.filter(_ -> open.branch().pendingVersion() == 0)
                        .flatMap(each -> each.ranked(open.layers()));
        RowMapper rows =
                input.migration()
                        .map(RowMapper::new)
                        .orElseGet(() -> graphContext.rows(open.branch()));
        var target = TargetBranch.scanned(open.layers(), rows, input.locations());
        return new Checked(
                check(
                        input,
                        target,
                        sink,
                        violations,
                        first,
                        () -> sorter.map(LoadSorter::sorted).orElseGet(input::sorted)),
                first);
    }

    /**
     * @param sorted the records, unless they are a first load
     * @throws WriteRejected after a violation, or a failed {@code ifVersion}
     */
    private CheckedChanges check(
            LoadInput input,
            TargetBranch target,
            ChangeSink sink,
            Violations violations,
            Optional<RankedRows> first,
            Iterable<KeyedBytes> sorted) {
        CheckOptions options =
                CheckOptions.direct()
                        .withUnread(input.validator.unread())
                        .withProgress(input::written);
        try (var rows = new LoadedRows(target, graphContext.loads(), input.mode(), violations);
                var checker =
                        new ChangeChecker(
                                graphContext,
                                target,
                                sink,
                                violations,
                                first.map(each -> options.withTargetOrder(each::eachByTarget))
                                        .orElse(options))) {
            Consumer<RowChange> out = input.startCountingDeletions().andThen(checker::add);
            first.ifPresentOrElse(
                    each -> rows.join(each, out), () -> rows.join(sorted.iterator(), out));
            CheckedChanges changes = checker.finish();
            if (!rows.outdated().isEmpty()) {
                throw new WriteRejected(
                        new WriteOutcome.Conflict(target.state().head(), rows.outdated()));
            }
            WriteRejected.throwIfAny(violations);
            return changes;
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
}
