package dev.hedgerow.store.version;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.log.EntryLog;
import dev.hedgerow.store.log.StorageFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * A write-through cache of the newest versions of recently read keys. It is never stale: every
 * commit updates it before becoming visible, and a reader fills an entry only if no commit has
 * changed the same segment since the reader's timestamp.
 *
 * <p>Absent keys are cached too (negative caching). Publishing a bulk load clears the cache.
 */
public final class RowCache {
    /** A power of two; each segment has its own lock. */
    private static final int PARTS = 64;

    /** The estimated overhead of a row in the cache. */
    private static final int OVERHEAD = 160;

    /** Longer values are not cached. */
    private static final int VALUE_MAX = 64 << 10;

    private final Part[] parts = new Part[PARTS];

    /**
     * The cached state of a key.
     *
     * @param value null if the key does not exist
     * @param since the commit that wrote it, or the timestamp from which the key is known to be
     *     missing
     */
    record Row(byte @Nullable [] value, CommitTimestamp since) {
        private boolean isTooLong() {
            return value != null && value.length > VALUE_MAX;
        }
    }

    /**
     * @param start earlier writes are unknown here
     * @param bytesMax the approximate size of all rows
     */
    public RowCache(CommitTimestamp start, long bytesMax) {
        for (int i = 0; i < PARTS; i++) {
            parts[i] = new Part(start, bytesMax / PARTS);
        }
    }

    private Part part(Key key) {
        int hash = key.hashCode() * 0x9e3779b9;
        return parts[hash >>> 26];
    }

    /** The version of the key at the timestamp; null if the cache does not know it. */
    @Nullable Row find(Key key, CommitTimestamp moment) {
        return part(key).find(key, moment);
    }

    /** Adds the result of a reader that read the newest version at its timestamp. */
    void populate(Key key, CommitTimestamp moment, Optional<Reader.Entry> entry) {
        Row row =
                entry.map(found -> new Row(found.value(), found.stamp()))
                        .orElseGet(() -> new Row(null, moment));
        part(key).populate(key, moment, row);
    }

    /** Called before the writes become visible. */
    public void onCommit(List<EntryLog.Versioned> writes) {
        for (EntryLog.Versioned write : writes) {
            part(write.key()).onCommit(write);
        }
    }

    /** Called before unknown writes up to the timestamp become visible. */
    public void invalidateAll(CommitTimestamp commitTimestamp) {
        for (Part part : parts) {
            part.invalidateAll(commitTimestamp);
        }
    }

    /** A segment of the cache. It evicts the least recently used row. */
    private static final class Part {
        private final ReentrantLock lock = new ReentrantLock();

        @GuardedBy("lock")
        private final Map<Key, Row> rows = new LinkedHashMap<>(16, 0.75f, true);

        private final long bytesMax;

        @GuardedBy("lock")
        private long bytes;

        /** The newest commit in this segment. An earlier reader may have read an older value. */
        @GuardedBy("lock")
        private CommitTimestamp newest;

        Part(CommitTimestamp newest, long bytesMax) {
            this.newest = newest;
            this.bytesMax = bytesMax;
        }

        @Nullable Row find(Key key, CommitTimestamp moment) {
            lock.lock();
            try {
                Row row = rows.get(key);
                return row == null || row.since().isAfter(moment) ? null : row;
            } finally {
                lock.unlock();
            }
        }

        void populate(Key key, CommitTimestamp moment, Row row) {
            lock.lock();
            try {
                if (!newest.isAfter(moment)) {
                    put(key, row);
                }
            } finally {
                lock.unlock();
            }
        }

        void onCommit(EntryLog.Versioned write) {
            lock.lock();
            try {
                newest = newest.max(write.stamp());
                Row cached = rows.get(write.key());
                // the earlier owner of a range can apply its log after the next one
                if (cached != null
                        && (cached.since().isAfter(write.stamp())
                                || StorageFormat.isEdit(write.value()))) {
                    rows.remove(write.key());
                    bytes -= bytes(write.key(), cached);
                } else if (cached != null) {
                    byte[] stored = write.value();
                    byte[] value =
                            StorageFormat.isDeleted(stored) ? null : StorageFormat.payload(stored);
                    put(write.key(), new Row(value, write.stamp()));
                }
            } finally {
                lock.unlock();
            }
        }

        @GuardedBy("lock")
        private void put(Key key, Row row) {
            Row before = rows.remove(key);
            bytes -= before == null ? 0 : bytes(key, before);
            if (row.isTooLong()) {
                return;
            }
            rows.put(key, row);
            bytes += bytes(key, row);
            var oldest = rows.entrySet().iterator();
            while (bytes > bytesMax) {
                Map.Entry<Key, Row> deleted = oldest.next();
                bytes -= bytes(deleted.getKey(), deleted.getValue());
                oldest.remove();
            }
        }

        private static int bytes(Key key, Row row) {
            byte[] value = row.value();
            return OVERHEAD + key.bytes().length + (value == null ? 0 : value.length);
        }

        void invalidateAll(CommitTimestamp commitTimestamp) {
            lock.lock();
            try {
                rows.clear();
                bytes = 0;
                newest = newest.max(commitTimestamp);
            } finally {
                lock.unlock();
            }
        }
    }
}
