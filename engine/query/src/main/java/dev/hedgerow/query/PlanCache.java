package dev.hedgerow.query;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.hedgerow.columns.GraphVersion;
import dev.hedgerow.cypher.Cypher;
import dev.hedgerow.cypher.PreparedQuery;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HeapBudget;
import dev.hedgerow.kernel.InlineThread;
import dev.hedgerow.kernel.ResourceAccount;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Caches the syntax trees and plans of recent queries. The key of a plan includes everything that
 * decides it: the schema's text, each type's cardinality within a factor of four, and which
 * parameters are null or empty.
 *
 * <p>The graphs of a tenant share syntax trees, and its small graphs also share plans. A large
 * graph has its own, because a plan from another graph's samples could cost far more than planning
 * does. {@code EXPLAIN} and {@code PROFILE} are never shared, because their estimates reveal the
 * data that they were planned for.
 */
final class PlanCache {
    /** What a plan and its key need besides {@link Cypher#planBytes}. */
    private static final int ENTRY_BYTES = 2 << 10;

    private static final int TEXT_MAX = 10_000;

    /** A graph with more nodes and relationships does not share plans. */
    private static final long SHARED_ROWS_MAX = 50_000;

    private final Cypher cypher;

    private final Cache<Key, Entry> plans = cache(HeapBudget.PLANS.bytes() * 3 / 4, Key::bytes);
    private final Cache<Text, Cypher.Parsed> trees =
            cache(HeapBudget.PLANS.bytes() / 4, Text::bytes);
    private final LongAdder hits = new LongAdder();
    private final LongAdder misses = new LongAdder();

    private record Text(String tenant, String text, Cypher.Language language) {
        long bytes() {
            return ENTRY_BYTES + Cypher.planBytes(text);
        }
    }

    /**
     * @param graph empty for a shared plan
     * @param hidden keeps callers who may not read hidden properties from getting a plan that is
     *     based on samples of their values
     */
    private record Key(
            Text text,
            Optional<GraphId> graph,
            String schema,
            long statistics,
            Set<String> hidden,
            Set<String> blanks) {
        long bytes() {
            return text.bytes() + blanks.stream().mapToLong(Cypher::planBytes).sum();
        }
    }

    record Prepared(PreparedQuery query, PlanUsage usage) {
        /**
         * Only a read without procedures, whose last execution was short, may occupy an event loop.
         */
        void offloadUnlessShort() {
            if (!usage.wasShort() || query.isUpdate() || query.callsProcedures()) {
                InlineThread.offload();
            }
        }
    }

    /** A plan with the graph that used it last, about which its warnings remember something. */
    private static final class Entry {
        private record Use(GraphId graph, PreparedQuery plan) {}

        private final PlanUsage usage = new PlanUsage();
        private volatile Use last;

        Entry(GraphId graph, PreparedQuery plan) {
            last = new Use(graph, plan);
        }

        Prepared on(GraphId graph) {
            Use use = last;
            if (!use.graph().equals(graph)) {
                use = new Use(graph, use.plan().forAnotherGraph());
                last = use;
            }
            return new Prepared(use.plan(), usage);
        }
    }

    PlanCache(Cypher cypher) {
        this.cypher = cypher;
    }

    private static <K, V> Cache<K, V> cache(long bytes, ToLongFunction<K> weight) {
        // Maintenance runs on the calling thread, which keeps simulations deterministic.
        return Caffeine.newBuilder()
                .maximumWeight(bytes)
                .weigher((K key, V _) -> Math.toIntExact(weight.applyAsLong(key)))
                .executor(Runnable::run)
                .build();
    }

    Prepared prepare(
            Graph graph,
            GraphVersion version,
            QueryRequest request,
            Deadline deadline,
            ResourceAccount account) {
        var text = new Text(graph.entry().tenant(), request.text(), request.language());
        Set<String> blanks = blanks(request.parameters());
        var key =
                new Key(
                        text,
                        version.count() > SHARED_ROWS_MAX
                                ? Optional.of(graph.id())
                                : Optional.empty(),
                        version.schema().fingerprint(),
                        version.data().statisticsClass(),
                        version.hidden().marks(),
                        blanks);
        Entry known = plans.getIfPresent(key);
        if (known != null) {
            hits.increment();
            return known.on(graph.id());
        }
        misses.increment();
        InlineThread.offload();
        boolean fits =
                text.text().length() + blanks.stream().mapToLong(String::length).sum() <= TEXT_MAX;
        Cypher.Parsed tree = trees.getIfPresent(text);
        if (tree == null) {
            tree =
                    cypher.parse(
                            text.text(),
                            text.language(),
                            version.data().vocabulary(),
                            deadline,
                            account);
            if (fits && text.language() == Cypher.Language.CYPHER) {
                trees.put(text, tree);
            }
        }
        PreparedQuery plan = cypher.prepare(tree, version.data(), blanks, deadline, account);
        var entry = new Entry(graph.id(), plan);
        if (fits && !plan.isExplained() && !plan.isProfiled()) {
            plans.put(key, entry);
        }
        return entry.on(graph.id());
    }

    long hits() {
        return hits.sum();
    }

    long misses() {
        return misses.sum();
    }

    private static Set<String> blanks(Map<String, ? extends @Nullable Object> parameters) {
        var blanks = new HashSet<String>();
        parameters.forEach((name, value) -> {
            if (value == null || value.equals("") || value.equals(List.of())) {
                blanks.add(name);
            }
        });
        return blanks;
    }

    /** Drops the plans that a graph was the last to use, and returns their number. */
    long clear(GraphId graph) {
        List<Key> own =
                plans.asMap().entrySet().stream()
                        .filter(each -> each.getValue().last.graph().equals(graph))
                        .map(Map.Entry::getKey)
                        .toList();
        plans.invalidateAll(own);
        return own.size();
    }
}
