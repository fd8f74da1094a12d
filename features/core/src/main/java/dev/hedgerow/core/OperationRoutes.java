package dev.hedgerow.core;

import dev.hedgerow.api.Operation;
import dev.hedgerow.api.OperationEndpoints;
import dev.hedgerow.api.OperationEndpoints.ListOperationsRequest;
import dev.hedgerow.api.OperationEndpoints.OfOperation;
import dev.hedgerow.api.OperationEndpoints.WatchAllRequest;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.OperationId;
import dev.hedgerow.kernel.Page;
import dev.hedgerow.operations.Selection;
import dev.hedgerow.operations.Target;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** REST routes for operations and their events, {@code /v1/operations} and {@code /v1/events}. */
final class OperationRoutes {
    private static final Duration BEAT = Duration.ofSeconds(5);
    private static final Duration PAUSE = Duration.ofMillis(100);
    private static final int RECENT = 50;
    private static final int GRAPHS_MAX = 20;

    private final OperationUseCases operations;

    private final BranchUseCases branches;
    private final Clock clock;
    private final Targets targets;

    /** Finds the targets of graphs and tables by their names. */
    record Targets(GraphLocator graphs, BiFunction<Principal, String, Target> tables) {}

    OperationRoutes(
            OperationUseCases operations, BranchUseCases branches, Targets targets, Clock clock) {
        this.targets = targets;

        this.operations = operations;

        this.branches = branches;
        this.clock = clock;
    }

    public List<Route> routes() {
        return List.of(
                Route.of(OperationEndpoints.LIST_OPERATIONS, this::list),
                Route.of(OperationEndpoints.SHOW_OPERATION, this::show),
                Route.of(OperationEndpoints.CANCEL_OPERATION, this::cancel)
                        .needs(Privilege.READ, "cancel an operation")
                        .unaudited("The operation names who has cancelled it"),
                Route.of(OperationEndpoints.RETRY_OPERATION, this::retry)
                        .needs(Privilege.READ, "retry an operation")
                        .auditedByItself(),
                Route.replying(OperationEndpoints.WATCH_OPERATION, this::events),
                Route.replying(OperationEndpoints.WATCH_ALL, this::all));
    }

    private Operation.Page list(Call call, ListOperationsRequest request) {
        Principal principal = call.principal();
        var wanted = new Page.Request(request.page().limit(), request.page().after());
        // an empty filter is not a missing one: no operation matches it
        Selection selection = selection(request.state());
        Optional<String> graph = request.graph();
        Optional<String> table = request.table();
        if (Stream.of(graph, table, request.instance(), request.volume())
                        .filter(Optional::isPresent)
                        .count()
                > 1) {
            throw Call.invalid("Give only one of 'graph', 'table', 'instance' and 'volume'");
        }
        Optional<Target> target =
                graph.map(name ->
                                Target.shared(
                                        "graph", targets.graphs().id(principal, name).value()))
                        .or(() -> table.map(name -> targets.tables().apply(principal, name)))
                        .or(() -> request.instance().map(id -> Target.shared("instance", id)))
                        .or(() -> request.volume().map(id -> Target.shared("volume", id)));
        return target.isEmpty()
                ? operations.list(principal, selection, wanted)
                : operations.history(principal, target.get(), selection, wanted);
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

    private Operation show(Call call, OfOperation request) {
        return operations.show(call.principal(), new OperationId(request.operation()));
    }

    private Operation cancel(Call call, OfOperation request) {
        return operations.cancel(
                call.principal(), new OperationId(request.operation()), call.key());
    }

    /** Starts a new operation with the request of one that has failed. */
    private Operation retry(Call call, OfOperation request) {
        return operations.retry(call.principal(), new OperationId(request.operation()), call.key());
    }

    /** Sends the complete operation after each change, until it has ended. */
    private Reply events(Call call, OfOperation request) {
        OperationId id = new OperationId(request.operation());
        Operation first = operations.show(call.principal(), id);
        return Reply.events(events -> follow(call, id, first, events));
    }

    private void follow(Call call, OperationId id, Operation first, EventSink events) {
        try (var watch = operations.watch(call.reauthenticate(), id)) {
            Operation operation = first;
            events.send("operation", operation);
            while (events.open() && !operation.ended()) {
                operation = operations.show(call.reauthenticate(), id);
                events.send("operation", operation);
                while (events.open() && !operation.ended() && !watch.await(BEAT)) {
                    beat(call, events);
                }
            }
        }
    }

    /** Ends the stream if its token is no longer valid, also when there are no events. */
    private void beat(Call call, EventSink events) {
        var _ = call.reauthenticate();
        events.beat();
    }

    /**
     * Sends the newest operations, and then each one that changes. With graphs, it also sends the
     * names of their branches and reviews that change. A client that was connected before gets only
     * what has changed since then.
     */
    private Reply all(Call call, WatchAllRequest request) {
        List<String> graphs =
                request.graph().map(names -> List.of(names.split(",", -1))).orElse(List.of());
        if (graphs.size() > GRAPHS_MAX) {
            throw Call.invalid("One stream watches at most %d graphs".formatted(GRAPHS_MAX));
        }
        // a graph that the caller cannot see is refused before the stream begins
        graphs.forEach(name -> branches.changes(call.principal(), name));
        Optional<EventPosition> before =
                request.lastEventId()
                        .flatMap(EventPosition::parse)
                        // after a restore, anything that the client has seen can differ
                        .map(seen ->
                                branches.isLost(seen.at())
                                        ? new EventPosition(CommitTimestamp.ZERO, -1)
                                        : seen);
        return Reply.events(events -> {
            var changes = new ChangeEvents(events, before);
            try (var watch = branches.watch(call.principal(), graphs)) {
                while (events.open()) {
                    Principal now = call.reauthenticate();
                    CommitTimestamp at = branches.lastCommitted();
                    changes.send(
                            at,
                            graphs.stream().map(name -> branches.changes(now, name)).toList(),
                            operations
                                    .list(now, Selection.ALL, Page.Request.first(RECENT))
                                    .operations());
                    // many commits become one round of events
                    clock.sleep(PAUSE);
                    while (events.open() && !watch.await(BEAT)) {
                        beat(call, events);
                    }
                }
            }
        });
    }
}
