package dev.hedgerow.columns.table;

import dev.hedgerow.graph.Change;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** The changes of the rows that a statement has written, without the rows that are as they were. */
public final class WrittenRows extends AbstractList<Change> {
    private final boolean isOnDemand;
    private final List<Change> computed = new ArrayList<>();

    /** By the index of their first change. */
    private final NavigableMap<Integer, IntFunction<@Nullable Change>> parts = new TreeMap<>();

    private int size;

    /**
     * @param isOnDemand whether a change is computed each time that it is read, so that millions
     *     need no memory
     */
    public WrittenRows(boolean isOnDemand) {
        this.isOnDemand = isOnDemand;
    }

    /**
     * Appends the changes of some rows.
     *
     * @param change null for a row that has not changed
     */
    public void add(int[] rows, IntFunction<@Nullable Change> change) {
        if (isOnDemand) {
            int[] differing =
                    Arrays.stream(rows).filter(row -> change.apply(row) != null).toArray();
            parts.put(size, i -> change.apply(differing[i]));
            size += differing.length;
            return;
        }
        for (int row : rows) {
            Change found = change.apply(row);
            if (found != null) {
                computed.add(found);
                size++;
            }
        }
    }

    @Override
    public int size() {
        return size;
    }

    @Override
    public Change get(int index) {
        if (!isOnDemand) {
            return computed.get(index);
        }
        Map.Entry<Integer, IntFunction<@Nullable Change>> part =
                parts.floorEntry(Objects.checkIndex(index, size));
        return Objects.requireNonNull(part.getValue().apply(index - part.getKey()));
    }
}
