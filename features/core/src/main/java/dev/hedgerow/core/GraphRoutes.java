package dev.hedgerow.core;

import dev.hedgerow.api.Cell;
import dev.hedgerow.api.Graph;
import dev.hedgerow.api.Graph.CreateGraph;
import dev.hedgerow.api.Graph.RenameGraph;
import dev.hedgerow.api.GraphEndpoints;
import dev.hedgerow.api.GraphEndpoints.DeleteGraphRequest;
import dev.hedgerow.api.GraphEndpoints.ForkGraphRequest;
import dev.hedgerow.api.GraphEndpoints.ListGraphsRequest;
import dev.hedgerow.api.GraphEndpoints.RenameGraphRequest;
import dev.hedgerow.api.History;
import dev.hedgerow.api.OfGraph;
import dev.hedgerow.api.Operation;
import dev.hedgerow.cells.Requirements;
import dev.hedgerow.core.GraphUseCases.Order;
import dev.hedgerow.graph.Graph.CatalogEntry;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.OperationId;
import dev.hedgerow.schema.Schemas;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** REST routes for graphs, {@code /v1/graphs}. */
public final class GraphRoutes {
    private final GraphUseCases graphs;
    private final StorageUseCases storage;
    private final OperationUseCases operations;

    public GraphRoutes(
            GraphUseCases graphs, StorageUseCases storage, OperationUseCases operations) {
        this.graphs = graphs;
        this.storage = storage;
        this.operations = operations;
    }

    public List<Route> routes() {
        return List.of(
                Route.of(GraphEndpoints.LIST_GRAPHS, this::list),
                Route.of(GraphEndpoints.CREATE_GRAPH, this::create)
                        .needs(Privilege.CREATE, "create a graph")
                        .auditedByItself(),
                Route.of(GraphEndpoints.SHOW_GRAPH, this::show),
                Route.of(GraphEndpoints.DELETE_GRAPH, this::delete)
                        .needs(Privilege.ADMINISTER, "delete a graph")
                        .auditedByItself(),
                Route.of(GraphEndpoints.RENAME_GRAPH, this::rename)
                        .needs(Privilege.WRITE, "rename a graph")
                        .auditedByItself(),
                Route.replying(GraphEndpoints.FORK_GRAPH, this::fork)
                        .needs(Privilege.CREATE, "fork a graph")
                        .auditedByItself(),
                Route.replying(GraphEndpoints.DUMP_GRAPH, this::dump),
                Route.of(GraphEndpoints.LOAD_DUMP, this::loadDump)
                        .needs(Privilege.ADMINISTER, "load a dump"));
    }

    private Graph.Page list(Call call, ListGraphsRequest request) {
        Principal principal = call.principal();
        int limit = request.page().limit();
        Optional<Order> order = order(request.sort().orElse("name"));
        if (order.isPresent()) {
            var page =
                    graphs.ordered(
                            principal,
                            request.match().orElse("*"),
                            order.get(),
                            Parameters.integer(
                                    "after",
                                    request.page().after(),
                                    0,
                                    Integer.MAX_VALUE - limit,
                                    0),
                            limit);
            return new Graph.Page(
                    page.items().stream().map(GraphViews::graph).toList(), page.next());
        }
        List<CatalogEntry> entries =
                graphs.list(principal, request.match().orElse("*"), request.page().after(), limit);
        Optional<String> next = request.page().next(entries, last -> last.name());
        return new Graph.Page(
                entries.stream()
                        .map(each -> graphs.show(principal, each.id().value()))
                        .map(GraphViews::graph)
                        .toList(),
                next);
    }

    /** Empty for the order by name, whose pages need not look at other graphs. */
    private static Optional<Order> order(String word) {
        return switch (word) {
            case "name" -> Optional.empty();
            case "attention" -> Optional.of(Order.ATTENTION);
            case "behind" -> Optional.of(Order.BEHIND);
            case "size" -> Optional.of(Order.SIZE);
            default ->
                    throw Call.invalid(
                            "'%s' is not a value of 'sort': expected name, attention, behind or size"
                                    .formatted(word));
        };
    }

    private Graph create(Call call, CreateGraph body) {
        var made =
                graphs.create(
                        call.principal(),
                        body.name(),
                        body.schema().orElse(Schemas.OPEN),
                        body.file().orElse(body.name() + ".pg"),
                        requirements(body.placement()),
                        call.key());
        return GraphViews.graph(made);
    }

    private Graph show(Call call, OfGraph request) {
        return GraphViews.graph(graphs.show(call.principal(), request.graph()));
    }

    private Operation delete(Call call, DeleteGraphRequest request) {
        Principal principal = call.principal();
        String graph = request.graph();
        OperationId operation =
                request.purge()
                        ? storage.purge(principal, graph, call.key())
                        : graphs.delete(principal, graph, call.key());
        return operations.show(principal, operation);
    }

    private Graph rename(Call call, RenameGraphRequest request) {
        RenameGraph body = request.body();
        return GraphViews.graph(
                graphs.rename(call.principal(), request.graph(), body.name(), call.key()));
    }

    private Reply fork(Call call, ForkGraphRequest request) {
        History.Fork body = request.body();
        ViewAddress at = Parameters.view(body.at());
        var fork = new GraphUseCases.Fork(request.graph(), at, body.name(), call.key());
        return Progress.written(call, progress -> graphs.fork(call.principal(), fork, progress));
    }

    private Reply dump(Call call, OfGraph request) {
        Consumer<Consumer<byte[]>> dump = graphs.dump(call.principal(), request.graph());
        return Reply.lines(lines ->
                dump.accept(line -> {
                    // a dump ends when its token becomes invalid
                    var _ = call.reauthenticate();
                    lines.raw(line);
                }));
    }

    private Graph loadDump(Call call, OfGraph request) {
        return GraphViews.graph(
                graphs.loadDump(call.principal(), request.graph(), call.stream(), call.key()));
    }

    /** Where a new graph must go. */
    public static Requirements requirements(Optional<Cell.Requirements> given) {
        return given.map(each ->
                        new Requirements(each.tier(), each.zone(), each.cell(), each.parent()))
                .orElse(Requirements.NONE);
    }
}
