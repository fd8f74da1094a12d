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
 * Checks the constraints on the result of a large merge, and passes it to a {@link BulkLoadSink}.
 *
 * <p>It is the counterpart of a load's {@code LoadWriter}, with one difference: an inserted
 * relationship whose end is missing is a conflict, which the resolution {@code ours} settles by
 * omitting the relationship. Both ends must therefore be known before the relationship is written,
 * which takes one more pass:
 *
 * <ol>
 *   <li>Nodes, without the deletions that {@link DeletedNodeConflicts} has taken back.
 *   <li>Inserted relationships by target, only to find those whose target is missing.
 *   <li>Relationships by source ({@link BySource}). Where this departs from {@link MergeDecisions},
 *       by omitting a relationship or deleting it with its node, it records a <i>correction</i>.
 *   <li>The index of incoming relationships, from the decisions and their corrections ({@link
 *       ByTarget}).
 *   <li>Degrees and unique values, including the rules that are new to the target branch.
 * </ol>
 *
 * <p>All inputs are sorted, so memory does not depend on their number. Conflicts and violations
 * stop nothing; the caller does not publish such a result.
 */
final class MergeWriter implements AutoCloseable {
    private static final byte[] NOTHING = {};

    private final MergeInputs inputs;
    private final ThreeWayMerge threeWayMerge;
    private final MergeDecisions decisions;
    private final DeletedNodeConflicts deletedNodeConflicts;
    private final BulkLoadSink target;
    private final Violations violations;
    private final LongConsumer progress;
    private final int progressRows;
    private final LoadedNodes nodes;
    private final ExternalSorter missingTargets;

    /** Relationships by target. An empty value cancels the decision with its key. */
    private final ExternalSorter corrections;

    private final BulkUniqueCheck uniques;
    private final BulkCardinalityCheck degrees;
    private final IndexedRowWriter rowWriter;
    private long written;

    /** What the earlier steps of a large merge have decided. */
    record Decided(
            MergeInputs inputs,
            ThreeWayMerge threeWay,
            MergeDecisions decisions,
            DeletedNodeConflicts deletedNodeConflicts) {}

    MergeWriter(
            Decided decided,
            BulkLoadSink target,
            LoadRequest.Limits limits,
            Violations violations,
            LongConsumer progress) {
        inputs = decided.inputs();
        threeWayMerge = decided.threeWay();
        decisions = decided.decisions();
        deletedNodeConflicts = decided.deletedNodeConflicts();
        this.target = target;
        this.violations = violations;
        this.progress = progress;
        progressRows = limits.progressRows();
        RowMapper rows = inputs.states().rows();
        nodes = new LoadedNodes(limits.folder());
        missingTargets = new ExternalSorter(limits.folder(), limits.partBytes());
        corrections = new ExternalSorter(limits.folder(), limits.partBytes());
        uniques = new BulkUniqueCheck(inputs.ours(), rows, limits, violations);
        degrees = new BulkCardinalityCheck(inputs.ours(), rows, limits, violations::add);
        rowWriter =
                new IndexedRowWriter(
                        target, inputs.ours(), uniques, degrees, rows.pending(), violations::add);
    }

    void write(LoadedTypes types) {
        for (LoadedType type : types.nodes()) {
            writeNodes(type);
        }
        for (LoadedType type : types.edges()) {
            findMissingTargets(type);
        }
        var cascaded = deletedNodeConflicts.cascadedEdges();
        var withoutTarget = new PeekingCursor(missingTargets.sorted());
        for (LoadedType type : types.edges()) {
            new BySource(type, cascaded, withoutTarget).write();
        }
        assert cascaded.peek() == null : "a relationship of a deleted node was not deleted";
        var corrected = new PeekingCursor(corrections.sorted());
        for (LoadedType type : types.edges()) {
            new ByTarget(type, corrected).write();
        }
        assert corrected.peek() == null : "the index of incoming relationships lacks a correction";
        MergeSchemas schemas = inputs.states().schemas();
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
        PeekingCursor restored = deletedNodeConflicts.restoredNodes(type);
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
        if (++written % progressRows == 0) {
            progress.accept(written);
        }
        TypeRowCodec type = row.type().rows();
        if (rowWriter.isPlain(type)) {
            rowWriter.plain(row, row.kind());
            return;
        }
        Optional<Entry> before = row.before();
        assert before.isEmpty() == (row.kind() == Change.Kind.INSERTED)
                : "a row is " + row.kind() + ", which does not fit the target branch";
        Map<Integer, Object> after =
                row.kind() == Change.Kind.DELETED ? null : type.decode(row.row());
        rowWriter.derived(
                row,
                row.kind(),
                before.isEmpty() ? null : type.decode(before.get().value()),
                after);
    }

    /**
     * New relationships are checked by target first, because a relationship without its target is
     * refused.
     */
    private void findMissingTargets(LoadedType type) {
        EndpointCheck check = ends(type, false);
        Iterator<KeyedBytes> decided = decisions.byTarget(type);
        while (decided.hasNext()) {
            KeyedBytes next = decided.next();
            if (LoadedRow.kind(next.value()) == Change.Kind.INSERTED
                    && !check.exists(LoadedRow.nodeKeyAt(next.key(), type.number().length))) {
                missingTargets.add(LoadedRow.key(LoadedRow.edgeByTarget(next.key())), NOTHING);
            }
        }
    }

    private EndpointCheck ends(LoadedType type, boolean outgoing) {
        return new EndpointCheck(inputs.ours(), ((EdgeType) type.type()).end(outgoing), nodes);
    }

