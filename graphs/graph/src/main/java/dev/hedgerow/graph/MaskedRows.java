package dev.hedgerow.graph;

import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.schema.HiddenProperties;
import java.util.Optional;

/**
 * Stored rows without their hidden properties, and without the commit that has last written them.
 */
public record MaskedRows(HiddenProperties hidden) {
    public Node node(Node node) {
        return hidden.isEmpty()
                ? node
                : new Node(
                        hidden.mask(node.type()),
                        node.key(),
                        hidden.mask(node.type(), node.values()),
                        CommitTimestamp.ZERO);
    }

    private Edge edge(Edge edge) {
        return new Edge(
                hidden.mask(edge.type()),
                edge.from(),
                edge.to(),
                edge.key(),
                hidden.mask(edge.type(), edge.values()),
                CommitTimestamp.ZERO);
    }

    /** Empty for an update of nothing but hidden values. */
    public Optional<Change> change(Change change) {
        if (hidden.isEmpty()) {
            return Optional.of(change);
        }
        Change masked =
                switch (change) {
                    case Change.OfNode of ->
                            new Change.OfNode(
                                    of.kind(),
                                    of.key(),
                                    of.before().map(this::node),
                                    of.after().map(this::node));
                    case Change.OfEdge of ->
                            new Change.OfEdge(
                                    of.kind(),
                                    of.key(),
                                    of.before().map(this::edge),
                                    of.after().map(this::edge));
                };
        return Optional.of(masked).filter(each -> !each.oldValues().equals(each.newValues()));
    }

    /**
     * The message of a commit can quote values, so a reader gets only the messages of its own
     * commits.
     */
    public static String message(Commit commit, String reader) {
        return commit.actor().equals(reader) ? commit.message() : "";
    }
}
