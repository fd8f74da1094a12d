package dev.hedgerow.graph.merge;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.Ref.EdgeRef;
import dev.hedgerow.graph.storage.Ref.NodeRef;
import dev.hedgerow.graph.storage.Sizes;
import dev.hedgerow.kernel.CacheBudget;
import dev.hedgerow.schema.OpenRow;
import java.util.Objects;
import java.util.UUID;
import java.util.function.BiPredicate;

/**
 * Finds the changes of the merged branch that would reach another entity with the same id; see
 * {@link Incarnations}. The relationships of a node belong to its conflict.
 */
final class Collisions {
    private static final int CACHE_BYTES = 2 << 20;

    private final MergeSides sides;
    private final boolean isOfBranches;
    private final BiPredicate<RowVersions, String> takesTheirs;

    /** Whether nodes accept changes. Finding out can read all relationships of a hub. */
    private final Cache<NodeRef, Boolean> nodes =
            Caffeine.newBuilder()
                    .maximumWeight(CACHE_BYTES)
                    .weigher((NodeRef node, Boolean _) ->
                            CacheBudget.weight(100 + Sizes.of(node.key())))
                    .executor(Runnable::run)
                    .build();

    /**
     * @param takesTheirs settles a collision with its problem, or records it as a conflict
     */
    Collisions(
            MergeSides sides, boolean isOfBranches, BiPredicate<RowVersions, String> takesTheirs) {
        this.sides = sides;
        this.isOfBranches = isOfBranches;
        this.takesTheirs = takesTheirs;
    }

    /** Whether their change of a row is merged. */
    boolean accept(RowVersions row) {
        if (row.ref() instanceof NodeRef node) {
            return !row.areTwo() || nodes.get(node, _ -> settle(row));
        }
        boolean hasEnds = true;
        if (row.ref() instanceof EdgeRef edge && sides.rows().of(edge).isOpen()) {
            for (NodeRef end : sides.ends(edge)) {
                hasEnds &= !isDerived(end) || nodes.get(end, this::acceptsRelationships);
            }
        }
        return hasEnds && settle(row);
    }

    private static boolean isDerived(NodeRef node) {
        return node.key().get(0) instanceof UUID id && OpenRow.DerivedIds.isDerived(id);
    }

    private boolean acceptsRelationships(NodeRef node) {
        return !sides.ours().has(node) || settle(sides.versions(node));
    }

    private boolean settle(RowVersions row) {
        return !row.areTwo() || isUntouched(row) || takesTheirs.test(row, problem(row));
    }

    /** Whether their new entity can replace ours, because the target has done nothing to it. */
    private boolean isUntouched(RowVersions row) {
        return Objects.equals(row.ours(), row.base())
                && !(row.ref() instanceof NodeRef node
                        && sides.edges(sides.ours(), node).anyMatch(this::isChangedHere));
    }

    private boolean isChangedHere(Ref edge) {
        RowVersions row = sides.versions(edge);
        return !Objects.equals(row.ours(), row.base());
    }

    private String problem(RowVersions row) {
        return "its id names another entity on each side: one was deleted and created again, or no longer has the values that the id was derived from. "
                + (isOfBranches
                        ? "'hedgerow branch unify' keeps both, unless they have the same unique values. "
                        : "")
                + "ours drops their changes of it and of its relationships; theirs "
                + (row.base() != null && row.joins().isEmpty()
                        ? "replaces it, and keeps our new relationships"
                        : "makes them one entity");
    }
}
