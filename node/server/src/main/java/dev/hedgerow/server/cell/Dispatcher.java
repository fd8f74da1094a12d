package dev.hedgerow.server.cell;

import dev.hedgerow.api.Automation;
import dev.hedgerow.api.Graph;
import dev.hedgerow.cells.Cell;
import dev.hedgerow.cells.Directory;
import dev.hedgerow.cells.Placement;
import dev.hedgerow.cells.Requirements;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.OperationId;
import dev.hedgerow.server.http.Call;
import dev.hedgerow.server.http.Reply;
import dev.hedgerow.server.http.Route;
import dev.hedgerow.server.rest.RestContext;
import dev.hedgerow.service.AccessLevel;
import dev.hedgerow.service.FleetUseCases;
import dev.hedgerow.service.Principal;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

/** Says for each route which cells answer it. */
final class Dispatcher {
    /** What belongs to the node that is asked, or to its cell. */
    private static final List<String> OF_NODE =
            List.of(
                    "/v1/cluster",
                    "/v1/ranges",
                    "/v1/backup",
                    "/v1/restores",
                    "/v1/keys",
                    "/v1/tables",
                    "/v1/session",
                    "/v1/tokens/self",
                    "/v1/queries/slow",
                    "/v1/sources/plan");

    private final FleetUseCases fleet;
    private final GraphProxy proxy;
    private final FleetLists lists;

    Dispatcher(FleetUseCases fleet, GraphProxy proxy, FleetLists lists) {
        this.fleet = fleet;
        this.proxy = proxy;
        this.lists = lists;
    }

    static boolean isOfNode(Route route) {
        return OF_NODE.stream().anyMatch(route.path()::startsWith);
    }

    Reply dispatch(Visit visit) {
        Call call = visit.call();
        String path = visit.route().path();
        return switch (visit.route().method() + " " + path) {
            case "POST /v1/graphs" -> create(visit);
            case "PUT /v1/graphs/{graph}/dump" ->
                    mayCreate(visit)
                            ? create(visit, RestContext.graph(call), Requirements.NONE)
                            : visit.here();
            case "POST /v1/graphs/{graph}/undelete" ->
                    ofNamed(visit, AccessLevel.ADMINISTER, Named.DELETED);
            case "POST /v1/graphs/{graph}/rename" -> ofNamed(visit, AccessLevel.WRITE, Named.LIVE);
            case "DELETE /v1/graphs/{graph}" ->
                    ofNamed(
                            visit,
                            AccessLevel.ADMINISTER,
                            RestContext.flag(call, "purge") ? Named.EITHER : Named.LIVE);
            case "GET /v1/graphs" -> lists.graphs(visit);
            case "GET /v1/deleted-graphs" -> lists.complete(visit, "graphs", "id");
            case "GET /v1/instances" -> lists.partial(visit, "instances");
            case "GET /v1/volumes" -> lists.partial(visit, "volumes");
            case "GET /v1/operations" -> lists.operations(visit);
            case "GET /v1/queries" -> lists.complete(visit, "queries", "since");
            case "GET /v1/webhooks" -> lists.complete(visit, "webhooks", "name");
            case "GET /v1/sources" ->
                    ofGraph(visit, () -> lists.complete(visit, "sources", "graph"));
            case "GET /v1/events" ->
                    visit.hops() > 0 ? ofGraph(visit, visit::here) : lists.events(visit);
            case "POST /v1/schema/plan" -> lists.schemaPlans(visit);
            case "POST /v1/operations" ->
                    together(
                            visit,
                            call
                                    .allowQueryParameters()
                                    .body(Automation.StartOperations.class)
                                    .tasks()
                                    .stream()
                                    .map(Automation.Task::graph)
                                    .toList());
            case "PUT /v1/webhooks/{name}" -> putWebhook(visit);
            case "DELETE /v1/queries/{id}",
                    "DELETE /v1/webhooks/{name}",
                    "POST /v1/webhooks/{name}/test" ->
                    lists.wherever(visit);
            default -> byPath(visit, path);
        };
    }

    private Reply byPath(Visit visit, String path) {
        if (path.startsWith("/v1/graphs/{graph}")) {
            return proxy.atOwner(visit, RestContext.graph(visit.call()));
        }
        if (path.startsWith("/v1/imports/")) {
            return ofGraph(visit, visit::here);
        }
        if (path.startsWith("/v1/operations/{operation}")) {
            int cell =
                    new OperationId(visit.call().allowQueryParameters().parameter("operation"))
                            .cell();
            return fleet.link()
                            .topology()
                            .peer(cell)
                            .or(() -> fleet.link().refresh().peer(cell))
                            .isPresent()
                    ? proxy.inCell(visit, cell)
                    : visit.here();
        }
        return proxy.inCell(visit, Cell.CONTROL);
    }

