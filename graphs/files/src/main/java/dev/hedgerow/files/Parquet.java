package dev.hedgerow.files;

import dev.hedgerow.files.parquet.ParquetSource;
import java.nio.file.Path;

/**
 * Parquet files, uncompressed or compressed with gzip, Snappy or Zstandard. Each row becomes a node
 * row of the type {@link JsonObjects#TYPE} with the columns as values. Dates and times become text,
 * bytes become base64, and nested columns become lists and maps.
 */
public final class Parquet {
    private Parquet() {}

    /**
     * Reads a file. The place of a row has its number instead of a line.
     *
     * @throws dev.hedgerow.kernel.HedgerowException {@code INPUT_OUTPUT} when it cannot be read
     */
    public static RowSource open(Path file) {
        return new ParquetSource(file);
    }
}
