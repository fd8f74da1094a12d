package dev.hedgerow.columns.chunk;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The new values of some rows of one column, in the order in which the rows were first set. A hash
 * table with linear probing finds a row. Confined to one thread.
 */
public final class ColumnPatch {
    private int[] rows = new int[2];
    private @Nullable Object[] values = new Object[2];

    /** Positions plus one, or 0. At most half are used. */
    private int[] slots = new int[4];

    private int size;

    public int size() {
        return size;
    }

    public boolean isEmpty() {
        return size == 0;
    }

    public int row(int position) {
        return rows[position];
    }

    public @Nullable Object value(int position) {
        return values[position];
    }

    /** The position of a row, or -1. */
    public int find(int row) {
        return slots[slot(row)] - 1;
    }

    private int slot(int row) {
        int mask = slots.length - 1;
        int slot = (row * 0x9e3779b9) >>> Integer.numberOfLeadingZeros(mask);
        while (slots[slot] != 0 && rows[slots[slot] - 1] != row) {
            slot = (slot + 1) & mask;
        }
        return slot;
    }

    /**
     * Sets the value of a row, in the form of storage. Returns the value that it replaces in the
     * patch, or null.
     */
    public @Nullable Object put(int row, @Nullable Object value) {
        int position = find(row);
        if (position < 0) {
            if (size == rows.length) {
                grow();
            }
            position = size++;
            rows[position] = row;
            slots[slot(row)] = size;
        }
        Object replaced = values[position];
        values[position] = value;
        return replaced;
    }

    private void grow() {
        rows = Arrays.copyOf(rows, 2 * size);
        values = Arrays.copyOf(values, 2 * size);
        slots = new int[4 * size];
        for (int position = 0; position < size; position++) {
            slots[slot(rows[position])] = position + 1;
        }
    }

    /** The rows in ascending order. */
    public int[] sortedRows() {
        int[] sorted = Arrays.copyOf(rows, size);
        Arrays.sort(sorted);
        return sorted;
    }

    /** The values by chunk, in ascending order. */
    public List<ChunkPatch> chunks() {
        int[] sorted = sortedRows();
        var chunks = new ArrayList<ChunkPatch>();
        for (int from = 0, to = 0; from < size; from = to) {
            while (to < size && sorted[to] >>> Chunk.SHIFT == sorted[from] >>> Chunk.SHIFT) {
                to++;
            }
            @Nullable Object[] own = new Object[to - from];
            for (int i = from; i < to; i++) {
                own[i - from] = values[find(sorted[i])];
            }
            chunks.add(new ChunkPatch(Arrays.copyOfRange(sorted, from, to), own));
        }
        return chunks;
    }
}
