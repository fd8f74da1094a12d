package dev.hedgerow.graph.dataset;

import dev.hedgerow.graph.MergeConflict.Mention;
import dev.hedgerow.graph.Node;
import dev.hedgerow.graph.storage.RowMapper;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.schema.OpenRow;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Names the rows of an import in its conflicts and errors.
 *
 * @param ends the source and the target of a relationship
 */
record RowCaptions(RowMapper rows, Function<MergedRow, List<MergedRow>> ends) {
    Mention mention(MergedRow row) {
        return new Mention(
                caption(row),
                rows.key(row.ref()),
                Optional.ofNullable(rows.entity(row.ref(), row.base()))
                        .filter(Node.class::isInstance)
                        .map(Node.class::cast));
    }

    String caption(MergedRow row) {
        if (!row.type.rows().isOpen()) {
            return rows.key(row.ref()).toString();
        }
        Map<Integer, Object> values =
                row.isInFiles() ? row.onto(row.base()) : row.isInGraph() ? row.ours() : row.base();
        return values == null
                ? "a new node"
                : row.type.type() instanceof NodeType
                        ? OpenRow.of(values).caption()
                        : "(%s)-[:%s]->(%s)"
                                .formatted(
                                        caption(ends.apply(row).getFirst()),
                                        OpenRow.of(values).type(),
                                        caption(ends.apply(row).getLast()));
    }
}
