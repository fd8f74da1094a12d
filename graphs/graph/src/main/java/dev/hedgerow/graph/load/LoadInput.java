package dev.hedgerow.graph.load;

import dev.hedgerow.disk.KeyedBytes;
import dev.hedgerow.files.Row;
import dev.hedgerow.files.RowBatch;
import dev.hedgerow.files.RowSource;
import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.Counts;
import dev.hedgerow.graph.Dataset;
import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.graph.commit.RowChange;
import dev.hedgerow.graph.commit.SortKeys;
import dev.hedgerow.graph.commit.SourceLocations;
import dev.hedgerow.graph.commit.TransactionSink;
import dev.hedgerow.graph.load.rows.BatchEncoder;
import dev.hedgerow.graph.load.rows.LoadSorter;
import dev.hedgerow.graph.load.rows.LoadedRow;
import dev.hedgerow.graph.load.rows.LoadedRows;
import dev.hedgerow.graph.load.tables.JoinedRows;
import dev.hedgerow.graph.load.tables.TableJoin;
import dev.hedgerow.graph.load.tables.TableLoad;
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
import dev.hedgerow.kernel.Ids;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.Schemas;
import dev.hedgerow.store.TransactionOptions;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads and validates the sources of a load, and sorts the records of {@link LoadedRow}: in a list
 * while they fit into a transaction, and in a {@link LoadSorter} from then on. The tables of an
 * open graph are always in their {@link TableLoad}.
 */
final class LoadInput implements AutoCloseable {
    static final int VIOLATIONS_MAX = 1_000;

    /** Sources can be read only once, so this many rows are kept for a second attempt. */
    private static final int RETRY_ROWS_MAX = 20_000;

    private static final int PROGRESS_ROWS = 1_000;

    /** The caller reserves memory as the progress grows, and a few rows can be large. */
    private static final int PROGRESS_BYTES = 256 << 10;

    private final GraphContext graphContext;
    final LoadRequest request;
    final RowMapper rowMapper;
    final RowValidator validator;
    private final RowIdentities identities;
    private final ActorIds actorIds;
    private final LoadSorter sorter;
    final Optional<TableLoad> tables;
    private final MessageDigest digest = IdempotencyRecord.newDigest();

    private final SourceLocations locations = new SourceLocations();
    private final Ids ids;
    private final List<RowSource.Part> partsForRetry = new ArrayList<>();

    /** The records of a load that is not large, which can be read repeatedly. */
    private final List<KeyedBytes> kept = new ArrayList<>();

    /** The estimated size of the rows in a transaction. */
    private long bytes;

    /** Of the last join of the tables. */
    private Optional<JoinedRows> joined = Optional.empty();

    private Counts.Tally deleted = new Counts.Tally();

    Optional<LoadPlan> plan = Optional.empty();
    byte @Nullable [] digested;
    private long edges;
    private long rowCount;
    private long reportedBytes;
    boolean isLarge;

