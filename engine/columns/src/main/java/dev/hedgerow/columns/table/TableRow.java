package dev.hedgerow.columns.table;

import dev.hedgerow.columns.chunk.Chunk;
import dev.hedgerow.columns.vector.ComputedVectors;
import dev.hedgerow.schema.ColumnView;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.ValueType;
import java.util.AbstractMap;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A row of a typed graph, with the values of the graph by the numbers of their properties. It has
 * no computed vectors.
 */
public final class TableRow extends AbstractMap<Integer, Object> implements ColumnView<Integer> {
    private final EntityTable table;
    private final int row;

    public TableRow(EntityTable table, int row) {
        this.table = table;
        this.row = row;
    }

    private @Nullable Column column(@Nullable Object key) {
        int ordinal = key instanceof Integer number ? table.type().shape().ordinal(number) : -1;
        return ordinal < 0 ? null : table.columns().get(ordinal);
    }

    @Override
    public @Nullable Object get(@Nullable Object key) {
        Column column = column(key);
        Object stored = column == null ? null : column.stored(row);
        return column == null || stored == null || ComputedVectors.isComputed(stored)
                ? null
                : column.type().typed(stored);
    }

    @Override
    public boolean containsKey(@Nullable Object key) {
        Column column = column(key);
        return column != null
                && column.has(row)
                && (!(column.type().type() instanceof ValueType.VectorOf)
                        || !ComputedVectors.isComputed(column.stored(row)));
    }

    @Override
    public long bytes() {
        long bytes = 2;
        for (Column column : table.columns()) {
            bytes += column.has(row) ? column.chunk(row).bytes(row & Chunk.MASK) : 2;
        }
        return bytes;
    }

    @Override
    public boolean sharesValue(Map<Integer, Object> other, Integer key) {
        Column own = column(key);
        Column others = other instanceof TableRow twin && twin.row == row ? twin.column(key) : null;
        // A given vector can equal the computed one, which the row does not have.
        return own != null
                && others != null
                && own.hasValueOf(others, row)
                && containsKey(key) == other.containsKey(key);
    }

    @Override
    public Map<Integer, Object> decoded() {
        return Column.values(table.type().properties(), table.columns(), row);
    }

    @Override
    public Set<Entry<Integer, Object>> entrySet() {
        return Collections.unmodifiableSet(decoded().entrySet());
    }

    @Override
    public boolean equals(@Nullable Object other) {
        if (!(other instanceof TableRow twin)) {
            return decoded().equals(other);
        }
        List<Property> properties = table.type().properties();
        List<Column> columns = table.columns();
        List<Column> others = twin.table.columns();
        for (int i = 0; i < columns.size(); i++) {
            boolean isShared =
                    twin.row == row && i < others.size() && columns.get(i).equals(others.get(i));
            if (!isShared && !ColumnView.agree(this, twin, properties.get(i).number())) {
                return false;
            }
        }
        return true;
    }

    @Override
    public int hashCode() {
        return super.hashCode();
    }
}
