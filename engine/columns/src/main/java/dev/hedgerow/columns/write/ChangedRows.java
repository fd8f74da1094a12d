package dev.hedgerow.columns.write;

import dev.hedgerow.columns.table.EdgeTable;
import dev.hedgerow.columns.table.GraphTables;
import dev.hedgerow.columns.table.NodeTable;
import dev.hedgerow.files.Row;
import dev.hedgerow.files.RowOperation;
import dev.hedgerow.files.SourceLocation;
import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.schema.EdgeType;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.Values;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The difference between two versions of a graph as rows of a commit.
 *
 * @param before the version that the statement began with
 * @param after the version that it made
 */
record ChangedRows(GraphTables before, GraphTables after) {
    /** What happens to an entity, with the values that its row names. */
    private record Operation(RowOperation operation, Map<String, @Nullable Object> values) {}

    /**
     * One row for each entity that differs.
     *
     * @param keys of all entities that may differ
     */
    List<Row> rows(Collection<EntityKey> keys) {
        var rows = new ArrayList<Row>();
        for (EntityKey key : keys) {
            switch (key) {
                case EntityKey.NodeKey node -> node(node).ifPresent(rows::add);
                case EntityKey.EdgeKey edge -> edge(edge).ifPresent(rows::add);
            }
        }
        return rows;
    }

    private Optional<Row> node(EntityKey.NodeKey key) {
        NodeTable table = before.nodes().get(before.nodeType(key.type()));
        NodeType type = table.type();
        int old = before.find(key);
        int now = after.find(key);
        Optional<Operation> operation =
                operation(
                        type,
                        old < 0 ? null : table.values(old),
                        now < 0 ? null : after.nodes().get(after.nodeType(key.type())).values(now));
        return operation.map(found ->
                new Row.NodeRow(
                        new SourceLocation(key.toString(), 0),
                        found.operation(),
                        type.name(),
                        type.hasGeneratedId()
                                ? Optional.of(key.key().getFirst().toString())
                                : Optional.empty(),
                        Optional.empty(),
                        withKey(found.values(), type, key.key())));
    }

    private Optional<Row> edge(EntityKey.EdgeKey key) {
        EdgeTable table = before.edges().get(before.edgeType(key.type()));
        EdgeType type = table.type();
        int old = before.find(key);
        int now = after.find(key);
        Optional<Operation> operation =
                operation(
                        type,
                        old < 0 ? null : table.values(old),
                        now < 0 ? null : after.edges().get(after.edgeType(key.type())).values(now));
        boolean generated = type.isMulti() && type.key().isEmpty();
        return operation.map(found ->
                new Row.EdgeRow(
                        new SourceLocation(key.toString(), 0),
                        found.operation(),
                        type.name(),
                        generated ? Optional.of(key.key().getFirst().toString()) : Optional.empty(),
                        raw(key.from()),
                        raw(key.to()),
                        Optional.empty(),
                        withKey(found.values(), type, key.key())));
    }

    private static Optional<Operation> operation(
            EntityType type,
            @Nullable Map<Integer, Object> old,
            @Nullable Map<Integer, Object> now) {
        if (now == null) {
            return old == null
                    ? Optional.empty()
                    : Optional.of(new Operation(RowOperation.DELETE, Map.of()));
        }
        var values = new LinkedHashMap<String, @Nullable Object>();
        for (Property property : type.properties()) {
            Object value = now.get(property.number());
            // a new row without a property would get its default
            boolean named =
                    old == null
                            ? value != null || property.defaultValue().isPresent()
                            : !Objects.equals(value, old.get(property.number()));
            if (named) {
                values.put(property.name(), Values.toJson(value, false));
            }
        }
        if (old != null && values.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                new Operation(old == null ? RowOperation.INSERT : RowOperation.UPDATE, values));
    }

    private static Map<String, @Nullable Object> withKey(
            Map<String, @Nullable Object> values, EntityType type, List<Object> key) {
        var all = new LinkedHashMap<String, @Nullable Object>();
        for (int i = 0; i < type.key().size(); i++) {
            all.put(type.key().get(i).name(), Values.toJson(key.get(i), false));
        }
        all.putAll(values);
        return all;
    }

    private static List<Object> raw(List<Object> key) {
        return key.stream()
                .map(value -> Objects.requireNonNull(Values.toJson(value, false)))
                .toList();
    }
}
