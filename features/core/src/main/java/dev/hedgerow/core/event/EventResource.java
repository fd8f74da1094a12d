package dev.hedgerow.core.event;

import dev.hedgerow.api.OperationEndpoints;
import dev.hedgerow.api.OperationEndpoints.WatchAllRequest;
import dev.hedgerow.core.access.Authorizer;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.core.access.Privilege;
import dev.hedgerow.core.branch.BranchTree;
import dev.hedgerow.core.branch.ReviewLog;
import dev.hedgerow.core.operation.OperationResource;
import dev.hedgerow.core.route.Call;
import dev.hedgerow.core.route.Reply;
import dev.hedgerow.core.route.Route;
import dev.hedgerow.database.host.Engine;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Page;
import dev.hedgerow.operations.Selection;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.LostCommits;
import dev.hedgerow.store.Store;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The stream {@code /v1/events}: changes of operations, and of the branches and reviews of graphs.
 */
public final class EventResource {
    private static final String WATCH_GRAPH = "watch a graph";

    private static final Duration PAUSE = Duration.ofMillis(100);
    private static final int RECENT = 50;
    private static final int GRAPHS_MAX = 20;

    /** A round reads the head of every branch, so a stream pauses for a multiple of its time. */
    private static final int PAUSE_PER_ROUND = 4;

    private final Engine engine;
    private final Authorizer authorizer;
    private final OperationResource operations;
    private final Supplier<Optional<ReviewLog>> reviews;

    public EventResource(
            Engine engine,
            Authorizer authorizer,
            OperationResource operations,
            Supplier<Optional<ReviewLog>> reviews) {
        this.engine = engine;
        this.authorizer = authorizer;
        this.operations = operations;
        this.reviews = reviews;
    }

    public List<Route> routes() {
        return List.of(Route.replying(OperationEndpoints.WATCH_ALL, this::all));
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
            throw Call.invalid(
                    "Cannot watch more than %d graphs in one stream".formatted(GRAPHS_MAX));
        }
        // A graph that the caller cannot see is rejected before the stream begins.
        graphs.forEach(name -> changes(call.principal(), name));
        Optional<EventPosition> before =
                request.lastEventId()
                        .flatMap(EventPosition::parse)
                        // After a restore, anything that the client has seen can differ.
                        .map(seen ->
                                isLost(seen.at())
                                        ? new EventPosition(CommitTimestamp.ZERO, -1)
                                        : seen);
        return Reply.events(events -> {
            var sender = new ChangeEvents(events, before);
            var clock = engine.environment().clock();
            try (var watch = watch(call.principal(), graphs)) {
                while (events.open()) {
                    Principal now = call.reauthenticate();
                    CommitTimestamp at = engine.store().lastCommitted();
                    long begin = clock.nanos();
                    List<GraphChanges> changes =
                            graphs.stream().map(name -> changes(now, name)).toList();
                    long roundNanos = clock.nanos() - begin;
                    sender.send(
                            at,
                            changes,
                            operations
                                    .list(now, Selection.ALL, Page.Request.first(RECENT))
                                    .operations());
                    // Many commits become one round of events.
                    clock.sleep(PAUSE.plusNanos(PAUSE_PER_ROUND * roundNanos));
                    while (events.open() && !watch.await(OperationResource.BEAT)) {
                        OperationResource.beat(call, events);
                    }
                }
            }
        });
    }

    /** Whether a restore has dropped the commit. */
    private boolean isLost(CommitTimestamp commit) {
        try (var now = engine.store().snapshot()) {
            return LostCommits.restoredTo(now, commit).isPresent();
        }
    }

    private GraphChanges changes(Principal principal, String graph) {
        Graph open = authorizer.graph(principal, Privilege.READ, WATCH_GRAPH, graph);
        var heads = new LinkedHashMap<String, CommitTimestamp>();
        for (Branch branch : BranchTree.all(open)) {
            BranchTree.unlessDeleted(() -> open.head(branch.name()))
                    .ifPresent(head -> heads.put(branch.name(), head));
        }
        try (var now = engine.store().snapshot()) {
            return new GraphChanges(
                    open.entry().name(),
                    heads,
                    reviews.get().map(log -> log.changed(now, open.id())).orElse(Map.of()));
        }
    }

    /**
     * Signals changes of operations, and of the branches and reviews of graphs. The caller closes
     * the watch.
     */
    private Store.Watch watch(Principal principal, List<String> graphs) {
        var ranges = new ArrayList<KeyRange>();
        ranges.add(engine.operations().changes());
        for (String graph : graphs) {
            Graph open = authorizer.graph(principal, Privilege.READ, WATCH_GRAPH, graph);
            ranges.add(open.changes());
            reviews.get().ifPresent(log -> ranges.add(log.changes(open.id())));
        }
        return engine.store().watch(ranges);
    }
}
