package dev.hedgerow.api;

import dev.hedgerow.api.Endpoint.Site;
import dev.hedgerow.api.schema.Constraint;
import java.util.Optional;

/** Graphs as a whole. */
public interface GraphEndpoints {

    /** Lists the graphs that the token sees. */
    Endpoint<ListGraphsRequest, Graph.Page> LIST_GRAPHS =
            Endpoint.get("/v1/graphs", ListGraphsRequest.class, Graph.Page.class)
                    .at(Site.ALL_CELLS);

    /**
     * The request of {@link #LIST_GRAPHS}.
     *
     * @param match a pattern of names, in which {@code *} stands for any characters
     * @param sort {@code attention} begins with graphs whose last operation failed, then with those
     *     that are behind their source, then with those whose readers are behind. {@code behind}
     *     and {@code size} begin with the largest, and {@code usage} with the most execution time
     *     in the last seven days. These orders look at all graphs, and can be some seconds old.
     */
    record ListGraphsRequest(
            @Constraint(max = 100) Optional<String> match,
            @Constraint(
                            oneOf = {"name", "attention", "behind", "size", "usage"},
                            byDefault = "name")
                    Optional<String> sort,
            PageRequest page) {}

    /** Creates a graph with its branch {@code main}. */
    Endpoint<Graph.CreateGraph, Graph> CREATE_GRAPH =
            Endpoint.post("/v1/graphs", Graph.CreateGraph.class, Graph.class)
                    .withStatus(201)
                    .at(Site.OWNER);

    /** Shows a graph with its size, freshness and last operation. */
    Endpoint<OfGraph, Graph> SHOW_GRAPH =
            Endpoint.get("/v1/graphs/{graph}", OfGraph.class, Graph.class);

    /**
     * Deletes a graph. It can be undeleted for seven days. The operation frees its memory, or
     * erases it.
     */
    Endpoint<DeleteGraphRequest, Operation> DELETE_GRAPH =
            Endpoint.delete("/v1/graphs/{graph}", DeleteGraphRequest.class, Operation.class)
                    .withStatus(202);

    /**
     * The request of {@link #DELETE_GRAPH}.
     *
     * @param purge erase the graph permanently from all files, even if it is already deleted
     */
    record DeleteGraphRequest(String graph, boolean purge) {}

    /** Renames a graph. Its id and history stay, and running reads continue. */
    Endpoint<RenameGraphRequest, Graph> RENAME_GRAPH =
            Endpoint.post("/v1/graphs/{graph}/rename", RenameGraphRequest.class, Graph.class);

    record RenameGraphRequest(String graph, Graph.RenameGraph body) {}

    /**
     * Creates an independent graph with the schema and the rows of a view, as its first commit. It
     * appears complete or not at all.
     */
    Endpoint<ForkGraphRequest, WriteResult> FORK_GRAPH =
            Endpoint.post("/v1/graphs/{graph}/fork", ForkGraphRequest.class, WriteResult.class)
                    .withProgress();

    record ForkGraphRequest(String graph, History.Fork body) {}

    /**
     * Writes the graph with its schemas, branches, tags, reviews, releases and all retained
     * history, while writers continue. Requires the right to administer. If the dump fails, the
     * last line is {@code {"problem": {…}}}. The lines are a header, pages with checksums, and a
     * trailer.
     */
    Endpoint<OfGraph, Object> DUMP_GRAPH =
            Endpoint.get("/v1/graphs/{graph}/dump", OfGraph.class, Object.class).as(Endpoint.LINES);

    /**
     * Creates a graph with this name from a dump, with a new id and the same commit ids. It appears
     * complete or not at all. A corrupt or truncated dump is rejected with its position. Requires
     * the right to administer all graphs.
     */
    Endpoint<OfGraph, Graph> LOAD_DUMP =
            Endpoint.put("/v1/graphs/{graph}/dump", OfGraph.class, Graph.class)
                    .reading(Endpoint.BYTES, byte[].class)
                    .withStatus(201);

    /**
     * Reports the daily usage of the graphs that the caller can read, including deleted ones, from
     * all cells. It wakes no graph. Other members of a cluster add their counts within a minute.
     * Days are kept for 400 days.
     */
    Endpoint<ListUsageRequest, Usage.Page> LIST_USAGE =
            Endpoint.get("/v1/usage", ListUsageRequest.class, Usage.Page.class).at(Site.ALL_CELLS);

    /**
     * The request of {@link #LIST_USAGE}.
     *
     * @param match a pattern of graph names, in which {@code *} stands for any characters
     * @param since the first day in UTC, such as {@code 2030-01-01}. Default: the last day.
     * @param until the last day. Default: today.
     * @param by {@code tenant} adds up the matching graphs of each tenant
     * @param allTenants whether to report every tenant, which only the operator's administrators
     *     may
     */
    record ListUsageRequest(
            @Constraint(max = 100) Optional<String> match,
            Optional<String> since,
            Optional<String> until,
            @Constraint(
                            oneOf = {"graph", "tenant"},
                            byDefault = "graph")
                    Optional<String> by,
            boolean allTenants,
            PageRequest page) {}
}
