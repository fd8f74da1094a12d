package dev.hedgerow.columns.write;

import dev.hedgerow.columns.table.EdgeTable;
import dev.hedgerow.columns.table.GraphTables;
import dev.hedgerow.columns.table.NodeTable;
import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.Edge;
import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.graph.Node;
import dev.hedgerow.kernel.CommitTimestamp;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * The difference between two versions of a graph, as the changes of a commit.
 *
 * @param before the version that the statement began with
 * @param after the version that it made
 */
record ChangedRows(GraphTables before, GraphTables after) {
    /**
     * One change for each entity that differs.
     *
     * @param keys of all entities that may differ
     */
    List<Change> changes(Collection<EntityKey> keys) {
        var changes = new ArrayList<Change>();
        for (EntityKey key : keys) {
            switch (key) {
                case EntityKey.NodeKey node -> {
                    Optional<Node> old = node(before, node);
                    Optional<Node> now = node(after, node);
                    if (!old.map(Node::values).equals(now.map(Node::values))) {
                        changes.add(new Change.OfNode(kind(old, now), node, old, now));
                    }
                }
                case EntityKey.EdgeKey edge -> {
                    Optional<Edge> old = edge(before, edge);
                    Optional<Edge> now = edge(after, edge);
                    if (!old.map(Edge::values).equals(now.map(Edge::values))) {
                        changes.add(new Change.OfEdge(kind(old, now), edge, old, now));
                    }
                }
            }
        }
        return changes;
    }

    private static Change.Kind kind(Optional<?> old, Optional<?> now) {
        return old.isEmpty()
                ? Change.Kind.INSERTED
                : now.isEmpty() ? Change.Kind.DELETED : Change.Kind.UPDATED;
    }

    private static Optional<Node> node(GraphTables tables, EntityKey.NodeKey key) {
        NodeTable table = tables.nodes().get(tables.nodeType(key.type()));
        int row = table.find(key.key());
        return row < 0
                ? Optional.empty()
                : Optional.of(
                        new Node(table.type(), key.key(), table.values(row), CommitTimestamp.ZERO));
    }

    private static Optional<Edge> edge(GraphTables tables, EntityKey.EdgeKey key) {
        EdgeTable table = tables.edges().get(tables.edgeType(key.type()));
        int row = tables.find(key);
        return row < 0
                ? Optional.empty()
                : Optional.of(
                        new Edge(
                                table.type(),
                                key.from(),
                                key.to(),
                                key.key(),
                                table.values(row),
                                CommitTimestamp.ZERO));
    }
}
