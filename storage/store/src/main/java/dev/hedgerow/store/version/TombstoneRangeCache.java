package dev.hedgerow.store.version;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.hedgerow.disk.Batch;
import dev.hedgerow.disk.Storage;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.store.Reader.Direction;
import dev.hedgerow.store.Tuple;
import dev.hedgerow.store.log.EntryLog;
import dev.hedgerow.store.log.StorageFormat;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Lets scans skip runs of MVCC tombstones, which slow down queues in every LSM store. A scan that
 * meets many consecutive deleted keys records the range, so that later scans skip it in one step.
 * Deleted rows stay until their retention ends; without the cache, each reader of the front of a
 * queue would scan all of them.
 *
 * <p>A range is valid for every timestamp from the one at which it was seen. Every put passes
 * through the cache. A put into a range splits it before the put is stored. A scan reports a range
 * later than it saw it, so the cache keeps the most recent puts and applies them to reported
 * ranges.
 *
 * <p>Adjacent ranges are merged if they have similar ages or are both some seconds old. This keeps
 * their number small.
 *
 * <p>The cache is checkpointed periodically, to survive a restart. Before a put into a stored
 * range, all stored ranges are deleted.
 */
public final class TombstoneRangeCache {
    private static final int STRETCHES_MAX = 512;
    private static final int WATCHES_MAX = 64;

    /**
     * The age in timestamp units from which readers of older timestamps may have to scan a range
     * that others skip.
     */
    private static final long OLD = 10_000L << 16;

    private static final Comparator<byte[]> ORDER = Arrays::compareUnsigned;

    private final Storage storage;
    private final ReentrantLock lock = new ReentrantLock();

    @GuardedBy("lock")
    private final NavigableMap<byte[], TombstoneRange> tombstoneRanges = new TreeMap<>(ORDER);

    @GuardedBy("lock")
    private final List<Watch> watches = new ArrayList<>();

    @GuardedBy("lock")
    private final RecentWrites puts;

    @GuardedBy("lock")
    private CommitTimestamp newest;

    @GuardedBy("lock")
    private long uses;

    @GuardedBy("lock")
    private boolean changed;

    /** Held while the stored ranges change. It is locked before the other lock. */
    private final ReentrantLock storing = new ReentrantLock();

    @GuardedBy("lock")
    private NavigableMap<byte[], TombstoneRange> stored;

    /** Whether the last attempt to store the ranges failed, so that the stored ones are unknown. */
    @GuardedBy("lock")
    private boolean inDoubt;

    /**
     * @param start the newest commit
     */
    public TombstoneRangeCache(Storage storage, CommitTimestamp start) {
        this.storage = storage;
        newest = start;
        puts = new RecentWrites(start);
        storage.read(StorageFormat.STRETCHES).map(Tuple::decode).ifPresent(this::load);
        stored = new TreeMap<>(tombstoneRanges);
    }

    @GuardedBy("lock")
    private void load(Tuple row) {
        for (int i = 0; i < row.size(); i += 3) {
            add(new TombstoneRange(row.bytes(i), row.bytes(i + 1), row.stamp(i + 2)));
        }
    }

    /** A range of deleted keys, and the timestamp from which all of them are deleted. */
    static final class TombstoneRange {
        private final byte[] from;
        private final byte[] to;
        private final CommitTimestamp since;
        private long used;

        private TombstoneRange(byte[] from, byte[] to, CommitTimestamp since) {
            this.from = from;
            this.to = to;
            this.since = since;
        }

        byte[] from() {
            return from;
        }

        byte[] to() {
            return to;
        }

        private boolean holds(byte[] place) {
            return ORDER.compare(from, place) <= 0 && ORDER.compare(place, to) < 0;
        }
    }

    /** Records puts while a scan determines the end of a range. */
    static final class Watch {
        private final byte[] start;
        private final Direction direction;
        private final CommitTimestamp moment;

        /** The nearest put in that direction. */
        private byte @Nullable [] barrier;

        private Watch(byte[] start, Direction direction, CommitTimestamp moment) {
            this.start = start;
            this.direction = direction;
            this.moment = moment;
        }

        private void put(byte[] place) {
            boolean up = direction == Direction.ASCENDING;
            int ahead = ORDER.compare(place, start);
            boolean nearer = barrier == null || ORDER.compare(place, barrier) < 0 == up;
            if (nearer && (up ? ahead >= 0 : ahead < 0)) {
                barrier = place;
            }
        }
    }

