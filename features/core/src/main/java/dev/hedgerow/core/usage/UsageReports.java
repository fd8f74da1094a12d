package dev.hedgerow.core.usage;

import dev.hedgerow.api.GraphEndpoints;
import dev.hedgerow.api.GraphEndpoints.ListUsageRequest;
import dev.hedgerow.api.PageRequest;
import dev.hedgerow.api.Usage;
import dev.hedgerow.core.Chore;
import dev.hedgerow.core.Core;
import dev.hedgerow.core.Feature;
import dev.hedgerow.core.access.Authorizer;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.core.access.Privilege;
import dev.hedgerow.core.route.Call;
import dev.hedgerow.core.route.Route;
import dev.hedgerow.database.host.GraphPattern;
import dev.hedgerow.graph.CatalogEntry;
import dev.hedgerow.graph.UsageCounters;
import dev.hedgerow.graph.UsageCounters.Totals;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.TransactionOptions;
import dev.hedgerow.store.Tuple;
import java.time.Duration;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/** Flushes the usage counters of this server, and reports the usage of its cell. */
public final class UsageReports implements Feature {
    private static final System.Logger LOG = System.getLogger(UsageReports.class.getName());
    private static final Duration INTERVAL = Duration.ofMinutes(1);

    /** The last member of a stopping cluster has no majority, and should not wait long for one. */
    private static final TransactionOptions BRIEF =
            TransactionOptions.DEFAULT.withTimeout(Duration.ofSeconds(2));

    private final Core core;
    private final UsageLog log;
    private final UsageCounters counters;
    private final ReentrantLock flushLock = new ReentrantLock();
    private volatile Optional<Chore> chore = Optional.empty();

    public UsageReports(Core core) {
        this.core = core;
        log = new UsageLog(core.store());
        counters = core.graphs().usage();
    }

    @Override
    public List<Route> routes() {
        return List.of(Route.of(GraphEndpoints.LIST_USAGE, this::list));
    }

    @Override
    public void start() {
        chore =
                Optional.of(
                        new Chore(
                                core.engine(),
                                "usage",
                                List.of(),
                                INTERVAL,
                                () -> {
                                    flush();
                                    if (core.leads()) {
                                        sampleDaily();
                                    }
                                    return false;
                                }));
    }

    @Override
    public void close() {
        chore.ifPresent(Chore::close);
        flush();
    }

    /** Records the sizes of all graphs once a day, because idle ones have no counts to flush. */
    private void sampleDaily() {
        Tuple today = Tuple.of(log.today().toString());
        try (var now = core.store().snapshot()) {
            if (now.get(UsageLog.SAMPLED).map(Reader.Entry::tuple).equals(Optional.of(today))) {
                return;
            }
            core.graphs()
                    .all(now)
                    .gather(Gatherers.windowFixed(UsageLog.BATCH))
                    .forEach(batch -> store(batch, Map.of()));
        }
        log.expire();
        core.store()
                .transact(tx -> {
                    tx.put(UsageLog.SAMPLED, today);
                    return today;
                });
    }

    /**
     * Counts that were not stored wait for the next flush. Those in doubt are dropped, never
     * doubled.
     */
    private void flush() {
        flushLock.lock();
        try {
            Map<GraphId, Totals> pending = counters.drain();
            while (!pending.isEmpty()) {
                List<GraphId> batch = pending.keySet().stream().limit(UsageLog.BATCH).toList();
                try {
                    store(batch, pending);
                    batch.forEach(pending::remove);
                } catch (RuntimeException e) {
                    if (e instanceof HedgerowException known
                            && known.failure() == Failure.OUTCOME_UNKNOWN) {
                        batch.forEach(pending::remove);
                    }
                    pending.forEach(counters::add);
                    LOG.log(
                            System.Logger.Level.INFO,
                            "Cannot store usage now: {0}",
                            e.getMessage());
                    return;
                }
            }
        } finally {
            flushLock.unlock();
        }
    }

