package dev.hedgerow.graph;

import java.util.List;
import java.util.Map;

/**
 * The rows of an erasure, by the schema of main.
 *
 * @param rows the rows to erase; a node is erased with its relationships
 * @param earlier rows that stay, with the properties that keep only their present value on main
 * @param texts messages and reviews that contain one of them are erased too
 * @param mayReturn whether imports and pushes may create the nodes again
 */
public record RowSelection(
        List<EntityKey> rows,
        Map<EntityKey, List<String>> earlier,
        List<String> texts,
        boolean mayReturn) {
    /** An erasure stores its rows in one row of the store, and deletes them in one commit. */
    public static final int ROWS_MAX = 2_000;

    public static RowSelection of(EntityKey.NodeKey node) {
        return new RowSelection(List.of(node), Map.of(), List.of(), false);
    }
}
