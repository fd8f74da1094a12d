package dev.hedgerow.columns.open;

import dev.hedgerow.columns.chunk.Chunk;
import dev.hedgerow.columns.chunk.ChunkPatch;
import dev.hedgerow.columns.chunk.ColumnPatch;
import dev.hedgerow.columns.chunk.Paged;
import java.util.Arrays;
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

    /**
     * The same with other arrays of integers in some rows, which can follow the last one of their
     * chunk.
     */
    RowIntegers with(ColumnPatch rows) {
        if (rows.isEmpty()) {
            return this;
        }
        Paged.Editor<int[]> edited = chunks.edit();
        for (ChunkPatch patch : rows.chunks()) {
            int number = patch.number();
            int[] values =
                    Arrays.copyOf(
                            chunk(number),
                            Math.max(
                                    chunk(number).length,
                                    (patch.place(patch.size() - 1) + 1) * width));
            for (int i = 0; i < patch.size(); i++) {
                System.arraycopy(
                        Objects.requireNonNull(patch.value(i)),
                        0,
                        values,
                        patch.place(i) * width,
                        width);
            }
            edited.set(number, values);
        }
        return new RowIntegers(width, edited.build());
    }
}
