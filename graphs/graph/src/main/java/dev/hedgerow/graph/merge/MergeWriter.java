package dev.hedgerow.graph.merge;

import dev.hedgerow.disk.KeyedBytes;
import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.graph.load.BulkCardinalityCheck;
import dev.hedgerow.graph.load.BulkLoadSink;
import dev.hedgerow.graph.load.BulkUniqueCheck;
import dev.hedgerow.graph.load.EndpointCheck;
import dev.hedgerow.graph.load.IndexedRowWriter;
import dev.hedgerow.graph.load.LoadedNodes;
import dev.hedgerow.graph.load.LoadedRow;
import dev.hedgerow.graph.load.LoadedType;
import dev.hedgerow.graph.load.LoadedTypes;
import dev.hedgerow.graph.load.PeekingCursor;
import dev.hedgerow.graph.migration.MergeSchemas;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.Ref.EdgeRef;
import dev.hedgerow.graph.storage.RowMapper;
import dev.hedgerow.graph.storage.TypeRowCodec;
import dev.hedgerow.graph.storage.Violations;
import dev.hedgerow.graph.write.Constraints;
import dev.hedgerow.schema.EdgeType;
import dev.hedgerow.store.ExternalSorter;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.Reader.Entry;
import dev.hedgerow.store.Tuple;
import java.util.Arrays;
import java.util.Iterator;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Checks and writes the result of a large merge: nodes, edges by source, edges by target, then
 * unique values. All inputs are sorted, so memory does not depend on their number.
 */
final class MergeWriter implements AutoCloseable {
    private static final int STRIDE = 10_000;
    private static final byte[] NOTHING = {};

    private final MergeInputs sides;
    private final ThreeWayMerge threeWayMerge;
    private final MergeDecisions decisions;
    private final DeletedNodeConflicts deletedNodeConflicts;
    private final BulkLoadSink target;
    private final Violations violations;
    private final LongConsumer progress;
    private final LoadedNodes nodes;
    private final ExternalSorter missing;
    private final ExternalSorter corrections;
    private final BulkUniqueCheck uniques;
    private final BulkCardinalityCheck degrees;
    private final IndexedRowWriter puts;
    private long written;

    /** The state of a merge. */
    record Decided(
            MergeInputs sides,
            ThreeWayMerge threeWay,
            MergeDecisions decisions,
            DeletedNodeConflicts deletedNodeConflicts) {}

    MergeWriter(
            Decided decided,
            BulkLoadSink target,
            LoadRequest.Limits limits,
            Violations violations,
            LongConsumer progress) {
        sides = decided.sides();
        threeWayMerge = decided.threeWay();
        decisions = decided.decisions();
        deletedNodeConflicts = decided.deletedNodeConflicts();
        this.target = target;
        this.violations = violations;
        this.progress = progress;
        RowMapper rows = sides.states().rows();
        nodes = new LoadedNodes(limits.folder());
        missing = new ExternalSorter(limits.folder(), limits.partBytes());
        corrections = new ExternalSorter(limits.folder(), limits.partBytes());
        uniques = new BulkUniqueCheck(sides.ours(), rows, limits, violations);
        degrees = new BulkCardinalityCheck(sides.ours(), rows, limits, violations::add);
        puts = new IndexedRowWriter(target, sides.ours(), uniques, rows.pending(), violations::add);
    }

    void write(LoadedTypes types) {
        for (LoadedType type : types.nodes()) {
            writeNodes(type);
        }
        for (LoadedType type : types.edges()) {
            findMissingTargets(type);
        }
        var removed = deletedNodeConflicts.removed();
        var lost = new PeekingCursor(missing.sorted());
        for (LoadedType type : types.edges()) {
            new BySource(type, removed, lost).write();
        }
        var corrected = new PeekingCursor(corrections.sorted());
        for (LoadedType type : types.edges()) {
            new ByTarget(type, corrected).write();
        }
        MergeSchemas schemas = sides.states().schemas();
        schemas.limits().forEach(limit -> degrees.addAll(limit, nodes));
        for (LoadedType type : types.all()) {
            schemas.rebuilt(type.type().number())
                    .forEach(unique -> uniques.rebuild(type.rows(), unique, target));
        }
        degrees.check(nodes);
        uniques.write(target);
        target.finish();
    }

