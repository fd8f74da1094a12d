package dev.hedgerow.core.catalog;

import dev.hedgerow.cells.CellLink;
import dev.hedgerow.cells.Tier;
import dev.hedgerow.database.host.Engine;
import dev.hedgerow.graph.CatalogEntry;
import dev.hedgerow.graph.DeletedGraphs;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.Store;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * The sizes of graphs and tenants on this server. A result is used again for twenty times as long
 * as it took to measure, so small ones are current, and large ones cost little.
 */
public final class GraphSizes {
    private static final int REUSE = 20;
    private static final int KEPT_MAX = 1_000;
    private static final int PAGE = 1_000;

    /** A faster measurement is repeated each time. */
    private static final Duration CHEAP = Duration.ofMillis(50);

    /** Every write checks the quota. */
    private static final Duration TENANT_REUSE_MIN = Duration.ofSeconds(1);

    private final Store store;
    private final Graphs graphs;
    private final Clock clock;
    private final long quota;
    private final CellLink link;
    private final Map<GraphId, Measured<Store.Usage>> usages = new ConcurrentHashMap<>();
    private final Map<String, Measured<Long>> tenants = new ConcurrentHashMap<>();

    private record Measured<T>(T value, Deadline valid) {}

    /**
     * @param quota the bytes that a tenant can have on this server's disk; 0 for no limit
     */
    private GraphSizes(Store store, Graphs graphs, Clock clock, CellLink link, long quota) {
        this.link = link;
        this.store = store;
        this.graphs = graphs;
        this.clock = clock;
        this.quota = quota;
    }

    public static GraphSizes of(Engine engine, long quota) {
        return new GraphSizes(
                engine.store(),
                engine.graphs(),
                engine.environment().clock(),
                engine.cells().link(),
                quota);
    }

    /** Reads all versions of the graph. */
    public Store.Usage usage(GraphId graph) {
        return cached(
                usages, graph, Duration.ZERO, () -> store.versions().usage(Graphs.keys(graph)));
    }

    private <K, T> T cached(Map<K, Measured<T>> kept, K key, Duration min, Supplier<T> measure) {
        Measured<T> known = kept.get(key);
        if (known != null && !known.valid().passed(clock)) {
            return known.value();
        }
        long begun = clock.nanos();
        T value = measure.get();
        Duration took = Duration.ofNanos(clock.nanos() - begun);
        if (kept.size() >= KEPT_MAX) {
            kept.clear();
        }
        kept.put(
                key,
                new Measured<>(
                        value,
                        clock.deadline(
                                took.compareTo(CHEAP) < 0 ? min : took.multipliedBy(REUSE))));
        return value;
    }

    /**
     * Fails if the graphs of a tenant, with their history and the deleted ones, exceed its quota.
     *
     * @throws HedgerowException LIMIT_EXCEEDED
     */
    public void checkQuota(String tenant) {
        long bytes =
                quota == 0 ? 0 : cached(tenants, tenant, TENANT_REUSE_MIN, () -> bytes(tenant));
        if (bytes > quota) {
            throw HedgerowException.of(
                    Failure.LIMIT_EXCEEDED,
                    ("The graphs of the tenant %s use %,d MiB including history, but its limit is %,d MiB"
                                    + " (max-storage-per-tenant): shorten a graph's retention and compact it, or purge a graph")
                            .formatted(tenant, bytes >> 20, quota >> 20));
        }
    }

    /** Fails with LIMIT_EXCEEDED if a graph has outgrown the tier of this cell. */
    public void checkTier(CatalogEntry graph) {
        Tier tier = link.topology().tier();
        long bytes = tier.graphBytes() == 0 ? 0 : bytes(graph);
        if (bytes > tier.graphBytes()) {
            throw HedgerowException.of(
                    Failure.LIMIT_EXCEEDED,
                    ("The graph '%s' uses %,d KiB including history, but its tier '%s' allows %,d KiB: move"
                                    + " it to a larger tier, or shorten its retention and compact it")
                            .formatted(
                                    graph.name(),
                                    bytes >> 10,
                                    tier.name(),
                                    tier.graphBytes() >> 10));
        }
    }

    private long bytes(String tenant) {
        try (var now = store.snapshot()) {
            long bytes =
                    new DeletedGraphs(store, graphs)
                            .list(now, Optional.of(tenant))
                            .mapToLong(each -> bytes(each.entry()))
                            .sum();
            List<CatalogEntry> page = graphs.list(now, tenant, Optional.empty(), PAGE);
            while (!page.isEmpty()) {
                bytes += page.stream().mapToLong(this::bytes).sum();
                page = graphs.list(now, tenant, Optional.of(page.getLast().name()), PAGE);
            }
            return bytes;
        }
    }

    private long bytes(CatalogEntry graph) {
        return store.versions().bytes(Graphs.keys(graph.id()));
    }
}