    private void store(List<GraphId> batch, Map<GraphId, Totals> counts) {
        var _ =
                core.store()
                        .transact(
                                BRIEF,
                                tx -> {
                                    for (GraphId id : batch) {
                                        core.graphs()
                                                .lastEntry(tx.snapshot(), id)
                                                .ifPresent(graph ->
                                                        log.add(
                                                                tx,
                                                                graph,
                                                                counts.getOrDefault(
                                                                        id, Totals.ZERO),
                                                                core.storage()
                                                                        .diskBytes(
                                                                                tx.snapshot(),
                                                                                id)));
                                    }
                                    return batch;
                                });
    }

    private Usage.Page list(Call call, ListUsageRequest request) {
        Principal principal = call.principal();
        if (request.allTenants()) {
            core.authorizer()
                    .checkOperator(principal, Privilege.ADMINISTER, "see the usage of all tenants");
        }
        String by = request.by().orElse("graph");
        if (!List.of("graph", "tenant").contains(by)) {
            throw Call.invalid("'by' must be graph or tenant, got '%.100s'".formatted(by));
        }
        var pattern = new GraphPattern(request.match().orElse("*"));
        Optional<String> tenant =
                Optional.of(principal.tenant()).filter(_ -> !request.allTenants());
        PageRequest page = request.page();
        List<String> from = page.after().map(text -> List.of(text.split(" ", 3))).orElse(List.of());
        Stream<LocalDate> days = days(request, from.stream().findFirst());
        flush();
        var sums = new TreeMap<String, Usage>();
        try (var now = core.store().snapshot()) {
            days.flatMap(day -> UsageLog.rows(now, day, tenant, from))
                    .flatMap(row -> {
                        ResourceAccount.current().checkpoint();
                        return core
                                .graphs()
                                .lastEntry(now, row.graph())
                                .filter(graph ->
                                        pattern.matches(graph.name())
                                                && Authorizer.allows(
                                                        principal, Privilege.READ, graph))
                                .map(graph ->
                                        view(
                                                row,
                                                Optional.of(graph).filter(_ -> by.equals("graph"))))
                                .stream();
                    })
                    .filter(each -> each.position().compareTo(page.after().orElse("")) > 0)
                    .takeWhile(
                            each -> sums.size() < page.limit() || sums.containsKey(each.position()))
                    .forEach(each -> sums.merge(each.position(), each, Usage::plus));
        }
        List<Usage> entries = List.copyOf(sums.values());
        return new Usage.Page(entries, page.next(entries, Usage::position));
    }

    private static Usage view(UsageLog.Row row, Optional<CatalogEntry> graph) {
        return new Usage(
                row.day(),
                row.tenant(),
                graph.map(each -> each.id().value()),
                graph.map(CatalogEntry::name),
                row.totals().requests(),
                row.executionMs(),
                row.totals().rows(),
                row.bytes());
    }

    /** The requested days that are not in the future, from that of the page's position on. */
    private Stream<LocalDate> days(ListUsageRequest request, Optional<String> resumed) {
        LocalDate today = log.today();
        LocalDate oldest = today.minusDays(UsageLog.KEPT_DAYS);
        LocalDate last = request.until().map(text -> day("until", text)).orElse(today);
        LocalDate first = request.since().map(text -> day("since", text)).orElse(last);
        if (first.isAfter(last)) {
            throw Call.invalid("'since' must not be after %s, got %s".formatted(last, first));
        }
        if (first.isBefore(oldest)) {
            throw Call.invalid(
                    "The first day must be %s or later, got %s: usage is kept for %d days"
                            .formatted(oldest, first, UsageLog.KEPT_DAYS));
        }
        LocalDate start = resumed.map(text -> day("after", text)).orElse(first);
        return oldest.datesUntil(today.plusDays(1))
                .filter(day -> !day.isBefore(start) && !day.isAfter(last));
    }

    private static LocalDate day(String name, String text) {
        try {
            return LocalDate.parse(text);
        } catch (DateTimeParseException _) {
            throw Call.invalid(
                    "'%s' must be a day such as 2030-01-31, got '%.100s'".formatted(name, text));
        }
    }
}
