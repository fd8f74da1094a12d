package dev.hedgerow.graph.merge;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.hedgerow.disk.KeyedBytes;
import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.graph.MergeConflict.Mention;
import dev.hedgerow.graph.MergeRequest.Resolution;
import dev.hedgerow.graph.commit.PeekingCursor;
import dev.hedgerow.graph.commit.SortKeys;
import dev.hedgerow.graph.load.tables.JoinedRow;
import dev.hedgerow.graph.merge.ToOneRelationships.Dispute;
import dev.hedgerow.graph.merge.ToOneRelationships.Version;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.GraphKeys;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.Ref.EdgeRef;
import dev.hedgerow.graph.storage.Ref.NodeRef;
import dev.hedgerow.graph.storage.RowMapper;
import dev.hedgerow.graph.storage.Sizes;
import dev.hedgerow.kernel.CacheBudget;
import dev.hedgerow.schema.EdgeType;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.store.ExternalSorter;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Decides every row of a merge of any size. {@link ThreeWayMerge} sees one row at a time; this adds
 * the rules between rows, above all that a relationship needs its ends.
 *
 * <ol>
 *   <li>The changed relationships are merged in key order, some as one value ({@link
 *       ToOneRelationships}). Each inserted or deleted one leaves a record at its two ends.
 *   <li>The changed nodes are merged in key order, joined with these records. A deleted node with
 *       more relationships than the merge deletes is a conflict: the node stays, or they go too. A
 *       node that stays against a deletion keeps the relationships that were deleted with it.
 *   <li>Rows that were created again under a new id can lose against the deletion of their original
 *       ({@link RecreatedRows}).
 *   <li>An inserted relationship whose end is missing is a conflict. If it stays, that node
 *       returns, with the relationships that were deleted with it.
 * </ol>
 *
 * <p>Later steps revise earlier results, but never read them. Where a rule needs the result of
 * another row, it computes that from the three states, so the order of keys cannot matter. Such
 * point reads occur only around conflicts. Keys are sorted externally, so memory does not depend on
 * the size of the merge. An instance runs once, on one thread.
 */
final class MergeResolver implements AutoCloseable {
    private static final int CACHE_BYTES = 2 << 20;

    /** The value of a row's own record. That of an inserted relationship's end is its key. */
    private static final byte[] CHANGED = {};

    /** The value of a record at the end of a deleted relationship, or of a discarded one. */
    private static final byte[] DELETED = {0};

    /** How a merge reads its states and keeps its result. */
    interface Rows {
        /** The row of a state in the merged schema; null if it has none. Keys mostly ascend. */
        @Nullable Map<Integer, Object> read(BranchOverlay state, Ref ref);

        /**
         * Announces the next row with its {@linkplain SortKeys#of sort key}, which saves encoding
         * the key again.
         */
        default void next(Ref ref, byte[] key) {}

        /** Whether ours has a node that was not {@linkplain #set set}. Keys mostly ascend. */
        boolean has(NodeRef node);

        /** Sets the result for a row, in place of an earlier one. Null is no row. */
        void set(
                Ref ref,
                @Nullable Map<Integer, Object> ours,
                @Nullable Map<Integer, Object> result);

        /** Runs for each row that is compared or examined, and can throw to end the merge. */
        void step();
    }

    private final MergeSides sides;
    private final RowMapper mapper;
    private final ThreeWayMerge threeWay;
    private final Rows rows;
    private final RecreatedRows recreated;
    private final ToOneRelationships toOne;
    private final ExternalSorter edges;
    private final ExternalSorter nodes;

    /** The inserted relationships that may lack an end, and the discarded ones. */
    private final ExternalSorter dangling;

    /** One relationship of each to-one dispute. */
    private final ExternalSorter disputes;

    /** The nodes that ours has deleted, and that return for a relationship. */
    private final Set<NodeRef> returned = new LinkedHashSet<>();

    /** Whether nodes exist after the merge. Finding out can read all relationships of a hub. */
    private final Cache<NodeRef, Boolean> existing =
            Caffeine.newBuilder()
                    .maximumWeight(CACHE_BYTES)
                    .weigher((NodeRef node, Boolean _) ->
                            CacheBudget.weight(100 + Sizes.of(node.key())))
                    .executor(Runnable::run)
                    .build();

    MergeResolver(MergeSides sides, ThreeWayMerge threeWay, Rows rows, LoadRequest.Limits limits) {
        this.sides = sides;
        this.mapper = sides.rows();
        this.threeWay = threeWay;
        this.rows = rows;
        recreated = new RecreatedRows(sides, threeWay, this::exists, limits);
        toOne = new ToOneRelationships(sides, threeWay);
        edges = new ExternalSorter(limits.folder(), limits.partBytes());
        nodes = new ExternalSorter(limits.folder(), limits.partBytes());
        disputes = new ExternalSorter(limits.folder(), limits.partBytes());
        dangling = new ExternalSorter(limits.folder(), limits.partBytes());
    }

