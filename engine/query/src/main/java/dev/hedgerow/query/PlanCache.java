package dev.hedgerow.query;

import dev.hedgerow.columns.GraphVersion;
import dev.hedgerow.columns.MergedVersion;
import dev.hedgerow.cypher.Cypher;
import dev.hedgerow.cypher.PreparedQuery;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.GraphId;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Keeps plans of recent queries. A plan belongs to a version of a schema, and to the size of the
 * graph within a factor of about ten, because sizes decide about its steps.
 */
final class PlanCache {
    private static final int PLANS_MAX = 1_000;
    private static final int TEXT_MAX = 10_000;

    private final Cypher cypher;
    private final ReentrantLock lock = new ReentrantLock();
    private final Map<Key, PreparedQuery> plans =
            new LinkedHashMap<>(16, 0.75f, true) {
                private static final long serialVersionUID = 1;

                @Override
                protected boolean removeEldestEntry(Map.Entry<Key, PreparedQuery> eldest) {
                    return size() > PLANS_MAX;
                }
            };

    private record Key(GraphId graph, int schema, int digits, String text) {}

    PlanCache(Cypher cypher) {
        this.cypher = cypher;
    }

    PreparedQuery prepare(GraphId graph, GraphVersion version, String text, Deadline deadline) {
        if (version.schema().version() == MergedVersion.PRIVATE_SCHEMA) {
            return cypher.prepare(text, version.data(), deadline);
        }
        int digits = Long.toString(version.count()).length();
        var key = new Key(graph, version.schema().version(), digits, text);
        PreparedQuery plan = find(key);
        if (plan == null) {
            plan = cypher.prepare(text, version.data(), deadline);
            if (text.length() <= TEXT_MAX) {
                put(key, plan);
            }
        }
        return plan;
    }

    private @Nullable PreparedQuery find(Key key) {
        lock.lock();
        try {
            return plans.get(key);
        } finally {
            lock.unlock();
        }
    }

    private void put(Key key, PreparedQuery plan) {
        lock.lock();
        try {
            plans.put(key, plan);
        } finally {
            lock.unlock();
        }
    }
}
