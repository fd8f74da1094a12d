package dev.hedgerow.graph.migration;

import dev.hedgerow.disk.KeyedBytes;
import dev.hedgerow.graph.SchemaMigrationResult;
import dev.hedgerow.graph.WriteOutcome;
import dev.hedgerow.graph.commit.RowViolations;
import dev.hedgerow.graph.commit.UniqueCheck;
import dev.hedgerow.graph.storage.BranchKeys;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.BranchRecord;
import dev.hedgerow.graph.storage.BranchSnapshot;
import dev.hedgerow.graph.storage.ErasedRows;
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.graph.storage.GraphKeys;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.RowMapper;
import dev.hedgerow.graph.storage.SortedLookup;
import dev.hedgerow.graph.storage.TypeChange;
import dev.hedgerow.graph.storage.Violations;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Violation;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.Reader.Entry;
import dev.hedgerow.store.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;
import java.util.function.Predicate;

/**
 * Builds the new unique rules of a type from one snapshot, while nobody writes to the branch. The
 * values are sorted, so duplicates are neighbours, and no entry needs a lookup or a conflict of its
 * own. Each transaction depends only on the branch being as in the snapshot.
 *
 * <p>The first commit of a writer ends the attempt, and {@code RowBackfill} does the type in pages.
 * The entries written so far stay valid, because writers maintain them like any other.
 */
final class SortedBackfill implements UniqueCheck.Index {
    private static final int BATCH_BYTES = 1 << 20;

    private final GraphContext context;
    private final BranchSnapshot snapshot;
    private final TypeChange change;
    private final Predicate<Transaction> isPaused;
    private final SchemaMigrationResult.Progress progress;
    private final BranchOverlay stored;
    private final Revision revision;
    private final SortedLookup holders;
    private final Violations violations = new Violations(WriteOutcome.VIOLATIONS_MAX);
    private final List<KeyedBytes> batch = new ArrayList<>();
    private long batchBytes;
    private long rows;

    /** Equal revisions of a branch have equal rows. An erasure changes them without a commit. */
    private record Revision(
            long branch, int pendingVersion, CommitTimestamp head, long erasureEdits) {
        static Revision of(GraphContext context, BranchRecord branch, BranchOverlay state) {
            return new Revision(
                    branch.number(),
                    branch.pendingVersion(),
                    state.head(),
                    ErasedRows.edits(state.top().reader(), context.id()));
        }
    }

    /** The branch is no longer as in the snapshot, or a writer has asked for a pause. */
    static final class Outdated extends RuntimeException {
        private static final long serialVersionUID = 1;

        Outdated() {
            super(null, null, false, false);
        }
    }

    /**
     * @param isPaused whether a writer has asked for a pause
     * @param progress gets the checked rows of the type
     */
    SortedBackfill(
            GraphContext context,
            BranchSnapshot snapshot,
            TypeChange change,
            Predicate<Transaction> isPaused,
            SchemaMigrationResult.Progress progress) {
        this.isPaused = isPaused;
        this.context = context;
        this.snapshot = snapshot;
        this.change = change;
        this.progress = progress;
        stored = snapshot.layers();
        revision = Revision.of(context, snapshot.branch(), stored);
        holders = new SortedLookup(stored, BranchKeys::uniquePrefix);
    }

    /** Whether the type gets a unique rule, and its rows stay as they are stored. */
    static boolean appliesTo(TypeChange change) {
        return !change.uniques().isEmpty() && !change.convertsValues();
    }

    /**
     * Checks all rows, writes their entries, and returns the number of rows.
     *
     * @param last runs in the last transaction, and gets the number of rows
     * @throws Outdated after a write to the branch
     * @throws HedgerowException SCHEMA_INVALID with the first rows that prevent the change
     */
    long run(ObjLongConsumer<Transaction> last) {
        RowMapper mapper = context.rows(snapshot.branch());
        try (var claims = new UniqueCheck(context.loads().folder(), context.loads().partBytes())) {
            for (Entry entry : stored.scan(space -> space.rows(change.type()))) {
                Ref ref = GraphKeys.ref(change.type(), entry.key());
                change.prepare(
                                mapper.values(ref, entry.value()),
                                () -> mapper.key(ref).toString(),
                                (_, violation) -> refuse(violation))
                        .ifPresent(row ->
                                row.uniques(ref).forEach(values -> claims.add(ref, values, true)));
                if (++rows % context.loads().progressRows() == 0) {
                    write(_ -> {});
                }
            }
            claims.decide(
                    this,
                    duplicate -> refuse(RowViolations.storedDuplicate(mapper, change, duplicate)));
        }
        if (!violations.isEmpty()) {
            throw ObstacleSearch.prevented(violations.first());
        }
        write(tx -> last.accept(tx, rows));
        return rows;
    }

    private void refuse(Violation violation) {
        violations.add(violation);
        if (violations.total() >= SchemaMigrationResult.Assessment.LISTED_MAX) {
            throw ObstacleSearch.prevented(violations.first());
        }
    }

    @Override
    public Optional<byte[]> holder(byte[] key) {
        return holders.get(key, 0, key.length).map(Entry::value);
    }

    @Override
    public void put(byte[] key, byte[] entity) {
        batch.add(new KeyedBytes(key, entity));
        batchBytes += key.length + entity.length;
        if (batch.size() >= context.loads().backfillRows() || batchBytes >= BATCH_BYTES) {
            write(_ -> {});
        }
    }

    @Override
    public void remove(byte[] key) {
        throw new IllegalStateException(
                "Internal error: a backfill releases a value; report this as a bug");
    }

    /** Reports the progress, and commits the entries of the batch if the snapshot still holds. */
    private void write(Consumer<Transaction> more) {
        progress.at(rows, rows);
        Key prefix = stored.space().uniquePrefix();
        context.store()
                .transact(tx -> {
                    BranchRecord now =
                            BranchRecord.read(tx, context.id(), snapshot.branch().name());
                    if (!Revision.of(context, now, BranchOverlay.of(context, now, tx))
                                    .equals(revision)
                            || isPaused.test(tx)) {
                        throw new Outdated();
                    }
                    for (KeyedBytes entry : batch) {
                        tx.put(prefix.with(entry.key(), 0, entry.key().length), entry.value());
                    }
                    more.accept(tx);
                    return batch.size();
                });
        batch.clear();
        batchBytes = 0;
    }
}