    private void writeNodes(LoadedType type) {
        PeekingCursor restored = deletedNodeConflicts.restored(type);
        Iterator<KeyedBytes> decided = decisions.of(type);
        while (decided.hasNext()) {
            KeyedBytes next = decided.next();
            KeyedBytes row = restored.has(next.key()) ? restored.peek() : next;
            if (row != null && row.value().length > 0) {
                var node = LoadedRow.read(type, row);
                nodes.add(node, node.kind());
                put(node);
            }
        }
    }

    private void put(LoadedRow row) {
        if (++written % STRIDE == 0) {
            progress.accept(written);
        }
        TypeRowCodec type = row.type().rows();
        if (puts.isPlain(type)) {
            puts.plain(row, row.kind());
            return;
        }
        Optional<Entry> before = row.before();
        Map<Integer, Object> after =
                row.kind() == Change.Kind.DELETED ? null : type.decode(row.row());
        puts.derived(
                row,
                row.kind(),
                before.isEmpty() ? null : type.decode(before.get().value()),
                after);
    }

    /** New edges are checked by target first, because an edge without its target is refused. */
    private void findMissingTargets(LoadedType type) {
        EndpointCheck check = ends(type, false);
        Iterator<KeyedBytes> decided = decisions.byTarget(type);
        while (decided.hasNext()) {
            KeyedBytes next = decided.next();
            if (LoadedRow.kind(next.value()) == Change.Kind.INSERTED
                    && !check.exists(end(next.key(), type.number().length))) {
                missing.add(LoadedRow.key(LoadedRow.edgeByTarget(next.key())), NOTHING);
            }
        }
    }

    private EndpointCheck ends(LoadedType type, boolean outgoing) {
        return new EndpointCheck(sides.ours(), ((EdgeType) type.type()).end(outgoing), nodes);
    }

    private void count(LoadedType type, boolean outgoing, byte[] node, Tally tally) {
        degrees.add(
                (EdgeType) type.type(),
                outgoing,
                node,
                tally.fresh,
                tally.deleted,
                LoadedRow.mergePlace());
    }

    /** The key of the node at the position. */
    private static byte[] end(byte[] key, int begin) {
        return Arrays.copyOfRange(key, begin + 1, Tuple.end(key, begin) - 1);
    }

    /** The number of inserted and deleted edges of one end. */
    private static final class Tally {
        private long fresh;
        private long deleted;

        void add(Change.Kind kind) {
            switch (kind) {
                case INSERTED -> fresh++;
                case DELETED -> deleted++;
                case UPDATED -> {}
            }
        }
    }

    /** The changed edges of a type, ordered by source: merged edges, and edges of deleted nodes. */
    private final class BySource {
        private final LoadedType type;
        private final PeekingCursor decided;
        private final PeekingCursor removed;
        private final PeekingCursor lost;
        private final EndpointCheck check;

        BySource(LoadedType type, PeekingCursor removed, PeekingCursor lost) {
            this.type = type;
            this.removed = removed;
            this.lost = lost;
            decided = new PeekingCursor(decisions.of(type));
            check = ends(type, true);
        }

        void write() {
            LoadedRow next = peek();
            while (next != null) {
                LoadedRow first = next;
                byte[] from = first.from();
                boolean exists = check.exists(from);
                var tally = new Tally();
                while (next != null && first.leavesWhere(next)) {
                    take(exists).ifPresent(tally::add);
                    next = peek();
                }
                if (exists) {
                    count(type, true, from, tally);
                }
            }
        }

        private @Nullable LoadedRow peek() {
            KeyedBytes edge = decided.peek();
            KeyedBytes going = removed.peek(type.head());
            if (going != null
                    && (edge == null || Arrays.compareUnsigned(going.key(), edge.key()) < 0)) {
                edge = going;
            }
            return edge == null ? null : LoadedRow.read(type, edge);
        }

