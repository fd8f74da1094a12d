package dev.hedgerow.kernel;

import dev.hedgerow.kernel.system.SystemHeap;
import java.time.Duration;

/**
 * The heap as its garbage collector sees it, where {@link HeapBudget} has estimates. One thread
 * waits for collections, and any can ask.
 */
public interface Heap {
    static Heap system() {
        return new SystemHeap();
    }

    /** Waits for the end of the next collection, but at most for {@code max}. */
    void awaitCollection(Duration max);

    /** Whether a collection has ended since the last {@link #awaitCollection} began. */
    boolean hasCollected();

    /**
     * Whether objects take more than this share of the space for long-lived ones. Garbage counts
     * until it is collected.
     */
    boolean exceeds(int percent);

    /** Collects all garbage, which stops all threads. */
    void collect();
}
