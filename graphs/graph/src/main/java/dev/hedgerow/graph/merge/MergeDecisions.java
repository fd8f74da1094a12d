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
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Merges each changed row of a large merge. It reads the three versions in key order and writes the
 * differences from ours. Edges are written a second time, sorted by target.
 */
final class MergeDecisions implements AutoCloseable {
    private static final int STRIDE = 10_000;

    private final MergeInputs sides;
    private final ThreeWayMerge threeWayMerge;
    private final LoadRequest.Limits limits;
    private final LongConsumer progress;
    private final SortedRecords rows;
    private final SortedRecords targets;

    /** Nodes that a resolution keeps against a deletion. */
    private final SortedRecords keptNodes;

    /**
     * The joins of {@link Incarnations}, and the edges of kept nodes. They replace merged rows; an
     * empty value cancels a deletion.
     */
    private final SortedRecords keptRows;

    private final SortedRecords keptTargets;
    private final ExternalSorter joins;
    private boolean deletesNodes;
    private long seen;

    MergeDecisions(
            MergeInputs sides,
            ThreeWayMerge threeWayMerge,
            LoadRequest.Limits limits,
            LongConsumer progress) {
        this.sides = sides;
        this.threeWayMerge = threeWayMerge;
        this.limits = limits;
        this.progress = progress;
        rows = new SortedRecords(limits.folder());
        targets = new SortedRecords(limits.folder());
        keptNodes = new SortedRecords(limits.folder());
        keptRows = new SortedRecords(limits.folder());
        keptTargets = new SortedRecords(limits.folder());
        joins = new ExternalSorter(limits.folder(), limits.partBytes());
    }

    /** Processes every row that has changed on the merged branch. Returns their number. */
    long decide(LoadedTypes types, KeptEdges ends, Violations violations) {
        try (var changed = new ExternalSorter(limits.folder(), limits.partBytes());
                var byTarget = new ExternalSorter(limits.folder(), limits.partBytes())) {
            threeWayMerge.onJoin(join ->
                    joins.add(
                            LoadedRow.key(join),
                            LoadedRow.value(
                                    Change.Kind.INSERTED,
                                    sides.rows().encode(join, Incarnations.row(join)))));
            Consumer<Ref> add =
                    ref -> {
                        if (sides.rows().schema().find(ref.type()).isPresent()) {
                            changed.add(LoadedRow.key(ref), BranchOverlay.TOMBSTONE);
                            step(changed.count());
                        }
                    };
            sides.eachChanged(add);
            for (EntityType type : schemas().scanned()) {
                for (BranchOverlay side :
                        schemas().isRewritten(type.number())
                                ? List.of(sides.ours(), sides.theirs())
                                : List.of(sides.ours())) {
                    side.scan(space -> space.rows(type))
                            .forEach(entry -> add.accept(GraphKeys.ref(type, entry.key())));
                }
            }
            var cursor = new PeekingCursor(changed.sorted());
            for (LoadedType type : types.all()) {
                decide(type, cursor, byTarget, row -> hasEnds(row, ends, violations));
            }
            copy(byTarget, types, LoadedType::number, targets);
        }
        return seen;
    }

    private void keepJoins(LoadedTypes types, PeekingCursor sorted) {
        for (LoadedType type : types.nodes()) {
            byte[] last = {};
            for (var next = sorted.peek(type.head());
                    next != null;
                    next = sorted.peek(type.head())) {
                sorted.skip();
                if (!Arrays.equals(next.key(), last)) {
                    keptRows.add(type.type(), next.key(), next.value());
                }
                last = next.key();
            }
        }
    }

    private MergeSchemas schemas() {
        return sides.states().schemas();
    }

    /**
     * The stored edges of a type that the target branch had dropped did not go with their nodes.
     * They are new to it, and need their ends like any new edge.
     */
    private boolean hasEnds(RowVersions row, KeptEdges ends, Violations violations) {
        if (!(row.ref() instanceof EdgeRef edge)) {
            return true;
        }
        for (boolean source : List.of(true, false)) {
            if (!ends.exists(
                    sides.rows().endOf(edge.type(), source ? edge.from() : edge.to(), source))) {
                if (threeWayMerge.settleWhole(row, MergePlan.END_LOST)) {
                    violations.add(
                            Constraints.endMissing(
                                    LoadedRow.MERGE_PLACE, sides.rows(), edge, source));
                }
                return false;
            }
        }
        return true;
    }

    private static void copy(
            ExternalSorter edges,
            LoadedTypes types,
            Function<LoadedType, byte[]> prefix,
            SortedRecords to) {
        var sorted = new PeekingCursor(edges.sorted());
        for (LoadedType type : types.edges()) {
            byte[] head = prefix.apply(type);
            for (var next = sorted.peek(head); next != null; next = sorted.peek(head)) {
                to.add(type.type(), next.key(), next.value());
                sorted.skip();
            }
        }
    }

