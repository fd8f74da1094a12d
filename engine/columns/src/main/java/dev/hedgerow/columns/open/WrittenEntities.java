package dev.hedgerow.columns.open;

import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.schema.OpenRow;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

/** The last state of each entity that a statement has written, and the ids that it has retired. */
final class WrittenEntities {
    private final Map<Integer, OpenEntity> nodes = new LinkedHashMap<>();
    private final Map<Integer, OpenEntity> relationships = new LinkedHashMap<>();
    private final Set<UUID> retired = new LinkedHashSet<>();

    void put(boolean isNode, int row, OpenEntity entity) {
        (isNode ? nodes : relationships).put(row, entity);
    }

    void retire(UUID id) {
        retired.add(id);
    }

    static EntityKey.NodeKey key(UUID node) {
        return EntityKey.NodeKey.of(OpenRow.NODE, node);
    }

    /** The key of an entity that the tables have or had. */
    static EntityKey key(OpenTables tables, boolean isNode, int row) {
        OpenTable table = tables.table(isNode);
        return isNode
                ? key(table.id(row))
                : new EntityKey.EdgeKey(
                        OpenRow.RELATIONSHIP,
                        List.of(tables.nodes().id(table.source(row))),
                        List.of(tables.nodes().id(table.target(row))),
                        List.of(table.labels(row).iterator().next(), table.id(row)));
    }

    List<EntityKey> keys(OpenTables after) {
        return Stream.concat(
                        nodes.keySet().stream().map(row -> key(after, true, row)),
                        relationships.keySet().stream().map(row -> key(after, false, row)))
                .toList();
    }

    /**
     * One change for each key that differs. An entity that was deleted and created again has two
     * rows, and one key.
     */
    List<Change> changes(OpenTables before, OpenTables after) {
        var old = new HashMap<EntityKey, Map<Integer, Object>>();
        var now = new LinkedHashMap<EntityKey, Optional<Map<Integer, Object>>>();
        for (boolean isNode : List.of(true, false)) {
            (isNode ? nodes : relationships)
                    .forEach((row, entity) -> {
                        EntityKey key = key(after, isNode, row);
                        if (before.table(isNode).exists(row)) {
                            old.put(key, before.table(isNode).entity(row).row().values(isNode));
                        }
                        now.merge(
                                key,
                                entity.isDeleted()
                                        ? Optional.empty()
                                        : Optional.of(entity.row().values(isNode)),
                                (one, other) -> one.or(() -> other));
                    });
        }
        retired.forEach(id ->
                now.put(
                        EntityKey.NodeKey.of(OpenRow.RETIRED, id),
                        Optional.of(Map.of(OpenRow.ID, id))));
        var changes = new ArrayList<Change>();
        now.forEach((key, values) -> {
            Optional<Map<Integer, Object>> was = Optional.ofNullable(old.get(key));
            if (!was.equals(values)) {
                changes.add(Change.of(after.schema(), key, was, values));
            }
        });
        return changes;
    }
}
