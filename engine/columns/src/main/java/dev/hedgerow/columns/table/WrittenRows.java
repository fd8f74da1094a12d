package dev.hedgerow.columns.table;

import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.EntityKey;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.RandomAccess;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The rows that a statement has written: their changes, and the keys of those that are as they
 * were.
 */
public final class WrittenRows {
    private final boolean isOnDemand;
    private final Parts<Change> changes = new Parts<>();
    private final Parts<EntityKey> unchanged = new Parts<>();

    /**
     * @param isOnDemand whether a change is computed each time that it is read, so that millions
     *     need no memory
     */
    public WrittenRows(boolean isOnDemand) {
        this.isOnDemand = isOnDemand;
    }

    /**
     * Appends some rows.
     *
     * @param change null for a row that has not changed
     * @param isNamed whether another transaction can name such a row
     */
    public void add(
            int[] rows,
            IntFunction<@Nullable Change> change,
            IntPredicate isNamed,
            IntFunction<EntityKey> key) {
        var computed = new ArrayList<Change>();
        IntStream.Builder differing = IntStream.builder();
        IntStream.Builder same = IntStream.builder();
        for (int row : rows) {
            Change found = change.apply(row);
            if (found == null) {
                if (isNamed.test(row)) {
                    same.add(row);
                }
            } else if (isOnDemand) {
                differing.add(row);
            } else {
                computed.add(found);
            }
        }
        changes.append(computed.size(), computed::get);
        changes.append(
                differing.build().toArray(), row -> Objects.requireNonNull(change.apply(row)));
        unchanged.append(same.build().toArray(), key);
    }

    /** At most one for each entity. */
    public List<Change> changes() {
        return changes;
    }

    /** An entity that was deleted and created again has two rows, and can also be among these. */
    public List<EntityKey> unchanged() {
        return unchanged;
    }

    /** A concatenation of lists whose elements are computed. */
    private static final class Parts<T> extends AbstractList<T> implements RandomAccess {
        private final List<Part<T>> parts = new ArrayList<>();
        private int size;

        private record Part<T>(int first, IntFunction<T> elements) {}

        void append(int[] rows, IntFunction<T> ofRow) {
            append(rows.length, i -> ofRow.apply(rows[i]));
        }

        void append(int count, IntFunction<T> elements) {
            if (count > 0) {
                parts.add(new Part<>(size, elements));
                size += count;
            }
        }

        @Override
        public int size() {
            return size;
        }

        @Override
        public T get(int index) {
            Objects.checkIndex(index, size);
            int low = 0;
            for (int high = parts.size() - 1; low < high; ) {
                int middle = (low + high + 1) >>> 1;
                if (parts.get(middle).first() <= index) {
                    low = middle;
                } else {
                    high = middle - 1;
                }
            }
            return parts.get(low).elements().apply(index - parts.get(low).first());
        }
    }
}
