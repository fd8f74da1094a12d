package dev.hedgerow.server.cell;

import dev.hedgerow.api.AutomationEndpoints;
import dev.hedgerow.api.Endpoint;
import dev.hedgerow.api.Graph;
import dev.hedgerow.api.GraphEndpoints;
import dev.hedgerow.api.GraphEndpoints.ListGraphsRequest;
import dev.hedgerow.api.NoParameters;
import dev.hedgerow.api.OfGraph;
import dev.hedgerow.api.OperationEndpoints;
import dev.hedgerow.api.OperationEndpoints.ListOperationsRequest;
import dev.hedgerow.api.OperationEndpoints.WatchAllRequest;
import dev.hedgerow.api.PageRequest;
import dev.hedgerow.api.Schema;
import dev.hedgerow.api.Source;
import dev.hedgerow.api.Usage;
import dev.hedgerow.cells.Cell;
import dev.hedgerow.cells.FanOut;
import dev.hedgerow.cells.Placement;
import dev.hedgerow.cells.Topology;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.core.catalog.GraphLocator;
import dev.hedgerow.core.route.Parameters;
import dev.hedgerow.core.route.Reply;
import dev.hedgerow.http.HttpCall;
import dev.hedgerow.http.HttpRoute;
import dev.hedgerow.http.LocalRequests;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Span;
import dev.hedgerow.kernel.Tracer;
import dev.hedgerow.server.rest.RestContext;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Asks several cells the same question, and merges their pages. A cell that does not answer is
 * named in the page, or fails it.
 */
final class FleetLists {

    private static final int RECENT = 50;
    private static final Duration POLL = Duration.ofSeconds(1);
    private final RestContext context;
    private final GraphLocator fleet;
    private final GraphProxy proxy;
    private final LocalRequests json;
    private final Environment environment;

    FleetLists(
            RestContext context,
            GraphLocator fleet,
            GraphProxy proxy,
            List<HttpRoute> routes,
            Environment environment) {
        this.context = context;
        this.fleet = fleet;
        this.proxy = proxy;
        this.json = new LocalRequests(routes, environment.clock());
        this.environment = environment;
    }

    private List<Integer> cells() {
        return fleet.link().refresh().peers().stream()
                .filter(peer -> !peer.members().isEmpty())
                .map(Topology.Peer::number)
                .toList();
    }

    private String name(int cell) {
        return fleet.link()
                .topology()
                .peer(cell)
                .map(Topology.Peer::name)
                .orElse(Integer.toString(cell));
    }

    private <T> T ask(Visit visit, int cell, Class<T> type) {
        return JsonMapper.shared().readValue(json.content(proxy.inCell(visit, cell)), type);
    }

    private <T> FanOut.Answers<Integer, T> fanOut(
            Collection<Integer> cells, Function<Integer, T> question) {
        Span request = environment.tracer().current();
        return FanOut.ask(
                environment.threads(),
                cells,
                cell ->
                        request.child(Tracer.Kind.INTERNAL, "fan-out")
                                .around(() -> question.apply(cell)));
    }

    /** A mistake of the caller fails the list, whichever cell finds it. */
    private <T> FanOut.Answers<Integer, T> gather(
            Collection<Integer> cells, Function<Integer, T> question) {
        var all = fanOut(cells, question);
        all.failures().values().stream()
                .filter(e -> !e.failure().kind().ours())
                .findFirst()
                .ifPresent(e -> {
                    throw e;
                });
        return all;
    }

    private FanOut.Answers<Integer, JsonNode> pages(Visit visit, Collection<Integer> cells) {
        return gather(cells, cell -> ask(visit, cell, JsonNode.class));
    }

    private <T> Map<Integer, T> requireAll(FanOut.Answers<Integer, T> all) {
        if (all.failures().isEmpty()) {
            return all.answers();
        }
        throw HedgerowException.of(
                Failure.UNAVAILABLE,
                "Cannot return a complete result: the cells %s are unavailable. %s"
                        .formatted(
                                all.failures().keySet().stream().map(this::name).toList(),
                                all.failures().values().iterator().next().getMessage()));
    }

    /** A list that is ordered by a field, and needs all cells. */
    Reply complete(Visit visit, String field, String key) {
        return Reply.ok(
                merge(
                        requireAll(pages(visit, cells())).values(),
                        field,
                        key,
                        Comparator.naturalOrder(),
                        limit(visit, field)));
    }

    /** A list that is ordered by a field, and names the cells that are missing. */
    Reply partial(Visit visit, String field, String key) {
        return partial(visit, pages(visit, cells()), field, key, Comparator.naturalOrder());
    }