    /**
     * Revises the decisions about the edges of kept nodes.
     *
     * @param held the nodes of a type that stay because the target branch has added edges to them
     */
    void keepEdges(LoadedTypes types, KeptEdges edges, Function<LoadedType, PeekingCursor> held) {
        keepJoins(types, new PeekingCursor(joins.sorted()));
        var edgeTypes = new HashMap<Integer, LoadedType>();
        types.edges().forEach(type -> edgeTypes.put(type.type().number(), type));
        try (var bySource = new ExternalSorter(limits.folder(), limits.partBytes());
                var byTarget = new ExternalSorter(limits.folder(), limits.partBytes())) {
            BiConsumer<EdgeRef, Map<Integer, Object>> keep =
                    (edge, values) -> {
                        LoadedType type = Objects.requireNonNull(edgeTypes.get(edge.type()));
                        boolean stored = sides.ours().get(space -> space.edge(edge)).isPresent();
                        byte[] value =
                                stored && !schemas().isRewritten(edge.type())
                                        ? BranchOverlay.TOMBSTONE
                                        : LoadedRow.value(
                                                stored ? Change.Kind.UPDATED : Change.Kind.INSERTED,
                                                type.rows().encode(values));
                        var row = LoadedRow.read(type, new KeyedBytes(LoadedRow.key(edge), value));
                        bySource.add(row.key(), value);
                        byTarget.add(row.byTarget(), stored ? BranchOverlay.TOMBSTONE : value);
                        step(bySource.count());
                    };
            for (LoadedType type : types.nodes()) {
                for (var nodes :
                        List.of(new PeekingCursor(keptNodes.of(type.type())), held.apply(type))) {
                    for (var node = nodes.peek(); node != null; node = nodes.peek()) {
                        edges.of((NodeRef) LoadedRow.read(type, node).ref(), keep);
                        nodes.skip();
                    }
                }
            }
            copy(bySource, types, LoadedType::head, keptRows);
            copy(byTarget, types, LoadedType::number, keptTargets);
        }
    }

    private void step(long count) {
        if (count % STRIDE == 0) {
            progress.accept(seen);
        }
    }

    private void decide(
            LoadedType type,
            PeekingCursor changed,
            ExternalSorter byTarget,
            Predicate<RowVersions> hasEnds) {
        boolean rewrites = schemas().isRewritten(type.type().number());
        var bases = new IdentityHashMap<BranchOverlay, SortedLookup>();
        var ours = lookup(sides.ours(), type);
        var theirs = lookup(sides.theirs(), type);
        for (var next = changed.peek(type.head()); next != null; next = changed.peek(type.head())) {
            changed.skip();
            step(++seen);
            var row = LoadedRow.read(type, next);
            Ref ref = row.ref();
            Optional<Entry> stored = get(ours, row);
            var versions =
                    sides.states()
                            .versions(
                                    ref,
                                    sides.base()
                                            .read(state ->
                                                    values(
                                                            state,
                                                            ref,
                                                            get(
                                                                    bases.computeIfAbsent(
                                                                            state,
                                                                            key ->
                                                                                    lookup(
                                                                                            key,
                                                                                            type)),
                                                                    row))),
                                    values(sides.ours(), ref, stored),
                                    values(sides.theirs(), ref, get(theirs, row)));
            Map<Integer, Object> after = threeWayMerge.merge(versions);
            if (after != null
                    && stored.isPresent()
                    && versions.ours() == null
                    && !hasEnds.test(versions)) {
                after = null;
            }
            if (after != null && KeptEdges.isDeletedOnOneSide(sides.base(), versions)) {
                keptNodes.add(type.type(), row.key(), BranchOverlay.TOMBSTONE);
            }
            if (!Objects.equals(versions.ours(), after)
                    || (rewrites && isStale(type, stored, after))) {
                add(row, stored.isPresent(), after, byTarget);
            }
        }
    }

    /** Whether the merged schema would read other values from a stored row than it must have. */
    private static boolean isStale(
            LoadedType type, Optional<Entry> stored, @Nullable Map<Integer, Object> after) {
        return stored.filter(row -> !type.rows().decode(row.value()).equals(after)).isPresent();
    }

    private static SortedLookup lookup(BranchOverlay branchOverlay, LoadedType type) {
        return new SortedLookup(branchOverlay, space -> space.rowPrefix(type.type()));
    }

    private static Optional<Entry> get(SortedLookup lookup, LoadedRow row) {
        return lookup.get(row.key(), row.begin(), row.key().length);
    }

    private @Nullable Map<Integer, Object> values(
            BranchOverlay state, Ref ref, Optional<Entry> row) {
        return row.isEmpty()
                ? null
                : schemas().read(state, ref, row.get().value(), sides.rows().schema());
    }

    private void add(
            LoadedRow row,
            boolean isStored,
            @Nullable Map<Integer, Object> after,
            ExternalSorter byTarget) {
        Change.Kind kind =
                !isStored
                        ? Change.Kind.INSERTED
                        : after == null ? Change.Kind.DELETED : Change.Kind.UPDATED;
        byte[] stored = after == null ? BranchOverlay.TOMBSTONE : row.type().rows().encode(after);
        byte[] value = LoadedRow.value(kind, stored);
        rows.add(row.type().type(), row.key(), value);
        if (row.type().type() instanceof EdgeType) {
            if (kind != Change.Kind.UPDATED) {
                byTarget.add(row.byTarget(), LoadedRow.value(kind, BranchOverlay.TOMBSTONE));
            }
        } else {
            deletesNodes |= kind == Change.Kind.DELETED;
        }
    }

    /** Whether the merge deletes nodes. */
    boolean deletesNodes() {
        return deletesNodes;
    }

    /** The merged rows of the type, in the form that {@link LoadedRow} reads. */
    Iterator<KeyedBytes> of(LoadedType type) {
        return new Revised(rows.of(type.type()), keptRows.of(type.type()));
    }

    /** The inserted and deleted edges of the type, ordered by target. */
    Iterator<KeyedBytes> byTarget(LoadedType type) {
        return new Revised(targets.of(type.type()), keptTargets.of(type.type()));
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
                if (revision.value().length > 0) {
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
        try (rows;
                keptNodes;
                keptRows;
                keptTargets;
                joins) {
            targets.close();
        }
    }
}
