package dev.hedgerow.columns.table;

import dev.hedgerow.kernel.ValueMap;
import java.util.List;
import java.util.Map;

/**
 * Finds many relationships of one table by their keys. Parallel ones with generated ids are hashed
 * once for each pair of nodes, because a search for each would take quadratic time.
 */
public final class EdgeFinder {
    private static final int SEARCHED_MAX = 256;

    private final EdgeTable table;
    private final Map<List<Integer>, Map<List<Object>, Integer>> parallel = new ValueMap<>();

    public EdgeFinder(EdgeTable table) {
        this.table = table;
    }

    /** The row of a relationship between the nodes of two rows; -1 also if one of them is. */
    public int find(int source, int target, List<Object> key) {
        if (source < 0 || target < 0) {
            return -1;
        }
        if (table.ids() == null
                || Math.min(table.outgoing().degree(source), table.incoming().degree(target))
                        <= SEARCHED_MAX) {
            return table.find(source, target, key);
        }
        return parallel.computeIfAbsent(List.of(source, target), _ -> between(source, target))
                .getOrDefault(key, -1);
    }

    private Map<List<Object>, Integer> between(int source, int target) {
        var rows = new ValueMap<List<Object>, Integer>();
        var _ =
                table.find(
                        source,
                        target,
                        row -> {
                            rows.put(table.identity(row), row);
                            return false;
                        });
        return rows;
    }
}
