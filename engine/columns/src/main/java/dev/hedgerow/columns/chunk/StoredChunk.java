package dev.hedgerow.columns.chunk;

import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** A chunk in a file. It is also in memory while it is in use. */
final class StoredChunk<T> {
    /** Approximate memory without the chunk. */
    static final int BYTES = 72;

    private final ChunkFile file;
    private final ChunkFormat<T> format;
    private final long position;
    private final int length;
    private final int checksum;
    private final AtomicReference<@Nullable T> loaded = new AtomicReference<>();

    /** Whether it was used since the cache looked for chunks to drop. */
    private volatile boolean recent;

    /**
     * A chunk of an existing file.
     *
     * @param position of its first byte
     * @param length in bytes
     */
    StoredChunk(ChunkFile file, ChunkFormat<T> format, long position, int length, int checksum) {
        this.file = file;
        this.format = format;
        this.position = position;
        this.length = length;
        this.checksum = checksum;
    }

    /** Appends a chunk to a file. */
    static <T> StoredChunk<T> append(T chunk, ChunkFormat<T> format, ChunkFile file) {
        ByteBuffer bytes = format.write(chunk);
        int checksum = ChunkFile.checksum(bytes);
        int length = bytes.remaining();
        return new StoredChunk<>(file, format, file.append(bytes), length, checksum);
    }

    T get() {
        T chunk = loaded.get();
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
        if (loaded.compareAndSet(null, chunk)) {
            file.cache().add(this, format.bytes(chunk));
        }
        return chunk;
    }

    /** Reads the chunk without keeping it. */
    T read() {
        return format.read(file.read(position, length, checksum));
    }

    /** Drops the chunk from memory, unless it was used since the last call. */
    boolean drop() {
        if (recent) {
            recent = false;
            return false;
        }
        loaded.set(null);
        return true;
    }

    boolean isIn(ChunkFile other) {
        return file == other;
    }

    /** Appends where the chunk is, in {@link #PLACE} bytes. */
    void writePlace(ByteBuffer into) {
        into.putLong(position).putInt(length).putInt(checksum);
    }

    static final int PLACE = Long.BYTES + 2 * Integer.BYTES;

    static <T> StoredChunk<T> readPlace(ByteBuffer from, ChunkFormat<T> format, ChunkFile file) {
        return new StoredChunk<>(file, format, from.getLong(), from.getInt(), from.getInt());
    }
}
