package dev.hedgerow.graph;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.hedgerow.kernel.CacheBudget;
import dev.hedgerow.kernel.GraphId;
import java.util.Optional;

/**
 * A cache of values that requests compute from the commits of graphs. All values share {@link
 * CacheBudget#DERIVED}, and an erasure drops those of its graph on every server. Thread-safe.
 */
public final class DerivedValues {
    /** The size of the largest value that is kept. */
    public static final long BYTES_MAX = CacheBudget.DERIVED.bytes() / 2;

    // maintenance runs on the calling thread, which keeps simulations deterministic
    private final Cache<Key, Kept> kept =
            Caffeine.newBuilder()
                    .maximumWeight(CacheBudget.DERIVED.bytes())
                    .weigher((Key _, Kept each) -> CacheBudget.weight(each.bytes()))
                    .executor(Runnable::run)
                    .build();

    private long erasures;

    /** Identifies a commit in one erasure epoch. Unlike a lineage, it references no ancestors. */
    public record State(long branch, long commit, int schemaVersion, long epoch) {
        public static State of(Commit.Lineage lineage) {
            return new State(
                    lineage.tip().branch(),
                    lineage.commit().value(),
                    lineage.schemaVersion(),
                    lineage.epoch());
        }
    }

    private record Key(GraphId graph, Class<?> type, Object name) {}

    private record Kept(Object value, long bytes) {}

    /**
     * The cache slot of one value. Get it before computing the value, so that an erasure in between
     * keeps the value out of the cache.
     *
     * @param name tells the values of one graph and type apart, by {@code equals}
     */
    public synchronized <V> Slot<V> slot(GraphId graph, Class<V> type, Object name) {
        return new Slot<>(new Key(graph, type, name), type, erasures);
    }

    /** Drops the values of a graph, also those that are being computed. */
    synchronized void purge(GraphId graph) {
        erasures++;
        kept.asMap().keySet().removeIf(each -> each.graph().equals(graph));
    }

    private synchronized void put(Key key, Kept value, long erasuresBefore) {
        if (erasures == erasuresBefore && value.bytes() <= BYTES_MAX) {
            kept.put(key, value);
        }
    }

    /** The access of one request to one cached value. */
    public final class Slot<V> {
        private final Key key;
        private final Class<V> type;
        private final long erasuresBefore;

        private Slot(Key key, Class<V> type, long erasuresBefore) {
            this.key = key;
            this.type = type;
            this.erasuresBefore = erasuresBefore;
        }

        public Optional<V> get() {
            return Optional.ofNullable(kept.getIfPresent(key)).map(each -> type.cast(each.value()));
        }

        /**
         * Offers an immutable value to the cache.
         *
         * @param bytes the approximate heap of the value and its name
         */
        public void keep(V value, long bytes) {
            put(key, new Kept(value, bytes), erasuresBefore);
        }
    }
}
