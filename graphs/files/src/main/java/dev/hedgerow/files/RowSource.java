package dev.hedgerow.files;

import dev.hedgerow.files.text.Input;
import dev.hedgerow.kernel.AppliedMigration;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The rows of one input, read once and in order. Memory is bounded by the longest row. Only one
 * thread may use it, except for {@link #bytesRead}.
 */
public interface RowSource extends AutoCloseable {
    /** A source of rows in memory, which has no size in bytes. */
    static RowSource of(String name, List<Row> rows) {
        return new RowList(name, rows.iterator());
    }

    /** The same for rows that are produced on demand. */
    static RowSource of(String name, Iterator<Row> rows) {
        return new RowList(name, rows);
    }

    /** Opens a file for a source; INPUT_OUTPUT says why it cannot be read. */
    static InputStream bytes(Path file) {
        return Input.open(file);
    }

    /** The name of the input, as it appears in places. */
    String name();

    /**
     * The next row, good or bad; empty at the end, and again empty after it.
     *
     * @throws dev.hedgerow.kernel.HedgerowException {@code INPUT_OUTPUT} when the input cannot be
     *     read
     */
    Optional<Row> next();

    /** What a source reads at a time. */
    sealed interface Part permits Row, RowBatch {}

    /**
     * Like {@link #next}, with many rows at once if the input is a table. A caller uses only one of
     * the two.
     */
    default Optional<Part> nextPart() {
        return next().map(Part.class::cast);
    }

    /**
     * The migrations that were applied to the rows, if the input is an export that begins with a
     * {@link MigrationLine}. The call can read the first line of the input.
     */
    default List<AppliedMigration> migrations() {
        return List.of();
    }

    /** After the last row: what was left out or is in doubt, without the name of the input. */
    default List<String> notes() {
        return List.of();
    }

    /** The number of bytes that were read so far, including the read-ahead buffer. */
    long bytesRead();

    /** The size of the input in bytes, if it is known. */
    OptionalLong bytesTotal();

    /**
     * Whether the last bad row has ended the reading, so that an unknown number of rows is missing.
     */
    default boolean isBroken() {
        return false;
    }

    /** Closes the input. */
    @Override
    void close();
}
