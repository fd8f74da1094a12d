package dev.hedgerow.columns.open;

import dev.hedgerow.columns.chunk.ColumnPatch;
import dev.hedgerow.columns.table.Column;
import dev.hedgerow.cypher.ValueSizes;
import dev.hedgerow.schema.OpenValues;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Buffers new values, with a patch for each column, and reads through them. Unchanged values are
 * left out, so that their chunks are shared.
 */
final class PropertyEditor {
    private static final Column NO_VALUES = Column.sparse();

    private final PropertyColumns old;
    private final Map<String, ColumnPatch> patches = new LinkedHashMap<>();

    /** For each row, a map that only this editor has. */
    private final ColumnPatch rest = new ColumnPatch();

    private int newColumns;
    private long bytes;

    PropertyEditor(PropertyColumns old) {
        this.old = old;
    }

    boolean isEmpty() {
        return patches.isEmpty() && rest.isEmpty();
    }

    /** The {@linkplain ValueSizes bytes} of the buffered values that were {@link #set}. */
    long bytes() {
        return bytes;
    }

    /** The rows that can have a new value for a property. */
    @Nullable ColumnPatch patch(String name) {
        ColumnPatch own = patches.get(name);
        return own != null || rest.isEmpty() || old.columns().containsKey(name) ? own : rest;
    }

    /**
     * Whether a row has got a value for a property. In the shared map, only another value than the
     * stored one counts.
     */
    boolean isChanged(int row, String name) {
        ColumnPatch patch = patch(name);
        return patch != null
                && patch.find(row) >= 0
                && (patches.containsKey(name)
                        || !Objects.equals(get(row, name), old.get(row, name)));
    }

    @Nullable Object get(int row, String name) {
        ColumnPatch patch = patch(name);
        int position = patch == null ? -1 : patch.find(row);
        if (patch == null || position < 0) {
            return old.get(row, name);
        }
        return patch.value(position) instanceof Map<?, ?> others
                ? others.get(name)
                : patch.value(position);
    }

    /** All properties of a row. */
    OpenValues.ByName of(int row) {
        OpenValues.ByName stored = old.of(row);
        if (isEmpty()) {
            return stored;
        }
        var all = new HashMap<String, Object>(stored);
        int position = rest.find(row);
        if (position >= 0) {
            all.keySet().retainAll(old.columns().keySet());
            others(position).forEach(all::put);
        }
        patches.forEach((name, patch) -> {
            int at = patch.find(row);
            if (at >= 0) {
                all.compute(name, (_, _) -> patch.value(at));
            }
        });
        return OpenValues.ByName.of(all);
    }

    /** Gives a new row its properties. */
    void add(int row, Map<String, Object> properties) {
        properties.forEach((name, value) -> put(row, name, value));
    }

    /** Replaces all properties of a row. */
    void replace(int row, Map<String, Object> properties) {
        old.columns()
                .forEach((name, column) -> {
                    if (column.has(row) && !properties.containsKey(name)) {
                        put(row, name, null);
                    }
                });
        if (old.rest().has(row)) {
            rest.put(row, new TreeMap<String, Object>());
        }
        properties.forEach((name, value) -> {
            if (!value.equals(old.columns().getOrDefault(name, NO_VALUES).stored(row))) {
                put(row, name, value);
            }
        });
    }

    /** Sets a property to another value than it has, or removes it with null. */
    void set(int row, String name, @Nullable Object value) {
        Object replaced = put(row, name, value);
        bytes += size(name, value) - size(name, replaced);
    }

    /** A value in the shared map also needs an entry and its own name. */
    private long size(String name, @Nullable Object value) {
        return value == null
                ? 0
                : ValueSizes.of(value)
                        + (patches.containsKey(name) ? 0 : ValueSizes.ENTRY + ValueSizes.of(name));
    }

    @Nullable Object put(int row, String name, @Nullable Object value) {
        ColumnPatch patch = patches.get(name);
        if (patch == null
                && (old.columns().containsKey(name)
                        || old.columns().size() + newColumns < PropertyColumns.COLUMNS_MAX)) {
            newColumns += old.columns().containsKey(name) ? 0 : 1;
            patch = new ColumnPatch();
            patches.put(name, patch);
        }
        if (patch != null) {
            return patch.put(row, value);
        }
        if (rest.find(row) < 0) {
            var copy = new TreeMap<String, Object>();
            if (old.rest().get(row) instanceof Map<?, ?> stored) {
                stored.forEach((other, each) -> {
                    if (!old.columns().containsKey((String) other)) {
                        copy.put((String) other, each);
                        bytes += size((String) other, each);
                    }
                });
            }
            rest.put(row, copy);
        }
        Map<String, Object> others = others(rest.find(row));
        return value == null ? others.remove(name) : others.put(name, value);
    }

    @SuppressWarnings("unchecked")
    private Map<String, Object> others(int position) {
        return (Map<String, Object>) Objects.requireNonNull(rest.value(position));
    }

    PropertyColumns build(Runnable check) {
        if (isEmpty()) {
            return old;
        }
        var columns = new TreeMap<>(old.columns());
        patches.forEach((name, patch) ->
                columns.put(
                        name,
                        Objects.requireNonNullElseGet(columns.get(name), Column::sparse)
                                .with(patch, check)));
        var others = new ColumnPatch();
        for (int i = 0; i < rest.size(); i++) {
            Object all = others(i).isEmpty() ? null : others(i);
            if (!Objects.equals(all, old.rest().get(rest.row(i)))) {
                others.put(rest.row(i), all);
            }
        }
        var computed = new LinkedHashMap<>(old.computed());
        computed.replaceAll(
                (embedded, vectors) -> vectors.with(outdated(embedded.source(), vectors), check));
        return new PropertyColumns(columns, old.rest().with(others, check), computed);
    }

    /** Removes the vectors of the rows whose text has changed. */
    private ColumnPatch outdated(String source, Column vectors) {
        var outdated = new ColumnPatch();
        ColumnPatch texts = patch(source);
        for (int i = 0; texts != null && i < texts.size(); i++) {
            int row = texts.row(i);
            if (vectors.has(row) && !Objects.equals(old.get(row, source), get(row, source))) {
                outdated.put(row, null);
            }
        }
        return outdated;
    }
}
