package dev.hedgerow.columns.open;

import dev.hedgerow.columns.chunk.ChunkTarget;
import dev.hedgerow.columns.chunk.ColumnPatch;
import dev.hedgerow.columns.table.Column;
import dev.hedgerow.kernel.HeapSize;
import dev.hedgerow.schema.OpenValues;
import dev.hedgerow.schema.Schema.EmbeddedProperty;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The properties of all rows of a table. Immutable.
 *
 * @param columns by name. A name that has one is never read from {@code rest}.
 * @param rest for each row, a map of its other properties
 * @param computed the vectors of the indexes that embed a text. They are no properties of the rows,
 *     so no query or write sees them.
 */
record PropertyColumns(
        NavigableMap<String, Column> columns, Column rest, Map<EmbeddedProperty, Column> computed) {
    /** Further names get a column only for an index. */
    static final int COLUMNS_MAX = 128;

    /** A new column gets its values in steps of this size. */
    private static final int STEP_BYTES = 1 << 20;

    static PropertyColumns empty() {
        return new PropertyColumns(new TreeMap<>(), Column.sparse(), Map.of());
    }

    @Nullable Object get(int row, String name) {
        Column column = columns.get(name);
        if (column != null) {
            return column.get(row);
        }
        return rest.get(row) instanceof Map<?, ?> others ? others.get(name) : null;
    }

    /** See {@link Column#source}. */
    Object source(String name, int chunk) {
        return columns.getOrDefault(name, rest).source(chunk);
    }

    /** All properties of a row, sorted by name. */
    OpenValues.ByName of(int row) {
        var names = new String[columns.size()];
        var values = new Object[names.length];
        int size = 0;
        for (Map.Entry<String, Column> each : columns.entrySet()) {
            Object value = each.getValue().stored(row);
            if (value != null) {
                names[size] = each.getKey();
                values[size++] = value;
            }
        }
        OpenValues.ByName properties = OpenValues.ByName.ofSorted(names, values, size);
        if (!(rest.get(row) instanceof Map<?, ?> others)) {
            return properties;
        }
        var all = new HashMap<String, Object>(properties);
        others.forEach((name, value) -> {
            if (!columns.containsKey((String) name)) {
                all.put((String) name, value);
            }
        });
        return OpenValues.ByName.of(all);
    }

    /** The same properties, with a column for each of these names. */
    PropertyColumns withColumns(Set<String> names, ChunkTarget target) {
        var all = new TreeMap<>(columns);
        names.forEach(name -> all.computeIfAbsent(name, _ -> extracted(name, target)));
        return new PropertyColumns(all, rest, computed);
    }

    /** The same properties with computed vectors for exactly these, in their order. */
    PropertyColumns withComputed(
            List<EmbeddedProperty> embedded, Function<EmbeddedProperty, Column> vectors) {
        var all = new LinkedHashMap<EmbeddedProperty, Column>();
        embedded.forEach(each -> all.put(each, vectors.apply(each)));
        return new PropertyColumns(columns, rest, all);
    }

    private Column extracted(String name, ChunkTarget target) {
        Column column = Column.sparse();
        var values = new ColumnPatch();
        long bytes = 0;
        for (int row = 0, end = rest.rows(); row < end; row++) {
            Object value = get(row, name);
            if (value != null) {
                values.put(row, value);
                bytes += HeapSize.of(value);
            }
            if (bytes > STEP_BYTES || row == end - 1) {
                column = column.with(values, () -> {});
                values = new ColumnPatch();
                column = target.take(bytes) ? column : column.in(target.file());
                bytes = 0;
            }
        }
        return column;
    }

    PropertyColumns map(UnaryOperator<Column> change) {
        var all = new TreeMap<>(columns);
        all.replaceAll((_, column) -> change.apply(column));
        var vectors = new LinkedHashMap<>(computed);
        vectors.replaceAll((_, column) -> change.apply(column));
        return new PropertyColumns(all, change.apply(rest), vectors);
    }
}
