package dev.hedgerow.api;

import dev.hedgerow.api.Endpoint.Site;
import dev.hedgerow.api.schema.Constraint;
import java.util.Optional;

/** Cypher queries. */
public interface QueryEndpoints {

    /**
     * Executes a Cypher query. A reading query sees one commit of the graph. A query that changes
     * the graph needs the right to write: it begins at the newest commit of the branch {@code at},
     * and its changes are one commit.
     *
     * <p>With {@code Accept: application/x-ndjson} the lines are {@code {"header": {…}}}, one array
     * for each row, and {@code {"summary": {…}}}. A reading query then sends its rows while it
     * runs: there is no limit unless {@code maxRows} is set, and the default of {@code timeoutMs}
     * is its maximum. After an error the last line is {@code {"problem": {…}}}.
     *
     * <p>A node is {@code {"type", "key", "id", "properties"}}, a relationship {@code {"type",
     * "from", "to", "properties"}} with the keys of the nodes at its ends, a path {@code {"nodes":
     * […], "edges": […]}}. A point is a list of its SRID and coordinates.
     *
     * <p>With {@code values=typed}, each value that JSON does not have is an object that names its
     * type, also inside lists, maps and nodes: {@code {"$date": "2026-01-31"}}. The other types are
     * {@code $datetime}, {@code $localdatetime}, {@code $time}, {@code $localtime}, {@code
     * $duration}, {@code $decimal}, {@code $bytes} (base64), {@code $float} for {@code NaN} and
     * infinity, {@code $point}, {@code $node}, {@code $edge} and {@code $path}. A map whose only
     * name begins with {@code $} is inside {@code {"$map": …}}. Parameters have the same form,
     * without nodes, relationships and paths. {@code {"$rows": {"rows": 2, "columns": {"name":
     * ["a", null]}}}} is a list of maps.
     *
     * <p>{@code values=packed} is {@code typed}, and a stream has batches in place of rows: {@code
     * {"rows": 2, "columns": […]}}. A column is a list of values, or {@code {"type", "data",
     * "nulls", "zone"}}. {@code data} is the base64 of eight little-endian bytes for each row, of
     * the type {@code integer}, {@code float}, or since 1970 {@code date}, {@code micros} or {@code
     * nanos}. {@code nulls} has a byte for each row, 1 for null. Times without a {@code zone} are
     * local.
     */
    Endpoint<QueryInGraph, QueryResult> QUERY =
            Endpoint.post("/v1/graphs/{graph}/query", QueryInGraph.class, QueryResult.class)
                    .orAs(Endpoint.LINES, QueryResult.QueryLine.class)
                    .orAs(Endpoint.LINES, Object[].class);

    record QueryInGraph(String graph, ValueForm form, Query body) {}

    /**
     * Finds problems in the text of a query, and says what it would return. The query does not run.
     */
    Endpoint<CheckQueryRequest, QueryResult.Check> CHECK_QUERY =
            Endpoint.post(
                            "/v1/graphs/{graph}/query/check",
                            CheckQueryRequest.class,
                            QueryResult.Check.class)
                    .readOnly();

    record CheckQueryRequest(String graph, Query.CheckQuery body) {}

    /**
     * The running queries and open transactions of all members, the oldest first. Those of other
     * tokens need the right to administer.
     */
    Endpoint<NoParameters, Query.RunningQueries> LIST_RUNNING_QUERIES =
            Endpoint.get("/v1/running-queries", NoParameters.class, Query.RunningQueries.class)
                    .at(Site.ALL_CELLS);

    /**
     * The queries that this server has run since its start, with their number, time, memory and
     * last plan. Queries that differ only in values count together, and the text has {@code ?} for
     * each value. The server keeps the 500 texts that took most time.
     */
    Endpoint<ListSlowQueriesRequest, Query.SlowQueries> LIST_SLOW_QUERIES =
            Endpoint.get("/v1/slow-queries", ListSlowQueriesRequest.class, Query.SlowQueries.class)
                    .at(Site.SERVER);

    /**
     * The request of {@link #LIST_SLOW_QUERIES}.
     *
     * @param sort the sort order
     */
    record ListSlowQueriesRequest(
            @Constraint(
                            oneOf = {"total", "p99", "count", "memory"},
                            byDefault = "total")
                    Optional<String> sort,
            PageRequest page) {}

    /**
     * Cancels a query, or rolls a transaction back. Its caller gets the problem {@code cancelled}.
     * The query of another token needs the right to administer.
     */
    Endpoint<OfQuery, Query.RunningQueries.RunningQuery> CANCEL_RUNNING_QUERY =
            Endpoint.delete(
                            "/v1/running-queries/{id}",
                            OfQuery.class,
                            Query.RunningQueries.RunningQuery.class)
                    .withoutKey()
                    .at(Site.ALL_CELLS);

    /**
     * Names one query.
     *
     * @param id the id of a running query
     */
    record OfQuery(String id) {}

    /**
     * How values are written.
     *
     * @param numbers {@code safe} writes integers above 2^53 as strings
     * @param values {@code typed} names the types of dates, decimals and other values. {@code
     *     packed} does too, and streams rows as batches of columns.
     */
    record ValueForm(
            @Constraint(oneOf = {"plain", "safe"}) Optional<String> numbers,
            @Constraint(
                            oneOf = {"plain", "typed", "packed"},
                            byDefault = "plain")
                    Optional<String> values) {

        public static final ValueForm PLAIN = new ValueForm(Optional.empty(), Optional.empty());
        public static final ValueForm TYPED = new ValueForm(Optional.empty(), Optional.of("typed"));
    }
}
