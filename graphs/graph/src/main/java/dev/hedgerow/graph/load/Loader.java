package dev.hedgerow.graph.load;

import dev.hedgerow.disk.KeyedBytes;
import dev.hedgerow.files.Row;
import dev.hedgerow.files.RowBatch;
import dev.hedgerow.files.RowOperation;
import dev.hedgerow.files.RowSource;
import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.Counts;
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
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.graph.storage.IdempotencyRecord;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.RowMapper;
import dev.hedgerow.graph.storage.Violations;
import dev.hedgerow.graph.storage.WriteRejected;
import dev.hedgerow.graph.write.CommitRequest;
import dev.hedgerow.graph.write.Committer;
import dev.hedgerow.graph.write.ReadCheck;
import dev.hedgerow.graph.write.RowValidator;
import dev.hedgerow.graph.write.TypedRow;
import dev.hedgerow.graph.write.TypedRows;
import dev.hedgerow.graph.write.Writer;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Ids;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.store.BulkLoad;
import dev.hedgerow.store.ExternalSorter;
import dev.hedgerow.store.Store.Outcome;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.TransactionOptions;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Loads the rows of files into a branch as one commit. A small load is an ordinary transaction. A
 * large one is sorted on disk while it is read, checked in key order ({@link LoadWriter}), written
 * with a bulk load and published by one small transaction. So a crash leaves either all rows or
 * none. Writers of the branch are refused from the end of reading to the end of the load; readers
 * continue.
 *
 * <p>A load with an invalid row, small or large, goes through the same checks in key order without
 * writing, so that one answer has all its problems.
 *
 * <p>The {@linkplain TableLoad tables of an open graph} become rows by a join with one state of the
 * branch. A small load commits them if that is still the head, and else takes the lock of a large
 * one.
 */
public final class Loader {
    /** The maximum number of listed invalid lines. */
    static final int VIOLATIONS_MAX = 1_000;

    /** Sources can be read only once, so this many rows are kept for a second attempt. */
    private static final int KEPT_ROWS = 20_000;

    /** The memory of such a row, beside its properties. */
    private static final int SNAPSHOT_ROW_BYTES = 400;

    private static final int TABLE_ATTEMPTS = 3;
    private static final int PROGRESS_ROWS = 1_000;

    /** The caller reserves memory as the progress grows, and a few rows can be large. */
    private static final int PROGRESS_BYTES = 256 << 10;

    private final GraphContext graphContext;
    private final Committer committer;

    public Loader(GraphContext graphContext) {
        this.graphContext = graphContext;
        this.committer = new Committer(graphContext);
    }

    public WriteOutcome load(LoadRequest request) {
        return load(request, true);
    }

