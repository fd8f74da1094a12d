package dev.hedgerow.graph.write;

import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.ColumnUpdate;
import dev.hedgerow.graph.Counts;
import dev.hedgerow.graph.branch.History;
import dev.hedgerow.graph.branch.Ownership;
import dev.hedgerow.graph.storage.BranchKeys;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.BranchRecord;
import dev.hedgerow.graph.storage.CommitCodec;
import dev.hedgerow.graph.storage.CommitWriter;
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.TypeRowCodec;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.schema.Constraint;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.LabelRule;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.schema.RowCheck;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.Transaction;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The rows of a {@link ColumnUpdate} in their stored form, which a commit puts without staging a
 * change for each (docs/internals/writes.md).
 *
 * <p>Rules are looked up once per column. Like the batches of a load, this class rejects nothing:
 * an update with an invalid value, or one that needs index entries, is left to the row path, which
 * has all error messages.
 *
 * <p>It buffers at most the rows of a transaction. A {@linkplain #isLarge large} batch encodes the
 * others during its commit, which is a bulk load.
 */
public final class UpdateBatch implements ColumnUpdate.Encoded {
    private static final int CHECKPOINT_ROWS = 256;

    private final ColumnUpdate update;
    private final TypeRowCodec codec;
    private final BranchKeys space;
    private final Key prefix;
    private final Predicate<Map<Integer, Object>> accepts;

    private final List<byte[]> rows = new ArrayList<>();
    private final List<CommitCodec.ChangedKey> changed = new ArrayList<>();
    private final Set<String> labels = new LinkedHashSet<>();

    /** The index in the update of the first row that is not buffered. */
    private int buffered;

    private long bytes;
    private boolean isLarge;

    private UpdateBatch(ColumnUpdate update, TypeRowCodec codec, BranchKeys space) {
        this.update = update;
        this.codec = codec;
        this.space = space;
        prefix = space.rowPrefix(codec.type());
        accepts =
                codec.isOpen()
                        ? new OpenRules(update.properties())
                        : typedRules(update.properties());
    }

    /** See {@code Graph.encode}. */
    public static Optional<ColumnUpdate.Encoded> of(
            GraphContext graph, String branch, int schemaVersion, ColumnUpdate update) {
        Optional<BranchRecord> found;
        try (var now = graph.store().snapshot()) {
            found =
                    BranchRecord.find(now, graph.id(), branch)
                            .filter(each ->
                                    each.number() == BranchRecord.MAIN
                                            || !Ownership.ofWrites(
                                                            graph,
                                                            now,
                                                            new BranchKeys(
                                                                    graph.id(), each.number()))
                                                    .covers(update.type()));
        }
        return found.filter(UpdateBatch::takesBatches)
                .map(each -> {
                    var batch =
                            new UpdateBatch(
                                    update,
                                    graph.rows(schemaVersion).of(update.type()),
                                    new BranchKeys(graph.id(), each.number()));
                    return batch.buffer(graph.loads().transactionBytes()) ? batch : null;
                });
    }

    /** A source owns single values, and a pending schema converts each written row. */
    private static boolean takesBatches(BranchRecord branch) {
        return !branch.hasSource() && branch.pendingVersion() == 0;
    }

    private boolean buffer(long bytesMax) {
        BiConsumer<Ref, byte[]> add =
                (ref, row) -> {
                    rows.add(row);
                    changed.add(new CommitCodec.ChangedKey(Change.Kind.UPDATED, ref));
                    // The log entry repeats the key.
                    bytes += 2L * prefix.with(ref.tuple()).bytes().length + row.length;
                    isLarge = bytes > bytesMax;
                };
        for (; buffered < update.size() && !isLarge; buffered++) {
            if (!encode(buffered, add)) {
                return false;
            }
        }
        return true;
    }

    /** Passes on a row if it changes. Returns false if it needs the row path. */
    private boolean encode(int index, BiConsumer<Ref, byte[]> target) {
        if (index % CHECKPOINT_ROWS == 0) {
            ResourceAccount.current().checkpoint();
        }
        Map<Integer, Object> values = update.values().apply(index);
        if (values == null) {
            return true;
        }
        byte[] row = accepts.test(values) ? codec.encode(values) : null;
        if (row == null || row.length > RowCheck.UNCHECKED_BYTES) {
            return false;
        }
        target.accept(ref(index), row);
        return true;
    }

    private Ref ref(int index) {
        return Ref.of(codec.type(), update.keys().apply(index));
    }

    /** Whether the changed rows exceed a transaction. */
    public boolean isLarge() {
        return isLarge;
    }

    /**
     * Passes on all changed rows, in no particular order.
     *
     * @return false at the first that needs the row path
     */
    public boolean eachRow(BiConsumer<Ref, byte[]> target) {
        for (int i = 0; i < rows.size(); i++) {
            target.accept(changed.get(i).ref(), rows.get(i));
        }
        return IntStream.range(buffered, update.size()).allMatch(i -> encode(i, target));
    }

    public EntityType type() {
        return codec.type();
    }

    public BranchKeys space() {
        return space;
    }

    private Predicate<Map<Integer, Object>> typedRules(Set<String> properties) {
        EntityType type = codec.type();
        boolean hasEntries =
                Stream.concat(
                                codec.uniques().stream().map(Constraint.Unique::columns),
                                codec.indexes().stream().map(Constraint.Index::columns))
                        .flatMap(columns -> type.shape().properties(columns).stream())
                        .anyMatch(property -> properties.contains(property.name()));
        return hasEntries ? _ -> false : codec.check().acceptsValuesOf(properties);
    }

    /** The rules of an open graph depend on labels and identity, which neighbouring rows share. */
    private final class OpenRules implements Predicate<Map<Integer, Object>> {
        private final Set<String> properties;
        private final List<LabelRule> constraints;
        private @Nullable OpenRow last;

        OpenRules(Set<String> properties) {
            this.properties = properties;
            constraints =
                    codec.constraints().stream()
                            .filter(rule -> !Collections.disjoint(rule.properties(), properties))
                            .toList();
        }

        @Override
        public boolean test(Map<Integer, Object> values) {
            OpenRow row = OpenRow.of(values);
            if (last == null
                    || !last.labels().equals(row.labels())
                    || !last.identity().equals(row.identity())) {
                if (!isPlain(row)) {
                    return false;
                }
                labels.addAll(row.labels());
                last = row;
            }
            return constraints.isEmpty() || row.violations(constraints, "").isEmpty();
        }

        private boolean isPlain(OpenRow row) {
            return OpenRow.problemOfNames(row.labels(), properties).isEmpty()
                    && Collections.disjoint(row.identity(), OpenRow.identity(List.of(), properties))
                    && row.labels().stream()
                            .allMatch(label ->
                                    Collections.disjoint(codec.indexed(label), properties));
        }
    }

    @Override
    public String typeName() {
        return codec.type().name();
    }

    @Override
    public int bufferedRows() {
        return changed.size();
    }

    /**
     * Whether the rows are still as the statement has read them. The log covers the time up to the
     * transaction, and its read set the rest. Unchanged rows count, because a write without effect
     * conflicts too.
     *
     * @param keysMax a larger batch depends on its whole type, and so many changes of others in
     *     that type are a conflict
     */
    boolean isCurrent(
            Transaction tx,
            BranchRecord branch,
            BranchOverlay now,
            CommitTimestamp read,
            int keysMax) {
        if (branch.number() != space.branch() || !takesBatches(branch)) {
            return false;
        }
        Supplier<Stream<Key>> written =
                () -> IntStream.range(0, update.size()).mapToObj(i -> prefix.with(ref(i).tuple()));
        if (update.size() > keysMax) {
            tx.addReadConflict(space.rows(codec.type()));
        } else {
            written.get().forEach(tx::addReadConflict);
        }
        if (now.head().equals(read)) {
            return true;
        }
        var others = new HashSet<Key>();
        var _ =
                History.eachChangedSince(
                        now,
                        read,
                        ref -> {
                            if (ref.type() == codec.type().number()) {
                                others.add(space.row(ref));
                            }
                            return others.size() < keysMax;
                        });
        boolean isOvertaken =
                others.size() >= keysMax
                        || (!others.isEmpty() && written.get().anyMatch(others::contains));
        // Retention removes the oldest entries of the log first.
        return !isOvertaken && now.logEntry(read).isPresent();
    }

    /** Writes rows, log entry and head, unless no row changes. */
    public Counts write(GraphContext context, Transaction tx, CommitCodec.Head head) {
        assert !isLarge : "a transaction would commit only the buffered rows";
        if (changed.isEmpty()) {
            return Counts.NONE;
        }
        var _ = eachRow((ref, row) -> tx.put(prefix.with(ref.tuple()), row));
        LabelConflicts.writeLabels(tx, space, codec.type(), labels);
        Counts counts = counts(changed.size());
        new CommitWriter(context, tx, space).write(head, counts, changed);
        return counts;
    }

    public Counts counts(long updated) {
        return new Counts(Map.of(typeName(), new Counts.OfType(0, updated, 0)));
    }
}
