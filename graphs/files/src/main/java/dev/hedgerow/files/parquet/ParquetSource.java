package dev.hedgerow.files.parquet;

import dev.hardwood.InputFile;
import dev.hardwood.reader.ParquetFileReader;
import dev.hardwood.reader.RowReader;
import dev.hedgerow.files.JsonObjects;
import dev.hedgerow.files.Row;
import dev.hedgerow.files.RowOperation;
import dev.hedgerow.files.RowSource;
import dev.hedgerow.files.SourceLocation;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.LogLevels;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** Reads the rows of a Parquet file; see {@link dev.hedgerow.files.Parquet}. */
public final class ParquetSource implements RowSource {
    static {
        // at INFO, Hardwood prints which CPU instructions it uses
        LogLevels.set("dev.hardwood", Level.WARNING);
    }

    private final Path file;
    private final long bytes;
    private final ParquetFileReader reader;
    private final RowReader rows;
    private final long total;
    private long number;

    public ParquetSource(Path file) {
        this.file = file;
        try {
            this.bytes = Files.size(file);
            this.reader = ParquetFileReader.open(InputFile.of(file));
        } catch (IOException | RuntimeException e) {
            throw failed(e);
        }
        this.total = reader.getFileMetaData().numRows();
        this.rows = reader.rowReader();
    }

    private HedgerowException failed(Exception cause) {
        return HedgerowException.causedBy(
                cause,
                Failure.INPUT_OUTPUT,
                "Cannot read %s as a Parquet file: %s".formatted(file, cause.getMessage()));
    }

    @Override
    public String name() {
        return file.toString();
    }

    @Override
    public Optional<Row> next() {
        try {
            if (!rows.hasNext()) {
                return Optional.empty();
            }
            rows.next();
            number++;
            var values = new LinkedHashMap<String, @Nullable Object>();
            for (int i = 0; i < rows.getFieldCount(); i++) {
                values.put(
                        rows.getFieldName(i),
                        rows.isNull(i) ? null : ParquetValue.raw(rows.getValue(i)));
            }
            return Optional.of(
                    new Row.NodeRow(
                            new SourceLocation(name(), number),
                            RowOperation.DEFAULT,
                            JsonObjects.TYPE,
                            Optional.empty(),
                            Optional.empty(),
                            values));
        } catch (UncheckedIOException | IllegalStateException | UnsupportedOperationException e) {
            throw failed(e);
        }
    }

    @Override
    public long bytesRead() {
        return total == 0 ? bytes : bytes * number / total;
    }

    @Override
    public OptionalLong bytesTotal() {
        return OptionalLong.of(bytes);
    }

    @Override
    public void close() {
        rows.close();
        try {
            reader.close();
        } catch (IOException e) {
            throw failed(e);
        }
    }
}
