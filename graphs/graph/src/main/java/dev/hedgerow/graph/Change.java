package dev.hedgerow.graph;

import java.util.Optional;

/** One changed node or edge of a commit. */
public sealed interface Change {
    /** The kind of the change. */
    Kind kind();

    EntityKey key();

    /** The kind of a change of a node or edge. */
    enum Kind {
        INSERTED,
        UPDATED,
        DELETED
    }

    /**
     * A changed node.
     *
     * @param before the old node; empty for an insert, and in the feed
     * @param after the new node; empty for a deletion
     */
    record OfNode(Kind kind, EntityKey.NodeKey key, Optional<Node> before, Optional<Node> after)
            implements Change {}

    /**
     * A changed edge.
     *
     * @param before the old edge; empty for an insert, and in the feed
     * @param after the new edge; empty for a deletion
     */
    record OfEdge(Kind kind, EntityKey.EdgeKey key, Optional<Edge> before, Optional<Edge> after)
            implements Change {}
}
