package dev.hedgerow.columns.open;

import dev.hedgerow.columns.chunk.Chunk;
import dev.hedgerow.columns.chunk.Paged;
import java.util.Arrays;
import java.util.NavigableMap;
import java.util.Objects;

/**
 * Some integers for each row, in chunks that end with their last row. Immutable.
 *
 * @param width the integers of a row
 */
record RowIntegers(int width, Paged<int[]> chunks) {
    private static final int[] NONE = {};

    static RowIntegers empty(int width) {
        return new RowIntegers(width, Paged.empty());
    }

    int[] chunk(int number) {
        return number < chunks.size() ? Objects.requireNonNull(chunks.get(number)) : NONE;
    }

    int get(int row, int part) {
        return chunk(row >>> Chunk.SHIFT)[(row & Chunk.MASK) * width + part];
    }

    /** The same with other values in some rows, which can follow the last one of their chunk. */
    RowIntegers with(NavigableMap<Integer, int[]> rows) {
        if (rows.isEmpty()) {
            return this;
        }
        Paged.Editor<int[]> edited = chunks.edit();
        for (Integer first = rows.firstKey();
                first != null;
                first = rows.higherKey(first | Chunk.MASK)) {
            int number = first >>> Chunk.SHIFT;
            NavigableMap<Integer, int[]> inChunk =
                    rows.subMap(first, true, first | Chunk.MASK, true);
            int[] values =
                    Arrays.copyOf(
                            chunk(number),
                            Math.max(
                                    chunk(number).length,
                                    ((inChunk.lastKey() & Chunk.MASK) + 1) * width));
            inChunk.forEach((row, own) ->
                    System.arraycopy(own, 0, values, (row & Chunk.MASK) * width, width));
            edited.set(number, values);
        }
        return new RowIntegers(width, edited.build());
    }
}
