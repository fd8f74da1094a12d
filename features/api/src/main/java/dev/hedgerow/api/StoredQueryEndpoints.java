package dev.hedgerow.api;

import dev.hedgerow.api.schema.Constraint;
import dev.hedgerow.api.schema.Preview;
import java.util.Optional;

/** The queries that belong to a graph, and comparisons of their results. */
public interface StoredQueryEndpoints {

    /**
     * The stored queries of the graph, ordered by name. They are versioned with its branches. A
     * token that is limited to queries gets its own ones of {@code main}, without their texts.
     */
    Endpoint<ListStoredQueriesRequest, StoredQuery.Page> LIST_STORED_QUERIES =
            Endpoint.get(
                    "/v1/graphs/{graph}/stored-queries",
                    ListStoredQueriesRequest.class,
                    StoredQuery.Page.class);

    /**
     * The request of {@link #LIST_STORED_QUERIES}.
     *
     * @param at a view: a branch, a commit or a time. Default: {@code main}.
     */
    record ListStoredQueriesRequest(String graph, Optional<String> at, PageRequest page) {}

    /** Saves a query as one commit of a branch, or replaces it. */
    Endpoint<SaveStoredQueryRequest, StoredQuery.Page> SAVE_STORED_QUERY =
            Endpoint.put(
                    "/v1/graphs/{graph}/stored-queries/{name}",
                    SaveStoredQueryRequest.class,
                    StoredQuery.Page.class);

    /**
     * The request of {@link #SAVE_STORED_QUERY}.
     *
     * @param on a branch. Default: {@code main}.
     */
    record SaveStoredQueryRequest(
            String graph,
            @Constraint(max = 100) String name,
            Optional<String> on,
            StoredQuery.SaveStoredQuery body) {}

    /** Deletes a query as one commit of a branch. */
    Endpoint<DeleteStoredQueryRequest, StoredQuery.Page> DELETE_STORED_QUERY =
            Endpoint.delete(
                    "/v1/graphs/{graph}/stored-queries/{name}",
                    DeleteStoredQueryRequest.class,
                    StoredQuery.Page.class);

    /**
     * The request of {@link #DELETE_STORED_QUERY}.
     *
     * @param on a branch. Default: {@code main}.
     */
    record DeleteStoredQueryRequest(
            String graph, @Constraint(max = 100) String name, Optional<String> on) {}

    /**
     * Runs a stored query with typed parameters. The response is that of {@code query}. A mutation
     * makes one commit, and needs the right to write to the branch.
     */
    Endpoint<RunStoredQueryRequest, QueryResult> RUN_STORED_QUERY =
            Endpoint.post(
                            "/v1/graphs/{graph}/stored-queries/{name}/run",
                            RunStoredQueryRequest.class,
                            QueryResult.class)
                    .orAs(Endpoint.LINES, QueryResult.QueryLine.class)
                    .orAs(Endpoint.LINES, Object[].class);

    record RunStoredQueryRequest(
            String graph,
            @Constraint(max = 100) String name,
            QueryEndpoints.ValueForm form,
            StoredQuery.RunStoredQuery body) {}

    /**
     * Runs one query of a .gq file. The response is that of {@code query}, and errors have
     * positions in the file.
     */
    @Preview
    Endpoint<RunGqRequest, QueryResult> RUN_GQ =
            Endpoint.post("/v1/graphs/{graph}/gq/run", RunGqRequest.class, QueryResult.class)
                    .orAs(Endpoint.LINES, QueryResult.QueryLine.class)
                    .orAs(Endpoint.LINES, Object[].class);

    record RunGqRequest(String graph, QueryEndpoints.ValueForm form, StoredQuery.RunGq body) {}

    /**
     * Stores all queries of a .gq file as one commit of a branch, or none. They replace those with
     * their names.
     */
    @Preview
    Endpoint<StoreGqRequest, StoredQuery.Page> STORE_GQ =
            Endpoint.post(
                    "/v1/graphs/{graph}/gq/store", StoreGqRequest.class, StoredQuery.Page.class);

    /**
     * The request of {@link #STORE_GQ}.
     *
     * @param on a branch. Default: {@code main}.
     */
    record StoreGqRequest(String graph, Optional<String> on, StoredQuery.GqFile body) {}

    /**
     * Runs queries on two versions of the graph, and compares the results. The response has one
     * line for each query, sent when it is known. The second version can be the result of a merge
     * that is not made; in a conflict without a resolution, it has the value of {@code into}. Both
     * branches are read once, whatever is committed meanwhile.
     */
    Endpoint<CompareRequest, Comparison> COMPARE =
            Endpoint.post("/v1/graphs/{graph}/compare", CompareRequest.class, Comparison.class)
                    .as(Endpoint.LINES)
                    .readOnly();

    /**
     * The request of {@link #COMPARE}.
     *
     * @param numbers {@code safe} writes integers beyond 2^53 as strings
     * @param values {@code typed} tags values with their types, as for a query
     */
    record CompareRequest(
            String graph,
            @Constraint(oneOf = {"plain", "safe"}) Optional<String> numbers,
            @Constraint(
                            oneOf = {"plain", "typed"},
                            byDefault = "plain")
                    Optional<String> values,
            Comparison.Compare body) {}
}
