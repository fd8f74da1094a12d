package dev.hedgerow.graph;

import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.schema.OpenRow;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An entity or property that both branches changed differently.
 *
 * @param id for the resolution; the same in every preview
 * @param entity the node or edge
 * @param property empty if one side deleted the entity and the other changed it
 * @param base the merge base
 * @param ours the target branch
 * @param theirs the merged branch
 * @param digest of the three values; a {@link MergeRequest.Resolution.Decision} applies while it
 *     stays the same
 * @param problem one sentence for people
 * @param row in an open graph, the entity as ours has it, or else theirs
 */
public record MergeConflict(
        String id,
        Kind kind,
        EntityKey entity,
        Optional<String> property,
        Side base,
        Side ours,
        Side theirs,
        String digest,
        String problem,
        Optional<OpenRow> row) {
    /** The maximum number of conflicts that a merge or one page of a preview lists. */
    public static final int LISTED_MAX = 1_000;

    /** What the two branches have done. */
    public enum Kind {
        /** Both gave a property another value. */
        PROPERTY,
        /** One deleted the entity, and the other changed it or added an edge to it. */
        DELETED_AND_CHANGED,
        /**
         * One wrote to a type or property that the other dropped, converted back, or gave a new
         * key.
         */
        DROPPED_AND_CHANGED,
        /**
         * In an open graph, each has its own node with the same unique values. No resolution
         * applies: a commit on the merged branch must give its node the id of ours.
         */
        DUPLICATE,
        /**
         * In an open graph, a derived id names another entity on each side, and a change of one
         * would reach the other: one side has deleted the entity and created it again, or both have
         * created it and one has lost the identity since. Only a resolution that names it applies,
         * also to the relationships of a node. To keep both, a commit on the merged branch gives
         * its entity another id.
         */
        ID_COLLISION
    }

    /**
     * One side of a conflict.
     *
     * @param value for whole rows the {@link Node} or {@link Edge}; null for no value
     * @param commit the commit that set the value, also if a merge brought it here. If the store no
     *     longer keeps the state before, the oldest commit that is known to have written it. Empty
     *     for a row that never existed.
     */
    public record Side(@Nullable Object value, Optional<Commit> commit) {
        /** A side whose commit is not known yet. */
        public static Side of(@Nullable Object value) {
            return new Side(value, Optional.empty());
        }

        public Side with(Optional<Commit> origin) {
            return new Side(value, origin);
        }
    }

    /**
     * Refuses a resolution of a duplicate, whose id names two nodes.
     *
     * @throws HedgerowException INVALID_REQUEST
     */
    public static void requireResolvable(String id) {
        if (id.matches("Node\\[[0-9a-f-]{36}]=Node\\[[0-9a-f-]{36}]")) {
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST,
                    "No side can be chosen for the duplicate %s: unify the nodes with 'hedgerow branch unify', or change one of them"
                            .formatted(id));
        }
    }
}
