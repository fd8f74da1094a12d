package dev.hedgerow.kernel;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Exclusive lock on a folder. One process at a time holds it; the operating system releases it when
 * the process ends, however it ends.
 *
 * <p>The owner of a folder takes the lock before it reads, changes or deletes anything in it.
 */
public final class FolderLock implements AutoCloseable {
    /** Exit code of a managed server whose directory is locked: EX_TEMPFAIL of sysexits.h. */
    public static final int EXIT_LOCKED = 75;

    private static final String FILE = "lock";

    /**
     * The folders that this process has locked. It must not open their files again: closing any
     * descriptor of a file releases all POSIX locks of the process on it.
     */
    private static final Set<Path> HELD = ConcurrentHashMap.newKeySet();

    private final Path folder;
    private final FileChannel channel;
    private final AtomicBoolean isClosed = new AtomicBoolean();

    private FolderLock(Path folder, FileChannel channel) {
        this.folder = folder;
        this.channel = channel;
    }

    /**
     * Locks a folder. Creates the folder if it does not exist.
     *
     * @throws HedgerowException LOCKED if another process, or another part of this one, holds the
     *     lock; INPUT_OUTPUT if the folder cannot be used
     */
    public static FolderLock take(Path folder) {
        return take(folder, FILE);
    }

    /** The same with another name of the file. A folder always has the same one. */
    public static FolderLock take(Path folder, String file) {
        try {
            Files.createDirectories(folder);
            Path real = folder.toRealPath();
            if (!HELD.add(real)) {
                throw inUse(folder);
            }
            try {
                return new FolderLock(real, locked(folder, file));
            } catch (IOException | RuntimeException e) {
                HELD.remove(real);
                throw e;
            }
        } catch (IOException e) {
            throw HedgerowException.causedBy(
                    e,
                    Failure.INPUT_OUTPUT,
                    "The directory %s cannot be locked: %s".formatted(folder, e.getMessage()));
        }
    }

    private static FileChannel locked(Path folder, String file) throws IOException {
        var channel =
                FileChannel.open(
                        folder.resolve(file), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        if (tryLock(channel) == null) {
            channel.close();
            throw inUse(folder);
        }
        return channel;
    }

    private static HedgerowException inUse(Path folder) {
        return HedgerowException.of(
                Failure.LOCKED,
                "The data in %s is in use by another server or program; stop that one first"
                        .formatted(folder));
    }

    private static @Nullable FileLock tryLock(FileChannel channel) throws IOException {
        try {
            return channel.tryLock();
        } catch (OverlappingFileLockException _) {
            return null;
        }
    }

    /** Releases the lock. */
    @Override
    public void close() {
        if (isClosed.getAndSet(true)) {
            return;
        }
        try {
            channel.close();
        } catch (IOException e) {
            throw HedgerowException.causedBy(
                    e, Failure.INPUT_OUTPUT, "Cannot release the lock on the directory " + folder);
        } finally {
            HELD.remove(folder);
        }
    }
}
