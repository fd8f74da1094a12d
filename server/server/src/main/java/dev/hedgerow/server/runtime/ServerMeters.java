package dev.hedgerow.server.runtime;

import dev.hedgerow.database.host.Erase;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.DeletedGraphs;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Page;
import dev.hedgerow.operations.Operation;
import dev.hedgerow.operations.Operations;
import dev.hedgerow.operations.State;
import dev.hedgerow.query.Freshness;
import dev.hedgerow.query.Queries;
import dev.hedgerow.store.Store;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmThreadMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.core.instrument.binder.system.UptimeMetrics;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Metrics of a server's graphs, operations, disk and JVM. A thread counts graphs and operations
 * every 15 seconds, and less often when that takes long, so that a scrape reads only numbers.
 */
final class ServerMeters implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(ServerMeters.class.getName());
    private static final Duration PAUSE = Duration.ofSeconds(15);

    /** The reciprocal of the maximum share of time that counting can take. */
    private static final int SHARE = 20;

    private static final int PAGE = 500;
    private static final int OPERATIONS_MAX = 10_000;

    private final Store store;
    private final Graphs graphs;
    private final DeletedGraphs deleted;
    private final Queries queries;
    private final Operations operations;
    private final Clock clock;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition stopped = lock.newCondition();
    private boolean running = true;
    private volatile Counts counts = new Counts(Map.of(), Duration.ZERO, Map.of(), 0, 0);

    /**
     * The numbers for the metrics.
     *
     * @param lag the age of the oldest commit that readers of a release do not see
     */
    private record Counts(
            Map<String, Integer> graphs,
            Duration lag,
            Map<State, Integer> operations,
            long deleted,
            int erasures) {}

    ServerMeters(
            Store store,
            Graphs graphs,
            Queries queries,
            Operations operations,
            DeletedGraphs deleted,
            Environment environment) {
        this.deleted = deleted;
        this.store = store;
        this.graphs = graphs;
        this.queries = queries;
        this.operations = operations;
        this.clock = environment.clock();
    }

    /** Registers the metrics and starts to count. */
    void start(MeterRegistry meters, Path data, Environment environment) {
        for (Freshness.State state : Freshness.State.values()) {
            String name = word(state);
            Gauge.builder("hedgerow.graphs", () -> counts.graphs().getOrDefault(name, 0))
                    .description(
                            "Graphs by what readers see: the newest commit, or an older release")
                    .tag("state", name)
                    .strongReference(true)
                    .register(meters);
        }
        for (State state : State.values()) {
            Gauge.builder("hedgerow.operations", () -> counts.operations().getOrDefault(state, 0))
                    .description("The latest 10,000 operations by state")
                    .tag("state", word(state))
                    .strongReference(true)
                    .register(meters);
        }
        Gauge.builder("hedgerow.query.memory", queries, Queries::bytes)
                .description("Bytes of graphs in memory")
                .baseUnit("bytes")
                .strongReference(true)
                .register(meters);
        registerQueryMeters(meters);
        registerStorageMeters(meters);
        FunctionCounter.builder("hedgerow.schema.rows", graphs, Graphs::migratedRows)
                .description("Stored rows that schema changes have checked or converted")
                .register(meters);
        Gauge.builder("hedgerow.working.memory", () -> queries.load().bytes())
                .description("Bytes that running queries and imports hold")
                .baseUnit("bytes")
                .strongReference(true)
                .register(meters);
        Gauge.builder("hedgerow.spill", () -> queries.load().spilled())
                .description("Bytes that queries hold in temporary files")
                .baseUnit("bytes")
                .strongReference(true)
                .register(meters);
        Gauge.builder("hedgerow.queries.waiting", () -> queries.load().waiting())
                .description("Queries and imports waiting for a CPU")
                .strongReference(true)
                .register(meters);
        Gauge.builder("hedgerow.release.lag", () -> counts.lag().toMillis() / 1e3)
                .description("Age of the oldest commit that readers of a release do not see")
                .baseUnit("seconds")
                .strongReference(true)
                .register(meters);
        Gauge.builder("hedgerow.disk.free", () -> data.toFile().getUsableSpace())
                .description("Free bytes on the data directory's disk")
                .baseUnit("bytes")
                .strongReference(true)
                .register(meters);
        new JvmMemoryMetrics().bindTo(meters);
        new JvmThreadMetrics().bindTo(meters);
        new ProcessorMetrics().bindTo(meters);
        new UptimeMetrics().bindTo(meters);
        environment.threads().start("metrics", () -> count());
    }

    private static String word(Enum<?> state) {
        return state.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    private void count() {
        Duration pause = Duration.ZERO;
        while (waited(pause)) {
            long begun = clock.nanos();
            try {
                counts = counted();
            } catch (RuntimeException e) {
                LOG.log(System.Logger.Level.DEBUG, "graphs and operations were not counted", e);
            }
            Duration took = Duration.ofNanos(clock.nanos() - begun).multipliedBy(SHARE);
            pause = took.compareTo(PAUSE) > 0 ? took : PAUSE;
        }
    }

    private boolean waited(Duration pause) {
        var deadline = clock.deadline(pause);
        lock.lock();
        try {
            while (running && !deadline.passed(clock)) {
                clock.await(lock, stopped, deadline.left(clock));
            }
            return running;
        } finally {
            lock.unlock();
        }
    }

    private Counts counted() {
        var states = new TreeMap<String, Integer>();
        Duration lag = Duration.ZERO;
        List<GraphId> all;
        try (var now = store.snapshot()) {
            all = graphs.all(now).toList();
        }
        for (GraphId graph : all) {
            try {
                Freshness found = queries.freshness(graphs.peek(graphs.entry(graph)), Branch.MAIN);
                states.merge(word(found.state()), 1, Integer::sum);
                lag = lag.compareTo(found.lag()) < 0 ? found.lag() : lag;
            } catch (HedgerowException e) {
                LOG.log(System.Logger.Level.DEBUG, "a graph was not counted", e);
            }
        }

        return new Counts(
                states,
                lag,
                operations(),
                deleted.count(),
                operations.pending(Erase.ERASURES, Page.Request.first(PAGE)).items().size());
    }

    private Map<State, Integer> operations() {
        var states = new EnumMap<State, Integer>(State.class);
        var request = Page.Request.first(PAGE);
        for (int seen = 0; seen < OPERATIONS_MAX; seen += PAGE) {
            var page = operations.list(request);
            for (Operation operation : page.items()) {
                states.merge(operation.state(), 1, Integer::sum);
            }
            if (page.next().isEmpty()) {
                break;
            }
            request = new Page.Request(PAGE, page.next());
        }
        return states;
    }

    @Override
    public void close() {
        lock.lock();
        try {
            running = false;
            stopped.signalAll();
        } finally {
            lock.unlock();
        }
    }

    private void registerStorageMeters(MeterRegistry meters) {
        Gauge.builder("hedgerow.graphs.deleted", () -> counts.deleted())
                .description("Deleted graphs that can be undeleted")
                .strongReference(true)
                .register(meters);
        Gauge.builder("hedgerow.erasures.open", () -> counts.erasures())
                .description("Unfinished erasures, counted up to 500")
                .strongReference(true)
                .register(meters);
    }

    private void registerTransactionMeters(MeterRegistry meters) {
        Gauge.builder("hedgerow.transactions.open", () -> queries.transactions().open())
                .description("Open Cypher transactions that write or are serializable")
                .strongReference(true)
                .register(meters);
        Gauge.builder("hedgerow.locks.held", () -> queries.transactions().locks())
                .description("Locks held by Cypher transactions")
                .strongReference(true)
                .register(meters);
        Gauge.builder("hedgerow.locks.waiting", () -> queries.transactions().waiting())
                .description("Statements waiting for a lock")
                .strongReference(true)
                .register(meters);
        FunctionCounter.builder(
                        "hedgerow.locks.deadlocks",
                        queries,
                        each -> (double) each.transactions().deadlocks())
                .description("Transactions that failed in a deadlock")
                .register(meters);
    }

    private void registerQueryMeters(MeterRegistry meters) {
        registerTransactionMeters(meters);
        FunctionCounter.builder(
                        "hedgerow.plan.cache.hits", queries, each -> (double) each.planHits())
                .description("Plan cache hits")
                .register(meters);
        FunctionCounter.builder(
                        "hedgerow.plan.cache.misses", queries, each -> (double) each.planMisses())
                .description("Plan cache misses")
                .register(meters);
        FunctionCounter.builder("hedgerow.query.helpers", queries, each -> (double) each.helpers())
                .description("Threads that long queries have started on idle CPUs")
                .register(meters);
        Gauge.builder("hedgerow.writes.queued", queries::queuedWrites)
                .description(
                        "Writes that are serialized after repeated conflicts, running or queued")
                .strongReference(true)
                .register(meters);
        Gauge.builder("hedgerow.query.versions", () -> queries.versionStatistics().cached())
                .description("Graph versions in memory: branch heads and older commits")
                .strongReference(true)
                .register(meters);
        FunctionCounter.builder(
                        "hedgerow.query.versions.scanned",
                        queries,
                        each -> (double) each.versionStatistics().scanned())
                .description("Versions for which a whole graph was read from the store")
                .register(meters);
        FunctionCounter.builder(
                        "hedgerow.query.versions.derived",
                        queries,
                        each -> (double) each.versionStatistics().derived())
                .description("Versions that were derived from another one and the changed rows")
                .register(meters);
        Gauge.builder("hedgerow.search.memory", () -> queries.search().bytes())
                .description("Heap bytes used by search indexes, as part of graph-cache-memory")
                .baseUnit("bytes")
                .register(meters);
        Gauge.builder("hedgerow.search.jobs", () -> queries.search().statistics().pending())
                .description("Search indexes with a segment build running or queued")
                .register(meters);
        FunctionCounter.builder(
                        "hedgerow.search.indexed",
                        queries,
                        each -> (double) each.search().statistics().indexed())
                .description("Strings and vectors written to search index segments")
                .register(meters);
    }
}
