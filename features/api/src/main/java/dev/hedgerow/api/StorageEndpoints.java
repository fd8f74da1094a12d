package dev.hedgerow.api;

import dev.hedgerow.api.Endpoint.Site;

/** What the store keeps: retention, compaction, erasure, deleted graphs. */
public interface StorageEndpoints {

    /** Measures the graph by reading all of its versions, unless that was done recently. */
    Endpoint<OfGraph, Graph.Storage> SHOW_GRAPH_STORAGE =
            Endpoint.get("/v1/graphs/{graph}/storage", OfGraph.class, Graph.Storage.class);

    /**
     * Sets how long old commits stay readable. A shorter retention makes them unreadable within
     * minutes, permanently.
     */
    Endpoint<RetainGraphRequest, Graph.Storage> RETAIN_GRAPH =
            Endpoint.put(
                    "/v1/graphs/{graph}/retention", RetainGraphRequest.class, Graph.Storage.class);

    record RetainGraphRequest(String graph, Graph.RetainGraph body) {}

    /**
     * Removes the versions that the retention does not keep, and rewrites the files of the graph.
     */
    Endpoint<OfGraph, Operation> COMPACT_GRAPH =
            Endpoint.post("/v1/graphs/{graph}/compact", OfGraph.class, Operation.class)
                    .withStatus(202);

    /**
     * Erases a node with its relationships, or what a query returns, from every commit of every
     * branch, and from the files of all members. The operation cannot be cancelled. Its output is
     * the report.
     */
    Endpoint<EraseNodeRequest, Operation> ERASE_NODE =
            Endpoint.post("/v1/graphs/{graph}/erase", EraseNodeRequest.class, Operation.class)
                    .withStatus(202);

    /** Lists what an erasure would remove, and where the same strings would remain. */
    Endpoint<EraseNodeRequest, Graph.ErasurePlan> DRY_RUN_ERASURE =
            Endpoint.post(
                            "/v1/graphs/{graph}/erase/dry-run",
                            EraseNodeRequest.class,
                            Graph.ErasurePlan.class)
                    .readOnly();

    record EraseNodeRequest(String graph, Graph.EraseNode body) {}

    /** Brings a deleted graph back, by its id, or by its name if no other deleted graph had it. */
    Endpoint<UndeleteGraphRequest, Graph> UNDELETE_GRAPH =
            Endpoint.post("/v1/graphs/{graph}/undelete", UndeleteGraphRequest.class, Graph.class);

    record UndeleteGraphRequest(String graph, Graph.UndeleteGraph body) {}

    /** Lists the graphs that can be undeleted. Requires the right to administer. */
    Endpoint<PageRequest, Graph.DeletedGraphPage> LIST_DELETED_GRAPHS =
            Endpoint.get("/v1/deleted-graphs", PageRequest.class, Graph.DeletedGraphPage.class)
                    .at(Site.ALL_CELLS);

    /**
     * Backs up the store, as it is at one timestamp, into a directory on the server's machine. The
     * server keeps running. {@code hedgerow backup restore} creates a data directory from it.
     * Requires the right to administer all graphs.
     */
    Endpoint<ServerStatus.Backup.CreateBackup, ServerStatus.Backup> BACK_UP_LOCALLY =
            Endpoint.post(
                            "/v1/backups/local",
                            ServerStatus.Backup.CreateBackup.class,
                            ServerStatus.Backup.class)
                    .withStatus(201)
                    .at(Site.SERVER);
}
