package dev.hedgerow.columns.open;

import dev.hedgerow.columns.chunk.Chunk;
import dev.hedgerow.columns.chunk.DoubleChunk;
import dev.hedgerow.columns.chunk.IntChunk;
import dev.hedgerow.columns.chunk.LongChunk;
import dev.hedgerow.columns.chunk.TextChunk;
import dev.hedgerow.columns.table.Column;
import dev.hedgerow.columns.table.OpenValueMapper;
import dev.hedgerow.kernel.HeapSize;
import dev.hedgerow.schema.ColumnView;
import dev.hedgerow.schema.OpenValues;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Two versions of the properties of a table, whose rows it shows as {@link ColumnView}s with values
 * of the graph. Confined to one thread.
 */
final class ChangedProperties {
    private static final Column NO_VALUES = Column.sparse();

    private final PropertyColumns before;
    private final PropertyColumns after;

    /** The property names of both versions, sorted. */
    private final String[] names;

    /** The names in UTF-8, once they were written. */
    private final byte[] @Nullable [] encodedNames;

    private final Side old;
    private final Side now;

    ChangedProperties(PropertyColumns before, PropertyColumns after) {
        this.before = before;
        this.after = after;
        SortedSet<String> all = after.columns().navigableKeySet();
        if (!all.containsAll(before.columns().keySet())) {
            all = new TreeSet<>(all);
            all.addAll(before.columns().keySet());
        }
        names = all.toArray(new String[0]);
        encodedNames = new byte[names.length][];
        old = new Side(before);
        now = new Side(after);
    }

    OpenValues.ByName before(int row) {
        return new View(old, row);
    }

    OpenValues.ByName after(int row) {
        return new View(now, row);
    }

    /** The columns of one version, in the order of the names. */
    private final class Side {
        private final PropertyColumns version;
        private final Column[] columns = new Column[names.length];

        /**
         * The columns that have rows in the chunk of the last view. A chunk has one label, and so
         * few of all columns.
         */
        private int[] used = {};

        private int usedChunk = -1;

        Side(PropertyColumns version) {
            this.version = version;
            Arrays.setAll(columns, i -> version.columns().getOrDefault(names[i], NO_VALUES));
        }

        int[] used(int row) {
            if (usedChunk != row >>> Chunk.SHIFT) {
                usedChunk = row >>> Chunk.SHIFT;
                var all = new int[names.length];
                int count = 0;
                for (int i = 0; i < all.length; i++) {
                    all[count] = i;
                    count += columns[i].chunk(row).rows() > 0 ? 1 : 0;
                }
                used = Arrays.copyOf(all, count);
            }
            return used;
        }
    }

    private final class View extends OpenValues.ByName implements ColumnView<String> {
        private final PropertyColumns version;
        private final Column[] columns;
        private final int row;
        private final int[] used;
        private long bytes = -1;

        View(Side side, int row) {
            version = side.version;
            columns = side.columns;
            this.row = row;
            used = side.used(row);
        }

        @Override
        public OpenValues.Decoded decoded() {
            return OpenValueMapper.typed(version.of(row)).decoded();
        }

        @Override
        public @Nullable Object get(@Nullable Object name) {
            return name instanceof String text ? version.get(row, text) : null;
        }

        @Override
        public List<String> names() {
            if (version.rest().has(row)) {
                return decoded().names();
            }
            var present = new ArrayList<String>();
            for (int i : used) {
                if (columns[i].has(row)) {
                    present.add(names[i]);
                }
            }
            return present;
        }

        @Override
        public long bytes() {
            if (bytes < 0) {
                long sum = 0;
                for (int i : used) {
                    Chunk chunk = columns[i].chunk(row);
                    sum +=
                            chunk.has(row & Chunk.MASK)
                                    ? names[i].length() + 2 + chunk.bytes(row & Chunk.MASK)
                                    : 0;
                }
                if (version.rest().get(row) instanceof Map<?, ?> others) {
                    sum += HeapSize.of(others) + HeapSize.of(others.keySet());
                }
                bytes = sum;
            }
            return bytes;
        }

        @Override
        public void write(OpenValues.Encoder out) {
            if (version.rest().has(row)) {
                super.write(out);
                return;
            }
            int place = row & Chunk.MASK;
            for (int i : used) {
                Chunk chunk = columns[i].chunk(row);
                if (!chunk.has(place)) {
                    continue;
                }
                byte[] name = encodedNames[i];
                if (name == null) {
                    name = names[i].getBytes(StandardCharsets.UTF_8);
                    encodedNames[i] = name;
                }
                out.text(name, 0, name.length);
                switch (chunk) {
                    case TextChunk texts ->
                            out.text(texts.utf8(), texts.from(place), texts.to(place));
                    case IntChunk integers -> out.integer(integers.number(place));
                    case LongChunk integers -> out.integer(integers.number(place));
                    case DoubleChunk floats -> out.real(floats.number(place));
                    default -> out.value(Objects.requireNonNull(chunk.get(place)));
                }
            }
        }

        @SuppressWarnings(
                "ReferenceEquality") // Only views of the same two versions have the same columns.
        private boolean isTwinOf(View other) {
            return other.row == row
                    && (other.columns == old.columns || other.columns == now.columns)
                    && !before.rest().has(row)
                    && !after.rest().has(row);
        }

        @Override
        public boolean sharesValue(Map<String, Object> other, String name) {
            int at = Arrays.binarySearch(names, name);
            return other instanceof View twin
                    && isTwinOf(twin)
                    && (at < 0 || columns[at].hasValueOf(twin.columns[at], row));
        }

        @Override
        public boolean equals(@Nullable Object other) {
            if (!(other instanceof View twin && isTwinOf(twin))) {
                return super.equals(other);
            }
            for (int i : used) {
                if (!columns[i].hasValueOf(twin.columns[i], row)) {
                    return false;
                }
            }
            for (int i : twin.used) {
                if (twin.columns[i].has(row) && !columns[i].has(row)) {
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
}
