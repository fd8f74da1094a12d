package dev.hedgerow.client;

import dev.hedgerow.api.GraphQuery;
import dev.hedgerow.api.GraphQuery.GraphQueries;
import dev.hedgerow.api.QueryResult;
import dev.hedgerow.client.http.Paths;
import dev.hedgerow.client.http.Transport;
import java.util.ArrayList;
import java.util.Optional;

/** Lists, saves and runs the stored queries of one graph, and the queries of {@code .gq} files. */
public final class StoredQueries {
    private static final int PAGE = 1_000;

    private final Transport transport;
    private final String graph;

    StoredQueries(Transport transport, String graph) {
        this.transport = transport;
        this.graph = graph;
    }

    /** All stored queries of a view, read at one commit. */
    public GraphQueries list(Optional<String> at) {
        GraphQueries page = page(at, Optional.empty());
        var all = new ArrayList<>(page.queries());
        while (page.next().isPresent()) {
            page = page(Optional.of(page.commit()), page.next());
            all.addAll(page.queries());
        }
        return new GraphQueries(page.graph(), page.commit(), all, Optional.empty());
    }

    private GraphQueries page(Optional<String> at, Optional<String> after) {
        Paths path =
                Paths.graph(graph, "/queries")
                        .with("at", at)
                        .with("after", after)
                        .with("limit", Optional.of(PAGE));
        return transport.get(path.toString(), GraphQueries.class);
    }

    /** Adds or replaces a query of a branch, as one commit. */
    public GraphQueries save(String branch, String name, GraphQuery.SaveGraphQuery query) {
        return transport.put(
                on(branch, "/queries/" + Paths.segment(name)), query, GraphQueries.class);
    }

    /** Adds or replaces all queries of a {@code .gq} file, as one commit. */
    public GraphQueries save(String branch, GraphQuery.GqFile file) {
        return transport.post(on(branch, "/gq/store"), file, null, GraphQueries.class);
    }

    /** Deletes a query of a branch, as one commit. */
    public GraphQueries delete(String branch, String name) {
        return transport.delete(
                on(branch, "/queries/" + Paths.segment(name)), null, GraphQueries.class);
    }

    /** Runs a stored query. A mutation makes one commit. */
    public QueryResult run(String name, GraphQuery.RunGraphQuery run) {
        return transport.post(runPath(name), run, null, QueryResult.class);
    }

    /** The same with rows that are read while the node computes them; the caller closes it. */
    public QueryRows rows(String name, GraphQuery.RunGraphQuery run) {
        return QueryRows.open(transport, runPath(name), run);
    }

    /** Runs one query of a {@code .gq} file without storing it. */
    public QueryResult run(GraphQuery.RunGq run) {
        return transport.post(
                Paths.graph(graph, "/gq/run").toString(), run, null, QueryResult.class);
    }

    /** The same with rows that are read while the node computes them; the caller closes it. */
    public QueryRows rows(GraphQuery.RunGq run) {
        return QueryRows.open(transport, Paths.graph(graph, "/gq/run").toString(), run);
    }

    private String runPath(String name) {
        return Paths.graph(graph, "/queries/" + Paths.segment(name) + "/run").toString();
    }

    private String on(String branch, String rest) {
        return Paths.graph(graph, rest).with("on", Optional.of(branch)).toString();
    }
}
