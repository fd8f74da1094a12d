package dev.hedgerow.columns.chunk;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.hedgerow.kernel.DiskBudget;
import dev.hedgerow.kernel.DiskClaim;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.InlineThread;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * A file with chunks, which are appended and never changed. It ends with a directory, which says
 * where they are, and a trailer: {@code [8 B its position][4 B its checksum][8 B loaded bytes][8 B
 * MAGIC]}. Each of these blocks begins with {@code [4 B length][4 B checksum]}, so the file can be
 * verified without its directory.
 *
 * <p>Versions that use the file can still read it after it was deleted, until it is {@linkplain
 * #discard discarded}. A new file for which the disk has no room is discarded at once, but counts
 * its further bytes, so that the failure at its end has its size. Thread-safe.
 */
public final class ChunkFile {
    private static final long MAGIC = 0x68656467_636f6c33L;
    private static final int TRAILER = Integer.BYTES + 3 * Long.BYTES;
    private static final int FRAME = 2 * Integer.BYTES;
    private static final int BUFFER = 1 << 20;

    private final Path path;
    private final ChunkCache cache;

    /** Open until no version refers to this object. */
    private final FileChannel channel;

    private final ReentrantLock lock = new ReentrantLock();

    @GuardedBy("lock")
    private ByteBuffer buffer = ByteBuffer.allocate(0);

    private volatile long written;
    private volatile boolean damaged;
    private volatile boolean isDiscarded;

    /** Why a new file only counts its bytes. */
    private volatile @Nullable IOException refusal;

    private final AtomicLong loadedBytes = new AtomicLong();

    /** The end of the last directory, or 0. */
    private volatile long complete;

    /** The bytes that an earlier process has written, until they are verified. */
    private volatile long unverified;

    private ChunkFile(Path path, ChunkCache cache, FileChannel channel, long size) {
        this.path = path;
        this.cache = cache;
        this.channel = channel;
        this.written = size;
        this.complete = size;
        this.unverified = size;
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

    /** Opens a file of an earlier process. No other object may append to it. */
    public static ChunkFile open(Path path, ChunkCache cache) {
        try {
            FileChannel channel =
                    FileChannel.open(path, StandardOpenOption.READ, StandardOpenOption.WRITE);
            return new ChunkFile(path, cache, channel, channel.size());
        } catch (IOException e) {
            throw failed(e, path);
        }
    }

    private static HedgerowException failed(IOException cause, Path path) {
        return HedgerowException.ofFile(
                cause, "Cannot access the snapshot file %s".formatted(path));
    }

    private HedgerowException noRoom(IOException cause, String about) {
        return HedgerowException.causedBy(
                cause,
                Failure.DISK_FULL,
                "The graph does not fit into memory, and its snapshot file needs %s %,d MiB of disk besides the store's %d MiB. Free disk space, or raise the setting 'graph-cache-memory'."
                        .formatted(about, Math.ceilDiv(written, 1 << 20), DiskBudget.FLOOR >> 20));
    }

    /** Frees the file's space, which deleting does not do while it is open. Its readers fail. */
    public void discard() {
        lock.lock();
        try {
            isDiscarded = true;
            damaged = true;
            if (channel.isOpen()) {
                use(false, () -> channel.truncate(0));
            }
        } finally {
            lock.unlock();
        }
    }

    private HedgerowException damaged() {
        damaged = true;
        IOException refused = refusal;
        if (refused != null) {
            return noRoom(refused, "at least");
        }
        if (isDiscarded) {
            return HedgerowException.of(
                    Failure.UNAVAILABLE,
                    "The snapshot file %s was deleted, because the store needs the disk space. No data is lost. Try again: the graph is read from the store."
                            .formatted(path));
        }
        return HedgerowException.of(
                Failure.UNAVAILABLE,
                "The snapshot file %s is damaged. No data is lost. Try again: the graph is read from the store."
                        .formatted(path));
    }

    private HedgerowException damaged(IOException cause) {
        HedgerowException failure = damaged();
        failure.addSuppressed(cause);
        return failure;
    }

    /** Whether some bytes could not be read as they were written, so that the file is of no use. */
    public boolean isDamaged() {
        return damaged;
    }

    /** Whether a directory was written, or the file was opened. */
    public boolean isComplete() {
        return complete > 0;
    }

    /**
     * Compares all bytes of an earlier process with their checksums, once. A query would otherwise
     * meet the damage when it has already sent rows.
     *
     * @throws HedgerowException UNAVAILABLE if the file is damaged
     */
    public void verify() {
        ByteBuffer window = ByteBuffer.allocate(BUFFER).limit(0);
        for (long at = 0, end = unverified; at < end; ) {
            ByteBuffer frame = window(window, at, FRAME, end);
            int length = frame.getInt();
            int checksum = frame.getInt();
            var sum = new CRC32C();
            at += FRAME;
            for (int left = length, part; left > 0; left -= part, at += part) {
                part = Math.min(left, BUFFER);
                sum.update(window(window, at, part, end));
            }
            if (length < 0 || (int) sum.getValue() != checksum) {
                throw damaged();
            }
        }
        unverified = 0;
    }

    /** The next bytes of a sequential read. The window has those that were read ahead. */
    private ByteBuffer window(ByteBuffer window, long at, int length, long end) {
        if (at + length > end) {
            throw damaged();
        }
        if (window.remaining() < length) {
            fill(window.clear().limit((int) Math.min(BUFFER, end - at)), at);
        }
        ByteBuffer bytes = window.slice(window.position(), length);
        window.position(window.position() + length);
        return bytes;
    }

    public Path path() {
        return path;
    }

    ChunkCache cache() {
        return cache;
    }

    /** Approximate bytes that all chunks would need in memory, also those that no version uses. */
    public long loadedBytes() {
        return loadedBytes.get();
    }

    /**
     * Appends bytes, and returns their position.
     *
     * @param loaded their size in memory
     */
    long append(ByteBuffer bytes, int checksum, long loaded) {
        loadedBytes.addAndGet(loaded);
        lock.lock();
        try {
            long position = written + buffer.position() + FRAME;
            if (FRAME + bytes.remaining() > buffer.remaining()) {
                flush();
                if (buffer.capacity() == 0) {
                    buffer = ByteBuffer.allocate(BUFFER);
                }
            }
            if (FRAME + bytes.remaining() > buffer.remaining()) {
                write(
                        framed(ByteBuffer.allocate(FRAME + bytes.remaining()), bytes, checksum)
                                .flip());
            } else {
                var _ = framed(buffer, bytes, checksum);
            }
            return position;
        } finally {
            lock.unlock();
        }
    }

    private static ByteBuffer framed(ByteBuffer into, ByteBuffer bytes, int checksum) {
        return into.putInt(bytes.remaining()).putInt(checksum).put(bytes);
    }

    @SuppressWarnings("NonAtomicVolatileUpdate") // written under the lock, and read without it
    @GuardedBy("lock")
    private void write(ByteBuffer bytes) {
        try (var claim = DiskClaim.shared(path)) {
            if (!isDiscarded) {
                claim.add(bytes.remaining());
                transfer(bytes);
                return;
            }
        } catch (IOException e) {
            if (isComplete()) {
                throw failed(e, path);
            }
            refusal = e;
            discard();
        }
        if (refusal == null) {
            throw damaged();
        }
        written += bytes.remaining();
    }

    @GuardedBy("lock")
    private void transfer(ByteBuffer bytes) {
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

    @GuardedBy("lock")
    private void flush() {
        // after a full disk, the buffer is written again
        write(buffer.duplicate().flip());
        buffer.clear();
    }

    /**
     * Reads bytes that were appended.
     *
     * @throws HedgerowException UNAVAILABLE if they changed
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
        fill(bytes, position);
        return bytes;
    }

    private void fill(ByteBuffer bytes, long position) {
        use(
                true,
                () -> {
                    while (bytes.hasRemaining()) {
                        if (channel.read(bytes, position + bytes.position()) < 0) {
                            throw damaged();
                        }
                    }
                });
        bytes.flip();
    }

    private interface Transfer {
        void run() throws IOException;
    }

    /**
     * An interrupt closes the channel for all threads. One that is pending is put off; after one
     * that comes meanwhile, as after a bad sector, the version is read again.
     */
    private void use(boolean isRead, Transfer transfer) {
        InlineThread.offload();
        boolean wasInterrupted = Thread.interrupted();
        try {
            transfer.run();
        } catch (IOException e) {
            // a full disk leaves the file readable
            if (!channel.isOpen()) {
                damaged = true;
            }
            throw isRead ? damaged(e) : failed(e, path);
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
            int checksum = checksum(ByteBuffer.wrap(directory));
            long position = append(ByteBuffer.wrap(directory), checksum, directory.length);
            trailer.putLong(position).putInt(checksum).putLong(loadedBytes()).putLong(MAGIC).flip();
            var _ = append(trailer, checksum(trailer), 0);
            flush();
            buffer = ByteBuffer.allocate(0);
            IOException refused = refusal;
            if (refused != null) {
                throw noRoom(refused, "about");
            }
            use(false, () -> channel.force(true));
            complete = written;
        } finally {
            lock.unlock();
        }
    }

    /**
     * The last directory.
     *
     * @throws HedgerowException UNAVAILABLE when the file does not end with one
     */
    public ByteBuffer readDirectory() {
        long end = complete;
        if (end < TRAILER) {
            throw damaged();
        }
        ByteBuffer trailer = read(end - TRAILER, TRAILER);
        long position = trailer.getLong();
        int checksum = trailer.getInt();
        long loaded = trailer.getLong();
        long length = end - TRAILER - FRAME - position;
        if (trailer.getLong() != MAGIC || position < 0 || length < 0 || length > 1 << 30) {
            throw damaged();
        }
        loadedBytes.accumulateAndGet(loaded, Math::max);
        return read(position, (int) length, checksum);
    }

    /** Whether a file ends with a trailer, unlike one whose process ended while it wrote. */
    public static boolean isFinished(Path path) throws IOException {
        try (FileChannel channel = FileChannel.open(path)) {
            ByteBuffer last = ByteBuffer.allocate(Long.BYTES);
            return channel.size() >= TRAILER
                    && channel.read(last, channel.size() - Long.BYTES) == Long.BYTES
                    && last.getLong(0) == MAGIC;
        }
    }
}
