package dev.hedgerow.graph.load;

import dev.hedgerow.files.Row;
import dev.hedgerow.files.RowSource;
import dev.hedgerow.kernel.Threads;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads the rows of several sources in sequence. After the first rows, it reads ahead on a separate
 * thread. Closing waits until the thread no longer uses the sources.
 */
final class RowPrefetcher implements AutoCloseable {
    /** The number of rows that are read without a thread. Most loads have fewer. */
    private static final int FIRST = 1_000;

    private static final int BATCH_ROWS = 500;
    private static final long BATCH_BYTES = 256 * 1024;

    private final Threads threads;
    private final RemainingRows remainingRows;
    private final BatchPrefetcher<Row> batchPrefetcher;
    private Iterator<Row> batch = List.<Row>of().iterator();
    private long count;

    RowPrefetcher(List<RowSource> sources, Threads threads) {
        this.threads = threads;
        remainingRows = new RemainingRows(sources);
        batchPrefetcher = new BatchPrefetcher<>(remainingRows::batch);
    }

    /** The remaining sources as one sequence. One thread at a time uses it. */
    private static final class RemainingRows {
        private final Iterator<RowSource> sources;
        private @Nullable RowSource source;

        RemainingRows(List<RowSource> sources) {
            this.sources = sources.iterator();
        }

        @Nullable Row next() {
            while (true) {
                RowSource now = source;
                if (now == null) {
                    if (!sources.hasNext()) {
                        return null;
                    }
                    now = sources.next();
                    source = now;
                }
                Optional<Row> row = now.next();
                if (row.isPresent()) {
                    return row.get();
                }
                source = null;
            }
        }

        private long bytesRead() {
            RowSource now = source;
            return now == null ? 0 : now.bytesRead();
        }

        List<Row> batch() {
            var rows = new ArrayList<Row>();
            long begin = bytesRead();
            while (rows.size() < BATCH_ROWS && bytesRead() - begin < BATCH_BYTES) {
                Row row = next();
                if (row == null) {
                    break;
                }
                rows.add(row);
            }
            return rows;
        }
    }

    /** The next row; null at the end. */
    @Nullable Row next() {
        if (count < FIRST) {
            count++;
            return remainingRows.next();
        }
        if (!batchPrefetcher.isStarted()) {
            batchPrefetcher.start(threads, "read-rows");
        }
        if (!batch.hasNext()) {
            batch = batchPrefetcher.take().iterator();
        }
        return batch.hasNext() ? batch.next() : null;
    }

    @Override
    public void close() {
        batchPrefetcher.close();
    }
}
