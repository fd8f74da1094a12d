package dev.hedgerow.columns.chunk;

import java.lang.ref.SoftReference;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * A chunk that can be read from a file again, and is in memory only while it is in use. The {@link
 * ChunkCache} bounds these chunks. Their references are soft as well, so that they yield when
 * queries, loads and responses all need their full share of the heap at once.
 */
abstract sealed class CachedChunk<T> permits StoredChunk, PatchedChunk {
    /** Null unless the cache lists the chunk. */
    private final AtomicReference<@Nullable SoftReference<T>> loaded = new AtomicReference<>();

    /** Whether it was used since the cache looked for chunks to drop. */
    private volatile boolean recent;

    abstract ChunkFile file();

    abstract ChunkFormat<T> format();

    /** Reads the chunk without keeping it. */
    abstract T read();

    /** Approximate bytes that always stay in memory. */
    abstract long residentBytes();

    /** Approximate bytes that the chunk and its overflow values would need in memory. */
    abstract long storedBytes();

    final T get() {
        SoftReference<T> reference = loaded.get();
        T chunk = reference == null ? null : reference.get();
        if (chunk == null) {
            return load();
        }
        if (!recent) {
            recent = true;
        }
        return chunk;
    }

    private T load() {
        T chunk = read();
        if (loaded.getAndSet(new SoftReference<>(chunk)) == null) {
            file().cache().add(this, format().bytes(chunk));
        }
        return chunk;
    }

    /** Drops the chunk from memory, unless it was used since the last call. */
    final boolean drop() {
        if (recent) {
            recent = false;
            return false;
        }
        loaded.set(null);
        return true;
    }
}
