package dev.hedgerow.columns.chunk;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the finished chunks of a new version in memory, until they need too much. The later ones go
 * to a file. Used by one thread.
 */
public final class ChunkTarget {
    private final long memoryMax;
    private final Supplier<ChunkFile> create;
    private long bytes;
    private @Nullable ChunkFile file;

    /**
     * @param memoryMax bytes in memory
     * @param create creates the file, at most once
     */
    public ChunkTarget(long memoryMax, Supplier<ChunkFile> create) {
        this.memoryMax = memoryMax;
        this.create = create;
    }

    /** A target that keeps all chunks in memory. */
    public static ChunkTarget memory() {
        return new ChunkTarget(
                Long.MAX_VALUE,
                () -> {
                    throw new IllegalStateException("There is no file");
                });
    }

    /** The chunk itself, or a {@link StoredChunk}. */
    <T> Object put(T chunk, ChunkFormat<T> format) {
        if (file == null) {
            bytes += format.bytes(chunk);
            if (bytes <= memoryMax) {
                return chunk;
            }
            file = create.get();
        }
        return StoredChunk.append(chunk, format, file);
    }

    /**
     * Whether tables of this size must move to the {@link #file}, for a builder that makes its
     * chunks itself.
     */
    public boolean overflows(long tableBytes) {
        if (file == null && tableBytes > memoryMax) {
            file = create.get();
        }
        return file != null;
    }

    /** The file; null when all chunks are in memory. */
    public @Nullable ChunkFile file() {
        return file;
    }
}
