package dev.hedgerow.columns.read;

import dev.hedgerow.columns.table.EdgeTable;
import dev.hedgerow.columns.table.GraphTables;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicReferenceArray;

/**
 * Relationships from a node to itself. They are found when a query needs them first, and kept for
 * the version of the graph.
 */
final class Loops {
    private final GraphTables tables;

    /** For each type of relationships, the sorted rows of their nodes. */
    private final AtomicReferenceArray<int[]> nodes;

    Loops(GraphTables tables) {
        this.tables = tables;
        this.nodes = new AtomicReferenceArray<>(tables.edges().size());
    }

    /** How many relationships of a type lead from a node to itself. */
    long of(int type, long node) {
        EdgeTable table = tables.edges().get(type);
        int from = tables.nodeType(table.type().from().name());
        if (from != TablesGraph.typeOrdinal(node) || !connectsOneType(table)) {
            return 0;
        }
        int[] rows = nodes.get(type);
        if (rows == null) {
            rows = table.loops();
            nodes.set(type, rows);
        }
        int row = TablesGraph.row(node);
        int place = rows.length == 0 ? -1 : Arrays.binarySearch(rows, row);
        if (place < 0) {
            return 0;
        }
        int first = place;
        int last = place;
        while (first > 0 && rows[first - 1] == row) {
            first--;
        }
        while (last + 1 < rows.length && rows[last + 1] == row) {
            last++;
        }
        return last - first + 1L;
    }

    private static boolean connectsOneType(EdgeTable table) {
        return table.type().from().name().equals(table.type().to().name());
    }
}