    LoadInput(
            GraphContext graphContext,
            Function<String, List<Dataset>> datasetsOfBranch,
            LoadRequest request,
            RowMapper rowMapper,
            boolean isLarge) {
        this.graphContext = graphContext;
        ids = new Ids(graphContext.environment());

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
                new RowValidator(
                        rowMapper, ids, Optional.of(request.mode()), VIOLATIONS_MAX, this::add);
        if (request.mapsIds().ofClone()) {
            validator.takeWholeValues();
        }
        sorter = new LoadSorter(rowMapper.schema(), type -> isEmpty(List.of(type)), graphContext);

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
        }
        tables.ifPresent(each -> each.finish(request.mode(), !isLarge));
        progress();
    }

    /** The sorter with the rows to load into a snapshot; empty if {@link #sorted} has them. */
    Optional<LoadSorter> sorter(BranchSnapshot branch, Violations violations) {
        if (plan.isPresent()) {
            var _ = plan.get().prepare(branch);
            return plan.get().sorter();
        }
        return join(branch.layers(), violations).or(() -> Optional.of(sorter).filter(_ -> isLarge));
    }

    private Optional<LoadSorter> join(BranchOverlay branch, Violations violations) {
        joined.ifPresent(JoinedRows::close);
        joined =
                tables.map(each ->
                        new TableJoin(each, graphContext, rowMapper, request, locations)
                                .run(branch, violations));
        return joined.map(JoinedRows::rows);
    }

    /** The records in key order, if there is no {@link #sorter}. */
    Iterator<KeyedBytes> sorted() {
        if (plan.isPresent()) {
            return plan.get().sorted();
        }
        kept.sort(Comparator.comparing(KeyedBytes::key, Arrays::compareUnsigned));
        return kept.iterator();
    }

    /**
     * Whether the rows are computed from a snapshot, and so are valid only while the head stays.
     */
    boolean dependsOnHead() {
        return tables.isPresent() || plan.isPresent();
    }

    /** The rows again, for a load that is small enough to start again after a schema change. */
    Optional<List<Row>> rowsForRetry() {
        if (isLarge || rowCount > RETRY_ROWS_MAX || tables.isPresent()) {
            return Optional.empty();
        }
        return Optional.of(
                partsForRetry.stream()
                        .flatMap(part ->
                                switch (part) {
                                    case Row row -> Stream.of(row);
                                    case RowBatch batch ->
                                            IntStream.range(0, batch.size()).mapToObj(batch::row);
                                })
                        .toList());
    }

    SourceLocations locations() {
        return plan.map(LoadPlan::locations).orElse(locations);
    }

    LoadedRows.Mode mode() {
        return request.mode() == LoadRequest.Mode.SYNC
                        && tables.isEmpty()
                        && !request.sources().isEmpty()
                ? new LoadedRows.Mode.Sync(request.sources().getFirst().name() + ":1")
                : new LoadedRows.Mode.Load();
    }

    Optional<Schema> migration() {
        return plan.flatMap(LoadPlan::migration).map(Schemas.Plan::result);
    }

    /**
     * Resets the count of deletions for {@link #reported}, and returns the consumer that must get
     * each change.
     */
    Consumer<RowChange> startCountingDeletions() {
        deleted = new Counts.Tally();
        return change -> {
            if (joined.isPresent() && change.isWritten() && !change.exists()) {
                deleted.add(
                        JoinedRows.countedAs(OpenRow.of(Objects.requireNonNull(change.before()))),
                        Change.Kind.DELETED);
            }
        };
    }

    /** The changes by type, or for tables by label. */
    Counts reported(Counts byType) {
        return joined.map(rows -> rows.counts().plus(deleted.counts())).orElse(byType);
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
            if (!isLarge && rowCount <= RETRY_ROWS_MAX) {
                partsForRetry.add(part.get());
            }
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
        int file = locations.number(batch.file());
        if (tables.isPresent()) {
            tables.get().add(batch, file);
            grow(TransactionSink.bytes(batch.size(), 0, batch.bytes()));
            return;
        }
        BatchEncoder encoder =
                actorIds.appliesTo(batch)
                        ? null
                        : BatchEncoder.of(batch, rowMapper, request.mode(), ids).orElse(null);
        BiConsumer<byte[], byte[]> records = this::add;
        for (int row = 0; row < batch.size(); row++) {
            if (encoder == null || !encoder.add(row, file, records)) {
                add(batch.row(row));
            }
        }
    }

    private void add(Row row) {
        validator.add(identities.identified(actorIds.mapped(row)));
    }

    private void add(TypedRow row) {
        add(SortKeys.of(row.ref()), LoadedRow.value(row, rowMapper.of(row.ref())));
    }

    private void add(byte[] key, byte[] value) {
        if (isLarge) {
            sorter.add(key, value);
        } else {
            kept.add(new KeyedBytes(key, value));
            grow(TransactionSink.bytes(1, key.length, value.length));
        }
    }

    private void grow(long more) {
        bytes += more;
        if (!isLarge && bytes > graphContext.loads().transactionBytes()) {
            isLarge = true;
            kept.forEach(record -> sorter.add(record.key(), record.value()));
            kept.clear();
            partsForRetry.clear();
        }
    }

    /** Reports the steps of the checker as rows. */
    void written(long steps) {
        if (plan.isPresent()) {
            plan.get().written(steps);
            return;
        }
        request.progress()
                .written(
                        (long) (rowCount * Math.min(1, steps / (rowCount + edges + 1.0))),
                        rowCount,
                        reportedBytes);
    }

    void progress() {
        reportedBytes = bytesRead();
        request.progress().at(rowCount, reportedBytes);
    }

    private long bytesRead() {
        return request.sources().stream().mapToLong(RowSource::bytesRead).sum();
    }

    CommitRequest commit() {
        return new CommitRequest(
                request.branch(),
                request.message(),
                request.actor(),
                request.idempotencyKey(),
                digest(),
                TransactionOptions.TIMEOUT_MAX);
    }

    @Override
    public void close() {
        sorter.close();
        tables.ifPresent(TableLoad::close);
        joined.ifPresent(JoinedRows::close);
    }
}
