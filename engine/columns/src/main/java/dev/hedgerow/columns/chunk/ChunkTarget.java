package dev.hedgerow.columns.chunk;

import dev.hedgerow.kernel.ResourceAccount;
import java.util.function.LongPredicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the chunks of a new version in memory for as long as it is granted memory. The later ones
 * go to a file. Used by one thread.
 */
public final class ChunkTarget implements AutoCloseable {
    private final LongPredicate memory;
    private final Supplier<ChunkFile> open;
    private long held;
    private @Nullable ChunkFile file;

    /**
     * @param memory takes so many bytes or refuses them; a negative number returns them
     * @param open gives the file, at most once
     */
    public ChunkTarget(LongPredicate memory, Supplier<ChunkFile> open) {
        this.memory = memory;
        this.open = open;
    }

    /** A target that keeps all chunks in memory. */
    public static ChunkTarget memory() {
        return charging(ResourceAccount.UNLIMITED);
    }

    /** A target without a file, whose chunks are working memory of a request. */
    public static ChunkTarget charging(ResourceAccount account) {
        return new ChunkTarget(
                bytes -> {
                    if (bytes > 0) {
                        account.reserve(bytes);
                    } else {
                        account.release(-bytes);
                    }
                    return true;
                },
                () -> {
                    throw new IllegalStateException("There is no file");
                });
    }

    /** The chunk itself, or a {@link StoredChunk}. */
    <T> Object put(T chunk, ChunkFormat<T> format) {
        return file == null && take(format.bytes(chunk))
                ? chunk
                : StoredChunk.append(chunk, format, file());
    }

    /** Whether so many more bytes can stay in memory. If not, they must move to the file. */
    public boolean take(long bytes) {
        boolean isGranted = memory.test(bytes);
        held += isGranted ? bytes : 0;
        return isGranted;
    }

    /** The bytes that are taken. */
    public long held() {
        return held;
    }

    /** Returns bytes that were taken. */
    public void give(long bytes) {
        var _ = take(-bytes);
    }

    /**
     * For a builder that makes its chunks itself: whether all of them must move to the file, which
     * frees their memory.
     *
     * @param bytes of all its chunks in memory
     */
    public boolean overflows(long bytes) {
        if (take(bytes - held)) {
            return false;
        }
        give(held);
        return true;
    }

    public boolean hasFile() {
        return file != null;
    }

    /** The file, which the first call opens. */
    public ChunkFile file() {
        file = file == null ? open.get() : file;
        return file;
    }

    /** Returns the memory, when the version is finished or abandoned. */
    @Override
    public void close() {
        give(held);
    }
}
