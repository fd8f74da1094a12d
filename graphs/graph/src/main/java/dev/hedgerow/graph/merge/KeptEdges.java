package dev.hedgerow.graph.merge;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.hedgerow.graph.MergeConflict;
import dev.hedgerow.graph.merge.Conflicts.ConflictRow;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.Ref.EdgeRef;
import dev.hedgerow.graph.storage.Ref.NodeRef;
import dev.hedgerow.graph.storage.Sizes;
import dev.hedgerow.kernel.CacheBudget;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;

/**
 * The relationships of a node that one side deleted and the merge keeps. They were deleted only
 * because the node was, so they belong to its conflict: they stay, unless their other end goes or
 * they have a conflict of their own. Kept nodes are few, so merges of any size read their
 * relationships one by one.
 */
final class KeptEdges {
    private static final int COUNTED_MAX = 100;
    private static final int CACHE_BYTES = 2 << 20;

    private final MergeSides sides;
    private final ThreeWayMerge threeWayMerge;

    /** Whether nodes exist after the merge. Finding out can read all relationships of a hub. */
    private final Cache<NodeRef, Boolean> ends =
            Caffeine.newBuilder()
                    .maximumWeight(CACHE_BYTES)
                    .weigher((NodeRef node, Boolean _) ->
                            CacheBudget.weight(100 + Sizes.of(node.key())))
                    .executor(Runnable::run)
                    .build();

    KeptEdges(MergeSides sides, ThreeWayMerge threeWayMerge) {
        this.sides = sides;
        this.threeWayMerge = threeWayMerge;
    }

    /** Whether the row is a node that exactly one side has deleted, or can have deleted. */
    static boolean isDeletedOnOneSide(MergeBase.State base, RowVersions row) {
        return row.ref() instanceof NodeRef
                && (row.base() != null || row.isRecreated() || base.isVirtual())
                && (row.ours() == null) != (row.theirs() == null);
    }

    /** Passes the relationships that stay with a kept node, and their values. */
    void of(NodeRef kept, BiConsumer<EdgeRef, Map<Integer, Object>> edges) {
        var _ =
                sides.anyEdge(
                        survivor(sides.versions(kept)),
                        kept,
                        edge -> {
                            RowVersions row = sides.versions(edge);
                            var values = row.ours() == null ? row.theirs() : row.ours();
                            if (values != null
                                    && Objects.equals(values, row.base())
                                    && exists(sides.rows().endOf(edge.type(), edge.from(), true))
                                    && exists(sides.rows().endOf(edge.type(), edge.to(), false))) {
                                edges.accept(edge, threeWayMerge.checked(edge, values));
                            }
                            return false;
                        });
    }

    private BranchOverlay survivor(RowVersions node) {
        return node.ours() == null ? sides.theirs() : sides.ours();
    }

    /** Whether a node exists after the merge. */
    boolean exists(NodeRef end) {
        return ends.get(
                end,
                node -> {
                    RowVersions row = sides.versions(node);
                    return threeWayMerge.exists(row)
                            || (!threeWayMerge.takesTheirs(node, () -> row) && isHeld(node));
                });
    }

    /** Whether a relationship of the target branch prevents the deletion of the node. */
    private boolean isHeld(NodeRef node) {
        return sides.anyEdge(
                sides.ours(), node, edge -> threeWayMerge.exists(sides.versions(edge)));
    }

    /**
     * The conflicts; those of deleted nodes also say how many relationships depend on the choice.
     */
    List<ConflictRow> explained(List<ConflictRow> conflicts) {
        return conflicts.stream()
                .map(each -> isDeletedOnOneSide(sides.base(), each.row()) ? explained(each) : each)
                .toList();
    }

    private ConflictRow explained(ConflictRow each) {
        var count = new int[1];
        boolean more =
                sides.anyEdge(
                        survivor(each.row()),
                        (NodeRef) each.row().ref(),
                        _ -> ++count[0] > COUNTED_MAX);
        if (count[0] == 0) {
            return each;
        }
        String edges =
                more
                        ? "more than %d relationships".formatted(COUNTED_MAX)
                        : count[0] == 1 ? "relationship" : count[0] + " relationships";
        MergeConflict conflict = each.conflict();
        return new ConflictRow(
                new MergeConflict(
                        conflict.id(),
                        conflict.kind(),
                        conflict.entity(),
                        conflict.property(),
                        conflict.base(),
                        conflict.ours(),
                        conflict.theirs(),
                        conflict.digest(),
                        conflict.problem() + "; the choice includes its " + edges,
                        conflict.row()),
                each.row(),
                each.property());
    }
}
