package dev.hedgerow.api;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A query that belongs to a graph and is versioned with its branches.
 *
 * @param kind {@code saved}; {@code watched}: reviews show how its result changes; or {@code
 *     check}: it must have no rows
 * @param commit that saved it
 */
public record GraphQuery(
        String name,
        String kind,
        String cypher,
        Map<String, @Nullable Object> parameters,
        Optional<String> description,
        String commit) {
    /** Queries at a commit, ordered by name. {@code next} is the position of the next page. */
    public record GraphQueries(
            String graph, String commit, List<GraphQuery> queries, Optional<String> next) {}
}