    /** A small load can start again with its rows after a schema change. */
    private WriteOutcome load(LoadRequest request, boolean mayRepeat) {
        List<Row> rows;
        try (var input = input(request, request.mode() == LoadRequest.Mode.SYNC)) {
            try {
                return write(input);
            } catch (Committer.SchemaChanged moved) {
                if (!mayRepeat
                        || input.large
                        || input.count > KEPT_ROWS
                        || input.tables.isPresent()) {
                    throw schemaChanged();
                }
                rows = input.kept;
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
        Violations violations = input.typing.violations();
        if (!violations.isEmpty()) {
            return input.statement.isPresent() ? violations.rejected() : trial(input);
        }
        if (input.tables.isEmpty()) {
            return input.large ? commitLarge(input) : commit(input);
        }
        WriteOutcome outcome =
                (input.large ? Optional.<WriteOutcome>empty() : commitTables(input))
                        .orElseGet(() -> commitLarge(input));
        // The rows of a repeated insert exist already.
        return input.request
                .idempotencyKey()
                .filter(_ -> outcome instanceof WriteOutcome.Rejected)
                .<WriteOutcome>flatMap(key -> replay(key, input.digest()))
                .orElse(outcome);
    }

    /**
     * Empty if the changes are too large for a transaction, or if other commits keep coming first.
     */
    private Optional<WriteOutcome> commitTables(Input input) {
        for (int attempt = 0; attempt < TABLE_ATTEMPTS; attempt++) {
            var changes =
                    new RowValidator(input.rowMapper, input.ids, Optional.empty(), VIOLATIONS_MAX);
            long bytesMax = graphContext.loads().transactionBytes();
            WriteOutcome tried =
                    trial(
                            input,
                            (ref, _, _, change) -> {
                                // The transaction retires the ids itself.
                                if (changes.bytes() <= bytesMax
                                        && input.rowMapper.of(ref).isOpen()) {
                                    changes.add(change.get());
                                }
                            });
            if (!(tried instanceof Committed(CommitTimestamp head, Counts counts, _))) {
                return Optional.of(tried);
            }
            if (changes.bytes() > bytesMax) {
                break;
            }
            WriteOutcome outcome =
                    committer.commit(
                            input.commit(Optional.of(head), Optional.of(counts)),
                            deletionsFirst(changes.rows()));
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
            Committed tried = trial(input, page::add).orThrow();
            return new LoadRequest.Preview(tried.commit(), tried.counts(), page.changes());
        } catch (Committer.SchemaChanged moved) {
            throw schemaChanged();
        }
    }

    private WriteOutcome trial(Input input) {
        return trial(input, (_, _, _, _) -> {});
    }

    /** Checks all rows, and writes nothing. A valid load gets the head as its commit. */
    private WriteOutcome trial(Input input, ChangePage.Sink page) {
        input.typing.take(input::sort);
        Violations violations = input.typing.violations();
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
            check(open.branch(), open.branch(), input);
            writer.write(input.sorted(open.layers(), violations));
            return isInvalid
                    ? violations.rejected()
                    : refusal(writer, open.layers(), violations)
                            .orElseGet(() ->
                                    new Committed(
                                            open.layers().head(), input.counts(writer), false));
        }
    }

    /** Reads all rows. */
    private Input input(LoadRequest request, boolean large) {
        int version;
        try (var now = graphContext.store().snapshot()) {
            version = BranchRecord.read(now, graphContext.id(), request.branch()).schemaVersion();
        }
        var input = new Input(request, Optional.empty(), graphContext.rows(version), large);
        try {
            input.read();
            return input;
        } catch (RuntimeException | Error e) {
            input.close();
            throw e;
        }
    }

    /** The sources, and the state of the load. */
    private final class Input implements AutoCloseable {
        private final LoadRequest request;
        private final Optional<Statement> statement;
        private final RowMapper rowMapper;
        private final RowValidator typing;
        private final RowIdentities identities;
        private final ExternalSorter sorter;
        private final Optional<TableLoad> tables;
        private final MessageDigest digest = IdempotencyRecord.newDigest();

        private final List<Row> kept = new ArrayList<>();
        private final Places places = new Places();
        private final Ids ids = new Ids(graphContext.environment());

        /** Batches that wait until it is known whether the load is large. */
        private final List<RowBatch> held = new ArrayList<>();

        private long heldBytes;

        /** Of the last join of the tables. */
        private Optional<JoinedRows> joined = Optional.empty();

        private byte @Nullable [] digested;
        private long edges;
        private OptionalLong epoch = OptionalLong.empty();
        private long count;
        private long reported;
        private boolean large;

        Input(
                LoadRequest request,
                Optional<Statement> statement,
                RowMapper rowMapper,
                boolean large) {
            this.statement = statement;
            this.request = request;
            this.rowMapper = rowMapper;
            this.large = large;
            identities = new RowIdentities(graphContext, request.branch(), rowMapper);
            typing = new RowValidator(rowMapper, ids, Optional.of(request.mode()), VIOLATIONS_MAX);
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
                                            graphContext.loads(),
                                            typing.violations()));
        }

        void read() {
            request.sources().forEach(this::read);
            addHeld();
            tables.ifPresent(each -> each.finish(request.mode(), !large));
            progress();
        }

