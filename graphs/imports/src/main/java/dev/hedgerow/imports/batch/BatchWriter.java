package dev.hedgerow.imports.batch;

import dev.hedgerow.files.JsonObjects;
import dev.hedgerow.files.RawVector;
import dev.hedgerow.files.RowBatch;
import dev.hedgerow.kernel.HedgerowException;
import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Writes batches for a {@link BatchReader}. Single rows of a table are collected into batches. */
public final class BatchWriter implements AutoCloseable {
    /** The size of the stream's buffer, and about that of the collected rows. */
    private static final int BUFFER_BYTES = 32 << 10;

    /** The memory of a writer between two calls, unless a row is larger. */
    public static final int BYTES = 4 * BUFFER_BYTES;

    private final DataOutputStream output;
    private final String name;
    private final Chunk chunk = new Chunk();
    private final Map<String, RawVector> collected = new LinkedHashMap<>();
    private final long[] lines = new long[RowBatch.ROWS / 4];
    private int rows;

    /**
     * @param stream the writer closes it
     * @param name of the file that the rows come from
     */
    public BatchWriter(OutputStream stream, String name) {
        this.output = new DataOutputStream(new BufferedOutputStream(stream, BUFFER_BYTES));
        this.name = name;
    }

    /** Adds a row of a table. The columns that it lacks are null. */
    public void write(long line, Map<String, @Nullable Object> values) {
        values.forEach((column, value) ->
                collected.computeIfAbsent(column, _ -> nulls(column, rows)).add(value));
        lines[rows++] = line;
        long bytes = 0;
        for (RawVector vector : collected.values()) {
            if (vector.size() < rows) {
                vector.addNull();
            }
            bytes += vector.bytes();
        }
        if (rows == lines.length || bytes >= BUFFER_BYTES) {
            writeCollected();
        }
    }

    public static RawVector nulls(String column, int rows) {
        var vector = new RawVector(column);
        while (vector.size() < rows) {
            vector.addNull();
        }
        return vector;
    }

    private void writeCollected() {
        if (rows > 0) {
            var batch =
                    new RowBatch(
                            name,
                            Arrays.copyOf(lines, rows),
                            JsonObjects.TYPE,
                            new LinkedHashMap<>(collected),
                            Optional.empty(),
                            List.of(),
                            List.of());
            rows = 0;
            collected.clear();
            write(batch);
        }
    }

    /** Adds rows without ids. An empty batch is left out. */
    public void write(RowBatch batch) {
        writeCollected();
        if (batch.size() == 0) {
            return;
        }
        chunk.putString(batch.type());
        chunk.putNumber(batch.size());
        long before = 0;
        for (long line : batch.lines()) {
            chunk.putNumber(line - before);
            before = line;
        }
        chunk.putNumber(batch.values().size());
        batch.values().keySet().forEach(chunk::putString);
        var vectors = new ArrayList<>(batch.values().values());
        for (List<RawVector> end : List.of(batch.from(), batch.to())) {
            chunk.putNumber(end.size());
            end.forEach(part -> chunk.putString(part.name()));
            vectors.addAll(end);
        }
        try {
            chunk.writeTo(output);
            for (RawVector vector : vectors) {
                chunk.putVector(vector);
                chunk.writeTo(output);
            }
        } catch (IOException e) {
            throw failed(e);
        }
    }

    private HedgerowException failed(IOException cause) {
        return HedgerowException.ofFile(cause, "Cannot write the temporary rows of " + name);
    }

    @Override
    public void close() {
        try (output) {
            writeCollected();
        } catch (IOException e) {
            throw failed(e);
        }
    }

    /** The name of the file that the rows come from. */
    public String name() {
        return name;
    }
}
