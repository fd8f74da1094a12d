package dev.hedgerow.store.replica;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.log.EntryLog;
import dev.hedgerow.store.log.StorageFormat;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.locks.ReentrantLock;

/** The keys of some ranges that commits have changed, within a memory limit. Thread-safe. */
public final class ChangedKeys {
    private static final long BYTES_MAX = 16L << 20;
    private static final int OVERHEAD = 96;

    private final NavigableMap<Key, KeyRange> ranges = new TreeMap<>();
    private final ReentrantLock lock = new ReentrantLock();

    @GuardedBy("lock")
    private final Map<Key, CommitTimestamp> keys = new TreeMap<>();

    @GuardedBy("lock")
    private CommitTimestamp unknownUpTo = CommitTimestamp.ZERO;

    @GuardedBy("lock")
    private long bytes;

    private volatile boolean isEdited;

    public ChangedKeys(List<KeyRange> watched) {
        watched.forEach(range -> ranges.put(range.from(), range));
    }

    void onCommit(List<EntryLog.Versioned> writes, List<KeyRange> loaded, CommitTimestamp stamp) {
        lock.lock();
        try {
            for (EntryLog.Versioned write : writes) {
                Map.Entry<Key, KeyRange> floor = ranges.floorEntry(write.key());
                if (floor != null && floor.getValue().contains(write.key())) {
                    if (StorageFormat.isEdit(write.value())) {
                        isEdited = true;
                    }
                    bytes += keys.put(write.key(), write.stamp()) == null ? size(write.key()) : 0;
                }
            }
            if (bytes > BYTES_MAX
                    || loaded.stream()
                            .anyMatch(
                                    load -> ranges.values().stream().anyMatch(load::intersects))) {
                unknownUpTo = unknownUpTo.max(stamp);
                keys.clear();
                bytes = 0;
            }
        } finally {
            lock.unlock();
        }
    }

    void onUnknownCommit(CommitTimestamp stamp) {
        onCommit(List.of(), List.of(KeyRange.ALL), stamp);
    }

    private static long size(Key key) {
        return (long) OVERHEAD + key.bytes().length;
    }

    /** Whether old versions were changed. */
    public boolean isEdited() {
        return isEdited;
    }

    /**
     * At least the keys of the commits between two timestamps, in order; empty if they are unknown.
     */
    public Optional<List<Key>> take(CommitTimestamp after, CommitTimestamp upTo) {
        lock.lock();
        try {
            List<Key> changed = List.copyOf(keys.keySet());
            keys.values().removeIf(stamp -> !stamp.isAfter(upTo));
            bytes = keys.keySet().stream().mapToLong(ChangedKeys::size).sum();
            return unknownUpTo.isAfter(after) ? Optional.empty() : Optional.of(changed);
        } finally {
            lock.unlock();
        }
    }
}