    private Reply partial(
            Visit visit,
            FanOut.Answers<Integer, JsonNode> pages,
            String field,
            String key,
            Comparator<String> order) {
        Map<String, Object> page =
                merge(pages.answers().values(), field, key, order, limit(visit, field));
        if (!pages.failures().isEmpty()) {
            page.put("silentCells", pages.failures().keySet().stream().map(this::name).toList());
        }
        return Reply.ok(page);
    }

    /**
     * The result ends where the first page ends that has a successor, because that cell may have
     * more from there.
     */
    private static Map<String, Object> merge(
            Collection<JsonNode> pages,
            String field,
            String key,
            Comparator<String> order,
            int limit) {
        Function<JsonNode, String> position = item -> item.path(key).asString();
        Optional<String> end =
                pages.stream()
                        .flatMap(page -> page.path("next").stringValueOpt().stream())
                        .min(order);
        List<JsonNode> items =
                pages.stream()
                        .flatMap(page -> page.path(field).valueStream())
                        .filter(item ->
                                end.isEmpty()
                                        || order.compare(position.apply(item), end.get()) <= 0)
                        .sorted(Comparator.comparing(position, order))
                        .toList();
        var page = new LinkedHashMap<String, Object>();
        page.put(field, items.subList(0, Math.min(limit, items.size())));
        (items.size() > limit ? Optional.of(position.apply(items.get(limit - 1))) : end)
                .ifPresent(next -> page.put("next", next));
        return page;
    }

    /**
     * Ended operations stay in the cell that ran them. "Nothing is in flight" is never said without
     * a cell that could know better.
     */
    Reply operations(Visit visit) {
        HttpCall call = visit.call();
        if (call.given("table").isPresent()) {
            return visit.here();
        }
        if (call.given("instance").isPresent() || call.given("volume").isPresent()) {
            // it alone calls the provider, and the cell of a failed instance would not answer
            return proxy.inCell(visit, Cell.CONTROL);
        }
        boolean isInFlight = call.query("state").equals(Optional.of("in-flight"));
        Collection<Integer> cells =
                call.query("graph")
                        .filter(_ -> isInFlight)
                        .map(graph -> fleet.placement(visit.principal(), graph))
                        .map(row ->
                                Stream.of(
                                                Cell.CONTROL,
                                                row.cell(),
                                                row.destination().orElse(row.cell()))
                                        .distinct()
                                        .toList())
                        .orElseGet(this::cells);
        var pages = pages(visit, cells);
        if (isInFlight) {
            var _ = requireAll(pages);
        }
        return partial(visit, pages, "operations", "id", Comparator.reverseOrder());
    }

    Reply events(Visit visit) {
        if (visit.call().given("graph").isEmpty()) {
            return operationEvents(visit);
        }
        Principal principal = context.caller(visit.call());
        return GraphEvents.merge(
                visit.call(),
                environment.threads(),
                graph -> fleet.id(principal, graph),
                (graph, position) ->
                        proxy.atOwner(
                                get(
                                        visit,
                                        OperationEndpoints.WATCH_ALL,
                                        new WatchAllRequest(Optional.of(graph), position)),
                                graph));
    }

    /** No watch spans cells, so this polls. */
    private Reply operationEvents(Visit visit) {
        var _ = context.caller(visit.call().allowQueryParameters("graph"));
        Visit list =
                get(
                        visit,
                        OperationEndpoints.LIST_OPERATIONS,
                        new ListOperationsRequest(
                                Optional.empty(),
                                Optional.empty(),
                                Optional.empty(),
                                PageRequest.first(RECENT)));
        return Reply.events(events -> {
            Set<JsonNode> sent = Set.of();
            while (events.open()) {
                var now =
                        new LinkedHashSet<>(
                                JsonMapper.shared()
                                        .readTree(json.content(operations(list)))
                                        .path("operations")
                                        .values());
                for (JsonNode operation : now) {
                    if (!sent.contains(operation)) {
                        events.send("operation", operation);
                    }
                }
                sent = now;
                events.beat();
                environment.clock().sleep(POLL);
            }
        });
    }

    /** Another request of the same caller. */
    private <Q> Visit get(Visit visit, Endpoint<Q, ?> endpoint, Q request) {
        return get(visit, endpoint, request, visit.hops());
    }

    private <Q> Visit get(Visit visit, Endpoint<Q, ?> endpoint, Q request, int hops) {
        return new Visit(
                endpoint,
                call -> context.serve(endpoint, call),
                json.call(endpoint, request, Map.of("authorization", "Bearer " + visit.secret())),
                visit.principal(),
                visit.secret(),
                hops);
    }

