package dev.hedgerow.graph.write;

import dev.hedgerow.files.RowOperation;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.RowMapper;
import dev.hedgerow.graph.storage.Violations;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The parsed rows of a request under one version of the schema.
 *
 * @param list in the order of the request
 * @param violations problems that need no stored data
 */
public record TypedRows(RowMapper rows, List<TypedRow> list, Violations violations) {
    /** For a load, in which each row has its own key, so that their order has no meaning. */
    public TypedRows deletionsFirst() {
        var sorted = new ArrayList<>(list);
        sorted.sort(
                Comparator.comparingInt(row ->
                        row.op() != RowOperation.DELETE
                                ? 2
                                : row.ref() instanceof Ref.EdgeRef ? 0 : 1));
        return new TypedRows(rows, sorted, violations);
    }
}