        /** The result of the merge for the next edge. */
        private Optional<Change.Kind> take(boolean exists) {
            KeyedBytes edge = decided.peek();
            KeyedBytes going = removed.peek(type.head());
            int order =
                    edge == null
                            ? 1
                            : going == null ? -1 : Arrays.compareUnsigned(edge.key(), going.key());
            if (order <= 0) {
                decided.skip();
            }
            if (order >= 0) {
                removed.skip();
            }
            if (edge == null || order > 0) {
                return going == null ? Optional.empty() : remove(going.key());
            }
            var row = LoadedRow.read(type, edge);
            boolean comes = row.kind() == Change.Kind.INSERTED;
            if (order == 0) {
                return comes ? leaveOut(row) : remove(edge.key());
            }
            boolean targetLost = comes && lost.has(edge.key());
            if (comes && (!exists || targetLost) && !comesAnyhow(row, exists, !targetLost)) {
                return leaveOut(row);
            }
            put(row);
            return Optional.of(row.kind());
        }

        private Optional<Change.Kind> remove(byte[] key) {
            byte[] value = LoadedRow.value(Change.Kind.DELETED, NOTHING);
            var row = LoadedRow.read(type, new KeyedBytes(key, value));
            corrections.add(row.byTarget(), value);
            put(row);
            return Optional.of(Change.Kind.DELETED);
        }

        private Optional<Change.Kind> leaveOut(LoadedRow row) {
            corrections.add(row.byTarget(), NOTHING);
            return Optional.empty();
        }

        private boolean comesAnyhow(LoadedRow row, boolean source, boolean target) {
            var edge = (EdgeRef) row.ref();
            if (!threeWayMerge.settleWhole(sides.states().versions(edge), MergePlan.END_LOST)) {
                return false;
            }
            if (!source) {
                refuse(edge, true);
            }
            if (!target) {
                refuse(edge, false);
            }
            return true;
        }

        private void refuse(EdgeRef edge, boolean source) {
            violations.add(
                    Constraints.endMissing(LoadedRow.MERGE_PLACE, sides.rows(), edge, source));
        }
    }

    /** The inserted and deleted edges of a type, ordered by target, after the corrections. */
    private final class ByTarget {
        private final LoadedType type;
        private final PeekingCursor decided;
        private final PeekingCursor corrected;
        private final EndpointCheck check;
        private final Key prefix = sides.ours().space().incomingPrefix();

        ByTarget(LoadedType type, PeekingCursor corrected) {
            this.type = type;
            this.corrected = corrected;
            decided = new PeekingCursor(decisions.byTarget(type));
            check = ends(type, false);
        }

        void write() {
            int begin = type.number().length;
            byte[] next = peek();
            while (next != null) {
                byte[] to = end(next, begin);
                byte[] head = Arrays.copyOf(next, Tuple.end(next, begin));
                boolean exists = check.exists(to);
                var tally = new Tally();
                while (next != null && PeekingCursor.begins(next, head)) {
                    take(next).ifPresent(tally::add);
                    next = peek();
                }
                if (exists) {
                    count(type, false, to, tally);
                }
            }
        }

        private byte @Nullable [] peek() {
            KeyedBytes edge = decided.peek();
            KeyedBytes other = corrected.peek(type.number());
            if (edge == null || other == null) {
                return edge != null ? edge.key() : other != null ? other.key() : null;
            }
            return Arrays.compareUnsigned(edge.key(), other.key()) < 0 ? edge.key() : other.key();
        }

        private Optional<Change.Kind> take(byte[] key) {
            KeyedBytes edge = decided.peek();
            byte[] value = NOTHING;
            if (edge != null && Arrays.equals(edge.key(), key)) {
                value = edge.value();
                decided.skip();
            }
            KeyedBytes other = corrected.peek(type.number());
            if (other != null && Arrays.equals(other.key(), key)) {
                value = other.value();
                corrected.skip();
            }
            if (value.length == 0) {
                return Optional.empty();
            }
            Change.Kind kind = LoadedRow.kind(value);
            Key entry = prefix.with(key, 0, key.length);
            if (kind == Change.Kind.INSERTED) {
                target.put(entry, BranchOverlay.PRESENT);
            } else {
                target.remove(entry);
            }
            return Optional.of(kind);
        }
    }

    @Override
    public void close() {
        try (nodes;
                missing;
                degrees;
                corrections) {
            uniques.close();
        }
    }
}