    /**
     * Passes the result to the rows, and the conflicts to the three-way merge.
     *
     * @param changed passes the rows that can differ between base and theirs; they can repeat
     * @return whether there is such a row
     */
    boolean resolve(Consumer<Consumer<Ref>> changed) {
        changed.accept(this::add);
        addScannedTypes();
        boolean hasRows = edges.count() + nodes.count() > 0;
        Consumer<NodeRef> mark = marker -> rows.set(marker, null, Incarnations.row(marker));
        threeWay.onJoin(mark);
        if (hasRows) {
            sides.skipped().markers().forEach(mark);
        }
        for (var sorted = new PeekingCursor(edges.sorted()); sorted.peek() != null; sorted.skip()) {
            mergeEdge(Objects.requireNonNull(sorted.peek()).key());
        }
        edges.close();
        for (var sorted = new PeekingCursor(nodes.sorted()); sorted.peek() != null; ) {
            mergeNode(sorted);
        }
        disputes.sorted()
                .forEachRemaining(each ->
                        toOne.settleBaselines(
                                (EdgeRef) SortKeys.ref(each.key()),
                                (row, result) -> rows.set(row.ref(), row.ours(), result)));
        recreated.resolve(changed, rows::step, this::discard);
        for (var sorted = new PeekingCursor(dangling.sorted()); sorted.peek() != null; ) {
            checkEnds(sorted);
        }
        // The base of a cherry-pick has relationships that ours never had.
        if (threeWay.hasOwnBase()) {
            returned.forEach(this::keepEdges);
        }
        return hasRows;
    }

    private void add(Ref ref) {
        if (mapper.schema().find(ref.type()).isPresent()) {
            (ref instanceof EdgeRef ? edges : nodes).add(SortKeys.of(ref), CHANGED);
        }
    }

    /** Adds all keys of the types that the merged schema must check or rewrite. */
    private void addScannedTypes() {
        for (EntityType type : sides.schemas().scanned()) {
            for (BranchOverlay side :
                    sides.schemas().isRewritten(type.number())
                            ? List.of(sides.ours(), sides.theirs())
                            : List.of(sides.ours())) {
                side.scan(space -> space.rows(type))
                        .forEach(entry -> {
                            rows.step();
                            add(GraphKeys.ref(type, entry.key()));
                        });
            }
        }
    }

    private RowVersions read(Ref ref) {
        rows.step();
        return sides.stored(ref, state -> rows.read(state, ref));
    }

    private void decide(RowVersions row, @Nullable Map<Integer, Object> result) {
        if (!Objects.equals(row.ours(), result) || sides.schemas().isRewritten(row.ref().type())) {
            rows.set(row.ref(), row.ours(), result);
        }
    }

    private void delete(Ref ref) {
        rows.step();
        rows.set(ref, sides.read(sides.ours(), ref), null);
    }

    private void mergeEdge(byte[] key) {
        var edge = (EdgeRef) SortKeys.ref(key);
        rows.next(edge, key);
        RowVersions stored = read(edge);
        RowVersions row = sides.aligned(stored);
        Optional<Dispute> dispute = toOne.find(row, rows::has);
        Map<Integer, Object> result;
        if (dispute.isPresent()) {
            result = settle(dispute.get(), edge);
        } else {
            recreated.observe(stored);
            result = threeWay.merge(row);
        }
        decide(row, result);
        if ((row.ours() == null) != (result == null)) {
            byte[] value = result == null ? DELETED : key;
            EdgeType type = mapper.schema().edge(edge.type());
            byte[] source = SortKeys.ofEnd(key, type, true);
            byte[] target = SortKeys.ofEnd(key, type, false);
            nodes.add(source, value);
            // a loop counts once
            if (!Arrays.equals(source, target)) {
                nodes.add(target, value);
            }
        }
    }

    /** The result for one row of a dispute. Ours need not be among the changed rows. */
    private @Nullable Map<Integer, Object> settle(Dispute dispute, EdgeRef edge) {
        boolean isFirst = edge.equals(dispute.first());
        Resolution.Choice choice = toOne.settle(dispute, isFirst ? threeWay : threeWay.silent());
        if (isFirst) {
            disputes.add(SortKeys.of(edge), CHANGED);
            Version ours = dispute.ours();
            if (ours != null && dispute.result(choice, ours.edge()) == null) {
                delete(ours.edge());
            }
        }
        Map<Integer, Object> result = dispute.result(choice, edge);
        return result == null ? null : threeWay.checked(edge, result);
    }

