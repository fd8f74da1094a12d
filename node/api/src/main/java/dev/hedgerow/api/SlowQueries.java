package dev.hedgerow.api;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The queries that a node has run since its start, by their text.
 *
 * @param next the position of the next page, empty on the last one
 */
public record SlowQueries(List<SlowQuery> queries, Optional<String> next) {
    public SlowQueries {
        queries = List.copyOf(queries);
    }

    /**
     * Queries with the same text.
     *
     * @param graph absent when it was deleted
     * @param cypher the text, with {@code ?} for each value
     * @param failures how many ended without a result, for example at their deadline
     * @param p50Ms the milliseconds that one half exceeds
     * @param p99Ms the milliseconds that one of a hundred exceeds
     * @param memoryBytes the most memory for rows that one kept
     */
    public record SlowQuery(
            Optional<String> graph,
            String cypher,
            long count,
            long failures,
            double p50Ms,
            double p99Ms,
            double totalMs,
            long memoryBytes,
            Instant lastAt,
            List<PlanStep> plan) {}

    /** A step of the last plan; steps of subqueries are indented. */
    public record PlanStep(String step, String details) {}
}
