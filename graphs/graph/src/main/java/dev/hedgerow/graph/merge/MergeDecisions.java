package dev.hedgerow.graph.merge;

import dev.hedgerow.disk.KeyedBytes;
import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.graph.load.LoadedRow;
import dev.hedgerow.graph.load.LoadedType;
import dev.hedgerow.graph.load.LoadedTypes;
import dev.hedgerow.graph.load.PeekingCursor;
import dev.hedgerow.graph.load.SortedLookup;
import dev.hedgerow.graph.load.SortedRecords;
import dev.hedgerow.graph.migration.MergeSchemas;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.GraphKeys;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.Ref.EdgeRef;
import dev.hedgerow.graph.storage.Ref.NodeRef;
import dev.hedgerow.graph.storage.Violations;
import dev.hedgerow.graph.write.Constraints;
import dev.hedgerow.schema.EdgeType;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.store.ExternalSorter;
import dev.hedgerow.store.Reader.Entry;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The changes that a large merge makes to the target branch, decided row by row and kept in
 * temporary files.
 *
 * <p>A small merge can revise any decision in its change set. These files are written once, in key
 * order, but the fate of a relationship depends on that of its nodes, which depends on their other
 * relationships. So there are two rounds:
 *
 * <ol>
 *   <li>{@link #decideRows} sorts the keys that can differ, reads base, ours and theirs of each in
 *       one pass, and records a <i>decision</i> wherever the result of {@link ThreeWayMerge}
 *       differs from ours.
 *   <li>{@link DeletedNodeConflicts} reads these, and finds the deleted nodes that still have
 *       relationships.
 *   <li>{@link #revise} records <i>revisions</i>: the relationships that stay because their node
 *       does ({@link KeptEdges}), the {@link RecreatedRows} that lose against a deletion, and the
 *       marker rows of {@link Incarnations}.
 * </ol>
 *
 * <p>{@link #of} and {@link #byTarget} merge both rounds on read, and a revision replaces the
 * decision with its key. For example, theirs has deleted the node A and with it the relationship
 * A&rarr;B, and ours has changed A. With the resolution {@code ours}, the first round decides
 * nothing for A, and deletes the relationship. The second cancels that deletion.
 *
 * <p>Inserted and deleted relationships are also recorded in the order of their targets, for the
 * index of incoming relationships.
 */
final class MergeDecisions implements AutoCloseable {
    /** The value of a record of which only the key matters. */
    private static final byte[] KEY_ONLY = {};

    /** The value of a revision that leaves the row as the target branch stores it. */
    private static final byte[] CANCELLED = {};

    private final MergeInputs inputs;
    private final ThreeWayMerge threeWayMerge;
    private final KeptEdges keptEdges;
    private final LoadRequest.Limits limits;
    private final LongConsumer progress;
    private final Round decisions;
    private final Round revisions;

    /** The nodes that one side has deleted, and that the first round keeps. */
    private final SortedRecords keptNodes;

    /** Revisions of nodes, which are found in any order: markers, and discarded copies. */
    private final ExternalSorter revisedNodes;

    private final RecreatedRows recreated;

    private boolean deletesNodes;
    private long comparedRows;
    private long examinedRows;

    /**
     * The records of one round, in the form of {@link LoadedRow}.
     *
     * @param rows nodes by key, and relationships by source
     */
    private record Round(SortedRecords rows, SortedRecords edgesByTarget) implements AutoCloseable {
        Round(Path folder) {
            this(new SortedRecords(folder), new SortedRecords(folder));
        }

        @Override
        public void close() {
            try (rows) {
                edgesByTarget.close();
            }
        }
    }

    MergeDecisions(
            MergeInputs inputs,
            ThreeWayMerge threeWayMerge,
            KeptEdges keptEdges,
            LoadRequest.Limits limits,
            LongConsumer progress) {
        this.inputs = inputs;
        this.threeWayMerge = threeWayMerge;
        this.keptEdges = keptEdges;
        this.limits = limits;
        this.progress = progress;
        decisions = new Round(limits.folder());
        revisions = new Round(limits.folder());
        keptNodes = new SortedRecords(limits.folder());
        revisedNodes = newSorter();
        recreated = new RecreatedRows(inputs.states(), threeWayMerge, keptEdges, limits);
    }

    private ExternalSorter newSorter() {
        return new ExternalSorter(limits.folder(), limits.partBytes());
    }

    private MergeSchemas schemas() {
        return inputs.states().schemas();
    }

    /** The first round. Returns the number of rows that it has compared. */
    long decideRows(LoadedTypes types, Violations violations) {
        threeWayMerge.onJoin(this::addMarker);
        try (var keys = newSorter();
                var byTarget = newSorter()) {
            collectKeys(keys);
            var sorted = new PeekingCursor(keys.sorted());
            for (LoadedType type : types.all()) {
                var decider = new TypeDecider(type, byTarget, violations);
                for (var key = sorted.peek(type.sortPrefix());
                        key != null;
                        key = sorted.peek(type.sortPrefix())) {
                    sorted.skip();
                    reportProgress(++comparedRows);
                    decider.decide(LoadedRow.read(type, key));
                }
            }
            assert sorted.peek() == null : "a changed row was not merged";
            copyDistinct(byTarget, types.edges(), LoadedType::number, decisions.edgesByTarget());
        }
        return comparedRows;
    }

    private void addMarker(NodeRef marker) {
        byte[] row = inputs.rows().encode(marker, Incarnations.row(marker));
        revisedNodes.add(LoadedRow.key(marker), LoadedRow.value(Change.Kind.INSERTED, row));
    }

    /**
     * Adds the keys that theirs can have changed, and all keys of the types that the merged schema
     * must check or rewrite. Keys can repeat.
     */
    private void collectKeys(ExternalSorter keys) {
        Consumer<Ref> add =
                ref -> {
                    if (inputs.rows().schema().find(ref.type()).isPresent()) {
                        keys.add(LoadedRow.key(ref), KEY_ONLY);
                        reportProgress(keys.count());
                    }
                };
        inputs.eachChanged(add);
        for (EntityType type : schemas().scanned()) {
            List<BranchOverlay> sides =
                    schemas().isRewritten(type.number())
                            ? List.of(inputs.ours(), inputs.theirs())
                            : List.of(inputs.ours());
            for (BranchOverlay side : sides) {
                side.scan(space -> space.rows(type))
                        .forEach(entry -> add.accept(GraphKeys.ref(type, entry.key())));
            }
        }
    }

    /** Whether a row of the target must be written although the merge keeps its values. */
    boolean needsRewrite(LoadedType type, Ref ref, Map<Integer, Object> kept) {
        return needsRewrite(type, () -> inputs.ours().get(space -> space.row(ref)), kept);
    }

    /**
     * Whether the merged schema would read other values from the stored bytes than the row must
     * have.
     */
    private boolean needsRewrite(
            LoadedType type,
            Supplier<Optional<Entry>> stored,
            @Nullable Map<Integer, Object> merged) {
        int number = type.type().number();
        return schemas().isRewritten(number)
                && stored.get()
                        .filter(row ->
                                !type.rows().decode(row.value()).equals(merged)
                                        || schemas().writesAllRows(number))
                        .isPresent();
    }

    /** Decides the rows of one type, which must come in key order. */
    private final class TypeDecider {
        private final LoadedType type;
        private final ExternalSorter byTarget;
        private final Violations violations;

        /** For ours, theirs, and each state of the base. */
        private final IdentityHashMap<BranchOverlay, SortedLookup> lookups =
                new IdentityHashMap<>();

        TypeDecider(LoadedType type, ExternalSorter byTarget, Violations violations) {
            this.type = type;
            this.byTarget = byTarget;
            this.violations = violations;
        }

        void decide(LoadedRow row) {
            Ref ref = row.ref();
            Optional<Entry> stored = lookUp(inputs.ours(), row);
            var base = inputs.base().read(state -> converted(state, ref, lookUp(state, row)));
            var ours = converted(inputs.ours(), ref, stored);
            var theirs = converted(inputs.theirs(), ref, lookUp(inputs.theirs(), row));
            recreated.observe(ref, base, ours, theirs);
            RowVersions versions = inputs.states().versions(ref, base, ours, theirs);

            Map<Integer, Object> merged = threeWayMerge.merge(versions);
            // The target can still store the rows of a type that it has dropped.
            boolean isRevived = merged != null && stored.isPresent() && ours == null;
            if (isRevived && ref instanceof EdgeRef edge && !checkEnds(edge, versions)) {
                merged = null;
            }
            if (merged != null && KeptEdges.isDeletedOnOneSide(inputs.base(), versions)) {
                keptNodes.add(type.type(), row.key(), KEY_ONLY);
            }
            if (!Objects.equals(ours, merged) || needsRewrite(type, () -> stored, merged)) {
                addDecision(row, stored.isPresent(), merged);
            }
        }

        private Optional<Entry> lookUp(BranchOverlay state, LoadedRow row) {
            return lookups.computeIfAbsent(
                            state,
                            _ -> new SortedLookup(state, space -> space.rowPrefix(type.type())))
                    .get(row.key(), row.keyOffset(), row.key().length);
        }

        /** The values of a state's row in the merged schema. */
        private @Nullable Map<Integer, Object> converted(
                BranchOverlay state, Ref ref, Optional<Entry> row) {
            return row.isEmpty()
                    ? null
                    : schemas().read(state, ref, row.get().value(), inputs.rows().schema());
        }

        /**
         * Whether both ends of a revived relationship exist after the merge; if not, that is a
         * conflict. Relationships of a dropped type were not deleted with their nodes, and {@link
         * MergeWriter} checks only inserted ones.
         */
        private boolean checkEnds(EdgeRef edge, RowVersions versions) {
            for (boolean isSource : List.of(true, false)) {
                NodeRef end =
                        inputs.rows()
                                .endOf(edge.type(), isSource ? edge.from() : edge.to(), isSource);
                if (!keptEdges.exists(end)) {
                    if (threeWayMerge.settleWhole(versions, MergePlan.END_LOST)) {
                        violations.add(
                                Constraints.endMissing(
                                        LoadedRow.MERGE_LOCATION, inputs.rows(), edge, isSource));
                    }
                    return false;
                }
            }
            return true;
        }

        private void addDecision(
                LoadedRow row, boolean isStored, @Nullable Map<Integer, Object> merged) {
            assert isStored || merged != null : "the merge deletes a row that the target lacks";
            Change.Kind kind =
                    !isStored
                            ? Change.Kind.INSERTED
                            : merged == null ? Change.Kind.DELETED : Change.Kind.UPDATED;
            byte[] encoded = merged == null ? KEY_ONLY : type.rows().encode(merged);
            decisions.rows().add(type.type(), row.key(), LoadedRow.value(kind, encoded));
            if (!(type.type() instanceof EdgeType)) {
                deletesNodes |= kind == Change.Kind.DELETED;
            } else if (kind != Change.Kind.UPDATED) {
                byTarget.add(row.byTarget(), LoadedRow.value(kind, KEY_ONLY));
            }
        }
    }

    /**
     * The second round.
     *
     * @param restoredNodes the nodes of a type that the first round has deleted, and that stay
     *     because of their relationships
     */
    void revise(LoadedTypes types, Function<LoadedType, PeekingCursor> restoredNodes) {
        var edgeTypes = new HashMap<Integer, LoadedType>();
        types.edges().forEach(type -> edgeTypes.put(type.type().number(), type));
        try (var bySource = newSorter();
                var byTarget = newSorter()) {
            recreated.resolve(
                    inputs::eachChanged,
                    () -> reportProgress(++examinedRows),
                    ref -> {
                        byte[] value =
                                inputs.ours().has(ref)
                                        ? LoadedRow.value(Change.Kind.DELETED, KEY_ONLY)
                                        : CANCELLED;
                        var revision = new KeyedBytes(LoadedRow.key(ref), value);
                        if (ref instanceof EdgeRef) {
                            LoadedType type = Objects.requireNonNull(edgeTypes.get(ref.type()));
                            bySource.add(revision.key(), value);
                            byTarget.add(LoadedRow.read(type, revision).byTarget(), value);
                        } else {
                            revisedNodes.add(revision.key(), value);
                        }
                    });
            copyDistinct(revisedNodes, types.nodes(), LoadedType::sortPrefix, revisions.rows());
            BiConsumer<EdgeRef, Map<Integer, Object>> keep =
                    (edge, values) -> {
                        LoadedType type = Objects.requireNonNull(edgeTypes.get(edge.type()));
                        boolean isStored = inputs.ours().has(edge);
                        byte[] value = revisionOfKeptEdge(type, edge, isStored, values);
                        var row = LoadedRow.read(type, new KeyedBytes(LoadedRow.key(edge), value));
                        bySource.add(row.key(), value);
                        byTarget.add(row.byTarget(), isStored ? CANCELLED : value);
                        reportProgress(bySource.count());
                    };
            for (LoadedType type : types.nodes()) {
                for (var nodes :
                        List.of(
                                new PeekingCursor(keptNodes.of(type.type())),
                                restoredNodes.apply(type))) {
                    for (var node = nodes.peek(); node != null; node = nodes.peek()) {
                        keptEdges.of((NodeRef) LoadedRow.read(type, node).ref(), keep);
                        nodes.skip();
                    }
                }
            }
            copyDistinct(bySource, types.edges(), LoadedType::sortPrefix, revisions.rows());
            copyDistinct(byTarget, types.edges(), LoadedType::number, revisions.edgesByTarget());
        }
    }

    /**
     * A relationship that ours has deleted is inserted again. One that theirs has deleted stays as
     * it is stored, unless the merged schema would misread it.
     */
    private byte[] revisionOfKeptEdge(
            LoadedType type, EdgeRef edge, boolean isStored, Map<Integer, Object> values) {
        if (isStored && !needsRewrite(type, edge, values)) {
            return CANCELLED;
        }
        return LoadedRow.value(
                isStored ? Change.Kind.UPDATED : Change.Kind.INSERTED, type.rows().encode(values));
    }

    /** Copies the first record of each key. */
    private static void copyDistinct(
            ExternalSorter from,
            List<LoadedType> types,
            Function<LoadedType, byte[]> prefixes,
            SortedRecords to) {
        var sorted = new PeekingCursor(from.sorted());
        for (LoadedType type : types) {
            byte[] prefix = prefixes.apply(type);
            for (var next = sorted.peek(prefix); next != null; next = sorted.peek(prefix)) {
                to.add(type.type(), next.key(), next.value());
                sorted.skip();
            }
        }
        assert sorted.peek() == null : "a decision belongs to no type of the merged schema";
    }

    /** Phases that compare no rows report too, because a report is where a merge is cancelled. */
    private void reportProgress(long steps) {
        if (steps % limits.progressRows() == 0) {
            progress.accept(comparedRows);
        }
    }

    /** Whether the first round deletes nodes. */
    boolean deletesNodes() {
        return deletesNodes;
    }

    /** The changed rows of the type in key order, in the form that {@link LoadedRow} reads. */
    Iterator<KeyedBytes> of(LoadedType type) {
        return new Revised(decisions.rows().of(type.type()), revisions.rows().of(type.type()));
    }

    /** The inserted and deleted relationships of the type, ordered by target. */
    Iterator<KeyedBytes> byTarget(LoadedType type) {
        return new Revised(
                decisions.edgesByTarget().of(type.type()),
                revisions.edgesByTarget().of(type.type()));
    }

    /** Merges sorted decisions with their sorted revisions. */
    private static final class Revised implements Iterator<KeyedBytes> {
        private final PeekingCursor decided;
        private final PeekingCursor revisions;
        private @Nullable KeyedBytes next;

        Revised(Iterator<KeyedBytes> decided, Iterator<KeyedBytes> revisions) {
            this.decided = new PeekingCursor(decided);
            this.revisions = new PeekingCursor(revisions);
            next = advance();
        }

        private @Nullable KeyedBytes advance() {
            while (true) {
                KeyedBytes decision = decided.peek();
                KeyedBytes revision = revisions.peek();
                int order =
                        revision == null
                                ? -1
                                : decision == null
                                        ? 1
                                        : Arrays.compareUnsigned(decision.key(), revision.key());
                if (order <= 0) {
                    decided.skip();
                }
                if (revision == null || order < 0) {
                    return decision;
                }
                revisions.skip();
                if (!Arrays.equals(revision.value(), CANCELLED)) {
                    return revision;
                }
            }
        }

        @Override
        public boolean hasNext() {
            return next != null;
        }

        @Override
        public KeyedBytes next() {
            KeyedBytes current = next;
            if (current == null) {
                throw new NoSuchElementException();
            }
            next = advance();
            return current;
        }
    }

    @Override
    public void close() {
        try (decisions;
                revisions;
                keptNodes;
                recreated) {
            revisedNodes.close();
        }
    }
}
