package dev.hedgerow.server.rest;

import dev.hedgerow.api.Graph;
import dev.hedgerow.api.Graph.CreateGraph;
import dev.hedgerow.api.Graph.RenameGraph;
import dev.hedgerow.api.History;
import dev.hedgerow.graph.Graph.CatalogEntry;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.OperationId;
import dev.hedgerow.schema.Schemas;
import dev.hedgerow.server.cell.CellRoutes;
import dev.hedgerow.server.http.Call;
import dev.hedgerow.server.http.Reply;
import dev.hedgerow.server.http.Route;
import dev.hedgerow.server.rest.view.GraphViews;
import dev.hedgerow.server.rest.view.OperationViews;
import dev.hedgerow.server.rest.view.RowViews;
import dev.hedgerow.service.AccessLevel;
import dev.hedgerow.service.GraphUseCases;
import dev.hedgerow.service.GraphUseCases.Order;
import dev.hedgerow.service.Principal;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** REST routes for graphs, {@code /v1/graphs}. */
final class GraphRoutes {
    private final RestContext restContext;

    GraphRoutes(RestContext restContext) {
        this.restContext = restContext;
    }

    List<Route> routes() {
        return List.of(
                Route.get("/v1/graphs", this::list),
                Route.post("/v1/graphs", this::create),
                Route.get("/v1/graphs/{graph}", this::show),
                Route.delete("/v1/graphs/{graph}", this::delete),
                Route.post("/v1/graphs/{graph}/rename", this::rename),
                Route.post("/v1/graphs/{graph}/fork", this::fork),
                Route.get("/v1/graphs/{graph}/dump", this::dump),
                Route.put("/v1/graphs/{graph}/dump", this::loadDump).asUpload());
    }

    private Reply list(Call call) {
        Principal principal =
                restContext.caller(call.allowQueryParameters("match", "limit", "after", "sort"));
        int limit = RestContext.limit(call);
        var graphs = restContext.useCases().graphs();
        Optional<Order> order = order(call.given("sort").orElse("name"));
        if (order.isPresent()) {
            var page =
                    graphs.ordered(
                            principal,
                            call.given("match").orElse("*"),
                            order.get(),
                            call.intParameter("after", 0, Integer.MAX_VALUE - limit, 0),
                            limit);
            return Reply.ok(
                    new Graph.Page(
                            page.graphs().stream().map(GraphViews::graph).toList(),
                            page.next().map(String::valueOf)));
        }
        List<CatalogEntry> entries =
                graphs.list(principal, call.given("match").orElse("*"), call.query("after"), limit);
        Optional<String> next =
                entries.size() == limit ? Optional.of(entries.getLast().name()) : Optional.empty();
        return Reply.ok(
                new Graph.Page(
                        entries.stream()
                                .map(each -> graphs.show(principal, each.id().value()))
                                .map(GraphViews::graph)
                                .toList(),
                        next));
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

    private Reply create(Call call) {
        Principal principal =
                restContext.caller(
                        call.allowQueryParameters(), AccessLevel.WRITE, "create a graph");
        CreateGraph body = call.body(CreateGraph.class);
        var made =
                restContext
                        .useCases()
                        .graphs()
                        .create(
                                principal,
                                body.name(),
                                body.schema().orElse(Schemas.OPEN),
                                body.file().orElse(body.name() + ".pg"),
                                CellRoutes.requirements(body.placement()),
                                call.key());
        return Reply.json(201, GraphViews.graph(made));
    }

    private Reply show(Call call) {
        Principal principal = restContext.caller(call.allowQueryParameters());
        return Reply.ok(
                GraphViews.graph(
                        restContext.useCases().graphs().show(principal, RestContext.graph(call))));
    }

    private Reply delete(Call call) {
        Principal principal = restContext.caller(call.allowQueryParameters("purge"));
        String graph = RestContext.graph(call);
        OperationId operation =
                RestContext.flag(call, "purge")
                        ? restContext.useCases().storage().purge(principal, graph, call.key())
                        : restContext.useCases().graphs().delete(principal, graph, call.key());
        return Reply.json(
                202,
                OperationViews.seen(
                        restContext.useCases().operations().show(principal, operation)));
    }

    private Reply rename(Call call) {
        Principal principal =
                restContext.caller(
                        call.allowQueryParameters(), AccessLevel.WRITE, "rename a graph");
        RenameGraph body = call.body(RenameGraph.class);
        return Reply.ok(
                GraphViews.graph(
                        restContext
                                .useCases()
                                .graphs()
                                .rename(
                                        principal,
                                        RestContext.graph(call),
                                        body.name(),
                                        call.key())));
    }

    private Reply fork(Call call) {
        Principal principal =
                restContext.caller(call.allowQueryParameters(), AccessLevel.WRITE, "fork a graph");
        History.Fork body = call.body(History.Fork.class);
        ViewAddress at = body.at().map(ViewAddress::parse).orElse(ViewAddress.MAIN);
        var fork = new GraphUseCases.Fork(RestContext.graph(call), at, body.name(), call.key());
        return MergeRoutes.written(
                call,
                progress ->
                        RowViews.written(
                                restContext.useCases().graphs().fork(principal, fork, progress)));
    }

    private Reply dump(Call call) {
        Principal principal = restContext.caller(call.allowQueryParameters());
        Consumer<Consumer<byte[]>> dump =
                restContext.useCases().graphs().dump(principal, RestContext.graph(call));
        return Reply.lines(lines ->
                dump.accept(line -> {
                    // a dump ends when its token becomes invalid
                    var _ = restContext.authenticated(call);
                    lines.raw(line);
                }));
    }

    private Reply loadDump(Call call) {
        Principal principal =
                restContext.caller(
                        call.allowQueryParameters(), AccessLevel.ADMINISTER, "load a dump");
        return Reply.json(
                201,
                GraphViews.graph(
                        restContext
                                .useCases()
                                .graphs()
                                .loadDump(
                                        principal,
                                        RestContext.graph(call),
                                        call.stream(),
                                        call.key())));
    }
}
