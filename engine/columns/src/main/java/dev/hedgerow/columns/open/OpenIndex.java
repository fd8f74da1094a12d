package dev.hedgerow.columns.open;

import dev.hedgerow.columns.chunk.Chunk;
import dev.hedgerow.columns.table.Column;
import dev.hedgerow.columns.table.SortedRows;
import dev.hedgerow.cypher.ValueRange;
import dev.hedgerow.graph.EntityIndex;
import dev.hedgerow.kernel.ResourceAccount;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.IntConsumer;

/** Finds entities for loads and imports, in the tables and sorted columns that queries use. */
public final class OpenIndex implements EntityIndex {
    private final OpenTables tables;
    private final Runnable release;
    private final ResourceAccount account = ResourceAccount.current();
    private final Map<String, OpenEntities> byLabel = new HashMap<>();

    /**
     * @param release runs when it is closed
     */
    public OpenIndex(OpenTables tables, Runnable release) {
        this.tables = tables;
        this.release = release;
    }

    private OpenEntities entities(boolean ofNodes, Set<String> names) {
        return new OpenEntities(
                tables.table(ofNodes), Set.of(), own -> !Collections.disjoint(names, own));
    }

    @Override
    public long count(boolean ofNodes, Set<String> names) {
        return entities(ofNodes, names).size();
    }

    @Override
    public void nodes(Set<String> labels, Consumer<UUID> out) {
        each(entities(true, labels), row -> out.accept(tables.nodes().id(row)));
    }

    @Override
    public boolean seek(String label, String property, Object value, Consumer<UUID> out) {
        OpenEntities nodes = byLabel.computeIfAbsent(label, _ -> entities(true, Set.of(label)));
        if (nodes.size() == 0) {
            return true;
        }
        Column column = tables.nodes().properties().columns().get(property);
        SortedRows index = column == null ? null : column.index().rows(column, account);
        if (index == null) {
            return false;
        }
        SortedRows.Span span = index.span(ValueRange.point(value));
        for (int position = span.from(); position < span.to(); position++) {
            account.checkpoint();
            int row = index.row(position);
            if (nodes.contains(row)) {
                out.accept(tables.nodes().id(row));
            }
        }
        return true;
    }

    @Override
    public void relationships(Set<String> types, Consumer<Relationship> out) {
        OpenTable table = tables.relationships();
        each(
                entities(false, types),
                row ->
                        out.accept(
                                new Relationship(
                                        tables.nodes().id(table.source(row)),
                                        tables.nodes().id(table.target(row)),
                                        table.labelList(row).getFirst(),
                                        table.id(row))));
    }

    private void each(OpenEntities entities, IntConsumer out) {
        var cursor = entities.seek(Map.of(), account);
        var rows = new long[Chunk.ROWS];
        for (int count = cursor.next(rows); count > 0; count = cursor.next(rows)) {
            for (int i = 0; i < count; i++) {
                out.accept((int) rows[i]);
            }
        }
    }

    @Override
    public void close() {
        release.run();
    }
}
