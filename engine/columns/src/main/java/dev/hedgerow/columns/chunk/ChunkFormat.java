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
    T read(ByteBuffer bytes);

    /** Approximate bytes of a chunk in memory. */
    long bytes(T chunk);

    /** Integers of 32 bits. */
    ChunkFormat<int[]> INTEGERS =
            new ChunkFormat<>() {
                @Override
                public ByteBuffer write(int[] chunk) {
                    ByteBuffer bytes = ByteBuffer.allocate(Integer.BYTES * chunk.length);
                    bytes.asIntBuffer().put(chunk);
                    return bytes;
                }

                @Override
                public int[] read(ByteBuffer bytes) {
                    var chunk = new int[bytes.remaining() / Integer.BYTES];
                    bytes.asIntBuffer().get(chunk);
                    return chunk;
                }

                @Override
                public long bytes(int[] chunk) {
                    return 16 + (long) Integer.BYTES * chunk.length;
                }
            };
}
