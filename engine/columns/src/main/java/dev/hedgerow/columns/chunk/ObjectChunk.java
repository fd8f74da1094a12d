package dev.hedgerow.columns.chunk;

import dev.hedgerow.kernel.HeapSize;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Column chunk for values without a compact form, such as long texts, decimals, lists and
 * embeddings. The versions of a chunk share its values instead of copying them.
 */
public final class ObjectChunk extends Chunk {
    /** Values, or the {@link OverflowValue} of one that is in a file. */
    private final @Nullable Object[] values;

    private final long valueBytes;
    private final long overflowBytes;
    private final boolean isText;

    private ObjectChunk(
            @Nullable Object[] values,
            long @Nullable [] nulls,
            long valueBytes,
            long overflowBytes,
            boolean isText) {
        super(nulls);
        this.values = values;
        this.valueBytes = valueBytes;
        this.overflowBytes = overflowBytes;
        this.isText = isText;
    }

    /**
     * @param isText whether all values are known to be strings
     */
    static ObjectChunk of(@Nullable Object[] values, boolean isText) {
        long bytes = 0;
        long overflow = 0;
        for (Object value : values) {
            bytes += resident(value);
            overflow += overflow(value);
        }
        return new ObjectChunk(values, nulls(values), bytes, overflow, isText);
    }

    private static long @Nullable [] nulls(@Nullable Object[] values) {
        long[] nulls = null;
        for (int row = 0; row < values.length; row++) {
            if (values[row] == null) {
                nulls = nulls == null ? new long[(values.length + 63) / 64] : nulls;
                nulls[row >>> 6] |= 1L << row;
            }
        }
        return nulls;
    }

    /** A changed copy, which does not look at the other values. */
    @Override
    ObjectChunk with(ChunkPatch changes) {
        @Nullable Object[] next = Arrays.copyOf(values, rowsWith(changes));
        long bytes = valueBytes;
        long overflow = overflowBytes;
        boolean staysText = isText;
        for (int i = 0; i < changes.size(); i++) {
            int row = changes.place(i);
            Object value = changes.value(i);
            bytes += resident(value) - resident(next[row]);
            overflow -= overflow(next[row]);
            staysText &= value == null || value instanceof String;
            next[row] = value;
        }
        return new ObjectChunk(next, nullsWith(changes), bytes, overflow, staysText);
    }

    /** The bytes of an entry in memory. Overflow values share the reference to their page. */
    static long resident(@Nullable Object entry) {
        return entry instanceof OverflowValue stored
                ? OverflowValue.BYTES + (stored.index() == 0 ? StoredChunk.BYTES : 0)
                : HeapSize.of(entry);
    }

    private static long overflow(@Nullable Object entry) {
        return entry instanceof OverflowValue stored ? stored.bytes() : 0;
    }

    /** A copy of the values, in which those in files are not read. */
    @Nullable Object[] entries() {
        return values.clone();
    }

    boolean isText() {
        return isText;
    }

    @Override
    public int rows() {
        return values.length;
    }

    @Override
    Object value(int row) {
        Object value = Objects.requireNonNull(values[row]);
        return value instanceof OverflowValue stored ? stored.get() : value;
    }

    @Override
    public boolean hasValueOf(Chunk other, int row) {
        return (other instanceof ObjectChunk objects
                        && has(row)
                        && other.has(row)
                        && values[row] instanceof OverflowValue own
                        && objects.values[row] instanceof OverflowValue stored
                        && own.hasPlaceOf(stored))
                || super.hasValueOf(other, row);
    }

    @Override
    public long bytes(int row) {
        return values[row] instanceof OverflowValue stored
                ? stored.bytes()
                : HeapSize.of(values[row]);
    }

    @Override
    long arrayBytes() {
        return 8L * values.length + valueBytes;
    }

    @Override
    long overflowBytes() {
        return overflowBytes;
    }
}