    private Reply ofGraph(Visit visit, Supplier<Reply> otherwise) {
        return visit.call()
                .query("graph")
                .map(graph -> proxy.atOwner(visit, graph))
                .orElseGet(otherwise);
    }

    /** Others get their refusal from the route, and learn nothing about names and cells. */
    private static boolean mayCreate(Visit visit) {
        return visit.principal().right().includes(AccessLevel.WRITE)
                && visit.principal().scope().isWhole();
    }

    private Reply create(Visit visit) {
        if (!mayCreate(visit)) {
            return visit.here();
        }
        Graph.CreateGraph body = visit.call().allowQueryParameters().body(Graph.CreateGraph.class);
        return create(visit, body.name(), CellRoutes.requirements(body.placement()));
    }

    private Reply create(Visit visit, String name, Requirements wanted) {
        return changeCatalog(
                visit,
                name,
                201,
                () -> fleet.directory().choose(visit.principal().tenant(), name, wanted));
    }

    /**
     * What a name stands for. A deleted graph stays in its cell, while a graph in another one can
     * have its name.
     */
    private enum Named {
        LIVE,
        DELETED,
        EITHER
    }

    private Reply ofNamed(Visit visit, AccessLevel needed, Named meant) {
        String graph = RestContext.graph(visit.call());
        return visit.principal().right().includes(needed)
                ? changeCatalog(visit, graph, 200, () -> cellOf(visit.principal(), graph, meant))
                : visit.here();
    }

    private int cellOf(Principal principal, String graph, Named meant) {
        Directory.Found found = fleet.directory().resolve(principal.tenant(), graph);
        boolean isDeleted =
                meant == Named.DELETED || (meant == Named.EITHER && found.placement().isEmpty());
        List<Placement> deleted =
                found.deleted().stream()
                        .filter(row ->
                                isDeleted && principal.scope().includes(row.graph(), row.name()))
                        .toList();
        if (deleted.size() > 1) {
            throw Call.invalid(
                    "Several deleted graphs had the name '%s': give one of the ids %s"
                            .formatted(graph, deleted.stream().map(Placement::graph).toList()));
        }
        return deleted.stream()
                .findFirst()
                .or(found::placement)
                .filter(row -> row.state().isStored())
                .map(Placement::cell)
                .orElse(fleet.link().self());
    }

    /**
     * @param status of a response with the graph
     */
    private Reply changeCatalog(Visit visit, String graph, int status, IntSupplier current) {
        String tenant = visit.principal().tenant();
        return fleet.router()
                .persistently(
                        tenant,
                        graph,
                        () -> !visit.call().isConsumed(),
                        () -> {
                            FleetUseCases.Addressee to =
                                    fleet.addressee(visit.principal(), visit.call().key(), current);
                            try {
                                return proxy.inCell(visit, to.cell());
                            } catch (HedgerowException e) {
                                if (e.failure() != Failure.MOVED) {
                                    throw e;
                                }
                                if (to.result().filter(GraphId::matches).isPresent()) {
                                    return lists.show(visit, to.result().get(), status);
                                }
                                if (status == 200) {
                                    // a cell remembers a name that has moved away, also after the
                                    // graph is gone
                                    var _ = fleet.placement(visit.principal(), graph);
                                }
                                throw e;
                            }
                        });
    }

    /** One transaction needs its graphs in one store. */
    private Reply together(Visit visit, List<String> graphs) {
        if (graphs.stream().distinct().count() > 1
                && graphs.stream()
                                .distinct()
                                .map(graph -> fleet.placement(visit.principal(), graph).cell())
                                .distinct()
                                .count()
                        > 1) {
            throw Call.invalid(
                    "The graphs of this request are in different cells. Send one request for each, or keep them together as subgraphs of one parent");
        }
        return graphs.isEmpty() ? visit.here() : proxy.atOwner(visit, graphs.getFirst());
    }

    /**
     * The webhook of a graph is in its cell, and one for all graphs in the control cell. Its name
     * is unique in the tenant.
     */
    private Reply putWebhook(Visit visit) {
        Optional<String> graph =
                visit.call().allowQueryParameters().body(Automation.PutWebhook.class).graph();
        if (visit.hops() == 0) {
            String name = visit.call().parameter("name");
            Set<Integer> holders = lists.holdersOfWebhook(visit, name);
            int cell =
                    graph.map(each -> fleet.placement(visit.principal(), each).cell())
                            .orElse(Cell.CONTROL);
            if (!Set.of(cell).containsAll(holders)) {
                throw HedgerowException.of(
                        Failure.ALREADY_EXISTS,
                        "The webhook '%s' exists for the graphs of another cell: delete it first, or choose another name"
                                .formatted(name));
            }
        }
        return graph.map(each -> proxy.atOwner(visit, each))
                .orElseGet(() -> proxy.inCell(visit, Cell.CONTROL));
    }
}
