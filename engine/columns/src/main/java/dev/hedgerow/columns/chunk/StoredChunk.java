package dev.hedgerow.columns.chunk;

import java.nio.ByteBuffer;

/** A chunk in a file. */
final class StoredChunk<T> extends CachedChunk<T> {
    /** Approximate memory without the chunk. */
    static final int BYTES = 80;

    /** Bytes of {@link #writePlace}. */
    static final int PLACE = 3 * Long.BYTES + 2 * Integer.BYTES;

    private final ChunkFile file;
    private final ChunkFormat<T> format;
    private final long position;
    private final int length;
    private final int checksum;
    private final long bytes;
    private final long overflowBytes;

    private StoredChunk(
            ChunkFile file,
            ChunkFormat<T> format,
            long position,
            int length,
            int checksum,
            long bytes,
            long overflowBytes) {
        this.file = file;
        this.format = format;
        this.position = position;
        this.length = length;
        this.checksum = checksum;
        this.bytes = bytes;
        this.overflowBytes = overflowBytes;
    }

    /** Appends a chunk to a file, after its long values. */
    static <T> StoredChunk<T> append(T whole, ChunkFormat<T> format, ChunkFile file) {
        T chunk = format.withOverflow(whole, file);
        ByteBuffer bytes = format.write(chunk);
        int checksum = ChunkFile.checksum(bytes);
        int length = bytes.remaining();
        long loaded = format.bytes(chunk);
        return new StoredChunk<>(
                file,
                format,
                file.append(bytes, checksum, loaded),
                length,
                checksum,
                loaded,
                format.overflowBytes(chunk));
    }

    @Override
    ChunkFile file() {
        return file;
    }

    @Override
    ChunkFormat<T> format() {
        return format;
    }

    @Override
    T read() {
        return format.read(file.read(position, length, checksum), file);
    }

    @Override
    long residentBytes() {
        return BYTES;
    }

    @Override
    long storedBytes() {
        return bytes + overflowBytes;
    }

    /** Approximate bytes of the chunk in memory, without its overflow values. */
    long bytes() {
        return bytes;
    }

    @SuppressWarnings("ReferenceEquality")
    boolean isIn(ChunkFile other) {
        return file == other;
    }

    boolean hasPlaceOf(StoredChunk<?> other) {
        return other.isIn(file) && other.position == position;
    }

    /** Appends where the chunk is, and how large. */
    void writePlace(ByteBuffer into) {
        into.putLong(position)
                .putInt(length)
                .putInt(checksum)
                .putLong(bytes)
                .putLong(overflowBytes);
    }

    static <T> StoredChunk<T> readPlace(ByteBuffer from, ChunkFormat<T> format, ChunkFile file) {
        return new StoredChunk<>(
                file,
                format,
                from.getLong(),
                from.getInt(),
                from.getInt(),
                from.getLong(),
                from.getLong());
    }
}
