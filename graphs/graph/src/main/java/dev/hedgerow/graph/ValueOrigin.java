package dev.hedgerow.graph;

import dev.hedgerow.kernel.CommitTimestamp;
import java.util.Optional;

/**
 * Who wrote a value, as {@code git blame} reports it for a line.
 *
 * @param commit the commit that wrote it, on any branch; empty if that is unknown. For a value from
 *     a conflict resolution, this is the merge, with the resolver as its actor.
 * @param merge the last merge that brought the value, which is in the log of the view
 * @param review the last review that the value passed on its way
 * @param since the oldest timestamp at which the search has seen the value
 */
public record ValueOrigin(
        Optional<Commit> commit,
        Optional<CommitTimestamp> merge,
        Optional<String> review,
        CommitTimestamp since) {
    public Optional<String> author() {
        return commit.map(Commit::actor);
    }

    /** What has an author of its own. */
    public enum Kind {
        /** The existence of a node or relationship. */
        ENTITY,
        /** A label of an open graph's node. */
        LABEL,
        PROPERTY
    }

    /**
     * A part of a node or relationship.
     *
     * @param name empty for {@link Kind#ENTITY}
     */
    public record Field(Kind kind, String name) {
        public static final Field ENTITY = new Field(Kind.ENTITY, "");
    }
}
