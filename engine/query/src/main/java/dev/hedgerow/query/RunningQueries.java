package dev.hedgerow.query;

import dev.hedgerow.cypher.Cancellation;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Ids;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** The queries that run or wait now, so that they can be listed and cancelled. */
public final class RunningQueries {
    private static final int TEXT_MAX = 1_000;

    private final Environment environment;
    private final Ids ids;
    private final Map<String, Entry> entries = new ConcurrentHashMap<>();

    RunningQueries(Environment environment) {
        this.environment = environment;
        this.ids = new Ids(environment);
    }

    /**
     * A query that has not ended.
     *
     * @param cypher the first 1,000 characters of its text
     * @param changes the branch that it changes; empty for a query that only reads
     * @param owner the token that started it
     */
    public record RunningQuery(
            String id,
            String tenant,
            GraphId graph,
            String cypher,
            Instant since,
            Optional<String> changes,
            String owner) {}

    /** A query from its beginning to its end. */
    final class Entry implements AutoCloseable {
        private volatile RunningQuery query;
        private final Cancellation cancellation;

        private Entry(RunningQuery query, Cancellation cancellation) {
            this.cancellation = cancellation;
            this.query = query;
        }

        /** Records that the query changes a branch. */
        void changes(String branch) {
            query =
                    new RunningQuery(
                            query.id(),
                            query.tenant(),
                            query.graph(),
                            query.cypher(),
                            query.since(),
                            Optional.of(branch),
                            query.owner());
        }

        @Override
        public void close() {
            entries.remove(query.id(), this);
        }
    }

    /**
     * Adds a query.
     *
     * @throws HedgerowException ALREADY_EXISTS when a running query has the id of the request
     */
    Entry begin(Graph graph, QueryRequest request, Cancellation cancellation) {
        String text = request.text().strip();
        var entry =
                new Entry(
                        new RunningQuery(
                                request.id().orElseGet(ids::body),
                                graph.entry().tenant(),
                                graph.id(),
                                text.substring(0, Math.min(text.length(), TEXT_MAX)),
                                environment.clock().instant(),
                                Optional.empty(),
                                request.owner()),
                        cancellation);
        if (entries.putIfAbsent(entry.query.id(), entry) != null) {
            throw HedgerowException.of(
                    Failure.ALREADY_EXISTS,
                    "A query with the id '%s' is running. Choose another id."
                            .formatted(entry.query.id()));
        }
        return entry;
    }

    /** The queries of a tenant, the oldest first. */
    public List<RunningQuery> list(String tenant) {
        return entries.values().stream()
                .map(entry -> entry.query)
                .filter(query -> query.tenant().equals(tenant))
                .sorted(Comparator.comparing(RunningQuery::since))
                .toList();
    }

    /**
     * Cancels a query, which then fails with CANCELLED. Changes that are being written stay.
     *
     * @throws HedgerowException ENTITY_NOT_FOUND when the tenant has no such query
     */
    public RunningQuery cancel(String tenant, String id) {
        Entry entry = entries.get(id);
        if (entry == null || !entry.query.tenant().equals(tenant)) {
            throw HedgerowException.of(
                    Failure.ENTITY_NOT_FOUND,
                    "No query with the id '%s' is running. It may have ended.".formatted(id));
        }
        entry.cancellation.request();
        return entry.query;
    }
}