    private static int limit(Visit visit, String field) {
        return Set.of("queries", "webhooks").contains(field)
                ? Integer.MAX_VALUE
                : limit(visit.call());
    }

    private static int limit(HttpCall call) {
        return Parameters.integer(
                "limit", call.given("limit"), 1, PageRequest.LIMIT_MAX, PageRequest.FIRST.limit());
    }

    /** The registry says which graphs there are, and their cells how they are. */
    Reply graphs(Visit visit) {
        HttpCall call = visit.call().allowQueryParameters("match", "limit", "after", "sort");
        var _ = context.caller(call);
        if (!call.given("sort").orElse("name").equals("name")) {
            return ranked(visit);
        }
        int limit = limit(call);
        List<Placement> rows =
                fleet.graphs(
                        visit.principal(),
                        call.given("match").orElse("*"),
                        call.query("after"),
                        limit);
        List<Integer> cells = cellsOf(rows).distinct().toList();
        var seen = new HashMap<String, Graph>();
        gather(cells, cell -> ask(visit, cell, Graph.Page.class))
                .answers()
                .values()
                .forEach(page -> page.graphs().forEach(graph -> seen.put(graph.id(), graph)));
        List<Graph.Offline> offline =
                rows.stream()
                        .filter(row -> !seen.containsKey(row.graph().value()))
                        .map(row ->
                                new Graph.Offline(
                                        row.graph().value(), row.name(), name(row.cell())))
                        .toList();
        return Reply.ok(
                new Graph.Page(
                        rows.stream()
                                .flatMap(row -> Stream.ofNullable(seen.get(row.graph().value())))
                                .toList(),
                        rows.size() == limit
                                ? Optional.of(rows.getLast().name())
                                : Optional.empty(),
                        Optional.of(offline).filter(some -> !some.isEmpty()),
                        Optional.empty()));
    }

    /**
     * Adds up the cells, because a tenant has graphs in several and a graph can move. Each entry
     * among the first of the sum is among the first of every cell that has it.
     */
    Reply usage(Visit visit) {
        var sums = new TreeMap<String, Usage>();
        requireAll(gather(cells(), cell -> ask(visit, cell, Usage.Page.class)))
                .values()
                .forEach(page ->
                        page.usage()
                                .forEach(each -> sums.merge(each.position(), each, Usage::plus)));
        var page = PageRequest.first(limit(visit.call()));
        List<Usage> first = sums.values().stream().limit(page.limit()).toList();
        return Reply.ok(new Usage.Page(first, page.next(first, Usage::position)));
    }

    private Reply ranked(Visit visit) {
        HttpCall call = visit.call();
        int limit = limit(call);
        int from =
                Parameters.integer(
                        "after", call.given("after"), 0, Integer.MAX_VALUE - limit - 1, 0);
        var tops = gather(cells(), cell -> top(visit, cell, from + limit + 1));
        List<Graph> page =
                tops.answers().values().stream()
                        .flatMap(List::stream)
                        .sorted(order(call.given("sort").orElseThrow()))
                        .skip(from)
                        .limit(limit + 1L)
                        .toList();
        return Reply.ok(
                new Graph.Page(
                        page.stream().limit(limit).toList(),
                        page.size() > limit
                                ? Optional.of(Integer.toString(from + limit))
                                : Optional.empty(),
                        Optional.empty(),
                        Optional.of(tops.failures().keySet().stream().map(this::name).toList())
                                .filter(some -> !some.isEmpty())));
    }

    private List<Graph> top(Visit visit, int cell, int count) {
        HttpCall call = visit.call();
        var graphs = new ArrayList<Graph>();
        for (Optional<String> next = Optional.of("0");
                next.isPresent() && graphs.size() < count; ) {
            var request =
                    new ListGraphsRequest(
                            call.given("match"),
                            call.given("sort"),
                            new PageRequest(
                                    Math.min(PageRequest.LIMIT_MAX, count - graphs.size()), next));
            Graph.Page page =
                    ask(get(visit, GraphEndpoints.LIST_GRAPHS, request), cell, Graph.Page.class);
            graphs.addAll(page.graphs());
            next = page.next();
        }
        return graphs;
    }

