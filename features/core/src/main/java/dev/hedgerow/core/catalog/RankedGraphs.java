package dev.hedgerow.core.catalog;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.hedgerow.api.Source;
import dev.hedgerow.core.catalog.GraphResource.Order;
import dev.hedgerow.core.catalog.GraphResource.Summary;
import dev.hedgerow.core.usage.UsageLog;
import dev.hedgerow.graph.CatalogEntry;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.kernel.CacheBudget;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.operations.State;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * What lists of graphs are sorted by. Because this reads every graph of a tenant, the result is
 * kept for some seconds, and longer if it takes long.
 */
final class RankedGraphs {
    private static final int PAGE = 1_000;
    private static final int RANK_BYTES = 200;
    private static final Duration KEPT_MIN = Duration.ofSeconds(2);

    /** At most one twentieth of the time is spent on a ranking. */
    private static final int KEPT_FACTOR = 20;

    private final Graphs graphs;
    private final UsageLog usage;
    private final Clock clock;
    private final Function<GraphId, Optional<Summary>> summary;

    // maintenance runs on the calling thread, which keeps simulations deterministic
    private final Cache<String, Kept> kept =
            Caffeine.newBuilder()
                    .maximumWeight(CacheBudget.RANKINGS.bytes())
                    .weigher((String _, Kept each) -> each.weight())
                    .executor(Runnable::run)
                    .build();

    private record Kept(List<Rank> ranks, Deadline until) {
        /**
         * A ranking above the budget is kept alone, because each page would read all graphs again.
         */
        int weight() {
            return (int)
                    Math.min(
                            CacheBudget.RANKINGS.bytes(),
                            CacheBudget.weight(RANK_BYTES * (1L + ranks.size())));
        }
    }

    /**
     * The values of one graph.
     *
     * @param failed whether its last operation failed
     * @param synced since when it is behind its source; the last instant if it is not
     * @param lag how long its readers have been behind
     * @param rows nodes and relationships of main
     * @param executionMs in the last seven days
     */
    public record Rank(
            GraphId id,
            String name,
            boolean failed,
            Instant synced,
            Duration lag,
            long rows,
            double executionMs) {}

    /**
     * @param summary empty for a graph that was deleted
     */
    RankedGraphs(
            UsageLog usage,
            Graphs graphs,
            Clock clock,
            Function<GraphId, Optional<Summary>> summary) {
        this.graphs = graphs;
        this.usage = usage;
        this.clock = clock;
        this.summary = summary;
    }

    public static Comparator<Rank> comparator(Order order) {
        Comparator<Rank> behind =
                Comparator.comparing(Rank::synced)
                        .thenComparing(Rank::lag, Comparator.reverseOrder());
        Comparator<Rank> failed = Comparator.comparing(Rank::failed).reversed();
        Comparator<Rank> first =
                switch (order) {
                    case ATTENTION -> failed.thenComparing(behind);
                    case BEHIND -> behind;
                    case USAGE -> Comparator.comparingDouble(Rank::executionMs).reversed();
                    case SIZE -> Comparator.comparingLong(Rank::rows).reversed();
                };
        return first.thenComparing(Rank::name);
    }

    /** The graphs of a tenant, in any order. */
    public List<Rank> of(String tenant) {
        Optional<Kept> known = find(tenant);
        if (known.isPresent()) {
            return known.get().ranks();
        }
        long begun = clock.nanos();
        var ranks = new ArrayList<Rank>();
        Map<GraphId, Double> used = usage.recentExecutionMs(tenant);
        Optional<String> after = Optional.empty();
        while (true) {
            List<CatalogEntry> page = graphs.list(tenant, after, PAGE);
            page.forEach(entry ->
                    summary.apply(entry.id())
                            .map(graph -> rank(graph, used))
                            .ifPresent(ranks::add));
            if (page.size() < PAGE) {
                break;
            }
            after = Optional.of(page.getLast().name());
        }
        Duration time = Duration.ofNanos((clock.nanos() - begun) * KEPT_FACTOR);
        kept.put(tenant, new Kept(List.copyOf(ranks), clock.deadline(KEPT_MIN.plus(time))));
        return ranks;
    }

    private static Rank rank(Summary graph, Map<GraphId, Double> used) {
        return new Rank(
                graph.entry().id(),
                graph.entry().name(),
                graph.lastOperation().filter(last -> last.state() == State.FAILED).isPresent(),
                graph.behindSource().map(Source.Period::since).orElse(Instant.MAX),
                graph.freshness().lag(),
                graph.counts().values().stream().mapToLong(Long::longValue).sum(),
                used.getOrDefault(graph.entry().id(), 0.0));
    }

    private Optional<Kept> find(String tenant) {
        return Optional.ofNullable(kept.getIfPresent(tenant))
                .filter(each -> !each.until().passed(clock));
    }
}
