package dev.hedgerow.columns.chunk;

import java.util.Arrays;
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

    /** Keeps the entities with a number in a closed range, and returns the index after them. */
    public int keepWithin(long least, long greatest, long[] entities, int from, int to) {
        // with these bounds no difference overflows, and its sign decides without a branch
        long low = Math.clamp(least, Integer.MIN_VALUE, Integer.MAX_VALUE + 1L);
        long high = Math.clamp(greatest, Integer.MIN_VALUE - 1L, Integer.MAX_VALUE);
        int kept = from;
        for (int i = from; i < to; i++) {
            long entity = entities[i];
            long value = values[(int) entity & MASK];
            entities[kept] = entity;
            kept += (int) (~((value - low) | (high - value)) >>> 63);
        }
        return kept;
    }

    @Override
    @Nullable Chunk with(ChunkPatch changes) {
        int[] next = Arrays.copyOf(values, rowsWith(changes));
        for (int i = 0; i < changes.size(); i++) {
            if (!(changes.valueOr(i, 0L) instanceof Long number) || number != number.intValue()) {
                return null;
            }
            next[changes.place(i)] = number.intValue();
        }
        return new IntChunk(next, nullsWith(changes));
    }

    @Override
    long arrayBytes() {
        return 4L * values.length;
    }
}
