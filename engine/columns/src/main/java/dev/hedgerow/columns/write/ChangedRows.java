package dev.hedgerow.columns.write;

import dev.hedgerow.columns.table.EdgeFinder;
import dev.hedgerow.columns.table.EdgeTable;
import dev.hedgerow.columns.table.GraphTables;
import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.EntityKey;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The difference between two versions of a graph, as the changes of a commit. */
final class ChangedRows {
    private final GraphTables before;
    private final GraphTables after;
    private final IdentityHashMap<EdgeTable, EdgeFinder> finders = new IdentityHashMap<>();

    ChangedRows(GraphTables before, GraphTables after) {
        this.before = before;
        this.after = after;
    }

    /**
     * One change for each entity that differs.
     *
     * @param keys of all entities that may differ
     */
    List<Change> changes(Collection<EntityKey> keys) {
        var changes = new ArrayList<Change>();
        keys.forEach(key -> change(key).ifPresent(changes::add));
        return changes;
    }

    /** The same list, whose elements are computed when they are read. */
    List<Change> onDemand(Collection<EntityKey> keys) {
        List<EntityKey> differing = keys.stream().filter(key -> change(key).isPresent()).toList();
        return new AbstractList<>() {
            @Override
            public int size() {
                return differing.size();
            }

            @Override
            public Change get(int index) {
                return change(differing.get(index)).orElseThrow();
            }
        };
    }

    private Optional<Change> change(EntityKey key) {
        Optional<Map<Integer, Object>> old = values(before, key);
        Optional<Map<Integer, Object>> now = values(after, key);
        return old.equals(now)
                ? Optional.empty()
                : Optional.of(Change.of(after.schema(), key, old, now));
    }

    private Optional<Map<Integer, Object>> values(GraphTables tables, EntityKey key) {
        return switch (key) {
            case EntityKey.NodeKey node ->
                    Optional.of(tables.find(node))
                            .filter(row -> row >= 0)
                            .map(tables.nodes().get(tables.nodeType(key.type()))::values);
            case EntityKey.EdgeKey edge ->
                    Optional.of(
                                    tables.find(
                                            edge,
                                            table ->
                                                    finders.computeIfAbsent(
                                                            table, EdgeFinder::new)))
                            .filter(row -> row >= 0)
                            .map(tables.edges().get(tables.edgeType(key.type()))::values);
        };
    }
}
