package dev.hedgerow.columns.chunk;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Integers of 64 bits. */
public final class LongChunk extends Chunk {
    private final long[] values;

    LongChunk(long[] values, long @Nullable [] nulls) {
        super(nulls);
        this.values = values;
    }

    long[] values() {
        return values;
    }

    @Override
    public int rows() {
        return values.length;
    }

    @Override
    Object value(int row) {
        return values[row];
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

    /** Keeps the entities with a number in a closed range, and returns the index after them. */
    public int keepWithin(long least, long greatest, long[] entities, int from, int to) {
        int kept = from;
        for (int i = from; i < to; i++) {
            long value = values[(int) entities[i] & MASK];
            entities[kept] = entities[i];
            kept += value >= least && value <= greatest ? 1 : 0;
        }
        return kept;
    }

    @Override
    @Nullable Chunk with(ChunkPatch changes) {
        long[] next = Arrays.copyOf(values, rowsWith(changes));
        for (int i = 0; i < changes.size(); i++) {
            if (!(changes.valueOr(i, 0L) instanceof Long number)) {
                return null;
            }
            next[changes.place(i)] = number;
        }
        return new LongChunk(next, nullsWith(changes));
    }

    @Override
    long arrayBytes() {
        return 8L * values.length;
    }
}
