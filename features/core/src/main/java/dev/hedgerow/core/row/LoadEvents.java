package dev.hedgerow.core.row;

import dev.hedgerow.core.route.Progress;
import dev.hedgerow.files.RowSource;
import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.kernel.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Tells a client how far a load is, a few times a second: first the rows that are read, of a total
 * that is estimated from the bytes, then the rows that are written.
 */
public final class LoadEvents implements LoadRequest.Progress {
    private static final long PAUSE_NANOS = Duration.ofMillis(100).toNanos();

    private final Progress client;
    private final Clock clock;
    private final long bytesTotal;
    private long sentNanos;
    private long rowsRead;
    private Optional<String> warning = Optional.empty();

    public LoadEvents(Progress client, List<RowSource> sources, Clock clock) {
        this.client = client;
        this.clock = clock;
        boolean isKnown = sources.stream().allMatch(source -> source.bytesTotal().isPresent());
        bytesTotal =
                isKnown
                        ? sources.stream()
                                .mapToLong(source -> source.bytesTotal().orElseThrow())
                                .sum()
                        : 0;
        sentNanos = clock.nanos() - PAUSE_NANOS;
    }

    public long rowsRead() {
        return rowsRead;
    }

    @Override
    public void at(long rows, long bytes) {
        rowsRead = rows;
        if (isDue()) {
            long total =
                    bytesTotal == 0 || bytes == 0
                            ? 0
                            : Math.max(rows, (long) ((double) rows * bytesTotal / bytes));
            client.report(
                    rows,
                    total,
                    "rows read",
                    bytesTotal == 0
                            ? megabytes(bytes)
                            : megabytes(bytes) + " of " + megabytes(bytesTotal));
        }
    }

    @Override
    public void written(long rows, long total, long bytes) {
        if (isDue()) {
            client.report(rows, total, "rows written", "from " + megabytes(bytes));
        }
    }

    @Override
    public void buildsColumns() {
        client.report(rowsRead, 0, "rows committed", "building their columns");
    }

    @Override
    public void warn(String text) {
        warning = Optional.of(text);
    }

    public Optional<String> warning() {
        return warning;
    }

    private static String megabytes(long bytes) {
        return String.format(Locale.ROOT, "%,.1f MB", bytes / 1e6);
    }

    private boolean isDue() {
        long now = clock.nanos();
        boolean isDue = now - sentNanos >= PAUSE_NANOS;
        sentNanos = isDue ? now : sentNanos;
        return isDue;
    }
}