    private void addDegreeChange(
            LoadedType type, boolean outgoing, byte[] node, DegreeChange degree) {
        degrees.add(
                (EdgeType) type.type(),
                outgoing,
                node,
                degree.inserted,
                degree.deleted,
                LoadedRow.mergeLocation());
    }

    /** The number of inserted and deleted relationships of one end. */
    private static final class DegreeChange {
        private long inserted;
        private long deleted;

        void add(Change.Kind kind) {
            switch (kind) {
                case INSERTED -> inserted++;
                case DELETED -> deleted++;
                case UPDATED -> {}
            }
        }
    }

    /**
     * The changed relationships of a type, ordered by source: merged relationships, and
     * relationships of deleted nodes.
     */
    private final class BySource {
        private final LoadedType type;
        private final PeekingCursor decided;
        private final PeekingCursor cascaded;
        private final PeekingCursor withoutTarget;
        private final EndpointCheck check;

        BySource(LoadedType type, PeekingCursor cascaded, PeekingCursor withoutTarget) {
            this.type = type;
            this.cascaded = cascaded;
            this.withoutTarget = withoutTarget;
            decided = new PeekingCursor(decisions.of(type));
            check = ends(type, true);
        }

        void write() {
            LoadedRow next = peek();
            while (next != null) {
                LoadedRow first = next;
                byte[] from = first.from();
                boolean exists = check.exists(from);
                var degree = new DegreeChange();
                while (next != null && first.hasSourceOf(next)) {
                    take(exists).ifPresent(degree::add);
                    next = peek();
                }
                if (exists) {
                    addDegreeChange(type, true, from, degree);
                }
            }
        }

        private @Nullable LoadedRow peek() {
            KeyedBytes edge = decided.peek();
            KeyedBytes cascade = cascaded.peek(type.sortPrefix());
            if (cascade != null
                    && (edge == null || Arrays.compareUnsigned(cascade.key(), edge.key()) < 0)) {
                edge = cascade;
            }
            return edge == null ? null : LoadedRow.read(type, edge);
        }

        /** Writes the next relationship, and returns its change; empty if it is omitted. */
        private Optional<Change.Kind> take(boolean hasSource) {
            KeyedBytes edge = decided.peek();
            KeyedBytes cascade = cascaded.peek(type.sortPrefix());
            int order =
                    edge == null
                            ? 1
                            : cascade == null
                                    ? -1
                                    : Arrays.compareUnsigned(edge.key(), cascade.key());
            if (order <= 0) {
                decided.skip();
            }
            if (order >= 0) {
                cascaded.skip();
            }
            if (edge == null || order > 0) {
                return cascade == null ? Optional.empty() : deleteWithNode(cascade.key());
            }
            var row = LoadedRow.read(type, edge);
            boolean isInserted = row.kind() == Change.Kind.INSERTED;
            if (order == 0) {
                return isInserted ? omit(row) : deleteWithNode(edge.key());
            }
            boolean lacksTarget = isInserted && withoutTarget.has(edge.key());
            if (isInserted
                    && (!hasSource || lacksTarget)
                    && !isForcedByResolution(row, hasSource, !lacksTarget)) {
                return omit(row);
            }
            put(row);
            return Optional.of(row.kind());
        }

        private Optional<Change.Kind> deleteWithNode(byte[] key) {
            byte[] value = LoadedRow.value(Change.Kind.DELETED, NOTHING);
            var row = LoadedRow.read(type, new KeyedBytes(key, value));
            corrections.add(row.byTarget(), value);
            put(row);
            return Optional.of(Change.Kind.DELETED);
        }

        private Optional<Change.Kind> omit(LoadedRow row) {
            corrections.add(row.byTarget(), NOTHING);
            return Optional.empty();
        }

        /**
         * Settles the conflict of a relationship that lacks an end. The resolution {@code theirs}
         * asks for the relationship, which is a violation.
         */
        private boolean isForcedByResolution(LoadedRow row, boolean hasSource, boolean hasTarget) {
            var edge = (EdgeRef) row.ref();
            if (!threeWayMerge.settleWhole(inputs.states().versions(edge), MergePlan.END_LOST)) {
                return false;
            }
            if (!hasSource) {
                reportMissingEnd(edge, true);
            }
            if (!hasTarget) {
                reportMissingEnd(edge, false);
            }
            return true;
        }

        private void reportMissingEnd(EdgeRef edge, boolean source) {
            violations.add(
                    Constraints.endMissing(LoadedRow.MERGE_LOCATION, inputs.rows(), edge, source));
        }
    }

    /**
     * The inserted and deleted relationships of a type, ordered by target, after the corrections.
     */
    private final class ByTarget {
        private final LoadedType type;
        private final PeekingCursor decided;
        private final PeekingCursor corrected;
        private final EndpointCheck check;
        private final Key prefix = inputs.ours().space().incomingPrefix();

        ByTarget(LoadedType type, PeekingCursor corrected) {
            this.type = type;
            this.corrected = corrected;
            decided = new PeekingCursor(decisions.byTarget(type));
            check = ends(type, false);
        }

        void write() {
            int targetOffset = type.number().length;
            byte[] next = peek();
            while (next != null) {
                byte[] to = LoadedRow.nodeKeyAt(next, targetOffset);
                byte[] head = Arrays.copyOf(next, Tuple.end(next, targetOffset));
                boolean exists = check.exists(to);
                var degree = new DegreeChange();
                while (next != null && PeekingCursor.begins(next, head)) {
                    take(next).ifPresent(degree::add);
                    next = peek();
                }
                if (exists) {
                    addDegreeChange(type, false, to, degree);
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
                missingTargets;
                degrees;
                corrections) {
            uniques.close();
        }
    }
}
