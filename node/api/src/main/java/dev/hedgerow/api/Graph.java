package dev.hedgerow.api;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A graph with its default branch, row counts and last operation.
 *
 * @param branch the default branch, whose head is {@code commit}
 * @param counts the number of nodes or edges of each type
 */
public record Graph(
        String id,
        String name,
        String tenant,
        Instant createdAt,
        long schemaVersion,
        String branch,
        String commit,
        Map<String, Long> counts,
        Optional<Freshness> freshness,
        Optional<Operation> lastOperation) {
    /** A page of graphs. {@code next} is the position of the next page, empty on the last one. */
    public record Page(List<Graph> graphs, Optional<String> next) {}
}
