package dev.hedgerow.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.hedgerow.api.schema.SchemaName;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The result of a query, with the commit that it read.
 *
 * @param at the view that was asked for
 * @param commit the newest commit that the result contains
 * @param rows cells in the order of the columns, as JSON values
 * @param truncated whether the result has more than {@code maxRows} rows
 * @param written the changes of a query that changed the graph, as one commit
 * @param warnings why the result is behind its branch or source, names that an open graph lacks,
 *     and what the schema of a typed graph makes impossible
 */
public record QueryResult(
        String graph,
        String at,
        String commit,
        List<Column> columns,
        List<List<@Nullable Object>> rows,
        boolean truncated,
        Optional<Written> written,
        Statistics statistics,
        Optional<List<String>> warnings,
        Optional<Source.Freshness> source) {

    /**
     * The first or the last line of a streamed result. The lines between them are rows.
     *
     * @param problem replaces the summary if the query fails after its first row
     */
    public record QueryLine(
            Optional<Header> header, Optional<Summary> summary, Optional<Problem> problem) {
        public static QueryLine of(Header header) {
            return new QueryLine(Optional.of(header), Optional.empty(), Optional.empty());
        }

        public static QueryLine of(Summary summary) {
            return new QueryLine(Optional.empty(), Optional.of(summary), Optional.empty());
        }
    }

    /** The first line of a streamed result. */
    @SchemaName("QueryHeader")
    public record Header(String graph, String at, String commit, List<Column> columns) {}

    /**
     * The last line of a streamed result.
     *
     * @param warnings why the result is behind its branch or source, names that an open graph
     *     lacks, and what the schema of a typed graph makes impossible
     */
    @SchemaName("QuerySummary")
    public record Summary(
            boolean truncated,
            Optional<Written> written,
            Statistics statistics,
            Optional<List<String>> warnings,
            Optional<Source.Freshness> source) {}

    /**
     * What a query changed, as one commit.
     *
     * @param counts the numbers of inserted, changed and deleted rows by type
     * @param replayed whether an earlier request with the same {@code Idempotency-Key} made the
     *     changes. Then there are no rows.
     */
    @SchemaName("QueryWrites")
    public record Written(Map<String, Counts> counts, boolean replayed) {}

    /** A column's name and its Cypher type; {@code ANY} when its values have several. */
    public record Column(String name, String type) {}

    /**
     * The time to run the query, and from request to response.
     *
     * @param executeMs the time to run the query
     * @param totalMs the time from the validated request to the response, with waits
     */
    public record Statistics(long rows, double executeMs, double totalMs) {}

    /**
     * A node in a cell.
     *
     * @param type in an open graph its first label, or {@code Node}
     * @param key in an open graph its element id
     * @param labels the node's labels; only in an open graph
     * @param caption the node's display name; only in an open graph
     * @param name with typed values: its caption as in a diff, unless only its key names it
     * @param elementId with typed values: the value of {@code elementId()}
     * @param virtual with typed values: true if a procedure has computed it, and no graph stores it
     */
    public record NodeCell(
            String type,
            @JsonInclude @Nullable Object key,
            String id,
            Map<String, @Nullable Object> properties,
            Optional<List<String>> labels,
            Optional<String> caption,
            Optional<String> name,
            Optional<String> elementId,
            Optional<Boolean> virtual) {}

    /**
     * A relationship in a cell, with the keys of its ends where they are known.
     *
     * @param type the relationship type
     * @param edge the type's name in rows, such as {@code Person:LIKES:Post}, if it is not {@code
     *     type}
     * @param id in an open graph, and with typed values: its element id
     * @param ends in a typed graph, the types of its source and target. With plain values, only if
     *     they are different nodes with equal keys
     * @param endNames with typed values: the type and the name of each end, for the first 1,000
     *     ends of a result
     * @param name with typed values: its caption, if the rules of the graph choose one for its type
     * @param virtual with typed values: true if a procedure has computed it, and no graph stores it
     */
    public record EdgeCell(
            String type,
            Optional<String> edge,
            Optional<Object> from,
            Optional<Object> to,
            Map<String, @Nullable Object> properties,
            Optional<String> id,
            Optional<List<String>> ends,
            Optional<List<String>> endNames,
            Optional<String> name,
            Optional<Boolean> virtual) {}

    /** A path in a cell. */
    public record PathCell(List<@Nullable Object> nodes, List<@Nullable Object> edges) {}

    /**
     * What a query would return and need, found without running it.
     *
     * @param columns the result columns of the last statement; empty if it has problems
     * @param parameters their names without the dollar sign
     * @param writes whether any statement changes the graph
     * @param statements the statements between semicolons, at most 100. Each is checked against the
     *     same commit, and must be sent in a request of its own
     */
    @SchemaName("QueryCheck")
    public record Check(
            List<String> columns,
            List<String> parameters,
            boolean writes,
            List<QueryProblem> problems,
            List<String> statements) {}

    /**
     * A problem in a range of a query, counted in UTF-16 code units.
     *
     * @param start the offset of the first character, in UTF-16 code units
     * @param end the offset after the last character
     */
    public record QueryProblem(int start, int end, String message) {}
}
