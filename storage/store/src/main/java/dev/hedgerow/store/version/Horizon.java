package dev.hedgerow.store.version;

import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.store.KeyRange;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Tracks the oldest readable timestamps and the timestamps in use. A reader pins its timestamp
 * first and then checks that it is readable. Garbage collection reads the horizons first, then the
 * protections, and the pins last. So it sees the pin of every reader whose check succeeded.
 *
 * <p>The horizons of scopes are rows. Their maximum is also here, so that a reader of a recent
 * timestamp need not read them.
 */
public final class Horizon {
    private final AtomicReference<CommitTimestamp> oldest =
            new AtomicReference<>(CommitTimestamp.ZERO);
    private final AtomicReference<CommitTimestamp> highest =
            new AtomicReference<>(CommitTimestamp.ZERO);
    private final AtomicReference<CommitTimestamp> written =
            new AtomicReference<>(CommitTimestamp.ZERO);
    private final PinnedTimestamps pins = new PinnedTimestamps();
    private final Map<RangeAt, Integer> rangePins = new ConcurrentHashMap<>();

    /** The horizon of the keys outside of scopes. */
    public CommitTimestamp oldest() {
        return oldest.get();
    }

    /** Called when the new horizon is durable. */
    public void moveTo(CommitTimestamp commitTimestamp) {
        scopeMovedTo(commitTimestamp);
        oldest.accumulateAndGet(commitTimestamp, CommitTimestamp::max);
    }

    /** Called before garbage collection uses this horizon of a scope. */
    public void scopeMovedTo(CommitTimestamp commitTimestamp) {
        highest.accumulateAndGet(commitTimestamp, CommitTimestamp::max);
    }

    /** Called before the row of a scope becomes visible. */
    void scopeWritten(CommitTimestamp horizon) {
        written.accumulateAndGet(horizon, CommitTimestamp::max);
    }

    /** Whether a reader of the past must look at the row of its scope. */
    boolean needsScope(CommitTimestamp at) {
        return written.get().isAfter(at);
    }

    /** Whether all keys are readable at the timestamp. */
    boolean holds(CommitTimestamp at) {
        return !highest.get().isAfter(at);
    }

    /**
     * Whether garbage collection may remove the versions that a commit has discarded: no reader of
     * all keys is older, and none can begin. One thread calls it at a time.
     */
    public boolean releaseDiscarded(CommitTimestamp commit) {
        return !commit.isAfter(pins.advanceFloor(commit));
    }

    /** Whether discarded versions of the timestamp can be gone. The caller has pinned it. */
    boolean lacksDiscarded(CommitTimestamp at) {
        return pins.isBelowFloor(at);
    }

    void pin(RangeAt read) {
        rangePins.merge(read, 1, Integer::sum);
    }

    void unpin(RangeAt read) {
        rangePins.computeIfPresent(read, (_, count) -> count == 1 ? null : count - 1);
    }

    void pin(CommitTimestamp at) {
        pins.pin(at);
    }

    void unpin(CommitTimestamp at) {
        pins.unpin(at);
    }

    public List<RangeAt> pinned() {
        var all = new ArrayList<RangeAt>();
        rangePins.keySet().forEach(all::add);
        pins.all().forEach(at -> all.add(new RangeAt(KeyRange.ALL, at)));
        return all;
    }
}
