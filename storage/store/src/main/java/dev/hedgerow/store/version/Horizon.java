package dev.hedgerow.store.version;

import dev.hedgerow.kernel.CommitTimestamp;
import java.util.NavigableSet;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Tracks the oldest readable timestamp and the timestamps in use. A reader pins its timestamp first
 * and then checks that it is readable. Garbage collection reads {@link #oldest} first, then the
 * protections, and the pins last. So it sees the pin of every reader whose check succeeded.
 */
public final class Horizon {
    private final AtomicReference<CommitTimestamp> oldest =
            new AtomicReference<>(CommitTimestamp.ZERO);
    private final PinnedTimestamps pins = new PinnedTimestamps();

    public CommitTimestamp oldest() {
        return oldest.get();
    }

    /** Called when the new horizon is durable. */
    public void moveTo(CommitTimestamp commitTimestamp) {
        oldest.accumulateAndGet(commitTimestamp, (a, b) -> a.isAfter(b) ? a : b);
    }

    boolean holds(CommitTimestamp at) {
        return !oldest().isAfter(at);
    }

    void pin(CommitTimestamp at) {
        pins.pin(at);
    }

    void unpin(CommitTimestamp at) {
        pins.unpin(at);
    }

    public NavigableSet<CommitTimestamp> pinned() {
        return pins.all();
    }
}
