package dev.hedgerow.columns.chunk;

import org.jspecify.annotations.Nullable;

/** Integers that fit into 32 bits. */
public final class IntChunk extends Chunk {
    private final int[] values;

    IntChunk(int[] values, long @Nullable [] nulls) {
        super(nulls);
        this.values = values;
    }

    int[] values() {
        return values;
    }

    @Override
    public int rows() {
        return values.length;
    }

    @Override
    Object value(int row) {
        return (long) values[row];
    }

    /** The number of a row that is not null. */
    public long number(int row) {
        return values[row];
    }

    /**
     * Reads the numbers of entities from an index on, for as long as they are in this chunk.
     *
     * @return the index of the first entity that is not
     */
    public int read(long[] entities, int from, int count, long[] into) {
        long chunk = entities[from] >> SHIFT;
        int i = from;
        for (; i < count && entities[i] >> SHIFT == chunk; i++) {
            into[i] = values[(int) entities[i] & MASK];
        }
        return i;
    }

    @Override
    long arrayBytes() {
        return 4L * values.length;
    }
}
