package dev.hedgerow.columns.chunk;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The values of one property for up to {@link #ROWS} consecutive rows. Values are in the form of
 * storage: Long, Double, String, or an object that needs no conversion.
 */
public abstract sealed class Chunk
        permits LongChunk, IntChunk, DoubleChunk, CodeChunk, TextChunk, ObjectChunk {
    public static final int SHIFT = 10;

    /** Rows of a full chunk. */
    public static final int ROWS = 1 << SHIFT;

    public static final int MASK = ROWS - 1;

    /** Bytes of an object with an array, without its elements. */
    static final int HEADER = 48;

    /** Versions of a text chunk can share its array, which is therefore a part of its own. */
    public static final Footprint<Chunk> FOOTPRINT =
            new Footprint<>() {
                @Override
                public long bytes(Chunk chunk) {
                    return chunk.bytes()
                            - (chunk instanceof TextChunk texts ? texts.utf8().length : 0);
                }

                @Override
                public void children(Chunk chunk, Visitor visitor) {
                    if (chunk instanceof TextChunk texts) {
                        visitor.visit(texts.utf8(), utf8 -> utf8.length);
                    }
                }
            };

    private static final int NUMBER_BYTES = 10;

    private final long @Nullable [] nulls;
    private @Nullable Zone zone;

    /**
     * The rows with the least and the greatest value (Moerkotte, "Small Materialized Aggregates",
     * VLDB 1998); both are -1 if all values are null.
     */
    public record Zone(int least, int greatest) {}

    /**
     * @param nulls a bit for each row without a value; null when all rows have one
     */
    Chunk(long @Nullable [] nulls) {
        this.nulls = nulls;
    }

    public abstract int rows();

    public final ChunkBuilder.Form form() {
        return switch (this) {
            case LongChunk _, IntChunk _ -> ChunkBuilder.Form.NUMBER;
            case DoubleChunk _ -> ChunkBuilder.Form.REAL;
            case CodeChunk _, TextChunk _ -> ChunkBuilder.Form.TEXT;
            case ObjectChunk objects ->
                    objects.isText() ? ChunkBuilder.Form.TEXT : ChunkBuilder.Form.OBJECT;
        };
    }

    /** Whether a row has a value. It can be after the last one. */
    public final boolean has(int row) {
        return row < rows() && !isNull(row);
    }

    long @Nullable [] nulls() {
        return nulls;
    }

    public final boolean hasNulls() {
        return nulls != null;
    }

    public final boolean isNull(int row) {
        return nulls != null && (nulls[row >>> 6] >>> row & 1) != 0;
    }

    /** The value of a row, or null. */
    public final @Nullable Object get(int row) {
        return isNull(row) ? null : value(row);
    }

    abstract Object value(int row);

    /** A changed copy; null if a new value needs another encoding. */
    abstract @Nullable Chunk with(ChunkPatch changes);

    final int rowsWith(ChunkPatch changes) {
        return Math.max(rows(), changes.place(changes.size() - 1) + 1);
    }

    /** The null bitmap after the changes. New rows that the patch skips have no value. */
    final long @Nullable [] nullsWith(ChunkPatch changes) {
        int rows = rowsWith(changes);
        int words = Math.ceilDiv(rows, Long.SIZE);
        long[] next = nulls == null ? new long[words] : Arrays.copyOf(nulls, words);
        for (int row = rows(); row < rows; row++) {
            next[row >>> 6] |= 1L << row;
        }
        for (int i = 0; i < changes.size(); i++) {
            int row = changes.place(i);
            if (changes.value(i) == null) {
                next[row >>> 6] |= 1L << row;
            } else {
                next[row >>> 6] &= ~(1L << row);
            }
        }
        for (long word : next) {
            if (word != 0) {
                return next;
            }
        }
        return null;
    }

    /** Whether another version of the chunk has an equal value in a row, or none either. */
    public boolean hasValueOf(Chunk other, int row) {
        return has(row) ? other.has(row) && value(row).equals(other.value(row)) : !other.has(row);
    }

    /** The zone map of the chunk, if a scan has computed it. */
    public final @Nullable Zone zone() {
        return zone;
    }

    /** Keeps the zone map. Threads may race, because they compute the same. */
    public final void keep(Zone computed) {
        zone = computed;
    }

    /** Approximate bytes in memory, without shared dictionaries. */
    public final long bytes() {
        return HEADER + arrayBytes() + (nulls == null ? 0 : 16 + 8L * nulls.length);
    }

    /** The approximate bytes of the value of a row that is not null. It reads no file. */
    public long bytes(int row) {
        return NUMBER_BYTES;
    }

    abstract long arrayBytes();

    /** Approximate bytes that its values in files would need in memory. */
    long overflowBytes() {
        return 0;
    }
}
