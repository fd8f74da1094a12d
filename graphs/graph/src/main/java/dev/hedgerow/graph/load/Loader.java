package dev.hedgerow.graph.load;

import dev.hedgerow.disk.KeyedBytes;
import dev.hedgerow.files.Row;
import dev.hedgerow.files.RowBatch;
import dev.hedgerow.files.RowSource;
import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.Counts;
import dev.hedgerow.graph.Dataset;
import dev.hedgerow.graph.IdempotencyKey;
import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.graph.MergePreview;
import dev.hedgerow.graph.Statement;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.graph.WriteOutcome;
import dev.hedgerow.graph.WriteOutcome.Committed;
import dev.hedgerow.graph.branch.ChangePage;
import dev.hedgerow.graph.open.RowIdentities;
import dev.hedgerow.graph.storage.BranchKeys;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.BranchRecord;
import dev.hedgerow.graph.storage.BranchSnapshot;
import dev.hedgerow.graph.storage.CommitCodec;
import dev.hedgerow.graph.storage.CommitRequest;
import dev.hedgerow.graph.storage.CommitWriter;
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.graph.storage.IdempotencyRecord;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.RowMapper;
import dev.hedgerow.graph.storage.Violations;
import dev.hedgerow.graph.storage.WriteRejected;
import dev.hedgerow.graph.write.ActorIds;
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
import dev.hedgerow.kernel.Ids;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.Schemas;
import dev.hedgerow.store.BulkLoad;
import dev.hedgerow.store.ExternalSorter;
import dev.hedgerow.store.Store.Outcome;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.TransactionOptions;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Loads rows into a branch as one commit, and chooses the path for that. The {@linkplain
 * dev.hedgerow.graph.load package} describes the protocol.
 *
 * <p>The size of a load is unknown until its sources end, and they can be read only once. So {@link
 * Input} buffers rows as a transaction needs them, and moves them to an external sort when they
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
    public static final int VIOLATIONS_MAX = 1_000;

    /** Sources can be read only once, so this many rows are kept for a second attempt. */
    private static final int RETRY_ROWS_MAX = 20_000;

    private static final int TABLE_ATTEMPTS = 3;
    private static final int PROGRESS_ROWS = 1_000;

    /** The caller reserves memory as the progress grows, and a few rows can be large. */
    private static final int PROGRESS_BYTES = 256 << 10;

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
                        || input.rowCount > RETRY_ROWS_MAX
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
        try (var input = new Input(request, Optional.of(write.statement()), rowMapper, false)) {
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

    private WriteOutcome write(Input input) {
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
    private Optional<WriteOutcome> commitSmallTables(Input input) {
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

    private WriteOutcome dryRun(Input input) {
        return dryRun(input, (_, _, _, _) -> {});
    }

    /** Checks all rows, and writes nothing. A valid load gets the head as its commit. */
    private WriteOutcome dryRun(Input input, ChangePage.Sink page) {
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
            writer.write(input.sorted(open, violations));
            return isInvalid
                    ? violations.rejected()
                    : rejection(writer, open.layers(), violations)
                            .orElseGet(() ->
                                    new Committed(
                                            open.layers().head(), input.counts(writer), false));
        }
    }

    /** Reads all rows. */
    private Input input(LoadRequest request, boolean isLarge) {
        int version;
        try (var now = graphContext.store().snapshot()) {
            version = BranchRecord.read(now, graphContext.id(), request.branch()).schemaVersion();
        }
        var input = new Input(request, Optional.empty(), graphContext.rows(version), isLarge);
        try {
            input.read();
            return input;
        } catch (RuntimeException | Error e) {
            input.close();
            throw e;
        }
    }

    /**
     * The rows of a load: in the validator while they fit into a transaction, and in the sorter
     * from then on. The tables of an open graph are always in their {@link TableLoad}.
     */
    private final class Input implements AutoCloseable {
        private final LoadRequest request;
        private final Optional<Statement> statement;
        private final RowMapper rowMapper;
        private final RowValidator validator;
        private final RowIdentities identities;
        private final ActorIds actorIds;
        private final ExternalSorter sorter;
        private final Optional<TableLoad> tables;
        private final MessageDigest digest = IdempotencyRecord.newDigest();

        private final List<Row> rowsForRetry = new ArrayList<>();
        private final SourceLocations locations = new SourceLocations();
        private final Ids ids = new Ids(graphContext.environment());

        /** Batches that wait until it is known whether the load is large. */
        private final List<RowBatch> pendingBatches = new ArrayList<>();

        private long pendingBytes;

        /** Of the last join of the tables. */
        private Optional<JoinedRows> joined = Optional.empty();

        private Optional<LoadPlan> plan = Optional.empty();
        private byte @Nullable [] digested;
        private long edges;
        private OptionalLong epoch = OptionalLong.empty();
        private long rowCount;
        private long reportedBytes;
        private boolean isLarge;

        Input(
                LoadRequest request,
                Optional<Statement> statement,
                RowMapper rowMapper,
                boolean isLarge) {
            this.statement = statement;
            this.request = request;
            this.rowMapper = rowMapper;
            this.isLarge = isLarge;
            identities = new RowIdentities(graphContext, request.branch(), rowMapper);
            actorIds =
                    new ActorIds(
                            graphContext,
                            request.branch(),
                            rowMapper,
                            request.actor(),
                            request.mapsIds());
            validator =
                    new RowValidator(rowMapper, ids, Optional.of(request.mode()), VIOLATIONS_MAX);
            sorter =
                    new ExternalSorter(
                            graphContext.loads().folder(), graphContext.loads().partBytes());

            String mode = request.mode() == LoadRequest.Mode.MERGE ? "" : " " + request.mode();
            IdempotencyRecord.update(digest, "load " + request.branch() + mode);
            request.tables().ifPresent(each -> IdempotencyRecord.update(digest, each));
            tables =
                    request.tables()
                            .map(each ->
                                    new TableLoad(
                                            each,
                                            rowMapper,
                                            datasetsOfBranch.apply(request.branch()),
                                            graphContext.loads(),
                                            validator.violations()));
        }

        void read() {
            try (actorIds) {
                request.sources().forEach(this::read);
                addPendingBatches();
            }
            tables.ifPresent(each -> each.finish(request.mode(), !isLarge));
            progress();
        }

        /** The rows in the form of {@link LoadedRow}. */
        Iterator<KeyedBytes> sorted(BranchSnapshot branch, Violations violations) {
            if (plan.isPresent()) {
                return plan.get().sorted();
            }
            assert pendingBatches.isEmpty() : "a batch has not reached the sorter";
            joined.ifPresent(JoinedRows::close);
            joined =
                    tables.map(each ->
                            new JoinedRows(
                                    each,
                                    graphContext,
                                    rowMapper,
                                    branch.layers(),
                                    request.mode(),
                                    locations,
                                    violations));
            if (joined.isEmpty()) {
                return sorter.sorted();
            }
            JoinedRows rows = joined.get();
            try (var ends = new Endpoints(rows.newSorter())) {
                new NodeJoin(rows, ends).run();
                new RelationshipJoin(rows).run(ends);
            }
            return rows.sorted();
        }

        Optional<Schema> migration() {
            return plan.flatMap(LoadPlan::migration).map(Schemas.Plan::result);
        }

        /** The changes by type, or for tables by label. */
        Counts counts(LoadWriter writer) {
            return joined.map(JoinedRows::counts).orElseGet(writer::counts);
        }

        void deleted(Map<Integer, Object> row) {
            joined.ifPresent(rows -> rows.count(OpenRow.of(row), Change.Kind.DELETED));
        }

        byte[] digest() {
            if (digested == null) {
                digested = digest.digest();
            }
            return digested;
        }

        private void read(RowSource source) {
            RowBatch last = null;
            boolean hasBadRow = false;
            for (var part = source.nextPart(); part.isPresent(); part = source.nextPart()) {
                switch (part.get()) {
                    case Row row -> {
                        hasBadRow |= row instanceof Row.BadRow;
                        tables.ifPresent(TableLoad::addUnread);
                        read(row);
                    }
                    case RowBatch batch -> {
                        last = batch;
                        read(batch);
                    }
                }
            }
            // All rows of a table have one type. In another file, a bad row can be any node.
            if (hasBadRow && last != null) {
                rowMapper.schema().node(last.type()).ifPresent(validator.unread()::add);
            } else if (hasBadRow) {
                validator.unread().addAnyNode();
            }
        }

        private void read(Row row) {
            if (request.idempotencyKey().isPresent()) {
                IdempotencyRecord.update(digest, row);
            }
            addPendingBatches();
            add(row);
            edges += row instanceof Row.EdgeRow ? 1 : 0;
            if (++rowCount % PROGRESS_ROWS == 0 || bytesRead() - reportedBytes > PROGRESS_BYTES) {
                progress();
            }
        }

        private void read(RowBatch batch) {
            if (request.idempotencyKey().isPresent()) {
                IdempotencyRecord.update(digest, batch.fingerprint());
            }
            rowCount += batch.size();
            edges += batch.isOfEdges() ? batch.size() : 0;
            progress();
            tables.ifPresentOrElse(
                    each -> each.add(batch, locations.number(batch.file())),
                    () -> pendingBatches.add(batch));
            pendingBytes += RowValidator.bytes(batch);
            isLarge =
                    isLarge
                            || validator.bytes() + pendingBytes
                                    > graphContext.loads().transactionBytes();
            if (isLarge) {
                addPendingBatches();
            }
        }

        /** A transaction needs the rows as objects, and a bulk load does not. */
        private void addPendingBatches() {
            for (RowBatch batch : pendingBatches) {
                sortIfLarge();
                BatchEncoder encoder =
                        isLarge && !actorIds.appliesTo(batch)
                                ? BatchEncoder.of(batch, rowMapper, request.mode(), ids)
                                        .orElse(null)
                                : null;
                int file = locations.number(batch.file());
                for (int row = 0; row < batch.size(); row++) {
                    if (encoder == null || !encoder.add(row, file, sorter)) {
                        add(batch.row(row));
                    }
                }
            }
            pendingBatches.clear();
            pendingBytes = 0;
        }

        private void add(Row row) {
            validator.add(identities.identified(actorIds.mapped(row)));
            if (!isLarge && rowsForRetry.size() < RETRY_ROWS_MAX) {
                rowsForRetry.add(row);
            }
            sortIfLarge();
        }

        /** Reports the steps of the writer as rows. */
        private void written(long steps) {
            request.progress()
                    .written(
                            (long) (rowCount * Math.min(1, steps / (rowCount + edges + 1.0))),
                            rowCount,
                            reportedBytes);
        }

        void add(Change change) {
            validator.add(change);
            sortIfLarge();
        }

        private void sortIfLarge() {
            isLarge = isLarge || validator.bytes() > graphContext.loads().transactionBytes();
            if (isLarge) {
                rowsForRetry.clear();
                validator.take(this::sort);
            }
        }

        void progress() {
            reportedBytes = bytesRead();
            request.progress().at(rowCount, reportedBytes);
        }

        private long bytesRead() {
            long bytes = 0;
            for (RowSource source : request.sources()) {
                bytes += source.bytesRead();
            }
            return bytes;
        }

        private void sort(TypedRow row) {
            sorter.add(LoadedRow.key(row.ref()), LoadedRow.value(row, rowMapper.of(row.ref())));
        }

        /** The source location for rows that a sync deletes; empty in other modes. */
        Optional<String> sync() {
            return request.mode() == LoadRequest.Mode.SYNC && tables.isEmpty()
                    ? request.sources().stream().findFirst().map(source -> source.name() + ":1")
                    : Optional.empty();
        }

        CommitRequest commit() {
            return commit(Optional.empty(), Optional.empty());
        }

        CommitRequest commit(Optional<CommitTimestamp> ifHead, Optional<Counts> counts) {
            return new CommitRequest(
                    request.branch(),
                    ifHead,
                    request.message(),
                    request.actor(),
                    request.idempotencyKey(),
                    statement
                            .map(each ->
                                    IdempotencyRecord.digestOfStatement(
                                            request.branch(), each.text()))
                            .orElseGet(this::digest),
                    TransactionOptions.TIMEOUT_MAX,
                    statement.map(Statement::reads),
                    epoch,
                    counts);
        }

        @Override
        public void close() {
            sorter.close();
            tables.ifPresent(TableLoad::close);
            joined.ifPresent(JoinedRows::close);
        }
    }

    private WriteOutcome commitSmall(Input input) {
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
            BulkLoadSink target, BranchSnapshot open, Input input, Violations violations) {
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
    private WriteOutcome commitLarge(Input input) {
        BranchRecord branch;
        try (var now = graphContext.store().snapshot()) {
            branch = BranchRecord.read(now, graphContext.id(), input.request.branch());
        }
        var space = new BranchKeys(graphContext.id(), branch.number());
        var violations = new LoadViolations(VIOLATIONS_MAX);
        try (BulkLoad load = graphContext.store().bulkLoad(space.loaded());
                var open = BranchSnapshot.open(graphContext, new ViewAddress.Head(branch.name()));
                var writer =
                        writer(BulkLoadSink.of(load, open.layers()), open, input, violations)) {
            assert !load.begun().isAfter(open.now().stamp())
                    : "the branch was read before it was locked";
            requireSameBranchAndSchema(open.branch(), branch, input);
            writer.write(input.sorted(open, violations));
            Optional<WriteOutcome> rejection = rejection(writer, open.layers(), violations);
            if (rejection.isPresent()) {
                return readConflict(branch, input).orElse(rejection.get());
            }
            load.finish();
            return publish(load, writer, branch, input);
        }
    }

    /**
     * The conflict of a statement with later commits. Rows that it computed from old data can break
     * a rule only because of them, so it has to run again.
     */
    private Optional<WriteOutcome> readConflict(BranchRecord branch, Input input) {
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
            BranchRecord now, BranchRecord branch, Input input) {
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
            BulkLoad load, LoadWriter writer, BranchRecord branch, Input input) {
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
            Transaction tx, BulkLoad load, LoadWriter writer, BranchRecord branch, Input input) {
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
        new CommitWriter(graphContext, tx, space).writeLoaded(head, writer.counts(), load.begun());
        return Optional.empty();
    }
}
