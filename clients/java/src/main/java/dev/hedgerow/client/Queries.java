package dev.hedgerow.client;

import dev.hedgerow.api.Query.RunningQueries;
import dev.hedgerow.api.Query.RunningQueries.RunningQuery;
import dev.hedgerow.api.Query.SlowQueries;
import dev.hedgerow.api.Query.SlowQueries.SlowQuery;
import dev.hedgerow.client.http.Paths;
import dev.hedgerow.client.http.Transport;
import java.util.List;

/** Lists and cancels the queries that run on a node. */
public final class Queries {
    private final Transport transport;

    Queries(Transport transport) {
        this.transport = transport;
    }

    /** The running queries, the oldest first. */
    public List<RunningQuery> running() {
        return transport.get("/v1/queries", RunningQueries.class).queries();
    }

    /**
     * The queries that the node has run since its start, those first that took most time together.
     */
    public List<SlowQuery> slow() {
        return transport.get("/v1/queries/slow", SlowQueries.class).queries();
    }

    /** Cancels a query by the id that its request had. */
    public RunningQuery cancel(String id) {
        return transport.delete("/v1/queries/" + Paths.segment(id), null, RunningQuery.class);
    }
}
