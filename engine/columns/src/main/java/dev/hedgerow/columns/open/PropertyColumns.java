package dev.hedgerow.columns.open;

import dev.hedgerow.columns.chunk.ChunkTarget;
import dev.hedgerow.columns.table.Column;
import dev.hedgerow.kernel.HeapSize;
import dev.hedgerow.schema.OpenValues;
import dev.hedgerow.schema.Schema.EmbeddedProperty;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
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
        var added = new HashMap<String, Object>();
        others.forEach((name, value) -> {
            if (!columns.containsKey((String) name)) {
                added.put((String) name, value);
            }
        });
        return properties.with(added);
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
        var values = new TreeMap<Integer, @Nullable Object>();
        long bytes = 0;
        for (int row = 0, end = rest.rows(); row < end; row++) {
            Object value = get(row, name);
            if (value != null) {
                values.put(row, value);
                bytes += HeapSize.of(value);
            }
            if (bytes > STEP_BYTES || row == end - 1) {
                column = column.with(values, () -> {});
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

    /**
     * Collects the changed values. Unchanged ones are left out, so that their chunks are shared.
     */
    static final class Editor {
        private final PropertyColumns old;
        private final NavigableMap<String, Column> columns;
        private final Map<String, TreeMap<Integer, @Nullable Object>> changes =
                new LinkedHashMap<>();
        private final TreeMap<Integer, @Nullable Object> rest = new TreeMap<>();

        /** The rows whose texts have changed, with null for their computed vectors. */
        private final Map<EmbeddedProperty, TreeMap<Integer, @Nullable Object>> outdated =
                new LinkedHashMap<>();

        Editor(PropertyColumns old) {
            this.old = old;
            columns = new TreeMap<>(old.columns);
        }

        void set(int row, Map<String, Object> before, Map<String, Object> properties) {
            var others = new TreeMap<String, Object>();
            boolean hasRest = old.rest.has(row);
            properties.forEach((name, value) -> {
                boolean isSame = value.equals(before.get(name));
                if (isSame && !hasRest) {
                    return;
                }
                if (!changes.containsKey(name) && !assignColumn(name)) {
                    others.put(name, value);
                } else if (!isSame) {
                    changes.computeIfAbsent(name, _ -> new TreeMap<>()).put(row, value);
                }
            });
            before.forEach((name, _) -> {
                if (!properties.containsKey(name) && columns.containsKey(name)) {
                    changes.computeIfAbsent(name, _ -> new TreeMap<>()).put(row, null);
                }
            });
            old.computed.forEach((embedded, vectors) -> {
                if (!Objects.equals(
                                before.get(embedded.source()), properties.get(embedded.source()))
                        && vectors.has(row)) {
                    outdated.computeIfAbsent(embedded, _ -> new TreeMap<>()).put(row, null);
                }
            });
            Object after = others.isEmpty() ? null : others;
            if (!Objects.equals(after, old.rest.get(row))) {
                rest.put(row, after);
            }
        }

        /** Returns whether the name has a column now. */
        private boolean assignColumn(String name) {
            if (columns.size() < COLUMNS_MAX) {
                columns.computeIfAbsent(name, _ -> Column.sparse());
            }
            return columns.containsKey(name);
        }

        PropertyColumns build(Runnable check) {
            for (Map.Entry<String, TreeMap<Integer, @Nullable Object>> each : changes.entrySet()) {
                TreeMap<Integer, @Nullable Object> values = each.getValue();
                columns.put(
                        each.getKey(),
                        Objects.requireNonNull(columns.get(each.getKey())).with(values, check));
            }
            Map<EmbeddedProperty, Column> computed =
                    outdated.isEmpty() ? old.computed : new LinkedHashMap<>(old.computed);
            for (Map.Entry<EmbeddedProperty, TreeMap<Integer, @Nullable Object>> each :
                    outdated.entrySet()) {
                TreeMap<Integer, @Nullable Object> rows = each.getValue();
                computed.put(
                        each.getKey(),
                        Objects.requireNonNull(computed.get(each.getKey())).with(rows, check));
            }
            return new PropertyColumns(
                    columns, rest.isEmpty() ? old.rest : old.rest.with(rest, check), computed);
        }
    }
}
