package dev.hedgerow.columns.chunk;

import java.nio.ByteBuffer;

/**
 * The form of one kind of chunk in a file.
 *
 * @param <T> an immutable chunk
 */
public interface ChunkFormat<T> {
    /** The bytes of a chunk, from position 0. */
    ByteBuffer write(T chunk);

    /** The chunk for the bytes of {@link #write}. */
    T read(ByteBuffer bytes, ChunkFile file);

    /** Approximate bytes of a chunk in memory. */
    long bytes(T chunk);

    /** The same chunk with its long values in a file, which is how it is written there. */
    default T withOverflow(T chunk, ChunkFile file) {
        return chunk;
    }

    /** The same chunk with all its values in memory. */
    default T withoutOverflow(T chunk) {
        return chunk;
    }

    /** Approximate bytes that the overflow values of a chunk would need in memory. */
    default long overflowBytes(T chunk) {
        return 0;
    }

    /** Integers of 32 bits, {@linkplain PackedIntegers packed}. */
    ChunkFormat<int[]> INTEGERS =
            new ChunkFormat<>() {
                @Override
                public ByteBuffer write(int[] chunk) {
                    ByteBuffer bytes = ByteBuffer.allocate(PackedIntegers.bytesMax(chunk.length));
                    PackedIntegers.write(chunk, bytes);
                    return bytes.flip();
                }

                @Override
                public int[] read(ByteBuffer bytes, ChunkFile file) {
                    return PackedIntegers.read(bytes);
                }

                @Override
                public long bytes(int[] chunk) {
                    return 16 + (long) Integer.BYTES * chunk.length;
                }
            };
}
