package dev.hedgerow.api;

import dev.hedgerow.api.schema.Constraint;
import dev.hedgerow.api.schema.SchemaName;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A query that belongs to a graph and is versioned with its branches.
 *
 * @param kind {@code saved}: people run it. {@code watched}: reviews show how its result changes.
 *     {@code check}: it must have no rows, and a merge that gives it rows needs a reason.
 * @param commit the commit that saved it
 */
public record GraphQuery(
        String name,
        @Constraint(oneOf = {"saved", "watched", "check"}) String kind,
        String cypher,
        Map<String, @Nullable Object> parameters,
        Optional<String> description,
        String commit) {
    /** Queries at a commit, ordered by name. {@code next} is the position of the next page. */
    @SchemaName("GraphQueryPage")
    public record GraphQueries(
            String graph, String commit, List<GraphQuery> queries, Optional<String> next) {}

    /**
     * A query of the graph.
     *
     * @param cypher a query that only reads
     * @param parameters JSON values; {@code {"$date": "2026-01-31"}} is a date
     * @param kind {@code saved}: people run it. {@code watched}: reviews show how its result
     *     changes. {@code check}: it must have no rows, and a merge that gives it rows needs a
     *     reason.
     */
    public record SaveGraphQuery(
            @Constraint(max = 65_536) String cypher,
            Optional<Map<String, @Nullable Object>> parameters,
            @Constraint(oneOf = {"saved", "watched", "check"}) Optional<String> kind,
            @Constraint(max = 2000) Optional<String> description) {}
}
