package dev.hedgerow.store;

import dev.hedgerow.disk.KeyedBytes;
import dev.hedgerow.disk.RunStorage;
import dev.hedgerow.disk.SortBuffer;
import dev.hedgerow.disk.SortedRun;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.store.sort.MergedRuns;
import dev.hedgerow.store.sort.RunFiles;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.Executor;

/**
 * External merge sort (Knuth, TAOCP volume 3, section 5.4): sorts any number of records by key in
 * bounded memory. A full buffer is sorted and spilled as a run, and the runs are merged when the
 * records are read.
 *
 * <p>Add all records first, then read them once. Not thread-safe.
 */
public final class ExternalSorter implements AutoCloseable {
    /** The number of runs that are merged at a time. Each needs a read buffer. */
    private static final int FAN_IN = 64;

    /**
     * Every large load, merge and difference sorts its rows, so here they take turns with queries.
     */
    private static final int CHECKPOINT_RECORDS = 256;

    private final RunStorage storage;
    private final Executor executor;
    private final boolean lastOnly;

    /** With two buffers, one is filled while the executor writes the other one. */
    private final List<SortBuffer> buffers;

    /**
     * The runs, indexed by how often their records were merged. Higher tiers are older, and each
     * tier has its oldest run first.
     */
    private final List<List<SortedRun>> tiers = new ArrayList<>();

    private int filling;
    private long count;

    /**
     * Creates a stable sorter, which keeps all records.
     *
     * @param folder the directory for the temporary files, which are unlinked at once
     * @param bufferBytes the size of the sort buffer
     */
    public ExternalSorter(Path folder, int bufferBytes) {
        this(new RunFiles(folder), Runnable::run, false, List.of(new SortBuffer(bufferBytes)));
    }

    /**
     * Creates a sorter that writes runs in the background and keeps only the last record of each
     * key.
     *
     * @param executor runs a task after the previous one has ended, and waits for that end before
     *     it returns
     * @param bufferBytes the size of a sort buffer; there are two
     */
    public ExternalSorter(RunStorage storage, Executor executor, int bufferBytes) {
        this(
                storage,
                executor,
                true,
                List.of(new SortBuffer(bufferBytes), new SortBuffer(bufferBytes)));
    }

    private ExternalSorter(
            RunStorage storage, Executor executor, boolean lastOnly, List<SortBuffer> buffers) {
        this.storage = storage;
        this.executor = executor;
        this.lastOnly = lastOnly;
        this.buffers = buffers;
    }

    /** The number of added records. */
    public long count() {
        return count;
    }

    public void add(byte[] key, byte[] value) {
        if (++count % CHECKPOINT_RECORDS == 0) {
            ResourceAccount.current().checkpoint();
        }
        SortBuffer buffer = buffers.get(filling);
        if (!buffer.add(key, value)) {
            executor.execute(() -> spill(buffer));
            filling = (filling + 1) % buffers.size();
            var _ = buffers.get(filling).add(key, value);
        }
    }

    private void spill(SortBuffer full) {
        full.sort();
        keep(0, storage.write(full));
        full.clear();
    }

    private void keep(int tier, SortedRun run) {
        if (tiers.size() == tier) {
            tiers.add(new ArrayList<>());
        }
        List<SortedRun> runs = tiers.get(tier);
        runs.add(run);
        if (runs.size() == FAN_IN) {
            SortedRun merged = storage.write(new MergedRuns(runs, lastOnly));
            runs.forEach(SortedRun::close);
            runs.clear();
            keep(tier + 1, merged);
        }
    }

    /** Returns all records, ordered by key. No record can be added afterwards. */
    public Iterator<KeyedBytes> sorted() {
        SortBuffer rest = buffers.get(filling);
        var runs = new ArrayList<Iterator<KeyedBytes>>();
        if (tiers.isEmpty()) {
            rest.sort();
            runs.add(rest.iterator());
        } else {
            // Spilling the rest frees the buffers while the records are read.
            spill(rest);
            buffers.forEach(SortBuffer::release);
            tiers.reversed().forEach(runs::addAll);
        }
        return runs.size() == 1 && !lastOnly ? runs.getFirst() : new MergedRuns(runs, lastOnly);
    }

    @Override
    public void close() {
        buffers.forEach(SortBuffer::release);
        tiers.forEach(runs -> runs.forEach(SortedRun::close));
        tiers.clear();
    }
}
