package dev.hedgerow.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The result of a query, with the commit that it read.
 *
 * @param at the view that was asked for
 * @param rows cells in the order of the columns, as JSON values
 * @param truncated whether there are more rows than the limit
 * @param written the changes of a query that wrote
 */
public record QueryResult(
        String graph,
        String at,
        String commit,
        List<Column> columns,
        List<List<@Nullable Object>> rows,
        boolean truncated,
        Optional<Written> written,
        Statistics statistics) {

    /** The first line of a streamed result. */
    public record Header(String graph, String at, String commit, List<Column> columns) {}

    /** The last line of a streamed result. */
    public record Summary(boolean truncated, Optional<Written> written, Statistics statistics) {}

    /**
     * What a query changed, as one commit.
     *
     * @param counts by type
     * @param replayed whether an earlier request with the same idempotency key made the changes;
     *     then there are no rows
     */
    public record Written(Map<String, Counts> counts, boolean replayed) {}

    /** A column's name and its Cypher type; {@code ANY} when its values have several. */
    public record Column(String name, String type) {}

    /** The time to run the query, and from request to response. */
    public record Statistics(long rows, double executeMs, double totalMs) {}

    /** A node in a cell. */
    public record NodeCell(
            String type,
            @JsonInclude @Nullable Object key,
            String id,
            Map<String, @Nullable Object> properties) {}

    /** An edge in a cell, with the keys of its ends where they are known. */
    public record EdgeCell(
            String type,
            Optional<Object> from,
            Optional<Object> to,
            Map<String, @Nullable Object> properties) {}

    /** A path in a cell. */
    public record PathCell(List<@Nullable Object> nodes, List<@Nullable Object> edges) {}

    /**
     * What a query would return and need, found without running it.
     *
     * @param writes whether it changes the graph
     */
    public record Check(
            List<String> columns,
            List<String> parameters,
            boolean writes,
            List<Problem> problems) {}

    /** A problem in a range of a query, counted in UTF-16 code units. */
    public record Problem(int start, int end, String message) {}
}
