package dev.hedgerow.store;

import dev.hedgerow.kernel.CacheBudget;
import java.time.Duration;
import java.util.Optional;

/**
 * The options of a store.
 *
 * @param retention how long overwritten or deleted versions stay readable; time while the store is
 *     closed does not count
 * @param pace the interval at which the horizon advances and garbage collection can start
 * @param loadPartBytes the size of a sort buffer; a bulk load needs 2.5 times this size
 * @param memory caches and write buffers
 */
public record StoreOptions(Duration retention, Duration pace, long loadPartBytes, Memory memory) {
    /**
     * The memory of a store, in bytes.
     *
     * @param storage outside the heap, for cached blocks and recent writes; at least {@link
     *     #STORAGE_MIN}
     * @param recent in the heap, approximately, for recently read rows, and a sixteenth more for
     *     the last writes; 0 disables both caches
     * @param derived in the heap, for each {@link ReadCache}; 0 disables them
     */
    public record Memory(long storage, long recent, long derived) {
        public static final long STORAGE_MIN = 16L << 20;

        public static final Memory DEFAULT =
                new Memory(96L << 20, 16L << 20, CacheBudget.LOOKUPS.bytes() / 3);

        public Memory {
            if (storage < STORAGE_MIN || recent < 0 || derived < 0) {
                throw new IllegalArgumentException(
                        "invalid cache sizes: %d bytes for storage, %d for rows, %d for lookups"
                                .formatted(storage, recent, derived));
            }
        }
    }

    /**
     * The retention of a cluster, which overrides the option. The retention is a row, so it does
     * not depend on which member leads.
     */
    public static final class SharedRetention {

        private static final Key KEY = new Subspace(3, "history").key("retention");

        private SharedRetention() {}

        public static Optional<Duration> read(Reader reader) {
            return reader.get(KEY).map(row -> Duration.ofMillis(row.tuple().number(0)));
        }

        public static void write(Transaction tx, Duration retention) {
            tx.put(KEY, Tuple.of(retention.toMillis()));
        }
    }

    public static final StoreOptions DEFAULT =
            new StoreOptions(Duration.ofDays(7), Duration.ofMinutes(5), 32L << 20, Memory.DEFAULT);

    public StoreOptions {
        if (retention.isNegative() || !pace.isPositive() || loadPartBytes < 1) {
            throw new IllegalArgumentException(
                    "Internal error, please report it: invalid store options: retention %s, pace %s, parts of %d bytes"
                            .formatted(retention, pace, loadPartBytes));
        }
    }

    public StoreOptions withRetention(Duration retention) {
        return new StoreOptions(retention, pace, loadPartBytes, memory);
    }

    public StoreOptions withPace(Duration pace) {
        return new StoreOptions(retention, pace, loadPartBytes, memory);
    }

    public StoreOptions withLoadPartBytes(long bytes) {
        return new StoreOptions(retention, pace, bytes, memory);
    }

    public StoreOptions withStorageBytes(long bytes) {
        return new StoreOptions(
                retention,
                pace,
                loadPartBytes,
                new Memory(bytes, memory.recent(), memory.derived()));
    }

    public StoreOptions withRecentBytes(long bytes) {
        return new StoreOptions(
                retention,
                pace,
                loadPartBytes,
                new Memory(memory.storage(), bytes, memory.derived()));
    }

    public StoreOptions withDerivedBytes(long bytes) {
        return new StoreOptions(
                retention,
                pace,
                loadPartBytes,
                new Memory(memory.storage(), memory.recent(), bytes));
    }
}
