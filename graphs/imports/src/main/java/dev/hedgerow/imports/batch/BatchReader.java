package dev.hedgerow.imports.batch;

import dev.hedgerow.files.BatchSource;
import dev.hedgerow.files.RawVector;
import dev.hedgerow.files.RowBatch;
import dev.hedgerow.kernel.HedgerowException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Reads what a {@link BatchWriter} has written. The file is open only between its first and its
 * last batch.
 */
public final class BatchReader extends BatchSource {
    private final Path path;
    private final String name;
    private final Optional<Set<String>> columns;
    private final long size;
    private final AtomicLong bytesRead = new AtomicLong();
    private Chunk chunk = new Chunk();
    private @Nullable FileChannel channel;
    private boolean isClosed;

    /**
     * @param name of the file that the rows come from
     * @param columns all if empty. Otherwise each batch has exactly these, if necessary with nulls
     */
    public BatchReader(Path path, String name, Optional<Set<String>> columns) {
        this.path = path;
        this.name = name;
        this.columns = columns;
        this.size = path.toFile().length();
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public Optional<Part> nextPart() {
        return nextBatch().map(Part.class::cast);
    }

    public Optional<RowBatch> nextBatch() {
        if (isClosed) {
            return Optional.empty();
        }
        try {
            if (channel == null) {
                channel = FileChannel.open(path);
            }
            if (channel.position() == size) {
                close();
                return Optional.empty();
            }
            RowBatch batch = batch(channel);
            bytesRead.set(channel.position());
            return Optional.of(batch);
        } catch (IOException e) {
            throw failed(e);
        }
    }

    private RowBatch batch(FileChannel source) throws IOException {
        chunk.readFrom(source, size);
        String type = chunk.string();
        var lines = new long[chunk.count()];
        for (int row = 0; row < lines.length; row++) {
            lines[row] = chunk.number() + (row == 0 ? 0 : lines[row - 1]);
        }
        List<String> properties = names();
        List<String> from = names();
        List<String> to = names();
        var values = new LinkedHashMap<String, RawVector>();
        for (String column : properties) {
            if (columns.isEmpty() || columns.get().contains(column)) {
                values.put(column, vector(source, column, lines.length));
            } else {
                Chunk.skip(source);
            }
        }
        for (String column : columns.orElse(Set.of())) {
            values.computeIfAbsent(column, _ -> BatchWriter.nulls(column, lines.length));
        }
        return new RowBatch(
                name,
                lines,
                type,
                values,
                Optional.empty(),
                vectors(source, from, lines.length),
                vectors(source, to, lines.length));
    }

    private List<String> names() {
        var names = new ArrayList<String>();
        for (int left = chunk.count(); left > 0; left--) {
            names.add(chunk.string());
        }
        return names;
    }

    private List<RawVector> vectors(FileChannel source, List<String> names, int rows)
            throws IOException {
        var vectors = new ArrayList<RawVector>();
        for (String each : names) {
            vectors.add(vector(source, each, rows));
        }
        return vectors;
    }

    private RawVector vector(FileChannel source, String column, int rows) throws IOException {
        chunk.readFrom(source, size);
        return chunk.vector(column, rows);
    }

    private HedgerowException failed(IOException cause) {
        return HedgerowException.ofFile(cause, "Cannot read the temporary rows of " + name);
    }

    @Override
    public long bytesRead() {
        return bytesRead.get();
    }

    @Override
    public OptionalLong bytesTotal() {
        return OptionalLong.of(size);
    }

    @Override
    public void close() {
        isClosed = true;
        chunk = new Chunk();
        try {
            if (channel != null) {
                channel.close();
            }
        } catch (IOException e) {
            throw failed(e);
        }
    }
}
