package dev.hedgerow.graph.load;

import dev.hedgerow.files.Row;
import dev.hedgerow.files.RowBatch;
import dev.hedgerow.files.RowSource;
import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.Counts;
import dev.hedgerow.graph.Dataset;
import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.graph.Statement;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.graph.open.RowIdentities;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.BranchSnapshot;
import dev.hedgerow.graph.storage.CommitRequest;
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.graph.storage.IdempotencyRecord;
import dev.hedgerow.graph.storage.RowMapper;
import dev.hedgerow.graph.storage.Violations;
import dev.hedgerow.graph.write.ActorIds;
import dev.hedgerow.graph.write.RowValidator;
import dev.hedgerow.graph.write.TypedRow;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Ids;
import dev.hedgerow.kernel.ShellWords;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.Schemas;
import dev.hedgerow.store.TransactionOptions;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The rows of a load: in the validator while they fit into a transaction, and in the sorter from
 * then on. The tables of an open graph are always in their {@link TableLoad}.
 */
final class LoadInput implements AutoCloseable {
    static final int VIOLATIONS_MAX = 1_000;

    /** Sources can be read only once, so this many rows are kept for a second attempt. */
    static final int RETRY_ROWS_MAX = 20_000;

    private static final int PROGRESS_ROWS = 1_000;

    /** The caller reserves memory as the progress grows, and a few rows can be large. */
    private static final int PROGRESS_BYTES = 256 << 10;

    private final GraphContext graphContext;
    final LoadRequest request;
    final Optional<Statement> statement;
    final RowMapper rowMapper;
    final RowValidator validator;
    private final RowIdentities identities;
    private final ActorIds actorIds;
    private final LoadSorter sorter;
    final Optional<TableLoad> tables;
    private final MessageDigest digest = IdempotencyRecord.newDigest();

    final List<Row> rowsForRetry = new ArrayList<>();
    final SourceLocations locations = new SourceLocations();
    final Ids ids;

    /** Batches that wait until it is known whether the load is large. */
    private final List<RowBatch> pendingBatches = new ArrayList<>();

    private long pendingBytes;

    /** Of the last join of the tables. */
    private Optional<JoinedRows> joined = Optional.empty();

    Optional<LoadPlan> plan = Optional.empty();
    byte @Nullable [] digested;
    private long edges;
    OptionalLong epoch = OptionalLong.empty();
    long rowCount;
    private long reportedBytes;
    boolean isLarge;

    LoadInput(
            GraphContext graphContext,
            Function<String, List<Dataset>> datasetsOfBranch,
            LoadRequest request,
            Optional<Statement> statement,
            RowMapper rowMapper,
            boolean isLarge) {
        this.graphContext = graphContext;
        ids = new Ids(graphContext.environment());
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
        validator = new RowValidator(rowMapper, ids, Optional.of(request.mode()), VIOLATIONS_MAX);
        if (request.mapsIds().ofClone()) {
            validator.takeWholeValues();
        }
        sorter =
                new LoadSorter(
                        rowMapper.schema(),
                        type -> statement.isEmpty() && isEmpty(List.of(type)),
                        graphContext);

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
                                        graphContext,
                                        isEmpty(rowMapper.schema().nodes()),
                                        validator.violations()));
    }

    private boolean isEmpty(List<? extends EntityType> types) {
        try (var head = BranchSnapshot.open(graphContext, new ViewAddress.Head(request.branch()))) {
            return types.stream().allMatch(head.layers()::isEmpty);
        }
    }

    void read() {
        try (actorIds) {
            request.sources().forEach(this::read);
            addPendingBatches();
        }
        tables.ifPresent(each -> each.finish(request.mode(), !isLarge));
        progress();
    }

    /** Passes the rows to a writer, and returns them if they are a first load. */
    Optional<RankedRows> write(LoadWriter writer, BranchSnapshot branch, Violations violations) {
        assert pendingBatches.isEmpty() : "a batch has not reached the sorter";
        Optional<LoadSorter> rows =
                plan.isPresent()
                        ? plan.get().sorter()
                        : Optional.of(
                                tables.map(each -> join(each, branch.layers(), violations))
                                        .orElse(sorter));
        Optional<RankedRows> first =
                rows.filter(_ -> branch.branch().pendingVersion() == 0)
                        .flatMap(each -> each.ranked(branch.layers()));
        first.ifPresentOrElse(
                writer::write,
                () ->
                        writer.write(
                                rows.map(LoadSorter::sorted)
                                        .orElseGet(() -> plan.orElseThrow().sorted())));
        return first;
    }

    private LoadSorter join(TableLoad loaded, BranchOverlay branch, Violations violations) {
        if (loaded.held().holds()
                && rowMapper.schema().nodes().stream().allMatch(branch::isEmpty)) {
            Violations trial = violations.fresh();
            JoinedRows rows = newJoin(loaded, branch, trial);
            if (HashKeyJoin.run(loaded.held(), graphContext, new FirstTables(rows))
                    && trial.isEmpty()) {
                loaded.held().close();
                return rows.rows();
            }
        }
        JoinedRows rows = newJoin(loaded, branch, violations);
        loaded.held().sort();
        new StoredNodes(rows)
                .keylessLabel()
                .ifPresent(label ->
                        request.progress()
                                .warn(
                                        "%s already has nodes, and its rows have no key, so each becomes a new node. To update nodes instead, add %s"
                                                .formatted(
                                                        label,
                                                        ShellWords.of(
                                                                "--by", label + "=PROPERTY"))));
        try (var ends = new Endpoints(rows.newSorter())) {
            new NodeJoin(rows, ends).run();
            new RelationshipJoin(rows).run(ends);
        }
        return rows.rows();
    }

    private JoinedRows newJoin(TableLoad loaded, BranchOverlay branch, Violations violations) {
        joined.ifPresent(JoinedRows::close);
        joined =
                Optional.of(
                        new JoinedRows(
                                loaded,
                                graphContext,
                                rowMapper,
                                branch,
                                request.mode(),
                                locations,
                                violations));
        return joined.get();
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
                            ? BatchEncoder.of(batch, rowMapper, request.mode(), ids).orElse(null)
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
    void written(long steps) {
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

    void sort(TypedRow row) {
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
                                IdempotencyRecord.digestOfStatement(request.branch(), each.text()))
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
