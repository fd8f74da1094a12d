package dev.hedgerow.server.rest;

import dev.hedgerow.api.Operation;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.OperationId;
import dev.hedgerow.kernel.Page;
import dev.hedgerow.operations.Selection;
import dev.hedgerow.operations.Target;
import dev.hedgerow.server.http.Call;
import dev.hedgerow.server.http.EventSink;
import dev.hedgerow.server.http.Reply;
import dev.hedgerow.server.http.Route;
import dev.hedgerow.server.rest.view.OperationViews;
import dev.hedgerow.service.BranchUseCases;
import dev.hedgerow.service.OperationUseCases;
import dev.hedgerow.service.Principal;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** REST routes for operations and their events, {@code /v1/operations} and {@code /v1/events}. */
final class OperationRoutes {
    private static final Duration BEAT = Duration.ofSeconds(5);
    private static final Duration PAUSE = Duration.ofMillis(100);
    private static final int RECENT = 50;
    private static final int GRAPHS_MAX = 20;

    private final RestContext restContext;

    OperationRoutes(RestContext restContext) {
        this.restContext = restContext;
    }

    List<Route> routes() {
        return List.of(
                Route.get("/v1/operations", this::list),
                Route.get("/v1/operations/{operation}", this::show),
                Route.post("/v1/operations/{operation}/cancel", this::cancel),
                Route.post("/v1/operations/{operation}/retry", this::retry),
                Route.get("/v1/operations/{operation}/events", this::events),
                Route.get("/v1/events", this::all));
    }

    private OperationUseCases operations() {
        return restContext.useCases().operations();
    }

    private static OperationId id(Call call) {
        return new OperationId(call.parameter("operation"));
    }

    private Reply list(Call call) {
        Principal principal =
                restContext.caller(
                        call.allowQueryParameters("limit", "after", "graph", "table", "state"));
        var request = new Page.Request(RestContext.limit(call), call.query("after"));
        // an empty filter is not a missing one: no operation matches it
        Selection selection = selection(call.given("state"));
        Optional<String> graph = call.given("graph");
        Optional<String> table = call.given("table");
        if (graph.isPresent() && table.isPresent()) {
            throw Call.invalid("Give 'graph' or 'table', not both");
        }
        Optional<Target> target =
                graph.map(name -> target(principal, name))
                        .or(() ->
                                table.map(name ->
                                        restContext.useCases().tables().target(principal, name)));
        var page =
                target.isEmpty()
                        ? operations().list(principal, selection, request)
                        : operations().history(principal, target.get(), selection, request);
        return Reply.ok(
                new Operation.Page(
                        page.items().stream().map(OperationViews::seen).toList(), page.next()));
    }

    private static Selection selection(Optional<String> word) {
        if (word.isEmpty()) {
            return Selection.ALL;
        }
        return switch (word.orElseThrow()) {
            case "in-flight" -> Selection.IN_FLIGHT;
            case "ended" -> Selection.ENDED;
            default ->
                    throw Call.invalid(
                            "'%s' is not a value of 'state': expected in-flight or ended"
                                    .formatted(word.orElseThrow()));
        };
    }

    private Target target(Principal principal, String graph) {

        return Target.shared("graph", restContext.useCases().fleet().id(principal, graph).value());
    }

    private Reply show(Call call) {
        Principal principal = restContext.caller(call.allowQueryParameters());
        return Reply.ok(OperationViews.seen(operations().show(principal, id(call))));
    }

    private Reply cancel(Call call) {
        Principal principal = restContext.caller(call.allowQueryParameters());
        call.requireNoFields();
        return Reply.json(
                202, OperationViews.seen(operations().cancel(principal, id(call), call.key())));
    }

    /** Starts a new operation with the request of one that has failed. */
    private Reply retry(Call call) {
        Principal principal = restContext.caller(call.allowQueryParameters());
        call.requireNoFields();
        return Reply.json(
                202, OperationViews.seen(operations().retry(principal, id(call), call.key())));
    }

    /** Sends the complete operation after each change, until it has ended. */
    private Reply events(Call call) {
        Principal principal = restContext.caller(call.allowQueryParameters());
        OperationId id = id(call);
        OperationUseCases.OperationDetails first = operations().show(principal, id);
        return Reply.events(events -> follow(call, id, first, events));
    }

    private void follow(
            Call call, OperationId id, OperationUseCases.OperationDetails first, EventSink events) {
        try (var watch = operations().watch(restContext.authenticated(call), id)) {
            OperationUseCases.OperationDetails operationDetails = first;
            events.send("operation", OperationViews.seen(operationDetails));
            while (events.open() && !operationDetails.operation().state().ended()) {
                operationDetails = operations().show(restContext.authenticated(call), id);
                events.send("operation", OperationViews.seen(operationDetails));
                while (events.open()
                        && !operationDetails.operation().state().ended()
                        && !watch.await(BEAT)) {
                    beat(call, events);
                }
            }
        }
    }

    /** Ends the stream if its token is no longer valid, also when there are no events. */
    private void beat(Call call, EventSink events) {
        var _ = restContext.authenticated(call);
        events.beat();
    }

    /**
     * Sends the newest operations, and then each one that changes. With graphs, it also sends the
     * names of their branches and reviews that change. A client that was connected before gets only
     * what has changed since then.
     */
    private Reply all(Call call) {
        Principal principal = restContext.caller(call.allowQueryParameters("graph"));
        List<String> graphs =
                call.given("graph").map(names -> List.of(names.split(",", -1))).orElse(List.of());
        if (graphs.size() > GRAPHS_MAX) {
            throw Call.invalid("One stream watches at most %d graphs".formatted(GRAPHS_MAX));
        }
        // a graph that the caller cannot see is refused before the stream begins
        graphs.forEach(name -> branches().changes(principal, name));
        Optional<EventPosition> before =
                call.header("last-event-id")
                        .flatMap(EventPosition::parse)
                        // after a restore, anything that the client has seen can differ
                        .map(seen ->
                                branches().isLost(seen.at())
                                        ? new EventPosition(CommitTimestamp.ZERO, -1)
                                        : seen);
        return Reply.events(events -> {
            var changes = new ChangeEvents(events, before);
            try (var watch = branches().watch(principal, graphs)) {
                while (events.open()) {
                    Principal now = restContext.authenticated(call);
                    CommitTimestamp at = branches().lastCommitted();
                    changes.send(
                            at,
                            graphs.stream().map(name -> branches().changes(now, name)).toList(),
                            operations()
                                    .list(now, Selection.ALL, Page.Request.first(RECENT))
                                    .items()
                                    .stream()
                                    .map(OperationViews::seen)
                                    .toList());
                    // many commits become one round of events
                    restContext.clock().sleep(PAUSE);
                    while (events.open() && !watch.await(BEAT)) {
                        beat(call, events);
                    }
                }
            }
        });
    }

    private BranchUseCases branches() {
        return restContext.useCases().branches();
    }
}
