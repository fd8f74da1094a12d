package dev.hedgerow.store.version;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.log.EntryLog.Versioned;
import dev.hedgerow.store.log.StorageFormat;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * The last writes of this replica, for readers of what was committed a moment ago. The {@link
 * RowCache} cannot serve them: it has only keys that were read before, and only their newest
 * version.
 *
 * <p>The tail has every applied write after the timestamp {@code forgotten}, in a ring. Writes with
 * the same hash are chained by their numbers, as in the window of zlib, so a write allocates
 * nothing, and leaves without a search. Groups apply their logs independently, so the timestamps
 * need not ascend.
 */
public final class WriteTail {
    private static final int WRITES_MAX = 2_048;
    private static final int BUCKET_BITS = 12;

    private final ReentrantLock lock = new ReentrantLock();

    @GuardedBy("lock")
    private final @Nullable Versioned[] writes = new Versioned[WRITES_MAX];

    /** For each write, the highest timestamp up to it, at which a search backwards can end. */
    @GuardedBy("lock")
    private final long[] highestUpTo = new long[WRITES_MAX];

    /** For each write, the number of the one before it in its bucket. */
    @GuardedBy("lock")
    private final long[] earlier = new long[WRITES_MAX];

    /** The sizes and timestamps of the writes, so that forgetting one touches no cold object. */
    @GuardedBy("lock")
    private final int[] sizes = new int[WRITES_MAX];

    @GuardedBy("lock")
    private final long[] stamps = new long[WRITES_MAX];

    /** For each bucket, the number of its last write. */
    @GuardedBy("lock")
    private final long[] buckets = new long[1 << BUCKET_BITS];

    private final long bytesMax;

    @GuardedBy("lock")
    private long bytes;

    @GuardedBy("lock")
    private long first = 1;

    @GuardedBy("lock")
    private long next = 1;

    @GuardedBy("lock")
    private long highest;

    @GuardedBy("lock")
    private long forgotten;

    /**
     * @param start earlier writes are unknown here
     */
    public WriteTail(CommitTimestamp start, long bytesMax) {
        this.bytesMax = bytesMax;
        highest = start.value();
        forgotten = highest;
    }

    /** Called after the writes are stored, and before they become visible. */
    public void add(List<Versioned> entry) {
        lock.lock();
        try {
            for (Versioned write : entry) {
                highest = Math.max(highest, write.stamp().value());
                if (entry.size() > WRITES_MAX || StorageFormat.isEdit(write.value())) {
                    forgetAll();
                } else {
                    add(write);
                }
            }
        } finally {
            lock.unlock();
        }
    }

    @GuardedBy("lock")
    private void add(Versioned write) {
        if (next - first == WRITES_MAX) {
            forgetFirst();
        }
        int bucket = bucket(write.key());
        int slot = slot(next);
        writes[slot] = write;
        highestUpTo[slot] = highest;
        earlier[slot] = buckets[bucket];
        buckets[bucket] = next++;
        stamps[slot] = write.stamp().value();
        sizes[slot] = write.key().bytes().length + write.value().length;
        bytes += sizes[slot];
        while (bytes > bytesMax) {
            forgetFirst();
        }
    }

    /**
     * Called when versions up to the timestamp, or any that the tail has, change in another way.
     */
    public void forget(CommitTimestamp upTo) {
        lock.lock();
        try {
            highest = Math.max(highest, upTo.value());
            forgetAll();
        } finally {
            lock.unlock();
        }
    }

    @GuardedBy("lock")
    private void forgetAll() {
        while (first < next) {
            forgetFirst();
        }
        forgotten = highest;
    }

    @GuardedBy("lock")
    private void forgetFirst() {
        int slot = slot(first++);
        writes[slot] = null;
        bytes -= sizes[slot];
        forgotten = Math.max(forgotten, stamps[slot]);
    }

    /** The version of the key at the timestamp; null if the tail does not know it. */
    @Nullable Versioned find(Key key, CommitTimestamp moment) {
        int bucket = bucket(key);
        lock.lock();
        try {
            Versioned found = null;
            long newest = forgotten;
            for (long at = buckets[bucket]; hasAfter(at, newest); at = earlier[slot(at)]) {
                Versioned write = write(at);
                if (isBetween(at, newest, moment) && write.key().equals(key)) {
                    found = write;
                    newest = write.stamp().value();
                }
            }
            return found;
        } finally {
            lock.unlock();
        }
    }

    /**
     * The versions at the timestamp for {@link Reader#appended}, with tombstones. They are known if
     * the tail has the write of the last key. Its timestamp alone would prove nothing, because
     * imported versions can be ahead of this store's time.
     */
    Optional<Collection<Versioned>> appended(
            Key last, CommitTimestamp written, Key to, CommitTimestamp moment) {
        var range = new KeyRange(last.successor(), to);
        lock.lock();
        try {
            Versioned begin = find(last, written);
            if (begin == null || !begin.stamp().equals(written)) {
                return Optional.empty();
            }
            var found = new TreeMap<Key, Versioned>();
            for (long at = next - 1; hasAfter(at, written.value()); at--) {
                Versioned write = write(at);
                if (isBetween(at, written.value(), moment) && range.contains(write.key())) {
                    found.merge(
                            write.key(),
                            write,
                            (one, other) -> other.stamp().isAfter(one.stamp()) ? other : one);
                }
            }
            return Optional.of(found.values());
        } finally {
            lock.unlock();
        }
    }

    /** Whether a write up to this number can be after the timestamp. */
    @GuardedBy("lock")
    private boolean hasAfter(long number, long stamp) {
        return number >= first && highestUpTo[slot(number)] > stamp;
    }

    @GuardedBy("lock")
    private boolean isBetween(long number, long after, CommitTimestamp upTo) {
        long stamp = stamps[slot(number)];
        return stamp > after && stamp <= upTo.value();
    }

    @GuardedBy("lock")
    private Versioned write(long number) {
        return Objects.requireNonNull(writes[slot(number)]);
    }

    private static int slot(long number) {
        return (int) (number & (WRITES_MAX - 1));
    }

    private static int bucket(Key key) {
        return (key.hashCode() * 0x9e3779b9) >>> (Integer.SIZE - BUCKET_BITS);
    }
}
