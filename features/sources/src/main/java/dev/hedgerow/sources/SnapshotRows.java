package dev.hedgerow.sources;

import dev.hedgerow.connectors.FlatIterator;
import dev.hedgerow.connectors.SourceSchema;
import dev.hedgerow.files.Row;
import dev.hedgerow.files.RowSource;
import dev.hedgerow.graph.GraphView;
import java.util.Collections;
import java.util.HashSet;
import java.util.Iterator;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * The rows of a snapshot for a load in the mode {@code sync}. That compares only types with a row,
 * so deletions empty the others.
 */
final class SnapshotRows implements RowSource {
    private final Set<String> seen = new HashSet<>();
    private final Iterator<Row> rows;
    private final Iterator<Row> deletions;

    SnapshotRows(Iterator<Row> rows, Set<String> types, GraphView view) {
        this.rows = rows;
        this.deletions =
                new FlatIterator<>(
                        types.iterator(),
                        name ->
                                seen.contains(name)
                                        ? Collections.emptyIterator()
                                        : view.deletions(
                                                SourceSchema.find(view.schema(), name)
                                                        .orElseThrow()));
    }

    @Override
    public Optional<Row> next() {
        if (!rows.hasNext()) {
            return deletions.hasNext() ? Optional.of(deletions.next()) : Optional.empty();
        }
        Row row = rows.next();
        switch (row) {
            case Row.NodeRow node -> seen.add(node.type());
            case Row.EdgeRow edge -> seen.add(edge.type());
            case Row.BadRow _ -> {}
        }
        return Optional.of(row);
    }

    @Override
    public String name() {
        return "snapshot";
    }

    @Override
    public long bytesRead() {
        return 0;
    }

    @Override
    public OptionalLong bytesTotal() {
        return OptionalLong.empty();
    }

    @Override
    public void close() {}
}
