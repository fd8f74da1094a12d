package dev.hedgerow.query;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.hedgerow.columns.GraphVersion;
import dev.hedgerow.columns.MergedVersion;
import dev.hedgerow.cypher.Cypher;
import dev.hedgerow.cypher.PreparedQuery;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HeapBudget;
import dev.hedgerow.kernel.ResourceAccount;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Caches the plans of recent queries. The key includes everything that decides about a plan: the
 * schema version, each type's cardinality within a factor of four, and which parameters are null or
 * empty.
 */
final class PlanCache {
    /** What a plan and its key need besides {@link Cypher#planBytes}. */
    private static final int ENTRY_BYTES = 2 << 10;

    private static final int TEXT_MAX = 10_000;

    private final Cypher cypher;

    // Maintenance runs on the calling thread, which keeps simulations deterministic.
    private final Cache<Key, PreparedQuery> plans =
            Caffeine.newBuilder()
                    .maximumWeight(HeapBudget.PLANS.bytes())
                    .weigher((Key key, PreparedQuery _) -> key.bytes())
                    .executor(Runnable::run)
                    .build();

    private record Key(
            GraphId graph,
            int schema,
            long statistics,
            String text,
            Cypher.Language language,
            Set<String> blanks) {
        int bytes() {
            long names = blanks.stream().mapToLong(Cypher::planBytes).sum();
            return Math.toIntExact(ENTRY_BYTES + Cypher.planBytes(text) + names);
        }
    }

    PlanCache(Cypher cypher) {
        this.cypher = cypher;
    }

    PreparedQuery prepare(
            GraphId graph,
            GraphVersion version,
            QueryRequest request,
            Deadline deadline,
            ResourceAccount account) {
        String text = request.text();
        Set<String> blanks = blanks(request.parameters());
        if (version.schema().version() == MergedVersion.PRIVATE_SCHEMA) {
            return cypher.prepare(
                    text, request.language(), version.data(), blanks, deadline, account);
        }

        var key =
                new Key(
                        graph,
                        version.schema().version(),
                        version.data().statisticsClass(),
                        text,
                        request.language(),
                        blanks);
        PreparedQuery plan = plans.getIfPresent(key);
        if (plan == null) {
            plan =
                    cypher.prepare(
                            text, request.language(), version.data(), blanks, deadline, account);
            if (text.length() + blanks.stream().mapToLong(String::length).sum() <= TEXT_MAX) {
                plans.put(key, plan);
            }
        }
        return plan;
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

    /** Drops the plans of a graph, and returns their number. */
    long clear(GraphId graph) {
        List<Key> own =
                plans.asMap().keySet().stream().filter(key -> key.graph().equals(graph)).toList();
        plans.invalidateAll(own);
        return own.size();
    }
}