        /** The rows in the form of {@link LoadedRow}. */
        Iterator<KeyedBytes> sorted(BranchOverlay branch, Violations violations) {
            joined.ifPresent(JoinedRows::close);
            joined =
                    tables.map(each ->
                            new JoinedRows(
                                    each,
                                    graphContext,
                                    rowMapper,
                                    branch,
                                    request.mode(),
                                    places,
                                    violations));
            if (joined.isEmpty()) {
                return sorter.sorted();
            }
            JoinedRows rows = joined.get();
            try (var ends = rows.newSorter()) {
                new NodeJoin(rows, ends).run();
                new RelationshipJoin(rows).run(ends);
            }
            return rows.sorted();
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
                    case Row row when tables.filter(TableLoad::isSnapshot).isPresent() ->
                            readOfSnapshot(row);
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
                rowMapper.schema().node(last.type()).ifPresent(typing.unread()::add);
            } else if (hasBadRow) {
                typing.unread().addAnyNode();
            }
        }

        private void read(Row row) {
            if (request.idempotencyKey().isPresent()) {
                IdempotencyRecord.update(digest, row);
            }
            addHeld();
            add(row);
            edges += row instanceof Row.EdgeRow ? 1 : 0;
            if (++count % PROGRESS_ROWS == 0 || bytesRead() - reported > PROGRESS_BYTES) {
                progress();
            }
        }

        private void readOfSnapshot(Row row) {
            if (request.idempotencyKey().isPresent()) {
                IdempotencyRecord.update(digest, row);
            }
            heldBytes +=
                    SNAPSHOT_ROW_BYTES
                            + tables.orElseThrow().add(row, places.number(row.place().file()));
            large = large || heldBytes > graphContext.loads().transactionBytes();
            edges += row instanceof Row.EdgeRow ? 1 : 0;
            if (++count % PROGRESS_ROWS == 0 || bytesRead() - reported > PROGRESS_BYTES) {
                progress();
            }
        }

        private void read(RowBatch batch) {
            if (request.idempotencyKey().isPresent()) {
                IdempotencyRecord.update(digest, batch.fingerprint());
            }
            count += batch.size();
            edges += batch.isOfEdges() ? batch.size() : 0;
            progress();
            tables.ifPresentOrElse(
                    each -> each.add(batch, places.number(batch.file())), () -> held.add(batch));
            heldBytes += RowValidator.bytes(batch);
            large = large || typing.bytes() + heldBytes > graphContext.loads().transactionBytes();
            if (large) {
                addHeld();
            }
        }

        /** A transaction needs the rows as objects, and a bulk load does not. */
        private void addHeld() {
            for (RowBatch batch : held) {
                sortIfLarge();
                BatchEncoder encoder =
                        large
                                ? BatchEncoder.of(batch, rowMapper, request.mode(), ids)
                                        .orElse(null)
                                : null;
                int file = places.number(batch.file());
                for (int row = 0; row < batch.size(); row++) {
                    if (encoder == null || !encoder.add(row, file, sorter)) {
                        add(batch.row(row));
                    }
                }
            }
            held.clear();
            heldBytes = 0;
        }

        private void add(Row row) {
            typing.add(identities.identified(row));
            if (!large && kept.size() < KEPT_ROWS) {
                kept.add(row);
            }
            sortIfLarge();
        }

        /** Reports the steps of the writer as rows. */
        private void written(long steps) {
            request.progress()
                    .written(
                            (long) (count * Math.min(1, steps / (count + edges + 1.0))),
                            count,
                            reported);
        }

        void add(Change change) {
            typing.add(change);
            sortIfLarge();
        }

        private void sortIfLarge() {
            large = large || typing.bytes() > graphContext.loads().transactionBytes();
            if (large) {
                kept.clear();
                typing.take(this::sort);
            }
        }

        void progress() {
            reported = bytesRead();
            request.progress().at(count, reported);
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

    private WriteOutcome commit(Input input) {
        TypedRows typed = input.typing.rows();
        var refs = new HashSet<Ref>();
        // A statement has one change for each entity.
        if (input.statement.isEmpty()
                && !typed.list().stream().map(TypedRow::ref).allMatch(refs::add)) {
            return trial(input);
        }
        WriteOutcome outcome = committer.commit(input.commit(), deletionsFirst(typed));
        // A transaction leaves out a node that lacks a property, and then rejects its edges too.
        return outcome instanceof WriteOutcome.Rejected
                        && input.statement.isEmpty()
                        && trial(input) instanceof WriteOutcome.Rejected all
                ? all
                : outcome;
    }

    /**
     * Sorts deletions first. The order of the rows of a load has no meaning, because each row has
     * its own key.
     */
    private static TypedRows deletionsFirst(TypedRows typed) {
        var rows = new ArrayList<>(typed.list());
        rows.sort(
                Comparator.comparingInt(row ->
                        row.op() != RowOperation.DELETE
                                ? 2
                                : row.ref() instanceof Ref.EdgeRef ? 0 : 1));
        return new TypedRows(typed.rows(), rows, typed.violations());
    }

    private LoadWriter writer(
            BulkLoadSink target, BranchSnapshot open, Input input, Violations violations) {
        return new LoadWriter(
                target,
                open.layers(),
                graphContext.rows(open.branch()),
                graphContext.loads(),
                new LoadWriter.Input(
                        input.places,
                        input.sync(),
                        input.typing.unread(),
                        input::written,
                        input::deleted),
                violations);
    }

    private static Optional<WriteOutcome> refusal(
            LoadWriter writer, BranchOverlay branchOverlay, Violations violations) {
        if (!writer.outdated().isEmpty()) {
            return Optional.of(new WriteOutcome.Conflict(branchOverlay.head(), writer.outdated()));
        }
        return violations.isEmpty() ? Optional.empty() : Optional.of(violations.rejected());
    }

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
            check(open.branch(), branch, input);
            writer.write(input.sorted(open.layers(), violations));
            Optional<WriteOutcome> refusal = refusal(writer, open.layers(), violations);
            if (refusal.isPresent()) {
                return outdated(branch, input).orElse(refusal.get());
            }
            load.finish();
            return publish(load, writer, branch, input);
        }
    }

    /**
     * The conflict of a statement with later commits. Rows that it computed from old data can break
     * a rule only because of them, so it has to run again.
     */
    private Optional<WriteOutcome> outdated(BranchRecord branch, Input input) {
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

    private static void check(BranchRecord now, BranchRecord branch, Input input) {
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
        check(now, branch, input);
        input.statement.ifPresent(statement ->
                ReadCheck.check(tx, graphContext, now, input.rowMapper, statement.reads()));
        if (writer.counts().total() == 0) {
            return Optional.of(BranchOverlay.snapshot(graphContext, now, tx).head());
        }
        tx.publish(load);
        writer.deltas().forEach(tx::add);
        var head =
                new CommitCodec.Head(
                        input.request.actor(),
                        input.request.message(),
                        Optional.empty(),
                        branch.schemaVersion());
        var space = new BranchKeys(graphContext.id(), branch.number());
        CommitCodec.writeLoaded(tx, space, head, writer.counts(), load.begun());
        return Optional.empty();
    }
}
