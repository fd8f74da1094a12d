package dev.hedgerow.store;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.hedgerow.kernel.CacheBudget;
import dev.hedgerow.kernel.CommitTimestamp;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Caches what a function derives from a few rows, such as the graph behind a name. It is never
 * stale, and no writer has to know about it: an entry keeps its read set, and a lookup validates
 * that in a new snapshot, as optimistic concurrency control does. So a hit is linearizable like
 * every read, also in a cluster. Thread-safe.
 *
 * <p>A hit saves encoding keys and decoding rows. It reads the rows from the store's row cache, and
 * not even that if nothing has been committed since the last hit.
 *
 * @param <K> identifies the function with all of its arguments; about as large as the keys it reads
 * @param <V> immutable; at most a few times as large as the rows that it comes from
 */
public final class ReadCache<K, V> {
    /** The bytes of memory for each byte of a key or row, with what is decoded from it. */
    private static final int EXPANSION = 4;

    private static final int READ_BYTES = 150;

    private final Store store;
    private final Cache<K, Derived<V>> entries;

    /** A cache of at most {@link Store#readCacheBytes}. */
    public ReadCache(Store store) {
        this.store = store;
        this.entries =
                Caffeine.newBuilder()
                        .maximumWeight(store.readCacheBytes())
                        .weigher((K _, Derived<V> each) -> CacheBudget.weight(each.bytes()))
                        .executor(Runnable::run)
                        .build();
    }

    /**
     * What the function returns for the newest state of the store. Failures are not cached, nor is
     * the result of a function that scans.
     *
     * @param derive depends only on its key, on the rows that it reads from the snapshot, and on
     *     what cannot change, so not on the time. Closing the snapshot has no effect.
     */
    public V get(K key, Function<Store.Snapshot, V> derive) {
        try (var now = store.snapshot()) {
            return get(now, key, derive);
        }
    }

    /**
     * Like {@link #get(Object, Function)}, in the caller's snapshot. It takes no transaction, whose
     * read set a cache hit would leave incomplete.
     */
    public V get(Store.Snapshot now, K key, Function<Store.Snapshot, V> derive) {
        Derived<V> known = entries.getIfPresent(key);
        if (known != null && known.holdsIn(now)) {
            return known.value;
        }
        var recorder = new Recorder(now);
        V value = derive.apply(recorder);
        if (!recorder.hasScanned) {
            entries.put(key, new Derived<>(value, List.copyOf(recorder.reads), now.stamp()));
        }
        return value;
    }

    /** A key with what a snapshot had for it. */
    private record Read(Key key, Optional<Reader.Entry> row) {
        /** An erasure rewrites a value under its old timestamp, so the bytes count too. */
        boolean holdsIn(Reader now) {
            Optional<Reader.Entry> current = now.get(key);
            if (row.isEmpty() || current.isEmpty()) {
                return row.isEmpty() == current.isEmpty();
            }
            return row.get().stamp().equals(current.get().stamp())
                    && Arrays.equals(row.get().value(), current.get().value());
        }

        long bytes() {
            return READ_BYTES
                    + (long) EXPANSION
                            * (key.bytes().length + row.map(each -> each.value().length).orElse(0));
        }
    }

    private static final class Derived<V> {
        private final V value;
        private final List<Read> reads;

        /** A timestamp at which the store had the rows of {@link #reads}. */
        private volatile CommitTimestamp validated;

        Derived(V value, List<Read> reads, CommitTimestamp validated) {
            this.value = value;
            this.reads = reads;
            this.validated = validated;
        }

        boolean holdsIn(Reader now) {
            if (now.stamp().equals(validated)) {
                return true;
            }
            for (Read each : reads) {
                if (!each.holdsIn(now)) {
                    return false;
                }
            }
            validated = now.stamp();
            return true;
        }

        long bytes() {
            return reads.stream().mapToLong(Read::bytes).sum();
        }
    }

    /** Notes the reads from a snapshot, which it does not own. */
    private static final class Recorder implements Store.Snapshot {
        private final Reader snapshot;
        private final List<Read> reads = new ArrayList<>();
        private boolean hasScanned;

        Recorder(Reader snapshot) {
            this.snapshot = snapshot;
        }

        @Override
        public CommitTimestamp stamp() {
            return snapshot.stamp();
        }

        @Override
        public Optional<Entry> get(Key key) {
            Optional<Entry> row = snapshot.get(key);
            if (reads.stream().noneMatch(each -> each.key().equals(key))) {
                reads.add(new Read(key, row));
            }
            return row;
        }

        @Override
        public List<Entry> scan(KeyRange range, int limit, Direction direction) {
            hasScanned = true;
            return snapshot.scan(range, limit, direction);
        }

        @Override
        public void close() {}
    }
}
