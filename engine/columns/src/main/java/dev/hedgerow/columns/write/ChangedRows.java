package dev.hedgerow.columns.write;

import dev.hedgerow.columns.chunk.ColumnPatch;
import dev.hedgerow.columns.read.TablesGraph;
import dev.hedgerow.columns.table.EdgeFinder;
import dev.hedgerow.columns.table.EdgeTable;
import dev.hedgerow.columns.table.EntityTable;
import dev.hedgerow.columns.table.GraphTables;
import dev.hedgerow.columns.table.TableRow;
import dev.hedgerow.columns.table.WrittenRows;
import dev.hedgerow.graph.ChangeColumns.States;
import dev.hedgerow.graph.EntityKey;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The rows that a statement has written. Its changes are their differences between two versions of
 * the tables.
 */
final class ChangedRows {
    /** By the place of the table. Only the rows of these patches have a meaning. */
    private final Map<Integer, ColumnPatch> nodes = new TreeMap<>();

    private final Map<Integer, ColumnPatch> relationships = new TreeMap<>();
    private long size;

    private Map<Integer, ColumnPatch> of(boolean ofNodes) {
        return ofNodes ? nodes : relationships;
    }

    void add(boolean isNode, long number) {
        ColumnPatch rows =
                of(isNode).computeIfAbsent(TablesGraph.typeOrdinal(number), _ -> new ColumnPatch());
        size -= rows.size();
        rows.put(TablesGraph.row(number), null);
        size += rows.size();
    }

    long size() {
        return size;
    }

    /** One change for each key that differs; see {@link WrittenRows}. */
    WrittenRows changes(GraphTables before, GraphTables after, boolean isOnDemand) {
        var changes = new WrittenRows(after.schema(), isOnDemand);
        for (boolean isNode : List.of(true, false)) {
            of(isNode)
                    .forEach((place, rows) ->
                            changes.add(
                                    rows.sortedRows(),
                                    new Difference(before, after, isNode, place)));
        }
        return changes;
    }

    /** Empty unless all rows are of one table, and exist in both versions. */
    Optional<String> updatedType(GraphTables before, GraphTables after) {
        if (nodes.size() + relationships.size() != 1) {
            return Optional.empty();
        }
        boolean isNode = !nodes.isEmpty();
        Map.Entry<Integer, ColumnPatch> only = of(isNode).entrySet().iterator().next();
        EntityTable old = before.table(isNode, only.getKey());
        EntityTable now = after.table(isNode, only.getKey());
        return now.rows().size() == old.rows().size()
                        && now.rows().deleted() == old.rows().deleted()
                ? Optional.of(now.type().name())
                : Optional.empty();
    }

    /** Two versions of a table. */
    private static final class Difference implements WrittenRows.Difference {
        private final GraphTables before;
        private final GraphTables after;
        private final EntityTable old;
        private final EntityTable now;
        private final IdentityHashMap<EdgeTable, EdgeFinder> finders = new IdentityHashMap<>();

        Difference(GraphTables before, GraphTables after, boolean ofNodes, int place) {
            this.before = before;
            this.after = after;
            old = before.table(ofNodes, place);
            now = after.table(ofNodes, place);
        }

        @Override
        public EntityKey key(int row) {
            return after.identity(now, row);
        }

        /**
         * An entity that was deleted and created again has two rows. The new one has its change.
         */
        @Override
        public @Nullable States states(int row) {
            boolean isNew = row >= old.rows().size();
            boolean exists = now.rows().exists(row);
            if (!exists
                    && (isNew
                            || (now.rows().size() > old.rows().size()
                                    && after.find(key(row), finders) >= 0))) {
                return null;
            }
            int oldRow =
                    !isNew
                            ? row
                            : now.rows().deleted() > old.rows().deleted()
                                    ? before.find(key(row), finders)
                                    : -1;
            Map<Integer, Object> was = oldRow < 0 ? null : new TableRow(old, oldRow);
            Map<Integer, Object> is = exists ? new TableRow(now, row) : null;
            return new States(was, is);
        }
    }
}
