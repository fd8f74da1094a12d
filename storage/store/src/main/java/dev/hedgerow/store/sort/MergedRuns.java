package dev.hedgerow.store.sort;

import dev.hedgerow.disk.KeyedBytes;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;

/**
 * Merges sorted runs into one sequence, with a heap of their next records. Of equal keys, the
 * record of the older run comes first.
 */
public final class MergedRuns implements Iterator<KeyedBytes> {
    private final List<? extends Iterator<KeyedBytes>> runs;
    private final boolean lastOnly;

    /** The next record of each run. */
    private final KeyedBytes[] next;

    /** The runs that have records, as a binary heap. */
    private final int[] heap;

    private int size;

    /**
     * @param runs in ascending order, the oldest first
     * @param lastOnly whether only the last record of each key is kept
     */
    public MergedRuns(List<? extends Iterator<KeyedBytes>> runs, boolean lastOnly) {
        this.runs = runs;
        this.lastOnly = lastOnly;
        next = new KeyedBytes[runs.size()];
        heap = new int[runs.size()];
        for (int run = 0; run < heap.length; run++) {
            if (runs.get(run).hasNext()) {
                next[run] = runs.get(run).next();
                heap[size++] = run;
            }
        }
        for (int at = size / 2 - 1; at >= 0; at--) {
            siftDown(at);
        }
    }

    @Override
    public boolean hasNext() {
        return size > 0;
    }

    @Override
    public KeyedBytes next() {
        if (size == 0) {
            throw new NoSuchElementException();
        }
        KeyedBytes first = take();
        while (lastOnly && size > 0 && Arrays.equals(first.key(), next[heap[0]].key())) {
            first = take();
        }
        return first;
    }

    private KeyedBytes take() {
        int run = heap[0];
        KeyedBytes taken = next[run];
        if (runs.get(run).hasNext()) {
            next[run] = runs.get(run).next();
        } else {
            heap[0] = heap[--size];
        }
        siftDown(0);
        return taken;
    }

    private void siftDown(int from) {
        int moved = heap[from];
        int at = from;
        for (int child = 2 * at + 1; child < size; child = 2 * at + 1) {
            if (child + 1 < size && isBefore(heap[child + 1], heap[child])) {
                child++;
            }
            if (!isBefore(heap[child], moved)) {
                break;
            }
            heap[at] = heap[child];
            at = child;
        }
        heap[at] = moved;
    }

    private boolean isBefore(int run, int other) {
        int order = Arrays.compareUnsigned(next[run].key(), next[other].key());
        return order != 0 ? order < 0 : run < other;
    }
}
