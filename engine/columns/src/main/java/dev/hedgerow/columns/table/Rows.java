package dev.hedgerow.columns.table;

import dev.hedgerow.columns.chunk.Chunk;
import dev.hedgerow.columns.chunk.Paged;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Bitmap of the existing rows of a type. Rows are numbered from 0, and a deleted row keeps its
 * number. Immutable.
 *
 * @param size rows, with the deleted ones
 * @param deleted how many were deleted
 * @param bits a bit for each deleted row; null in chunks without one
 */
public record Rows(int size, int deleted, Paged<long[]> bits) {
    /** Rows of which none was deleted. */
    public static Rows of(int size) {
        return new Rows(size, 0, Paged.empty());
    }

    /** The size, the number of deleted rows, and the words of each chunk. */
    ByteBuffer write() {
        int words = Chunk.ROWS / 64;
        ByteBuffer out = ByteBuffer.allocate(8 + bits.size() * (1 + Long.BYTES * words));
        out.putInt(size).putInt(deleted);
        for (int i = 0; i < bits.size(); i++) {
            long[] chunk = bits.get(i);
            out.put((byte) (chunk == null ? 0 : 1));
            for (int word = 0; chunk != null && word < words; word++) {
                out.putLong(chunk[word]);
            }
        }
        return out.flip();
    }

    /** The rows with the result of {@link #write}. */
    static Rows read(ByteBuffer in) {
        int size = in.getInt();
        int deleted = in.getInt();
        Paged.Editor<long[]> bits = Paged.<long[]>empty().edit();
        while (in.hasRemaining()) {
            long[] chunk = in.get() == 0 ? null : new long[Chunk.ROWS / 64];
            for (int word = 0; chunk != null && word < chunk.length; word++) {
                chunk[word] = in.getLong();
            }
            bits.set(bits.size(), chunk);
        }
        return new Rows(size, deleted, bits.build());
    }

    /** How many rows exist. */
    public int count() {
        return size - deleted;
    }

    /** Whether a row was not deleted. */
    public boolean exists(int row) {
        if (deleted == 0) {
            return true;
        }
        int chunk = row >>> Chunk.SHIFT;
        long[] chunkBits = chunk < bits.size() ? bits.get(chunk) : null;
        return chunkBits == null || (chunkBits[(row & Chunk.MASK) >>> 6] >>> row & 1) == 0;
    }

    /** The rows after an addition. */
    Rows plus(int added) {
        return new Rows(size + added, deleted, bits);
    }

    /** The rows without one of them. */
    Rows without(int row) {
        Paged.Editor<long[]> edited = bits.edit();
        int chunk = row >>> Chunk.SHIFT;
        while (edited.size() <= chunk) {
            edited.set(edited.size(), null);
        }
        long @Nullable [] old = edited.get(chunk);
        long[] changed = old == null ? new long[Chunk.ROWS / 64] : old.clone();
        changed[(row & Chunk.MASK) >>> 6] |= 1L << row;
        edited.set(chunk, changed);
        return new Rows(size, deleted + 1, edited.build());
    }

    /**
     * Writes the numbers of existing rows.
     *
     * @param base added to each number
     * @param at the first index to write; there is room for all rows from {@code from} to before
     *     {@code to}
     * @return the index after the last number
     */
    public int scan(int from, int to, long base, long[] into, int at) {
        if (deleted == 0) {
            for (int row = from; row < to; row++) {
                into[at + row - from] = base | row;
            }
            return at + to - from;
        }
        int next = at;
        for (int row = from; row < to; row++) {
            into[next] = base | row;
            next += exists(row) ? 1 : 0;
        }
        return next;
    }
}
