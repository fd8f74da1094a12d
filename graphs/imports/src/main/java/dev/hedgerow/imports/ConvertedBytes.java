package dev.hedgerow.imports;

import dev.hedgerow.imports.batch.BatchWriter;
import dev.hedgerow.kernel.DiskClaim;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Supplier;

/**
 * Bounds what the conversion of an upload writes to the disk. The limits on unpacking do not,
 * because they multiply, and because a default value or a name is written again for each row.
 */
public final class ConvertedBytes {
    private static final long BYTES_FREE = 1L << 30;
    private static final long BYTES_MAX = 64L << 30;

    /**
     * A relationship has about four bytes in a compressed edge list, and 300 when it is converted.
     */
    private static final int EXPANSION_MAX = 200;

    private static final ScopedValue<ConvertedBytes> CURRENT = ScopedValue.newInstance();

    private final long max;
    private long written;

    ConvertedBytes(long max) {
        this.max = max;
    }

    /** The limit for files that had this many bytes as they arrived. */
    public static ConvertedBytes forUpload(long bytes) {
        return new ConvertedBytes(Math.clamp(EXPANSION_MAX * bytes, BYTES_FREE, BYTES_MAX));
    }

    /** Runs a conversion within this limit. */
    public <T> T bind(Supplier<T> conversion) {
        return ScopedValue.where(CURRENT, this).call(conversion::get);
    }

    /** Creates a file whose bytes count. This limit never fails its stream. */
    public static OutputStream create(Path file) throws IOException {
        OutputStream stream = DiskClaim.create(file);
        return CURRENT.isBound() ? CURRENT.get().counted(stream) : stream;
    }

    /** Creates a file of batches whose bytes count, and its directory. */
    static BatchWriter batches(Path file, String name) {
        try {
            Files.createDirectories(file.resolveSibling(""));
            return new BatchWriter(create(file), name);
        } catch (IOException e) {
            throw HedgerowException.ofFile(e, "Cannot write the temporary rows of " + name);
        }
    }

    /**
     * Counts and {@linkplain #check checks} another temporary file; with a negative size, its
     * deletion.
     */
    static void count(long bytes) {
        if (CURRENT.isBound()) {
            CURRENT.get().written += bytes;
        }
        if (bytes > 0) {
            check();
        }
    }

    private OutputStream counted(OutputStream stream) {
        return new FilterOutputStream(stream) {
            @Override
            public void write(int value) throws IOException {
                written++;
                out.write(value);
            }

            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                written += length;
                out.write(bytes, offset, length);
            }
        };
    }

    /**
     * A writer calls this before each row.
     *
     * @throws HedgerowException LIMIT_EXCEEDED
     */
    public static void check() {
        if (CURRENT.isBound() && CURRENT.get().written > CURRENT.get().max) {
            throw HedgerowException.of(
                    Failure.LIMIT_EXCEEDED,
                    "The files expand to more than %,d MiB of rows, the limit for their size: send them unpacked, shorten long default values and names, or use 'hedgerow load'"
                            .formatted(CURRENT.get().max >> 20));
        }
    }
}
