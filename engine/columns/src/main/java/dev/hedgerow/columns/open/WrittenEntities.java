package dev.hedgerow.columns.open;

import dev.hedgerow.columns.chunk.ColumnPatch;
import dev.hedgerow.columns.table.WrittenRows;
import dev.hedgerow.graph.ChangeColumns.States;
import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.schema.OpenRow;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The rows that a statement has written, and the ids that it has retired. Its changes are the
 * differences of these rows between two versions of the tables, so a large statement needs no
 * object for each.
 */
final class WrittenEntities {
    /** Only the rows of these patches have a meaning. */
    private final ColumnPatch nodes = new ColumnPatch();

    private final ColumnPatch relationships = new ColumnPatch();
    private final List<UUID> retired = new ArrayList<>();
    private boolean isCompact;

    private ColumnPatch of(boolean ofNodes) {
        return ofNodes ? nodes : relationships;
    }

    void add(boolean isNode, int row) {
        of(isNode).put(row, null);
    }

    long size() {
        return (long) nodes.size() + relationships.size();
    }

    /** Each id once. */
    void retire(UUID id) {
        retired.add(id);
    }

    /** From now on, there is no memory for an object for each change. */
    void compact() {
        isCompact = true;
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

    /** One change for each key that differs. Those of a large statement are computed on demand. */
    WrittenRows changes(OpenTables before, OpenTables after, boolean isOnDemand) {
        var changes = new WrittenRows(after.schema(), isCompact || isOnDemand);
        for (boolean isNode : List.of(true, false)) {
            if (!of(isNode).isEmpty()) {
                changes.add(of(isNode).sortedRows(), new Difference(before, after, isNode));
            }
        }
        if (!retired.isEmpty()) {
            changes.add(IntStream.range(0, retired.size()).toArray(), new Retirements(retired));
        }
        return changes;
    }

    /** Empty unless all rows are of one table, and have the same labels in both versions. */
    Optional<String> updatedType(OpenTables before, OpenTables after) {
        boolean isNode = !nodes.isEmpty();
        if (!retired.isEmpty() || !of(!isNode).isEmpty()) {
            return Optional.empty();
        }
        OpenTable old = before.table(isNode);
        int[] rows = of(isNode).sortedRows();
        for (int row : rows) {
            if (!old.exists(row) || old.code(row) != after.table(isNode).code(row)) {
                return Optional.empty();
            }
        }
        return Optional.of(isNode ? OpenRow.NODE : OpenRow.RELATIONSHIP);
    }

    /** The new rows that mark ids as retired. */
    private record Retirements(List<UUID> ids) implements WrittenRows.Difference {
        @Override
        public EntityKey key(int row) {
            return EntityKey.NodeKey.of(OpenRow.RETIRED, ids.get(row));
        }

        @Override
        public States states(int row) {
            return retirement(ids.get(row));
        }
    }

    /** The new row that marks an id as retired. */
    static States retirement(UUID id) {
        return new States(null, Map.of(OpenRow.ID, id));
    }

    /** The written rows of the nodes, or of the relationships. */
    private static final class Difference implements WrittenRows.Difference {
        private final OpenTables after;
        private final boolean ofNodes;
        private final OpenTable old;
        private final OpenTable now;
        private final TableComparison comparison;

        Difference(OpenTables before, OpenTables after, boolean ofNodes) {
            this.after = after;
            this.ofNodes = ofNodes;
            old = before.table(ofNodes);
            now = after.table(ofNodes);
            comparison = new TableComparison(before, after, ofNodes);
        }

        @Override
        public EntityKey key(int row) {
            return WrittenEntities.key(after, ofNodes, row);
        }

        /** No other transaction can refer to a new entity with a random id. */
        @Override
        public boolean isNamed(int row) {
            return old.exists(row) || now.identities().has(row);
        }

        /**
         * An entity that was deleted and created again has two rows. The new one has its change.
         */
        @Override
        public @Nullable States states(int row) {
            IntPredicate hasKey = other -> key(other).equals(key(row));
            if (!now.exists(row) && (!old.exists(row) || now.find(now.id(row), hasKey) >= 0)) {
                return null;
            }
            return comparison.states(old.exists(row) ? row : old.find(now.id(row), hasKey), row);
        }
    }
}