    /** The range around a stored key that is deleted at the timestamp, if there is one. */
    @Nullable TombstoneRange find(byte[] here, CommitTimestamp moment) {
        lock.lock();
        try {
            var floor = tombstoneRanges.floorEntry(here);
            if (floor == null) {
                return null;
            }
            TombstoneRange found = floor.getValue();
            if (!found.holds(here) || found.since.isAfter(moment)) {
                return null;
            }
            found.used = ++uses;
            return joined(found, moment);
        } finally {
            lock.unlock();
        }
    }

    /**
     * Starts to watch puts during a scan.
     *
     * @return null if there were too many puts since the timestamp, or there are too many watches
     */
    @Nullable Watch watch(byte[] start, Direction direction, CommitTimestamp moment) {
        lock.lock();
        try {
            if (puts.forgotten().isAfter(moment) || watches.size() >= WATCHES_MAX) {
                return null;
            }
            var watch = new Watch(start, direction, moment);
            puts.since(moment, watch::put);
            watches.add(watch);
            return watch;
        } finally {
            lock.unlock();
        }
    }

    /** Records a range of keys that were all deleted at the timestamp. */
    void add(Watch watch, byte[] end) {
        lock.lock();
        try {
            if (!watches.remove(watch)) {
                return;
            }
            byte[] barrier = watch.barrier;
            if (barrier == null || !isBefore(barrier, end, watch.direction)) {
                barrier = end;
            } else if (watch.direction == Direction.DESCENDING) {
                barrier = behind(barrier);
            }
            if (watch.direction == Direction.ASCENDING) {
                insert(watch.start, barrier, watch.moment);
            } else {
                insert(barrier, watch.start, watch.moment);
            }
        } finally {
            lock.unlock();
        }
    }

    /**
     * Whether a put lies before the end of a run. In a descending scan the end is the lower key.
     */
    private static boolean isBefore(byte[] put, byte[] end, Direction direction) {
        return direction == Direction.ASCENDING
                ? ORDER.compare(put, end) < 0
                : ORDER.compare(put, end) >= 0;
    }

    @GuardedBy("lock")
    private void insert(byte[] first, byte[] last, CommitTimestamp since) {
        if (ORDER.compare(first, last) >= 0) {
            return;
        }
        byte[] from = first;
        byte[] to = last;
        for (TombstoneRange other : overlapping(from, to)) {
            if (other.since.isAfter(since)) {
                tombstoneRanges.remove(other.from);
                add(new TombstoneRange(other.from, from, other.since));
                add(new TombstoneRange(to, other.to, other.since));
            } else if (ORDER.compare(other.from, from) <= 0) {
                from = other.to;
            } else {
                to = other.from;
                break;
            }
        }
        if (ORDER.compare(from, to) < 0) {
            add(new TombstoneRange(from, to, since));
        }
    }

    @GuardedBy("lock")
    private List<TombstoneRange> overlapping(byte[] from, byte[] to) {
        var found = new ArrayList<TombstoneRange>();
        var before = tombstoneRanges.lowerEntry(from);
        if (before != null && before.getValue().holds(from)) {
            found.add(before.getValue());
        }
        found.addAll(tombstoneRanges.subMap(from, to).values());
        return found;
    }

    /** Adds a range unless it is empty. Evicts the least recently used one. */
    @GuardedBy("lock")
    private void add(TombstoneRange tombstoneRange) {
        if (ORDER.compare(tombstoneRange.from, tombstoneRange.to) >= 0) {
            return;
        }
        if (tombstoneRanges.size() >= STRETCHES_MAX) {
            tombstoneRanges.values().stream()
                    .min(Comparator.comparingLong(each -> each.used))
                    .ifPresent(least -> tombstoneRanges.remove(least.from));
        }
        tombstoneRange.used = ++uses;
        tombstoneRanges.put(tombstoneRange.from, tombstoneRange);
        changed = true;
    }

    /** Joins the range with the following ones, if they are valid at the timestamp too. */
    @GuardedBy("lock")
    private TombstoneRange joined(TombstoneRange tombstoneRange, CommitTimestamp moment) {
        TombstoneRange joined = tombstoneRange;
        for (TombstoneRange next = tombstoneRanges.get(tombstoneRange.to);
                next != null && !next.since.isAfter(moment) && isOfOneAge(joined.since, next.since);
                next = tombstoneRanges.get(joined.to)) {
            tombstoneRanges.remove(joined.from);
            tombstoneRanges.remove(next.from);
            CommitTimestamp later = joined.since.isAfter(next.since) ? joined.since : next.since;
            joined = new TombstoneRange(joined.from, next.to, later);
            add(joined);
        }
        return joined;
    }

