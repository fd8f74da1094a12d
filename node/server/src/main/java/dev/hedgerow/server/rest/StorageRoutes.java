package dev.hedgerow.server.rest;

import dev.hedgerow.api.Graph;
import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.kernel.OperationId;
import dev.hedgerow.server.http.Call;
import dev.hedgerow.server.http.Reply;
import dev.hedgerow.server.http.Route;
import dev.hedgerow.server.rest.view.GraphViews;
import dev.hedgerow.server.rest.view.OperationViews;
import dev.hedgerow.service.AccessLevel;
import dev.hedgerow.service.Principal;
import dev.hedgerow.service.StorageUseCases;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * REST routes for what the store keeps of a graph: retention, compaction, erasure, deleted graphs.
 */
final class StorageRoutes {
    private static final int DAYS_MAX = 36_500;

    private final RestContext restContext;

    StorageRoutes(RestContext restContext) {
        this.restContext = restContext;
    }

    List<Route> routes() {
        return List.of(
                Route.get("/v1/graphs/{graph}/storage", this::show),
                Route.put("/v1/graphs/{graph}/retention", this::retain),
                Route.post("/v1/graphs/{graph}/compact", this::compact),
                Route.post("/v1/graphs/{graph}/erase", this::erase),
                Route.post("/v1/graphs/{graph}/undelete", this::undelete),
                Route.get("/v1/deleted-graphs", this::deleted));
    }

    private StorageUseCases storage() {
        return restContext.useCases().storage();
    }

    private Principal administrator(Call call, String what) {
        return restContext.caller(call.allowQueryParameters(), AccessLevel.ADMINISTER, what);
    }

    private Reply started(Principal principal, OperationId operation) {
        return Reply.json(
                202,
                OperationViews.seen(
                        restContext.useCases().operations().show(principal, operation)));
    }

    private Reply show(Call call) {
        Principal principal = restContext.caller(call.allowQueryParameters());
        return Reply.ok(GraphViews.storage(storage().show(principal, RestContext.graph(call))));
    }

    private Reply retain(Call call) {
        Principal principal = administrator(call, "change a retention");
        Optional<Integer> days = call.body(Graph.RetainGraph.class).days();
        if (days.filter(each -> each < 1 || each > DAYS_MAX).isPresent()) {
            throw Call.invalid(
                    "A retention is 1 to %d days, or unlimited (in a request: without 'days')"
                            .formatted(DAYS_MAX));
        }
        return Reply.ok(
                GraphViews.storage(
                        storage()
                                .retain(
                                        principal,
                                        RestContext.graph(call),
                                        days.map(Duration::ofDays),
                                        call.key())));
    }

    private Reply compact(Call call) {
        Principal principal = administrator(call, "compact a graph");
        call.requireNoFields();
        return started(
                principal, storage().compact(principal, RestContext.graph(call), call.key()));
    }

    private Reply erase(Call call) {
        Principal principal = administrator(call, "erase a node");
        Graph.EraseNode body = call.body(Graph.EraseNode.class);
        var node = new EntityKey.NodeKey(body.type(), List.copyOf(body.key()));
        return started(
                principal, storage().erase(principal, RestContext.graph(call), node, call.key()));
    }

    private Reply undelete(Call call) {
        Principal principal = administrator(call, "undelete a graph");
        Optional<String> name = call.body(Graph.UndeleteGraph.class).name();
        return Reply.ok(
                GraphViews.graph(
                        restContext
                                .useCases()
                                .graphs()
                                .undelete(principal, RestContext.graph(call), name, call.key())));
    }

    private Reply deleted(Call call) {
        Principal principal = restContext.caller(call.allowQueryParameters("limit", "after"));
        int limit = RestContext.limit(call);
        List<Graph.Deleted> page =
                storage().deleted(principal, call.query("after"), limit).stream()
                        .map(GraphViews::deleted)
                        .toList();
        return Reply.ok(
                new Graph.DeletedGraphPage(
                        page,
                        page.size() == limit
                                ? Optional.of(page.getLast().id())
                                : Optional.empty()));
    }
}
