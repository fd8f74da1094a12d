package dev.hedgerow.columns.read;

import dev.hedgerow.columns.chunk.Chunk;
import dev.hedgerow.columns.table.Column;
import dev.hedgerow.columns.table.ColumnRange;
import dev.hedgerow.columns.table.EntityTable;
import dev.hedgerow.columns.table.KeyLookup;
import dev.hedgerow.columns.table.NodeTable;
import dev.hedgerow.columns.table.Rows;
import dev.hedgerow.columns.table.SortedRows;
import dev.hedgerow.cypher.EntitySet.Cursor;
import dev.hedgerow.cypher.ValueRange;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.schema.Constraint;
import dev.hedgerow.schema.Property;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The access paths of one table: key, sorted indexes, and a scan with zone maps. */
final class TableAccess {
    /** A row from an index costs about as much as so many rows of a scan. */
    private static final int SCANNED_PER_INDEXED = 4;

    private final EntityTable table;
    private final long base;

    /** Made by the first seek of a key. Threads may race, because it is immutable. */
    private @Nullable KeyLookup keys;

    /**
     * @param base is added to each row to get the number of its entity
     */
    TableAccess(EntityTable table, long base) {
        this.table = table;
        this.base = base;
    }

    EntityTable table() {
        return table;
    }

    long base() {
        return base;
    }

    /** Each property of the key, of an {@code @index} and of a {@code @unique} has an index. */
    boolean isIndexed(String name) {
        Property property = table.type().property(name).orElse(null);
        if (property == null) {
            return false;
        }
        for (Constraint each : table.type().constraints()) {
            boolean indexes =
                    (each instanceof Constraint.Index index && !index.isFullText())
                            || each instanceof Constraint.Unique;
            if (indexes && each.properties().contains(property.number())) {
                return true;
            }
        }
        return table.type().key().contains(property);
    }

    Cursor scan() {
        return scan(List.of(), ResourceAccount.UNLIMITED);
    }

    /** Chooses the narrowest index by the exact number of its entries in the range. */
    Cursor seek(Map<String, ValueRange> ranges, ResourceAccount account) {
        if (table instanceof NodeTable nodes && KeyValues.isComplete(nodes.type().key(), ranges)) {
            int row = find(nodes, ranges);
            return row < 0 ? Cursor.EMPTY : Cursor.of(base | row);
        }
        var bounds = new ArrayList<ColumnRange>();
        SortedRows.Span best = null;
        for (Map.Entry<String, ValueRange> each : ranges.entrySet()) {
            Column column = table.column(each.getKey());
            if (column == null) {
                return Cursor.EMPTY;
            }
            bounds.add(new ColumnRange(column, each.getValue()));
            SortedRows index =
                    isIndexed(each.getKey()) ? column.index().rows(column, account) : null;
            SortedRows.Span span = index == null ? null : index.span(each.getValue());
            best = span != null && (best == null || span.size() < best.size()) ? span : best;
        }
        return best != null
                        && best.size()
                                <= Math.max(Chunk.ROWS, table.rows().size() / SCANNED_PER_INDEXED)
                ? read(best, false)
                : scan(bounds, account);
    }

    @Nullable Cursor ordered(
            String property, ValueRange range, boolean descending, ResourceAccount account) {
        Column column = Objects.requireNonNull(table.column(property));
        SortedRows index = column.index().rows(column, account);
        return index == null ? null : read(index.span(range), descending);
    }

    private int find(NodeTable nodes, Map<String, ValueRange> ranges) {
        KeyLookup lookup = keys == null ? new KeyLookup(nodes) : keys;
        keys = lookup;
        List<Property> properties = nodes.type().key();
        if (lookup.isInteger()
                && ranges.getOrDefault(properties.getFirst().name(), ValueRange.ALL).point()
                        instanceof Long key) {
            return lookup.find(key.longValue());
        }
        List<Object> key = KeyValues.of(properties, ranges);
        return key.isEmpty() ? -1 : lookup.find(key);
    }

    private Cursor read(SortedRows.Span span, boolean descending) {
        return new Cursor() {
            private int used;

            @Override
            public int next(long[] entities) {
                int count = 0;
                for (; used < span.size() && count < entities.length; used++) {
                    int row =
                            span.index()
                                    .row(descending ? span.to() - 1 - used : span.from() + used);
                    if (table.rows().exists(row)) {
                        entities[count++] = base | row;
                    }
                }
                return count;
            }
        };
    }

    private Cursor scan(List<ColumnRange> bounds, ResourceAccount account) {
        return new Cursor() {
            private int row;

            @Override
            public int next(long[] entities) {
                Rows rows = table.rows();
                int size = rows.size();
                int count = 0;
                while (row < size && count < entities.length) {
                    int end = Math.min(size, (row | Chunk.MASK) + 1);
                    if ((row & Chunk.MASK) == 0 && !bounds.isEmpty()) {
                        account.checkpoint();
                        row = ColumnRange.anyExcludes(bounds, row) ? end : row;
                    }
                    int first = row;
                    row = Math.min(end, row + entities.length - count);
                    int before = count;
                    count = rows.scan(first, row, base, entities, count);
                    for (ColumnRange bound : bounds) {
                        count = bound.column().keepWithin(bound.range(), entities, before, count);
                    }
                }
                return count;
            }
        };
    }
}
