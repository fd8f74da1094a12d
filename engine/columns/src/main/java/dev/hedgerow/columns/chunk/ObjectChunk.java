package dev.hedgerow.columns.chunk;

import java.util.Arrays;
import java.util.Collections;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Column chunk for values without a compact form, such as decimals, lists and embeddings. */
public final class ObjectChunk extends Chunk {
    private final @Nullable Object[] values;
    private final long valueBytes;

    ObjectChunk(@Nullable Object[] values, long valueBytes, long @Nullable [] nulls) {
        super(nulls);
        this.values = values;
        this.valueBytes = valueBytes;
    }

    /**
     * A changed copy, which does not look at the other values.
     *
     * @param changes by the row in the column
     */
    public ObjectChunk with(Map<Integer, @Nullable Object> changes) {
        int rows = Math.max(values.length, (Collections.max(changes.keySet()) & MASK) + 1);
        @Nullable Object[] next = Arrays.copyOf(values, rows);
        long bytes = valueBytes;
        for (Map.Entry<Integer, @Nullable Object> change : changes.entrySet()) {
            int row = change.getKey() & MASK;
            bytes += bytes(change.getValue()) - bytes(next[row]);
            next[row] = change.getValue();
        }
        var nulls = new long[(rows + 63) / 64];
        boolean hasNulls = false;
        for (int row = 0; row < rows; row++) {
            if (next[row] == null) {
                nulls[row >>> 6] |= 1L << row;
                hasNulls = true;
            }
        }
        return new ObjectChunk(next, bytes, hasNulls ? nulls : null);
    }

    private static long bytes(@Nullable Object value) {
        return value == null ? 0 : ChunkBuilder.bytes(value);
    }

    @Override
    public int rows() {
        return values.length;
    }

    @Override
    Object value(int row) {
        Object value = values[row];
        if (value == null) {
            throw new IllegalStateException("Row " + row + " is null");
        }
        return value;
    }

    @Override
    long arrayBytes() {
        return 8L * values.length + valueBytes;
    }
}
