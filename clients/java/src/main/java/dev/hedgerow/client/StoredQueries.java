package dev.hedgerow.client;

import dev.hedgerow.api.PageRequest;
import dev.hedgerow.api.QueryEndpoints.ValueForm;
import dev.hedgerow.api.QueryResult;
import dev.hedgerow.api.StoredQuery;
import dev.hedgerow.api.StoredQueryEndpoints;
import dev.hedgerow.api.StoredQueryEndpoints.DeleteStoredQueryRequest;
import dev.hedgerow.api.StoredQueryEndpoints.ListStoredQueriesRequest;
import dev.hedgerow.api.StoredQueryEndpoints.RunGqRequest;
import dev.hedgerow.api.StoredQueryEndpoints.RunStoredQueryRequest;
import dev.hedgerow.api.StoredQueryEndpoints.SaveStoredQueryRequest;
import dev.hedgerow.api.StoredQueryEndpoints.StoreGqRequest;
import dev.hedgerow.client.http.Transport;
import java.util.ArrayList;
import java.util.Optional;

/** Lists, adds and runs the stored queries of one graph, and the queries of {@code .gq} files. */
public final class StoredQueries {

    private final Transport transport;
    private final String graph;

    StoredQueries(Transport transport, String graph) {
        this.transport = transport;
        this.graph = graph;
    }

    /** All stored queries of a view, read at one commit. */
    public StoredQuery.Page list(Optional<String> at) {
        StoredQuery.Page page = page(at, Optional.empty());
        var all = new ArrayList<>(page.queries());
        while (page.next().isPresent()) {
            page = page(Optional.of(page.commit()), page.next());
            all.addAll(page.queries());
        }
        return new StoredQuery.Page(page.graph(), page.commit(), all, Optional.empty());
    }

    private StoredQuery.Page page(Optional<String> at, Optional<String> after) {
        var page = new PageRequest(PageRequest.LIMIT_MAX, after);
        return transport.call(
                StoredQueryEndpoints.LIST_STORED_QUERIES,
                new ListStoredQueriesRequest(graph, at, page));
    }

    /** Adds or replaces a query of a branch, as one commit. */
    public StoredQuery.Page add(String branch, String name, StoredQuery.SaveStoredQuery query) {
        return transport.call(
                StoredQueryEndpoints.SAVE_STORED_QUERY,
                new SaveStoredQueryRequest(graph, name, Optional.of(branch), query));
    }

    /** Adds or replaces all queries of a {@code .gq} file, as one commit. */
    public StoredQuery.Page add(String branch, StoredQuery.GqFile file) {
        return transport.call(
                StoredQueryEndpoints.STORE_GQ,
                new StoreGqRequest(graph, Optional.of(branch), file));
    }

    /** Deletes a query of a branch, as one commit. */
    public StoredQuery.Page delete(String branch, String name) {
        return transport.call(
                StoredQueryEndpoints.DELETE_STORED_QUERY,
                new DeleteStoredQueryRequest(graph, name, Optional.of(branch)));
    }

    /** Runs a stored query. A mutation makes one commit. */
    public QueryResult run(String name, StoredQuery.RunStoredQuery run) {
        return QueryRows.readWhole(
                transport,
                StoredQueryEndpoints.RUN_STORED_QUERY,
                new RunStoredQueryRequest(graph, name, ValueForm.PLAIN, run));
    }

    /** The same with rows that are read while the server computes them; the caller closes it. */
    public QueryRows rows(String name, StoredQuery.RunStoredQuery run) {
        return QueryRows.open(
                transport,
                StoredQueryEndpoints.RUN_STORED_QUERY,
                new RunStoredQueryRequest(graph, name, ValueForm.PLAIN, run));
    }

    /** Runs one query of a {@code .gq} file without storing it. */
    public QueryResult run(StoredQuery.RunGq run) {
        return QueryRows.readWhole(
                transport,
                StoredQueryEndpoints.RUN_GQ,
                new RunGqRequest(graph, ValueForm.PLAIN, run));
    }

    /** The same with rows that are read while the server computes them; the caller closes it. */
    public QueryRows rows(StoredQuery.RunGq run) {
        return QueryRows.open(
                transport,
                StoredQueryEndpoints.RUN_GQ,
                new RunGqRequest(graph, ValueForm.PLAIN, run));
    }
}
