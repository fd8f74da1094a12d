package dev.hedgerow.columns.chunk;

import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.zip.CRC32C;

/**
 * A file with chunks, which are appended and never changed. It ends with a directory, which says
 * where they are: {@code [directory][8 B its position][4 B its checksum][8 B MAGIC]}.
 *
 * <p>Versions that use the file can still read it after it was deleted. Thread-safe.
 */
public final class ChunkFile {
    private static final long MAGIC = 0x68656467_636f6c31L;
    private static final int TRAILER = Long.BYTES + Integer.BYTES + Long.BYTES;
    private static final int BUFFER = 1 << 20;

    private final Path path;
    private final ChunkCache cache;
    private final boolean isOwn;

    /** Open until no version refers to this object. */
    private final FileChannel channel;

    private final ReentrantLock lock = new ReentrantLock();
    private ByteBuffer buffer = ByteBuffer.allocate(0);
    private volatile long written;
    private volatile boolean damaged;

    /** The size with the first directory, or 0. */
    private volatile long complete;

    private ChunkFile(Path path, ChunkCache cache, FileChannel channel, long size) {
        this.path = path;
        this.cache = cache;
        this.channel = channel;
        this.written = size;
        this.complete = size;
        this.isOwn = size == 0;
    }

    /**
     * Creates an empty file; empty if the path is taken.
     *
     * @throws HedgerowException DISK_FULL, INPUT_OUTPUT
     */
    public static Optional<ChunkFile> create(Path path, ChunkCache cache) {
        try {
            FileChannel channel =
                    FileChannel.open(
                            path,
                            StandardOpenOption.CREATE_NEW,
                            StandardOpenOption.READ,
                            StandardOpenOption.WRITE);
            return Optional.of(new ChunkFile(path, cache, channel, 0));
        } catch (FileAlreadyExistsException _) {
            return Optional.empty();
        } catch (IOException e) {
            throw failed(e, path);
        }
    }

    /** Opens a file that has a directory, for reading: its creator can still append. */
    public static ChunkFile open(Path path, ChunkCache cache) {
        try {
            FileChannel channel = FileChannel.open(path, StandardOpenOption.READ);
            return new ChunkFile(path, cache, channel, channel.size());
        } catch (IOException e) {
            throw failed(e, path);
        }
    }

    private static HedgerowException failed(IOException cause, Path path) {
        return HedgerowException.ofFile(
                cause, "The file %s with a graph could not be used".formatted(path));
    }

    private HedgerowException damaged() {
        damaged = true;
        return HedgerowException.of(
                Failure.CORRUPT,
                "The file %s with a graph is damaged. Try again: the graph is read again."
                        .formatted(path));
    }

    /** Whether some bytes could not be read as they were written, so that the file is of no use. */
    public boolean isDamaged() {
        return damaged;
    }

    /**
     * Not if it was opened, or if most chunks are probably obsolete because others replaced them.
     */
    public boolean takesMoreChunks() {
        return isOwn && (complete == 0 || size() <= 3 * complete);
    }

    public Path path() {
        return path;
    }

    ChunkCache cache() {
        return cache;
    }

    /** Bytes in the file, with those that are not written yet. */
    public long size() {
        lock.lock();
        try {
            return written + buffer.position();
        } finally {
            lock.unlock();
        }
    }

    /** Appends bytes, and returns their position. */
    long append(ByteBuffer bytes) {
        lock.lock();
        try {
            long position = written + buffer.position();
            if (bytes.remaining() > buffer.remaining()) {
                flush();
                if (buffer.capacity() == 0) {
                    buffer = ByteBuffer.allocate(BUFFER);
                }
            }
            if (bytes.remaining() > buffer.remaining()) {
                write(bytes);
            } else {
                buffer.put(bytes);
            }
            return position;
        } finally {
            lock.unlock();
        }
    }

    private void write(ByteBuffer bytes) {
        use(
                false,
                () -> {
                    long position = written;
                    while (bytes.hasRemaining()) {
                        position += channel.write(bytes, position);
                    }
                    written = position;
                });
    }

    private void flush() {
        write(buffer.flip());
        buffer.clear();
    }

    /**
     * Reads bytes that were appended.
     *
     * @throws HedgerowException CORRUPT if they changed
     */
    ByteBuffer read(long position, int length, int checksum) {
        if (position + length > written) {
            lock.lock();
            try {
                flush();
            } finally {
                lock.unlock();
            }
        }
        ByteBuffer bytes = read(position, length);
        if (checksum(bytes) != checksum) {
            throw damaged();
        }
        return bytes;
    }

    private ByteBuffer read(long position, int length) {
        ByteBuffer bytes = ByteBuffer.allocate(length);
        use(
                true,
                () -> {
                    while (bytes.hasRemaining()) {
                        if (channel.read(bytes, position + bytes.position()) < 0) {
                            throw damaged();
                        }
                    }
                });
        return bytes.flip();
    }

    private interface Transfer {
        void run() throws IOException;
    }

    /**
     * An interrupt closes the channel for all threads. One that is pending is put off; after one
     * that comes meanwhile, as after a bad sector, the version is read again.
     */
    private void use(boolean isRead, Transfer transfer) {
        boolean wasInterrupted = Thread.interrupted();
        try {
            transfer.run();
        } catch (IOException e) {
            // a full disk leaves the file readable
            if (isRead || !channel.isOpen()) {
                damaged = true;
            }
            throw failed(e, path);
        } finally {
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    static int checksum(ByteBuffer bytes) {
        var sum = new CRC32C();
        sum.update(bytes.duplicate());
        return (int) sum.getValue();
    }

    /**
     * Ends the file with a directory, and syncs it. More chunks and another directory can follow.
     */
    public void writeDirectory(byte[] directory) {
        lock.lock();
        try {
            ByteBuffer trailer = ByteBuffer.allocate(TRAILER);
            long position = append(ByteBuffer.wrap(directory));
            trailer.putLong(position).putInt(checksum(ByteBuffer.wrap(directory))).putLong(MAGIC);
            append(trailer.flip());
            flush();
            buffer = ByteBuffer.allocate(0);
            use(false, () -> channel.force(true));
            complete = complete == 0 ? written : complete;
        } finally {
            lock.unlock();
        }
    }

    /**
     * The last directory.
     *
     * @throws HedgerowException CORRUPT when the file does not end with one
     */
    public ByteBuffer readDirectory() {
        if (written < TRAILER) {
            throw damaged();
        }
        ByteBuffer trailer = read(written - TRAILER, TRAILER);
        long position = trailer.getLong();
        int checksum = trailer.getInt();
        long length = written - TRAILER - position;
        if (trailer.getLong() != MAGIC || position < 0 || length < 0 || length > 1 << 30) {
            throw damaged();
        }
        return read(position, (int) length, checksum);
    }
}
