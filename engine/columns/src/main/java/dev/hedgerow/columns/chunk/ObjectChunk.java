package dev.hedgerow.columns.chunk;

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
