package dev.hedgerow.graph.write;

import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.ColumnUpdate;
import dev.hedgerow.graph.Counts;
import dev.hedgerow.graph.branch.History;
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
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The rows of a {@link ColumnUpdate} in their stored form, which a commit puts without staging a
 * change for each (decision 0160).
 *
 * <p>Rules are looked up once per column. Like the batches of a load, this class rejects nothing:
 * an update with an invalid value, or one that needs index entries, is left to the row path, which
 * has all error messages.
 */
public final class UpdateBatch implements ColumnUpdate.Encoded {
    /** After each such number of rows, the size of the whole batch is extrapolated. */
    private static final int SAMPLE_ROWS = 256;

    private final TypeRowCodec codec;
    private final BranchKeys space;

    /** Includes unchanged rows, because a write without effect conflicts too. */
    private final List<Key> written = new ArrayList<>();

    private final List<Map.Entry<Key, byte[]>> puts = new ArrayList<>();
    private final List<CommitCodec.ChangedKey> changed = new ArrayList<>();
    private final Set<String> labels = new LinkedHashSet<>();

    private UpdateBatch(TypeRowCodec codec, BranchKeys space) {
        this.codec = codec;
        this.space = space;
    }

    /** See {@code Graph.encode}. */
    public static Optional<ColumnUpdate.Encoded> of(
            GraphContext graph, String branch, int schemaVersion, ColumnUpdate update) {
        Optional<BranchRecord> found;
        try (var now = graph.store().snapshot()) {
            found = BranchRecord.find(now, graph.id(), branch);
        }
        return found.filter(UpdateBatch::takesBatches)
                .map(each -> {
                    var batch =
                            new UpdateBatch(
                                    graph.rows(schemaVersion).of(update.type()),
                                    new BranchKeys(graph.id(), each.number()));
                    return batch.encode(update, graph.loads().transactionBytes()) ? batch : null;
                });
    }

    /** A source owns single values, and a pending schema converts each written row. */
    private static boolean takesBatches(BranchRecord branch) {
        return !branch.hasSource() && branch.pendingVersion() == 0;
    }

    private boolean encode(ColumnUpdate update, long bytesMax) {
        Predicate<Map<Integer, Object>> accepts =
                codec.isOpen()
                        ? new OpenRules(update.properties())
                        : typedRules(update.properties());
        Key prefix = space.rowPrefix(codec.type());
        long bytes = 0;
        for (int i = 0; i < update.size() && bytes <= bytesMax; i++) {
            Ref ref = Ref.of(codec.type(), update.keys().apply(i));
            Key key = prefix.with(ref.tuple());
            written.add(key);
            // The log entry repeats the key.
            bytes += 2L * key.bytes().length;
            Map<Integer, Object> values = update.values().apply(i);
            if (values != null) {
                byte[] row = accepts.test(values) ? codec.encode(values) : null;
                if (row == null || row.length > RowCheck.UNCHECKED_BYTES) {
                    return false;
                }
                puts.add(Map.entry(key, row));
                changed.add(new CommitCodec.ChangedKey(Change.Kind.UPDATED, ref));
                bytes += row.length;
            }
            if (written.size() % SAMPLE_ROWS == 0) {
                ResourceAccount.current().checkpoint();
                if (bytes / written.size() * update.size() > bytesMax) {
                    return false;
                }
            }
        }
        return bytes <= bytesMax;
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
    public int changes() {
        return changed.size();
    }

    /**
     * Whether the rows are still as the statement has read them. The log covers the time up to the
     * transaction, and its read set the rest.
     *
     * @param keysMax a larger batch depends on its whole type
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
        if (written.size() > keysMax) {
            tx.addReadConflict(space.rows(codec.type()));
        } else {
            written.forEach(tx::addReadConflict);
        }
        if (now.head().equals(read)) {
            return true;
        }
        var keys = new HashSet<>(written);
        var isOvertaken = new AtomicBoolean();
        var _ =
                History.eachChangedSince(
                        now,
                        read,
                        ref -> {
                            isOvertaken.compareAndSet(false, keys.contains(space.row(ref)));
                            return !isOvertaken.get();
                        });
        // Retention removes the oldest entries of the log first.
        return !isOvertaken.get() && now.logEntry(read).isPresent();
    }

    /** Writes rows, log entry and head, unless no row changes. */
    Counts write(GraphContext context, Transaction tx, CommitCodec.Head head) {
        if (changed.isEmpty()) {
            return Counts.NONE;
        }
        puts.forEach(put -> tx.put(put.getKey(), put.getValue()));
        LabelConflicts.writeLabels(tx, space, codec.type(), labels);
        var counts =
                new Counts(
                        new TreeMap<>(Map.of(typeName(), new Counts.OfType(0, changed.size(), 0))));
        new CommitWriter(context, tx, space).write(head, counts, changed);
        return counts;
    }
}
