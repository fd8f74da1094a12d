package dev.hedgerow.files;

import dev.hedgerow.files.parquet.ParquetSource;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.nio.file.Path;
import java.util.Map;

/**
 * Parquet files with any compression but LZO. Each row becomes a node row of the type {@link
 * JsonObjects#TYPE} with the columns as values. Dates, times and intervals become ISO 8601 text,
 * bytes become base64, and nested columns become lists and maps. Numbers are exact: {@code Long},
 * {@code BigInteger} or {@code BigDecimal}. Only NaN and the infinities are a {@code Double}.
 */
public final class Parquet {
    private Parquet() {}

    /** Accounts for the footer, the dictionaries and the current page of each column. */
    public interface Memory {
        /**
         * Called before bytes are allocated.
         *
         * @throws HedgerowException if they are too many
         */
        void reserve(long bytes);

        void release(long bytes);

        /** For one reader, with a quarter of the heap. */
        static Memory ofProcess() {
            return upTo(Runtime.getRuntime().maxMemory() / 4);
        }

        /** For one reader. Beyond the limit it fails with LIMIT_EXCEEDED. */
        static Memory upTo(long max) {
            return new Memory() {
                private long held;

                @Override
                public void reserve(long bytes) {
                    if (bytes > max - held) {
                        throw HedgerowException.of(
                                Failure.LIMIT_EXCEEDED,
                                "its pages need more than %,d MiB of memory: write it with smaller pages or row groups"
                                        .formatted(max >> 20));
                    }
                    held += bytes;
                }

                @Override
                public void release(long bytes) {
                    held -= bytes;
                }
            };
        }
    }

    /**
     * Reads a file. The place of a row has its number instead of a line.
     *
     * @throws HedgerowException {@code ROWS_INVALID} for a damaged file, also from {@link
     *     RowSource#next}; those of the memory
     */
    public static RowSource open(Path file, Memory memory) {
        return new ParquetSource(file, memory);
    }

    /**
     * The columns of decimals and unsigned 64 bit integers, with their types in the schema
     * language.
     */
    public static Map<String, String> exactTypes(Path file, Memory memory) {
        try (var source = new ParquetSource(file, memory)) {
            return source.exactTypes();
        }
    }
}
