package dev.hedgerow.archives;

import dev.hedgerow.core.Core;
import dev.hedgerow.core.route.JsonRecords;
import dev.hedgerow.graph.CatalogEntry;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.ValueMap;
import dev.hedgerow.operations.Origin;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Transaction;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Gatherers;

/**
 * Hibernates the graphs that no server of the cell has used for {@code hibernate-after}. Each
 * server stores its uses once in a round.
 */
final class IdleGraphs {
    private static final JsonRecords<Instant> USED =
            new JsonRecords<>(Archives.SPACE, "used", Instant.class);
    private static final int STARTED_MAX = 100;
    private static final int WRITTEN_MAX = 1_000;
    private static final Duration ROUND_MAX = Duration.ofMinutes(1);

    private final Core core;
    private final HibernateGraph hibernate;
    private final Optional<Duration> after;
    private final Set<GraphId> used = ConcurrentHashMap.newKeySet();
    private volatile Set<String> asleep = Set.of();

    IdleGraphs(Core core, HibernateGraph hibernate) {
        this.core = core;
        this.hibernate = hibernate;
        after = core.egress().archive().hibernateAfter();
    }

    public void use(GraphId graph) {
        if (after.isPresent()) {
            used.add(graph);
        }
    }

    /** The idle time starts again with the next round. */
    public static void forget(Transaction tx, String graph) {
        USED.delete(tx, graph);
    }

    public Duration round() {
        return after.map(each -> each.dividedBy(4))
                .filter(each -> each.compareTo(ROUND_MAX) < 0)
                .orElse(ROUND_MAX);
    }

    /** The number of hibernated graphs in the last round. */
    public int hibernated() {
        return asleep.size();
    }

    public void run(boolean leads) {
        Store store = core.store();
        Set<String> now = Hibernation.SLEEPERS.all(store).keySet();
        now.stream()
                .filter(graph -> !asleep.contains(graph))
                .forEach(graph -> core.queries().unload(new GraphId(graph)));
        asleep = ValueMap.setOf(now);
        if (after.isEmpty()) {
            return;
        }
        Map<String, Instant> last = USED.all(store);
        List<GraphId> awake =
                leads
                        ? store.transact(tx ->
                                core.graphs()
                                        .all(tx.snapshot())
                                        .filter(graph -> !now.contains(graph.value()))
                                        .toList())
                        : List.of();
        awake.stream().filter(graph -> !last.containsKey(graph.value())).forEach(used::add);
        var recent = new TreeSet<>(used);
        recent.stream()
                .gather(Gatherers.windowFixed(WRITTEN_MAX))
                .forEach(page -> {
                    store.transact(tx -> {
                        page.forEach(graph -> USED.put(tx, graph.value(), store.time()));
                        return page;
                    });
                    page.forEach(used::remove);
                });
        if (!core.operations().inFlight(HibernateGraph.ALL)) {
            Instant before = store.time().minus(after.get());
            awake.stream()
                    .filter(graph ->
                            !recent.contains(graph)
                                    && last.getOrDefault(graph.value(), before).isBefore(before))
                    .limit(STARTED_MAX)
                    .forEach(this::start);
        }
    }

    /** An attempt counts as a use, so one that fails is repeated after the idle time. */
    private void start(GraphId graph) {
        core.store()
                .transact(tx -> {
                    CatalogEntry entry = core.graphs().entry(tx, graph);
                    if (hibernate.obstacle(tx, entry).isEmpty()
                            && HibernateGraph.otherOperations(tx, graph) == 0) {
                        var _ =
                                hibernate.enqueue(
                                        tx, graph.value(), Origin.of("graphs", entry.tenant()));
                    }
                    return USED.put(tx, graph.value(), core.store().time());
                });
    }
}
