package dev.hedgerow.files;

import dev.hedgerow.files.parquet.MappedParquetSource;
import dev.hedgerow.files.parquet.ParquetSource;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.ResourceAccount;
import java.nio.file.Path;
import java.util.Map;

/**
 * Parquet files with any compression but LZO. Each row becomes a node row of the type {@link
 * JsonObjects#TYPE} with the columns as values. Dates, times and intervals become ISO 8601 text,
 * local times count as UTC, bytes become base64, and nested columns become lists and maps. Numbers
 * are exact: {@code Long}, {@code BigInteger} or {@code BigDecimal}. Only negative zero, NaN and
 * the infinities are a {@code Double}.
 */
public final class Parquet {
    /** Among the {@link #declaredTypes}: times without a zone, which {@link #open} reads as UTC. */
    public static final String LOCAL_TIMES = "local DateTime";

    private Parquet() {}

    /**
     * Reads a file. The place of a row has its number instead of a line.
     *
     * @param memory accounts for the footer, the dictionaries and the current page of each column
     * @throws HedgerowException {@code ROWS_INVALID} for a damaged file, also from {@link
     *     RowSource#next}; those of the memory
     */
    public static RowSource open(Path file, ResourceAccount memory) {
        return new ParquetSource(file, file.toString(), memory, Times.TEXT_IN_UTC);
    }

    /** Whether the name of a file is that of this format. */
    public static boolean isNamed(String file) {
        return file.matches("(?is).*\\.(parquet|pq)");
    }

    /**
     * Like {@link #open}, with a mapping as for CSV, and without guesses: a local time has no
     * offset, and bytes are a map from {@code $bytes} to their base64. The file is opened for its
     * first row, within the account that is {@linkplain ResourceAccount#current current} then.
     *
     * @param content has the bytes of the mapping's file
     */
    public static RowSource of(CsvLayout mapping, Path content) {
        return of(mapping, content, Times.TEXT);
    }

    /** The same with another form of times. */
    public static RowSource of(CsvLayout mapping, Path content, Times times) {
        return new MappedParquetSource(mapping, content, times);
    }

    /**
     * The columns whose values alone would suggest another type, with their types in the schema
     * language.
     */
    public static Map<String, String> declaredTypes(Path file, ResourceAccount memory) {
        try (var source = new ParquetSource(file, file.toString(), memory, Times.TEXT_IN_UTC)) {
            return source.declaredTypes();
        }
    }
}
