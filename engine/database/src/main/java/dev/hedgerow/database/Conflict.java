package dev.hedgerow.database;

import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * An entity or property that two branches changed incompatibly. Pass it to {@link
 * MergeOptions#resolve}.
 *
 * <p>The three sides are property values with the types listed at {@link Row}, or an {@link Entity}
 * each if {@code property} is empty. A side is null where the value or entity is absent.
 *
 * @param id identifies the conflict in every attempt of the merge
 * @param kind what the branches did
 * @param elementId the entity; empty for metadata such as a stored query, and for a relationship
 *     whose type the target lacks
 * @param property the property name; empty if the conflict concerns the whole entity
 * @param base the state at the merge base
 * @param ours the state on the target branch
 * @param theirs the state on the source branch
 * @param digest a hash of the three sides, which detects an outdated resolution
 * @param description the conflict, for people
 * @param choices the sides that can be merged
 */
public record Conflict(
        String id,
        Kind kind,
        Optional<String> elementId,
        Optional<String> property,
        @Nullable Object base,
        @Nullable Object ours,
        @Nullable Object theirs,
        String digest,
        String description,
        Set<Side> choices) {
    /** What the two branches did. */
    public enum Kind {
        /**
         * They set a property to different values, or to the same one that either computed from the
         * old one.
         */
        PROPERTY,
        /**
         * They set, moved or deleted differently a relationship of which a node may have only one.
         * The property is its type after a colon, and the values are texts that name the targets.
         */
        TO_ONE,
        /** One deleted the entity, and the other changed it or added a relationship to it. */
        DELETED_AND_CHANGED,
        /**
         * One wrote to a type or property that the other dropped. Only the side of the drop can
         * win.
         */
        DROPPED_AND_CHANGED,
        /**
         * Each created a node with the same unique value in an open graph. Use {@link
         * Session#unify} instead of a resolution.
         */
        DUPLICATE,
        /**
         * One id names a different entity on each branch of an open graph. Resolve it individually,
         * or keep both entities with {@link Session#unify}.
         */
        ID_COLLISION
    }

    /** The state that a resolution keeps. */
    public enum Side {
        /** The state at the merge base. */
        BASE,
        /** The state on the target branch, which is the session's. */
        OURS,
        /** The state on the source branch. */
        THEIRS,
        /** For a number, that of the base plus the differences of both branches. */
        SUM
    }
}