    /** Takes the records of one node. The sort is stable, so its own record is the first. */
    private void mergeNode(PeekingCursor sorted) {
        KeyedBytes first = Objects.requireNonNull(sorted.peek());
        var node = (NodeRef) SortKeys.ref(first.key());
        rows.next(node, first.key());
        if (!Arrays.equals(first.value(), CHANGED) && rows.has(node)) {
            sorted.skip();
            return;
        }
        RowVersions stored = read(node);
        recreated.observe(stored);
        RowVersions row = sides.aligned(stored);
        Map<Integer, Object> result = threeWay.merge(row);
        long deletedEdges = 0;
        for (; sorted.has(first.key()); sorted.next()) {
            byte[] value = Objects.requireNonNull(sorted.peek()).value();
            if (Arrays.equals(value, DELETED)) {
                deletedEdges++;
            } else if (result == null && !Arrays.equals(value, CHANGED)) {
                dangling.add(value, CHANGED);
            }
        }
        if (result == null && row.ours() != null && isHeld(row, node, deletedEdges)) {
            result = threeWay.checked(node, row.ours());
        }
        decide(row, result);
        if (result != null && sides.isDeletedOnOneSide(row)) {
            keepEdges(node);
        }
    }

    private void keepEdges(NodeRef node) {
        sides.base().states().forEach(base -> sides.edges(base, node).forEach(this::keep));
    }

    /** Whether a deleted node stays for its relationships. Otherwise, none of them remains. */
    private boolean isHeld(RowVersions row, NodeRef node, long deletedEdges) {
        if (sides.edges(sides.ours(), node).limit(deletedEdges + 1).count() == deletedEdges) {
            return false;
        }
        Optional<Mention> edge =
                remainingEdge(node).map(mapper::key).map(key -> new Mention(key.toString(), key));
        if (edge.isPresent()
                && !threeWay.settleWhole(
                        row,
                        "it was deleted %s, and has the relationship %s %s"
                                .formatted(
                                        threeWay.names().theirs(),
                                        edge.get().text(),
                                        threeWay.names().ours()),
                        edge.get())) {
            return true;
        }
        sides.edges(sides.ours(), node).forEach(this::delete);
        return false;
    }

    private Optional<EdgeRef> remainingEdge(NodeRef node) {
        return sides.edges(sides.ours(), node).filter(this::remains).findFirst();
    }

    /** Whether the result has a relationship, unless its ends decide otherwise. */
    private boolean remains(EdgeRef edge) {
        RowVersions row = sides.versions(edge);
        return toOne.find(row, _ -> true)
                .map(each -> each.result(toOne.settle(each, threeWay.silent()), edge) != null)
                .orElseGet(() -> threeWay.silent().merge(row) != null);
    }

    /** Whether a node exists after the merge. */
    private boolean exists(NodeRef end) {
        return existing.get(
                end,
                node -> {
                    RowVersions row = sides.versions(node);
                    return threeWay.silent().merge(row) != null
                            || (row.ours() != null
                                    && !threeWay.takesTheirs(row)
                                    && remainingEdge(node).isPresent());
                });
    }

    /**
     * A relationship of a kept node was deleted only because the node was. So it stays, unless its
     * other end goes, another one has taken its place, or it has a conflict of its own.
     */
    private void keep(EdgeRef edge) {
        rows.step();
        RowVersions row = sides.versions(edge);
        Map<Integer, Object> values = row.ours() == null ? row.theirs() : row.ours();
        if (values != null
                && values.equals(row.base())
                && values.equals(JoinedRow.settled(values))
                && !toOne.isReplaced(row)
                && sides.ends(edge).stream()
                        .allMatch(end -> returned.contains(end) || exists(end))) {
            rows.set(edge, row.ours(), threeWay.checked(edge, values));
        }
    }

    private void discard(Ref ref) {
        delete(ref);
        if (ref instanceof EdgeRef) {
            dangling.add(SortKeys.of(ref), DELETED);
        }
    }

    /**
     * Checks the ends of the next relationship. A resolution that keeps it with an end that cannot
     * be restored is a violation.
     */
    private void checkEnds(PeekingCursor sorted) {
        byte[] key = Objects.requireNonNull(sorted.peek()).key();
        boolean isDiscarded = false;
        for (; sorted.has(key); sorted.next()) {
            isDiscarded |= Arrays.equals(Objects.requireNonNull(sorted.peek()).value(), DELETED);
        }
        var edge = (EdgeRef) SortKeys.ref(key);
        if (!isDiscarded && !sides.ends(edge).stream().allMatch(this::exists)) {
            if (threeWay.keepsWithoutEnd(sides.versions(edge))) {
                sides.ends(edge).stream().filter(end -> !exists(end)).forEach(this::bringBack);
            } else {
                delete(edge);
            }
        }
    }

    private void bringBack(NodeRef node) {
        Map<Integer, Object> row = sides.returning(node);
        if (row != null && returned.add(node)) {
            rows.step();
            Sizes.charge(Sizes.of(node.tuple()));
            rows.set(
                    node,
                    sides.read(sides.ours(), node),
                    threeWay.returned(sides.versions(node), row));
        }
    }

    @Override
    public void close() {
        try (recreated;
                edges;
                nodes;
                disputes) {
            dangling.close();
        }
    }
}