    private static Comparator<Graph> order(String word) {
        Comparator<Graph> behind =
                Comparator.<Graph, Instant>comparing(graph ->
                                graph.behindSource().map(Source.Period::since).orElse(Instant.MAX))
                        .reversed()
                        .thenComparingLong(
                                graph -> graph.freshness().map(each -> each.lagMs()).orElse(0L));
        Comparator<Graph> failed =
                Comparator.comparing(graph ->
                        graph.lastOperation()
                                .filter(last -> last.state().equals("failed"))
                                .isPresent());
        Comparator<Graph> size =
                Comparator.comparingLong(
                        graph -> graph.counts().values().stream().mapToLong(Long::longValue).sum());
        Comparator<Graph> first =
                switch (word) {
                    case "attention" -> failed.thenComparing(behind);
                    case "behind" -> behind;
                    case "usage" ->
                            Comparator.comparingDouble(
                                    graph -> graph.recentExecutionMs().orElse(0.0));
                    default -> size;
                };
        return first.reversed().thenComparing(Graph::name);
    }

    Reply schemaPlans(Visit visit) {
        Schema.ChangeGraphs body =
                visit.call().allowQueryParameters().body(Schema.ChangeGraphs.class);
        List<Integer> cells =
                Stream.concat(
                                Stream.of(fleet.link().self()),
                                cellsOf(
                                        fleet.graphs(
                                                visit.principal(),
                                                body.graphs(),
                                                body.after(),
                                                Integer.MAX_VALUE)))
                        .distinct()
                        .toList();
        Collection<Schema.GraphPlans> pages =
                requireAll(gather(cells, cell -> ask(visit, cell, Schema.GraphPlans.class)))
                        .values();
        Optional<String> end =
                pages.stream().flatMap(page -> page.next().stream()).min(Comparator.naturalOrder());
        var plans = new TreeMap<String, Schema.GraphPlan>();
        pages.forEach(page ->
                page.plans()
                        .forEach(plan -> plan.graphs().forEach(graph -> plans.put(graph, plan))));
        var groups = new Schema.GraphPlans.Groups();
        end.map(last -> plans.headMap(last, true))
                .orElse(plans)
                .forEach((graph, plan) -> groups.add(plan.of(List.of(graph))));
        return Reply.ok(new Schema.GraphPlans(groups.plans(), end));
    }

    /** The answer of the cell that has the object of a call. */
    Reply wherever(Visit visit) {
        visit.call().requireNoFields();
        var all =
                fanOut(
                        cells(),
                        cell -> {
                            Reply reply = proxy.inCell(visit, cell);
                            return new Reply.Bytes(
                                    reply.status(),
                                    json.content(reply),
                                    "application/json",
                                    Map.of());
                        });
        return all.answers().values().stream()
                .findFirst()
                .orElseThrow(() ->
                        Collections.min(
                                all.failures().values(),
                                Comparator.comparing(
                                        e -> e.failure().kind() == Failure.Kind.NOT_FOUND)));
    }

    /** Each cell has the password for its own sources. The request can be repeated. */
    Reply changePassword(Visit visit) {
        var _ = visit.call().allowQueryParameters().body(Source.ChangePassword.class);
        var all = fanOut(cells(), cell -> ask(visit, cell, Source.Connection.class));
        Optional<HedgerowException> failure =
                all.failures().values().stream()
                        .min(Comparator.comparing(e -> e.failure() == Failure.NOT_FOUND))
                        .filter(e -> e.failure() != Failure.NOT_FOUND || all.answers().isEmpty());
        if (failure.isPresent()) {
            throw failure.get();
        }
        return Reply.ok(
                new Source.Connection(
                        all.answers().values().iterator().next().address(),
                        all.answers().values().stream()
                                .flatMap(each -> each.graphs().stream())
                                .sorted()
                                .toList()));
    }

    Set<Integer> holdersOfWebhook(Visit visit, String name) {
        Map<Integer, JsonNode> pages =
                requireAll(
                        pages(
                                get(visit, AutomationEndpoints.LIST_WEBHOOKS, NoParameters.NONE),
                                cells()));
        pages.values()
                .removeIf(page ->
                        page.path("webhooks")
                                .valueStream()
                                .noneMatch(each -> each.path("name").asString().equals(name)));
        return pages.keySet();
    }

    /** A graph as its owner shows it. */
    Reply show(Visit visit, String id, int status) {
        Reply reply = proxy.atOwner(get(visit, GraphEndpoints.SHOW_GRAPH, new OfGraph(id), 0), id);
        return new Reply.Bytes(status, json.content(reply), "application/json", Map.of());
    }

    private static Stream<Integer> cellsOf(List<Placement> rows) {
        return rows.stream()
                .flatMap(row -> Stream.concat(Stream.of(row.cell()), row.destination().stream()));
    }
}
