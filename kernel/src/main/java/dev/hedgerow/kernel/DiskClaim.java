package dev.hedgerow.kernel;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * What a file, or a directory of files, takes from the {@link DiskBudget}. A refusal is an {@link
 * IOException} that {@link HedgerowException#ofFile} reports as DISK_FULL, so writers handle it
 * like the operating system's. Thread-safe.
 */
public final class DiskClaim implements AutoCloseable {
    /** The budget, and with it the file system, is asked once for so many bytes. */
    static final long STEP = 256 << 10;

    private static final ScopedValue<DiskClaim> BOUND = ScopedValue.newInstance();

    private final Path path;
    private final DiskBudget budget;
    private final @Nullable String account;
    private final ReentrantLock lock = new ReentrantLock();
    private long used;
    private long granted;
    private long promised;

    private DiskClaim(Path path, @Nullable String account) {
        this.path = path;
        this.budget = DiskBudget.of(path);
        this.account = account;
    }

    /** For the files of a caller, who is charged until the claim is closed. */
    public static DiskClaim of(String account, Path path) {
        return new DiskClaim(path, account);
    }

    /** For files that serve all callers. The claim is closed as soon as they are written. */
    public static DiskClaim shared(Path path) {
        return new DiskClaim(path, null);
    }

    /** Called before bytes are written. */
    public void add(long bytes) throws IOException {
        lock.lock();
        try {
            if (used + bytes > granted) {
                long more = Math.max(STEP, used + bytes - granted);
                settle();
                Optional<String> refusal = budget.grant(account, more);
                if (refusal.isPresent()) {
                    throw new IOException(
                            "No space left for %,d MiB or more: %s"
                                    .formatted(Math.ceilDiv(used + bytes, 1 << 20), refusal.get()));
                }
                granted += more;
                promised = more;
            }
            used += bytes;
        } finally {
            lock.unlock();
        }
    }

    /** Says that all bytes which were added have been written, so the disk's figure has them. */
    public void settle() {
        lock.lock();
        try {
            budget.release(account, promised, 0);
            promised = 0;
        } finally {
            lock.unlock();
        }
    }

    /**
     * Charges what the files below the path have now, after others have written or deleted some.
     */
    public void measure() throws IOException {
        var size = new AtomicLong();
        Files.walkFileTree(
                path,
                new SimpleFileVisitor<>() {
                    @Override
                    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                        size.addAndGet(attributes.size());
                        return FileVisitResult.CONTINUE;
                    }

                    @Override
                    public FileVisitResult visitFileFailed(Path file, IOException deleted) {
                        return FileVisitResult.CONTINUE;
                    }
                });
        lock.lock();
        try {
            lower(Math.min(granted, size.get()));
            add(size.get() - used);
            settle();
        } finally {
            lock.unlock();
        }
    }

    private void lower(long bytes) {
        budget.release(account, promised, granted - bytes);
        promised = 0;
        granted = bytes;
        used = bytes;
    }

    /** Runs work whose {@linkplain #create files} count against this claim. */
    public <T> T bind(Supplier<T> work) {
        return ScopedValue.where(BOUND, this).call(work::get);
    }

    static @Nullable DiskClaim bound() {
        return BOUND.isBound() ? BOUND.get() : null;
    }

    /** Charges the {@linkplain #bind bound} claim, if there is one, for a file without a stream. */
    public static void addToBound(long bytes) throws IOException {
        if (BOUND.isBound()) {
            BOUND.get().add(bytes);
        }
    }

    /**
     * Opens a file whose bytes count against the {@linkplain #bind bound} claim, if there is one.
     */
    public static OutputStream create(Path file, OpenOption... options) throws IOException {
        OutputStream stream = Files.newOutputStream(file, options);
        DiskClaim claim = bound();
        return claim == null
                ? stream
                : new FilterOutputStream(stream) {
                    @Override
                    public void write(int value) throws IOException {
                        claim.add(1);
                        out.write(value);
                    }

                    @Override
                    public void write(byte[] bytes, int offset, int length) throws IOException {
                        claim.add(length);
                        out.write(bytes, offset, length);
                    }
                };
    }

    /** Returns all bytes to the account. */
    @Override
    public void close() {
        lock.lock();
        try {
            lower(0);
        } finally {
            lock.unlock();
        }
    }
}
