package dev.hedgerow.columns.table;

import java.util.Arrays;
import java.util.BitSet;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A set of rows, as bitmaps for the parts of the table that have any. With one bitmap, a statement
 * that reads the last row would need a bit for each row before it. Confined to one thread.
 */
public final class RowSet {
    private static final int SHIFT = 14;
    private static final int MASK = (1 << SHIFT) - 1;

    private @Nullable BitSet[] parts = {};
    private int size;

    public void add(int row) {
        int number = row >> SHIFT;
        if (number >= parts.length) {
            parts = Arrays.copyOf(parts, Math.max(number + 1, 2 * parts.length));
        }
        BitSet part = parts[number];
        if (part == null) {
            part = new BitSet();
            parts[number] = part;
        }
        if (!part.get(row & MASK)) {
            part.set(row & MASK);
            size++;
        }
    }

    public int size() {
        return size;
    }

    /** In ascending order. */
    public IntStream stream() {
        return IntStream.range(0, parts.length)
                .mapMulti((number, rows) -> {
                    BitSet part = parts[number];
                    if (part != null) {
                        part.stream().forEach(row -> rows.accept((number << SHIFT) + row));
                    }
                });
    }
}
