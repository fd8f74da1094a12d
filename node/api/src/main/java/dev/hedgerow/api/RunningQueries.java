package dev.hedgerow.api;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The queries that run now, the oldest first. */
public record RunningQueries(List<RunningQuery> queries) {
    public RunningQueries {
        queries = List.copyOf(queries);
    }

    /**
     * A query.
     *
     * @param graph absent when the graph was deleted
     * @param cypher the first 1,000 characters
     * @param changes the branch that the query changes; absent for a query that only reads
     */
    public record RunningQuery(
            String id,
            Optional<String> graph,
            String cypher,
            Instant since,
            Optional<String> changes) {}
}
