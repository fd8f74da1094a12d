package dev.hedgerow.graph;

import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.schema.Schema;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * What each graph has used on this server since the last {@link #drain}. It holds one entry for
 * each graph that was used. Thread-safe.
 */
public final class UsageCounters {
    private static final ScopedValue<Meter> CURRENT = ScopedValue.newInstance();

    private final Map<GraphId, Totals> counted = new ConcurrentHashMap<>();

    /**
     * Sums for one graph.
     *
     * @param nanos the time for which requests held a CPU slot
     * @param rows inserted, updated and deleted
     */
    public record Totals(long requests, long nanos, long rows) {
        public static final Totals ZERO = new Totals(0, 0, 0);

        public Totals plus(Totals other) {
            return new Totals(requests + other.requests, nanos + other.nanos, rows + other.rows);
        }
    }

    /** Meters one request. It counts nothing until the request is authorized for a graph. */
    public final class Meter {
        private volatile @Nullable GraphId graph;

        private Meter() {}

        /** Counts the request for a graph. Only the first call has an effect. */
        public void attribute(GraphId id) {
            if (graph == null) {
                graph = id;
                add(id, new Totals(1, 0, 0));
            }
        }

        /** Adds execution time. */
        public void ran(long nanos) {
            GraphId id = graph;
            if (id != null) {
                add(id, new Totals(0, nanos, 0));
            }
        }

        /** Runs a part of the request with this as the {@linkplain #current current} meter. */
        public <T> T call(Supplier<T> work) {
            return ScopedValue.where(CURRENT, this).call(work::get);
        }

        /** {@link #call} without a result. */
        public void run(Runnable work) {
            ScopedValue.where(CURRENT, this).run(work);
        }
    }

    /** The meter for a new request. */
    public Meter begin() {
        return new Meter();
    }

    /** The meter of the request that this thread works for. */
    public static Optional<Meter> current() {
        return CURRENT.isBound() ? Optional.of(CURRENT.get()) : Optional.empty();
    }

    public void add(GraphId graph, Totals more) {
        counted.merge(graph, more, Totals::plus);
    }

    /**
     * Counts the rows of a commit, without the hidden ones that keep track of imports and node ids.
     */
    void committed(GraphId graph, Counts counts) {
        long hidden =
                counts.of(OpenRow.RETIRED).total()
                        + Schema.HIDDEN.stream()
                                .mapToLong(type -> counts.of(type.name()).total())
                                .sum();
        add(graph, new Totals(0, 0, counts.total() - hidden));
    }

    /** Removes and returns all counts, ordered by graph. */
    public SortedMap<GraphId, Totals> drain() {
        var drained = new TreeMap<GraphId, Totals>();
        for (GraphId graph : List.copyOf(counted.keySet())) {
            Totals totals = counted.remove(graph);
            if (totals != null) {
                drained.merge(graph, totals, Totals::plus);
            }
        }
        return drained;
    }
}
