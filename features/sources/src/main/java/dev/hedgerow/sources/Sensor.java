package dev.hedgerow.sources;

import dev.hedgerow.core.Core;
import dev.hedgerow.core.event.EventType;
import dev.hedgerow.core.route.JsonRecords;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.Commit;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Task;
import dev.hedgerow.operations.Origin;
import dev.hedgerow.operations.Target;
import dev.hedgerow.query.Releases;
import dev.hedgerow.sources.SourceStore.Backoff;
import dev.hedgerow.sources.SourceStore.Period;
import dev.hedgerow.sources.SourceStore.Settings;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Transaction;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The reconciler of all sources. It starts followers, and operations for stale graphs and releases,
 * and records when graphs are behind. It works on the leader, where commits are cheapest. That is
 * not needed for safety: every write is fenced in the store.
 */
final class Sensor implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(Sensor.class.getName());
    private static final Duration IDLE = Duration.ofSeconds(1);
    private static final Duration UNUSED = Duration.ofMinutes(1);
    private static final Duration BUSY = Duration.ofMillis(50);
    private static final int PERIODS_MAX = 100;
    private static final int LOG_PAGE = 100;

    /**
     * So that a slow database neither takes all workers nor runs out of replication connections.
     */
    private static final int REBUILDS_PER_ADDRESS = 2;

    private final RefreshSource refresh;
    private final SourceContext context;
    private final Core core;
    private final Set<String> followed = ConcurrentHashMap.newKeySet();
    private final Map<String, String> running = new HashMap<>();
    private final List<Candidate> waiting = new ArrayList<>();
    private final Store.Watch demands;
    private final Task<?> loop;
    private volatile Totals totals = Totals.NONE;
    private volatile boolean isClosed;

    private record Candidate(String graph, Settings settings, Instant since) {}

    Sensor(RefreshSource refresh) {
        this.refresh = refresh;
        this.context = refresh.context();
        this.core = context.core();
        this.demands =
                core.store().watch(List.of(SourceStore.DEMAND.range(), SourceStore.FEED.range()));
        this.loop = Task.start(core.environment().threads(), "source-sensor", this::run);
    }

    /** As of the last pass; zero on a server that does not lead. */
    public Totals totals() {
        return totals;
    }

    private boolean leads() {
        return !isClosed && core.leads();
    }

    private void run() {
        Clock clock = context.clock();
        while (!isClosed) {
            boolean isUnused = false;
            try {
                long begun = clock.nanos();
                waiting.clear();
                totals = leads() ? context.read(this::pass) : Totals.NONE;
                // The first source wakes the watch, but a change of the leader would not.
                isUnused =
                        totals.sources() == 0
                                && core.cluster().isEmpty()
                                && context.read(SourceStore.FEED::all).isEmpty();
                // at most a tenth of a CPU, however many sources there are
                Deadline next =
                        clock.deadline(
                                Duration.ofNanos(
                                        Math.min(9 * (clock.nanos() - begun), 5 * IDLE.toNanos())));
                while (totals.sources() > 0 && !isClosed) {
                    dispatch();
                    clock.sleep(BUSY);
                    if (next.passed(clock)) {
                        break;
                    }
                }
            } catch (RuntimeException e) {
                LOG.log(
                        System.Logger.Level.DEBUG,
                        "The sources were not examined",
                        SourceContext.classified(e));
                waiting.clear();
            }
            var _ = demands.await(isUnused ? UNUSED : waiting.isEmpty() ? IDLE : BUSY);
        }
    }

    private Totals pass(Reader reader) {
        SourceStore.FEED.all(reader).keySet().stream()
                .filter(followed::add)
                .forEach(slot ->
                        core.environment()
                                .threads()
                                .startDedicated(
                                        "source-follower",
                                        () -> {
                                            try {
                                                new Follower(context, slot, this::leads).run();
                                            } finally {
                                                followed.remove(slot);
                                            }
                                        }));
        Map<String, Settings> sources = SourceStore.SETTINGS.all(reader);
        var behind = new ArrayList<Instant>();
        sources.forEach((graph, settings) ->
                isolated(() -> {
                    Optional<Period> now = SourceLag.of(reader, graph, settings, context.now());
                    now.map(Period::from).ifPresent(behind::add);
                    remember(reader, graph, settings, now);
                    if (due(reader, graph, settings).isPresent()) {
                        waiting.add(
                                new Candidate(
                                        graph,
                                        settings,
                                        now.map(Period::from).orElse(Instant.EPOCH)));
                    }
                }));
        waiting.sort(Comparator.comparing(Candidate::since));
        return new Totals(
                sources.size(),
                behind.size(),
                behind.stream()
                        .min(Comparator.naturalOrder())
                        .map(since -> Duration.between(since, context.now()))
                        .orElse(Duration.ZERO),
                SourceStore.HEARTBEAT.all(reader).values().stream()
                        .mapToLong(SourceStore.Heartbeat::retainedBytes)
                        .max()
                        .orElse(0));
    }

    private static void isolated(Runnable ofOneGraph) {
        try {
            ofOneGraph.run();
        } catch (HedgerowException e) {
            if (e.failure().kind() == Failure.Kind.UNAVAILABLE
                    && e.failure() != Failure.OVERLOADED) {
                throw e;
            }
            LOG.log(System.Logger.Level.DEBUG, "A source was not examined", e);
        }
    }

    private void dispatch() {
        running.keySet()
                .removeIf(graph -> !core.operations().inFlight(RefreshSource.target(graph)));
        for (Iterator<Candidate> all = waiting.iterator(); all.hasNext(); ) {
            Candidate each = all.next();
            if (Collections.frequency(running.values(), each.settings().address())
                    < REBUILDS_PER_ADDRESS) {
                all.remove();
                running.put(each.graph(), each.settings().address());
                isolated(() ->
                        context.write(tx ->
                                due(tx.snapshot(), each.graph(), each.settings())
                                        .ifPresent(request -> start(tx, request))));
            }
        }
    }

    /** The back-off begins here, so it also follows an operation that was cancelled or lost. */
    private void start(Transaction tx, RefreshSource.Request request) {
        String graph = request.graph();
        var _ = SourceStore.require(SourceStore.SETTINGS, tx, graph);
        backoff(request)
                .put(
                        tx,
                        graph,
                        Backoff.after(
                                backoff(request).find(tx, graph).map(Backoff::attempts).orElse(0)
                                        + 1,
                                context.now()));
        var _ =
                core.operations()
                        .enqueue(
                                tx,
                                refresh,
                                request,
                                Origin.of(
                                        SourceContext.ACTOR,
                                        core.graphs().entry(tx, new GraphId(graph)).tenant()));
    }

    private static JsonRecords<Backoff> backoff(RefreshSource.Request request) {
        return request.onlyPromote() ? SourceStore.PROMOTIONS : SourceStore.REBUILDS;
    }

    /**
     * Work is due after the quiet time if nothing is in flight on the graph, and after the limit in
     * any case.
     */
    private Optional<RefreshSource.Request> due(Reader reader, String graph, Settings settings) {
        if (SourceStore.PAUSE.find(reader, graph).isPresent()) {
            return Optional.empty();
        }
        if (SourceStore.isStale(reader, graph)) {
            SourceStore.Demand demand = SourceStore.require(SourceStore.DEMAND, reader, graph);
            return due(
                    reader,
                    settings,
                    new RefreshSource.Request(graph, false),
                    demand.since(),
                    demand.due());
        }
        StaleQueries queries = StaleQueries.of(reader, graph);
        return queries.since()
                .flatMap(since ->
                        due(
                                reader,
                                settings,
                                new RefreshSource.Request(graph, false, Optional.of(true)),
                                since,
                                queries.due().orElseThrow()))
                .or(() ->
                        outdatedRelease(context, reader, graph)
                                .flatMap(release ->
                                        due(
                                                reader,
                                                settings,
                                                new RefreshSource.Request(graph, true),
                                                release.since(),
                                                release.changed().plus(settings.quiet()))));
    }

    private Optional<RefreshSource.Request> due(
            Reader reader,
            Settings settings,
            RefreshSource.Request request,
            Instant since,
            Instant quiet) {
        String graph = request.graph();
        Instant now = context.now();
        if (backoff(request)
                        .find(reader, graph)
                        .filter(each -> each.until().isAfter(now))
                        .isPresent()
                || core.operations().inFlight(reader, RefreshSource.target(graph))) {
            return Optional.empty();
        }
        boolean isDue =
                !since.plus(settings.limit()).isAfter(now)
                        || (!quiet.isAfter(now)
                                && !core.operations()
                                        .inFlight(reader, Target.shared("graph", graph)));
        return isDue ? Optional.of(request) : Optional.empty();
    }

    /**
     * @param since when the release was pinned
     * @param changed the time of the last commit that it lacks
     */
    record Outdated(Instant since, Instant changed) {}

    /**
     * The release of main, if it lacks a commit of the source or a merged review. What a user has
     * pinned stays until there is another one.
     */
    static Optional<Outdated> outdatedRelease(SourceContext context, Reader reader, String id) {
        Graph graph = context.core().graphs().open(new GraphId(id));
        return Releases.find(reader, graph, Branch.MAIN)
                .flatMap(release -> {
                    Predicate<CommitTimestamp> isNews =
                            commit ->
                                    release.actor().equals(SourceContext.ACTOR)
                                            || !commit.instant().isBefore(release.since());
                    return Optional.of(SourceStore.changed(reader, id))
                            .filter(changed ->
                                    !release.commit().isAfter(changed) && isNews.test(changed))
                            .or(() ->
                                    log(graph)
                                            .takeWhile(each ->
                                                    each.id().isAfter(release.commit())
                                                            && isNews.test(each.id()))
                                            .filter(each -> each.provenance().review().isPresent())
                                            .map(Commit::id)
                                            .findFirst())
                            .map(changed -> new Outdated(release.since(), changed.instant()));
                });
    }

    /** Of main, newest first. */
    private static Stream<Commit> log(Graph graph) {
        return Stream.iterate(
                        graph.log(Branch.MAIN, Optional.empty(), 1),
                        page -> !page.isEmpty(),
                        page -> graph.log(Branch.MAIN, Optional.of(page.getLast().id()), LOG_PAGE))
                .flatMap(List::stream);
    }

    /** Opens, updates or closes the last period. One that outlasts the limit is announced once. */
    private void remember(Reader reader, String graph, Settings settings, Optional<Period> behind) {
        Optional<SourceStore.Periods> stored = SourceStore.HISTORY.find(reader, graph);
        var periods = new ArrayList<>(stored.map(SourceStore.Periods::periods).orElse(List.of()));
        Optional<Period> open =
                periods.isEmpty() || periods.getLast().to().isPresent()
                        ? Optional.empty()
                        : Optional.of(periods.removeLast());
        Optional<Period> next =
                behind.map(
                                now -> {
                                    Instant from = open.orElse(now).from();
                                    return new Period(
                                            from,
                                            Optional.empty(),
                                            now.reason(),
                                            from.plus(settings.limit()).isBefore(context.now()));
                                })
                        .or(() ->
                                open.map(each ->
                                        new Period(
                                                each.from(),
                                                Optional.of(context.now()),
                                                each.reason(),
                                                each.isOverdue())));
        if (next.equals(open)) {
            return;
        }
        periods.add(next.orElseThrow());
        context.write(tx -> {
            if (SourceStore.SETTINGS.find(tx, graph).isPresent()
                    && SourceStore.HISTORY.find(tx, graph).equals(stored)) {
                SourceStore.HISTORY.put(
                        tx,
                        graph,
                        new SourceStore.Periods(
                                periods.subList(
                                        Math.max(0, periods.size() - PERIODS_MAX),
                                        periods.size())));
                if (next.get().isOverdue() && open.filter(Period::isOverdue).isEmpty()) {
                    context.events()
                            .emit(
                                    tx,
                                    new GraphId(graph),
                                    EventType.GRAPH_STALE,
                                    Map.of("since", next.get().from().toString()));
                }
            }
        });
    }

    /**
     * Followers end within a poll. One that waits for its database finds the store closed
     * afterwards.
     */
    @Override
    public void close() {
        isClosed = true;
        demands.close();
        loop.join();
        for (Deadline grace = context.clock().deadline(IDLE.multipliedBy(2));
                !followed.isEmpty() && !grace.passed(context.clock()); ) {
            context.clock().sleep(BUSY);
        }
    }
}