    @GuardedBy("lock")
    private boolean isOfOneAge(CommitTimestamp one, CommitTimestamp other) {
        long a = Math.max(0, newest.value() - one.value());
        long b = Math.max(0, newest.value() - other.value());
        long younger = Math.min(a, b);
        return younger >= OLD || Math.max(a, b) / 2 <= younger;
    }

    /**
     * Called before an entry is stored.
     *
     * @param loads whether it publishes loads, whose rows are not among the writes
     */
    public void beforeWrite(List<EntryLog.Versioned> writes, boolean loads, CommitTimestamp last) {
        if (cut(writes, loads, last)) {
            storing.lock();
            try {
                deleteStored();
            } finally {
                storing.unlock();
            }
        }
    }

    /** Forgets all ranges, whose bounds can be erased keys. */
    public void clear() {
        storing.lock();
        try {
            var _ = cut(List.of(), true, CommitTimestamp.ZERO);
            deleteStored();
        } finally {
            storing.unlock();
        }
    }

    @GuardedBy("storing")
    private void deleteStored() {
        var batch = new Batch();
        batch.delete(StorageFormat.STRETCHES);
        storage.write(batch);
        nothingIsStored();
    }

    @GuardedBy("storing")
    private void nothingIsStored() {
        lock.lock();
        try {
            stored.clear();
            inDoubt = false;
            changed = true;
        } finally {
            lock.unlock();
        }
    }

    /** Splits the ranges at the key. Returns whether a stored range would become wrong. */
    private boolean cut(List<EntryLog.Versioned> writes, boolean loads, CommitTimestamp last) {
        lock.lock();
        try {
            newest = newest.max(last);
            if (loads) {
                tombstoneRanges.clear();
                watches.clear();
                puts.forget(newest);
                changed = true;
                return inDoubt || !stored.isEmpty();
            }
            boolean wrong = inDoubt;
            for (EntryLog.Versioned write : writes) {
                if (!StorageFormat.isDeleted(write.value())) {
                    wrong |= cut(StorageFormat.beforeKey(write.key()), write.stamp());
                }
            }
            return wrong;
        } finally {
            lock.unlock();
        }
    }

    @GuardedBy("lock")
    private boolean cut(byte[] place, CommitTimestamp commitTimestamp) {
        puts.add(place, commitTimestamp);
        watches.forEach(watch -> watch.put(place));
        TombstoneRange around = holding(tombstoneRanges, place);
        if (around != null) {
            tombstoneRanges.remove(around.from);
            add(new TombstoneRange(around.from, place, around.since));
            add(new TombstoneRange(behind(place), around.to, around.since));
            changed = true;
        }
        return holding(stored, place) != null;
    }

    private static @Nullable TombstoneRange holding(
            NavigableMap<byte[], TombstoneRange> all, byte[] place) {
        var floor = all.isEmpty() ? null : all.floorEntry(place);
        return floor == null || !floor.getValue().holds(place) ? null : floor.getValue();
    }

    private static byte[] behind(byte[] beforeKey) {
        byte[] behind = beforeKey.clone();
        behind[behind.length - 1]++;
        return behind;
    }

    /** Stores the ranges if they have changed. */
    public void store() {
        storing.lock();
        try {
            List<Object> row = take();
            if (!row.isEmpty()) {
                var batch = new Batch();
                batch.put(StorageFormat.STRETCHES, Tuple.ofAll(row).encode());
                storage.write(batch);
                wasStored();
            }
        } finally {
            storing.unlock();
        }
    }

    /** The ranges to store. Their state is unknown until they are stored. */
    @GuardedBy("storing")
    private List<Object> take() {
        lock.lock();
        try {
            var row = new ArrayList<Object>();
            if (changed && !tombstoneRanges.isEmpty()) {
                changed = false;
                inDoubt = true;
                stored = new TreeMap<>(tombstoneRanges);
                for (TombstoneRange tombstoneRange : tombstoneRanges.values()) {
                    row.add(tombstoneRange.from);
                    row.add(tombstoneRange.to);
                    row.add(tombstoneRange.since);
                }
            }
            return row;
        } finally {
            lock.unlock();
        }
    }

    @GuardedBy("storing")
    private void wasStored() {
        lock.lock();
        try {
            inDoubt = false;
        } finally {
            lock.unlock();
        }
    }

    /** The number of ranges. */
    int count() {
        lock.lock();
        try {
            return tombstoneRanges.size();
        } finally {
            lock.unlock();
        }
    }
}
