package dev.hedgerow.files.parquet;

import dev.hedgerow.files.BatchSource;
import dev.hedgerow.files.CsvLayout;
import dev.hedgerow.files.Row;
import dev.hedgerow.files.RowBatch;
import dev.hedgerow.files.SourceLocation;
import dev.hedgerow.files.Times;
import dev.hedgerow.files.text.TablePlan;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.kernel.Violation;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** The rows of a Parquet file under a mapping. It holds memory only while they are read. */
public final class MappedParquetSource extends BatchSource {
    /**
     * The values of a file have at most this many bytes, or {@link #EXPANSION_MAX} for each of its
     * own.
     */
    private static final long BYTES_FREE = 1L << 30;

    private static final int EXPANSION_MAX = 100;

    private final CsvLayout mapping;
    private final Path content;
    private final Times times;
    private final long bytes;
    private final long bytesFree;
    private @Nullable ParquetSource source;
    private @Nullable TablePlan plan;
    private long expanded;
    private boolean ended;

    public MappedParquetSource(CsvLayout mapping, Path content, Times times) {
        this(mapping, content, times, BYTES_FREE);
    }

    /**
     * @param bytesFree takes the place of {@link #BYTES_FREE}
     */
    public MappedParquetSource(CsvLayout mapping, Path content, Times times, long bytesFree) {
        this.times = times;
        this.bytesFree = bytesFree;
        this.mapping = mapping;
        this.content = content;
        bytes = content.toFile().length();
    }

    @Override
    public String name() {
        return mapping.file().toString();
    }

    @Override
    public Optional<Part> nextPart() {
        if (ended) {
            return Optional.empty();
        }
        if (source == null) {
            source = new ParquetSource(content, name(), ResourceAccount.current(), times);
            var place = new SourceLocation(name(), 0);
            switch (TablePlan.of(mapping, source.columnNames(), place, _ -> true)) {
                case TablePlan.Made(TablePlan made) -> plan = made;
                case TablePlan.Refused(Violation violation) -> {
                    close();
                    return Optional.of(new Row.BadRow(place, violation));
                }
            }
        }
        if (source.nextPart().orElse(null) instanceof RowBatch batch) {
            expanded += batch.bytes() + (long) Long.BYTES * batch.size();
            if (expanded > Math.max(bytesFree, EXPANSION_MAX * bytes)) {
                throw HedgerowException.of(
                        Failure.LIMIT_EXCEEDED,
                        "%s expands to more than %d times its size: write it without dictionaries and compression, or as CSV"
                                .formatted(name(), EXPANSION_MAX));
            }
            return Optional.of(
                    Objects.requireNonNull(plan)
                            .batch(batch.lines(), List.copyOf(batch.values().values())));
        }
        close();
        return Optional.empty();
    }

    @Override
    public long bytesRead() {
        return ended ? bytes : source == null ? 0 : source.bytesRead();
    }

    @Override
    public OptionalLong bytesTotal() {
        return OptionalLong.of(bytes);
    }

    @Override
    public void close() {
        ended = true;
        if (source != null) {
            source.close();
            source = null;
        }
    }
}
