package dev.hedgerow.columns.write;

import dev.hedgerow.columns.table.GraphTables;
import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.EntityKey;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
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
            Optional<Map<Integer, Object>> old = values(before, key);
            Optional<Map<Integer, Object>> now = values(after, key);
            if (!old.equals(now)) {
                changes.add(Change.of(after.schema(), key, old, now));
            }
        }
        return changes;
    }

    private static Optional<Map<Integer, Object>> values(GraphTables tables, EntityKey key) {
        return switch (key) {
            case EntityKey.NodeKey node ->
                    Optional.of(tables.find(node))
                            .filter(row -> row >= 0)
                            .map(tables.nodes().get(tables.nodeType(key.type()))::values);
            case EntityKey.EdgeKey edge ->
                    Optional.of(tables.find(edge))
                            .filter(row -> row >= 0)
                            .map(tables.edges().get(tables.edgeType(key.type()))::values);
        };
    }
}
