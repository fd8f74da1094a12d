package dev.hedgerow.core;

import dev.hedgerow.api.Graph;
import dev.hedgerow.api.OfGraph;
import dev.hedgerow.api.Operation;
import dev.hedgerow.api.PageRequest;
import dev.hedgerow.api.StorageEndpoints;
import dev.hedgerow.api.StorageEndpoints.EraseNodeRequest;
import dev.hedgerow.api.StorageEndpoints.RetainGraphRequest;
import dev.hedgerow.api.StorageEndpoints.UndeleteGraphRequest;
import dev.hedgerow.graph.EntityKey;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * REST routes for what the store keeps of a graph: retention, compaction, erasure, deleted graphs.
 */
final class StorageRoutes {
    private static final int DAYS_MAX = 36_500;

    private final OperationUseCases operations;
    private final StorageUseCases storage;
    private final GraphUseCases graphs;

    StorageRoutes(OperationUseCases operations, StorageUseCases storage, GraphUseCases graphs) {
        this.operations = operations;
        this.storage = storage;
        this.graphs = graphs;
    }

    public List<Route> routes() {
        return List.of(
                Route.of(StorageEndpoints.SHOW_GRAPH_STORAGE, this::show),
                Route.of(StorageEndpoints.RETAIN_GRAPH, this::retain)
                        .needs(Privilege.ADMINISTER, "change a retention")
                        .announced(
                                RetainGraphRequest.class,
                                request ->
                                        request.body()
                                                .days()
                                                .map(days -> days + " days")
                                                .orElse("the whole history")),
                Route.of(StorageEndpoints.COMPACT_GRAPH, this::compact)
                        .needs(Privilege.ADMINISTER, "compact a graph"),
                Route.of(StorageEndpoints.ERASE_NODE, this::erase)
                        .needs(Privilege.ADMINISTER, "erase a node")
                        .auditedByItself(),
                Route.of(StorageEndpoints.UNDELETE_GRAPH, this::undelete)
                        .needs(Privilege.ADMINISTER, "undelete a graph")
                        .auditedByItself(),
                Route.of(StorageEndpoints.LIST_DELETED_GRAPHS, this::deleted));
    }

    private Graph.Storage show(Call call, OfGraph request) {
        return storage.show(call.principal(), request.graph());
    }

    private Graph.Storage retain(Call call, RetainGraphRequest request) {
        Optional<Integer> days = request.body().days();
        if (days.filter(each -> each < 1 || each > DAYS_MAX).isPresent()) {
            throw Call.invalid(
                    "A retention is 1 to %d days, or unlimited (in a wanted: without 'days')"
                            .formatted(DAYS_MAX));
        }
        return storage.retain(
                call.principal(), request.graph(), days.map(Duration::ofDays), call.key());
    }

    private Operation compact(Call call, OfGraph request) {
        return operations.show(
                call.principal(), storage.compact(call.principal(), request.graph(), call.key()));
    }

    private Operation erase(Call call, EraseNodeRequest request) {
        Graph.EraseNode body = request.body();
        var node = new EntityKey.NodeKey(body.type(), List.copyOf(body.key()));
        return operations.show(
                call.principal(),
                storage.erase(call.principal(), request.graph(), node, call.key()));
    }

    private Graph undelete(Call call, UndeleteGraphRequest request) {
        Optional<String> name = request.body().name();
        return GraphViews.graph(
                graphs.undelete(call.principal(), request.graph(), name, call.key()));
    }

    private Graph.DeletedGraphPage deleted(Call call, PageRequest page) {

        List<Graph.Deleted> found = storage.deleted(call.principal(), page.after(), page.limit());
        return new Graph.DeletedGraphPage(found, page.next(found, last -> last.id()));
    }
}
