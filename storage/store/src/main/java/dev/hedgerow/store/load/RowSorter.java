package dev.hedgerow.store.load;

import dev.hedgerow.disk.BulkIngest;
import dev.hedgerow.disk.KeyedBytes;
import dev.hedgerow.kernel.Task;
import dev.hedgerow.kernel.Threads;
import dev.hedgerow.store.ExternalSorter;
import dev.hedgerow.store.sort.MergedRuns;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Sorts the rows of a bulk load and adds them to the store. Rows that arrive in order within their
 * lane are written directly. The others go through an {@link ExternalSorter}.
 *
 * <p>Of several rows with one key, the last one stays. A row that is not above all others of its
 * lane never joins the lane, so the lane has the oldest row of a key, and the sorted rows are added
 * to the store after the lanes.
 */
public final class RowSorter implements AutoCloseable {
    private static final int ROW_OVERHEAD = 80;

    /** The share of a sort buffer for lanes. Rows in order need no sorting, and so less memory. */
    private static final int LANES_SHARE = 4;

    private final BulkIngest bulkIngest;
    private final Threads threads;
    private final long partBytes;
    private final ExternalSorter unordered;
    private final List<OpenLane> lanes = new ArrayList<>();
    private long laneBytes;
    private long count;
    private @Nullable Task<?> task;

    /**
     * @param partBytes the size of the sort buffer; the sorter uses two of them, and half of one
     *     for rows in order
     */
    public RowSorter(BulkIngest bulkIngest, Threads threads, long partBytes, int lanes) {
        this.bulkIngest = bulkIngest;
        this.threads = threads;
        this.partBytes = partBytes;
        unordered = new ExternalSorter(bulkIngest, this::then, (int) Math.min(partBytes, 1L << 30));
        for (int i = 0; i < lanes; i++) {
            this.lanes.add(new OpenLane());
        }
    }

    /** A lane with rows in order. Those in memory follow those in the lane. */
    private final class OpenLane {
        private List<KeyedBytes> rows = new ArrayList<>();
        private BulkIngest.@Nullable Lane lane;
        private byte[] last = {};

        /** Adds the row if its key is after all others. */
        boolean take(byte[] key, byte[] value) {
            if (Arrays.compareUnsigned(key, last) <= 0) {
                return false;
            }
            last = key;
            rows.add(new KeyedBytes(key, value));
            return true;
        }

        List<KeyedBytes> takeRows() {
            List<KeyedBytes> taken = rows;
            rows = new ArrayList<>(taken.size());
            return taken;
        }

        void write(List<KeyedBytes> next) {
            BulkIngest.Lane open = lane == null ? bulkIngest.lane() : lane;
            lane = open;
            open.add(next);
        }
    }

    long count() {
        return count;
    }

    /**
     * Adds a row.
     *
     * @param lane the same for all rows with one key
     */
    void add(int lane, byte[] key, byte[] value) {
        count++;
        if (!lanes.get(lane).take(key, value)) {
            unordered.add(key, value);
            return;
        }
        laneBytes += key.length + value.length + ROW_OVERHEAD;
        if (laneBytes >= partBytes / LANES_SHARE) {
            writeLanes();
        }
    }

    private void writeLanes() {
        laneBytes = 0;
        List<List<KeyedBytes>> rows = lanes.stream().map(OpenLane::takeRows).toList();
        then(() -> {
            for (int i = 0; i < rows.size(); i++) {
                if (!rows.get(i).isEmpty()) {
                    lanes.get(i).write(rows.get(i));
                }
            }
        });
    }

    /** Starts a task on a separate thread when the previous one has ended. */
    private void then(Runnable work) {
        await();
        task = Task.start(threads, "store-load", work);
    }

    private void await() {
        if (task != null) {
            task.await();
        }
    }

    /** Adds all rows to the store. */
    void finish() {
        then(this::ingest);
        await();
    }

    private void ingest() {
        var runs = new ArrayList<Iterator<KeyedBytes>>();
        for (OpenLane open : lanes) {
            BulkIngest.Lane lane = open.lane;
            List<KeyedBytes> rows = open.takeRows();
            if (lane != null) {
                open.write(rows);
                lane.ingest();
            } else if (!rows.isEmpty()) {
                runs.add(rows.iterator());
            }
        }
        Iterator<KeyedBytes> sorted = unordered.sorted();
        runs.add(sorted);
        bulkIngest.ingest(runs.size() == 1 ? sorted : new MergedRuns(runs, true));
    }

    @Override
    public void close() {
        try {
            if (task != null) {
                task.join();
            }
        } finally {
            unordered.close();
            for (OpenLane open : lanes) {
                if (open.lane != null) {
                    open.lane.close();
                }
            }
            bulkIngest.close();
        }
    }
}
