package dev.hedgerow.store.version;

import dev.hedgerow.kernel.CommitTimestamp;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;

/** Timestamps that are in use, with the number of their users. */
public final class PinnedTimestamps {
    private final ConcurrentSkipListMap<CommitTimestamp, Integer> pins =
            new ConcurrentSkipListMap<>();

    /** The floor: no reader can pin an earlier timestamp. Only one thread sets it. */
    private volatile CommitTimestamp givenUp = CommitTimestamp.ZERO;

    void pin(CommitTimestamp at) {
        pins.merge(at, 1, Integer::sum);
    }

    /** Pins the timestamp, unless it is no longer readable. */
    public boolean tryPin(CommitTimestamp at) {
        pin(at);
        // the order matters: garbage collection advances the floor first and then reads the pins
        if (isBelowFloor(at)) {
            unpin(at);
            return false;
        }
        return true;
    }

    boolean isBelowFloor(CommitTimestamp at) {
        return givenUp.isAfter(at);
    }

    /**
     * Advances the floor to a timestamp, but not past a pinned one.
     *
     * @return the new floor
     */
    public CommitTimestamp advanceFloor(CommitTimestamp moment) {
        CommitTimestamp requested = oldest(moment);
        if (requested.isAfter(givenUp)) {
            givenUp = requested;
        }
        return oldest(requested);
    }

    public void unpin(CommitTimestamp at) {
        pins.computeIfPresent(at, (_, count) -> count == 1 ? null : count - 1);
    }

    /** The oldest pinned timestamp, if it is older than the given one; else the given one. */
    private CommitTimestamp oldest(CommitTimestamp or) {
        Map.Entry<CommitTimestamp, Integer> first = pins.firstEntry();
        return first == null || first.getKey().isAfter(or) ? or : first.getKey();
    }

    NavigableSet<CommitTimestamp> all() {
        // one by one: a copy of a sorted set trusts its size, and this set changes concurrently
        var all = new TreeSet<CommitTimestamp>();
        pins.keySet().forEach(all::add);
        return all;
    }
}
