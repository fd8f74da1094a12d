package dev.hedgerow.query;

import java.util.AbstractList;
import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Iterator;
import java.util.Map;
import java.util.Objects;
import java.util.RandomAccess;
import java.util.Set;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** A table as a list of maps, which are views of its columns. Immutable. */
final class ColumnRows extends AbstractList<Map<String, @Nullable Object>> implements RandomAccess {
    private final int size;
    private final Map<String, IntFunction<@Nullable Object>> columns;
    private final Map<?, ?> json;

    /**
     * @param json the columns as the request had them
     */
    ColumnRows(int size, Map<String, IntFunction<@Nullable Object>> columns, Map<?, ?> json) {
        this.json = json;
        this.size = size;
        this.columns = columns;
    }

    Map<?, ?> json() {
        return json;
    }

    @Override
    public int size() {
        return size;
    }

    @Override
    public Map<String, @Nullable Object> get(int index) {
        return new RowView(Objects.checkIndex(index, size));
    }

    /** For messages. With every name in every row, a small request could fill the heap. */
    @Override
    public String toString() {
        return "a list of %d maps".formatted(size);
    }

    private final class RowView extends AbstractMap<String, @Nullable Object> {
        private final int row;

        RowView(int row) {
            this.row = row;
        }

        @Override
        public @Nullable Object get(@Nullable Object name) {
            IntFunction<@Nullable Object> column = columns.get(name);
            return column == null ? null : column.apply(row);
        }

        @Override
        public boolean containsKey(@Nullable Object name) {
            return columns.containsKey(name);
        }

        @Override
        public Set<Entry<String, @Nullable Object>> entrySet() {
            return new AbstractSet<>() {
                @Override
                public int size() {
                    return columns.size();
                }

                @Override
                public Iterator<Entry<String, @Nullable Object>> iterator() {
                    var rest = columns.entrySet().iterator();
                    return new Iterator<>() {
                        @Override
                        public boolean hasNext() {
                            return rest.hasNext();
                        }

                        @Override
                        public Entry<String, @Nullable Object> next() {
                            var column = rest.next();
                            return new SimpleImmutableEntry<String, @Nullable Object>(
                                    column.getKey(), column.getValue().apply(row));
                        }
                    };
                }
            };
        }
    }
}
