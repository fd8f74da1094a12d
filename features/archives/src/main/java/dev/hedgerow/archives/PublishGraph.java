package dev.hedgerow.archives;

import dev.hedgerow.api.ArchiveEndpoints;
import dev.hedgerow.api.OfGraph;
import dev.hedgerow.api.Operation;
import dev.hedgerow.core.Core;
import dev.hedgerow.core.access.Privilege;
import dev.hedgerow.core.route.Call;
import dev.hedgerow.core.route.Route;
import dev.hedgerow.database.ErasureReport.Copy;
import dev.hedgerow.database.host.Copies;
import dev.hedgerow.database.host.GraphPart;
import dev.hedgerow.graph.CatalogEntry;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.OperationId;
import dev.hedgerow.operations.OperationType;
import dev.hedgerow.operations.Origin;
import dev.hedgerow.operations.Schedule;
import dev.hedgerow.operations.Schedules;
import dev.hedgerow.operations.Steps;
import dev.hedgerow.operations.Target;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Transaction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Operation that brings a publication up to date, and the routes of publications. */
record PublishGraph(Core core, ExportGraph export)
        implements OperationType<PublishGraph.Request>, GraphPart {
    static final String KIND = "publish";
    private static final String PUBLISH = "publish a graph";
    private static final String LIST = "list publications";
    private static final String REMOVE = "remove a publication";
    static final int LOCATIONS_MAX = 10;
    private static final long EVERY_MIN_MS = 5_000;
    private static final int FAILURES_MAX = 1_000;

    /** The stored request. */
    record Request(String graph, String to, boolean replaces) {}

    List<Route> routes() {
        return List.of(
                Route.of(ArchiveEndpoints.PUBLISH_GRAPH, this::start)
                        .needs(Privilege.ADMINISTER, PUBLISH),
                Route.of(ArchiveEndpoints.LIST_PUBLICATIONS, this::list)
                        .needs(Privilege.ADMINISTER, LIST),
                Route.of(ArchiveEndpoints.REMOVE_PUBLICATION, this::remove)
                        .needs(Privilege.ADMINISTER, REMOVE));
    }

    CleanPublication cleaning(boolean removes) {
        return new CleanPublication(core, export, removes);
    }

    private ArchiveEndpoints.Publications list(Call call, OfGraph request) {
        String graph =
                core.authorizer().whole(call.principal(), LIST, request.graph()).id().value();
        var schedules = new Schedules(core.operations());
        return new ArchiveEndpoints.Publications(
                core.store().transact(tx -> Publisher.states(tx, graph)).entrySet().stream()
                        .sorted(Map.Entry.comparingByKey())
                        .map(each ->
                                new ArchiveEndpoints.Publication(
                                        each.getKey(),
                                        each.getValue().commit(),
                                        schedules
                                                .find(Publisher.schedule(graph, each.getKey()))
                                                .flatMap(schedule -> schedule.plan().every())
                                                .map(Duration::toMillis),
                                        each.getValue().withdrawn()))
                        .toList());
    }

    private Operation remove(Call call, ArchiveEndpoints.RemovePublicationRequest request) {
        String graph =
                core.authorizer().whole(call.principal(), REMOVE, request.graph()).id().value();
        String to = core.egress().exportLocations().open(request.location()).toString();
        return core.operationResource()
                .start(
                        call,
                        "unpublish %s\n%s".formatted(graph, to),
                        tx -> {
                            if (!Publisher.states(tx, graph).containsKey(to)) {
                                throw HedgerowException.of(
                                        Failure.NOT_FOUND,
                                        "The graph has no publication at %s: 'hedgerow publication list' shows its locations"
                                                .formatted(to));
                            }
                            new Schedules(core.operations())
                                    .remove(tx, Publisher.schedule(graph, to));
                            return core.operations()
                                    .enqueue(
                                            tx,
                                            cleaning(true),
                                            new CleanPublication.Request(graph, to),
                                            call.principal().origin());
                        });
    }

    private Operation start(Call call, ArchiveEndpoints.PublishRequest request) {
        var body = request.body();
        GraphId graph = core.authorizer().whole(call.principal(), PUBLISH, request.graph()).id();
        String to = core.egress().exportLocations().open(body.to()).toString();
        if (body.everyMs().filter(every -> every < EVERY_MIN_MS).isPresent()) {
            throw Call.invalid(
                    "The interval of a publication must be at least %d ms, got %d"
                            .formatted(EVERY_MIN_MS, body.everyMs().get()));
        }
        Origin origin = call.principal().origin();
        return core.operationResource()
                .start(
                        call,
                        "publish %s\n%s".formatted(graph, body),
                        tx -> {
                            var _ = core.graphs().entry(tx, graph);
                            Publisher.State known =
                                    Publisher.states(tx, graph.value())
                                            .getOrDefault(to, Publisher.State.NEW);
                            if (Publisher.record(tx, graph.value(), to, known) > LOCATIONS_MAX) {
                                throw HedgerowException.of(
                                        Failure.LIMIT_EXCEEDED,
                                        "The graph has reached its limit of %d publication locations: publish to a location that it already uses"
                                                .formatted(LOCATIONS_MAX));
                            }
                            body.everyMs()
                                    .ifPresent(every ->
                                            new Schedules(core.operations())
                                                    .put(
                                                            tx,
                                                            Publisher.schedule(graph.value(), to),
                                                            this,
                                                            new Request(graph.value(), to, false),
                                                            new Schedule.Plan(
                                                                    Duration.ofMillis(every),
                                                                    Schedule.Overlap.SKIP,
                                                                    FAILURES_MAX),
                                                            origin));
                            return core.operations()
                                    .enqueue(
                                            tx,
                                            this,
                                            new Request(
                                                    graph.value(),
                                                    to,
                                                    body.replace().orElse(false)),
                                            origin);
                        });
    }

    @Override
    public String kind() {
        return KIND;
    }

    @Override
    public Class<Request> request() {
        return Request.class;
    }

    @Override
    public List<Target> targets(Request request) {
        return List.of(Target.shared("graph", request.graph()), ExportGraph.target(request.to()));
    }

    @Override
    public Duration retention() {
        return Duration.ofHours(6);
    }

    @Override
    public void run(Request request, Steps steps) {
        steps.output(
                steps.run(
                        "publish",
                        Publisher.Published.class,
                        () ->
                                new Publisher(core, export, request.graph(), request.to(), steps)
                                        .run(request.replaces())));
    }

    @Override
    public String name() {
        return "publications";
    }

    @Override
    public List<KeyRange> keys(GraphId graph) {
        return List.of(KeyRange.single(Publisher.STATES.key(graph.value())));
    }

    /** The files outlast the graph, so the report of its erasure must name them. */
    @Override
    public void deleted(Transaction tx, GraphId graph) {
        String locations =
                Publisher.states(tx, graph.value()).entrySet().stream()
                        .filter(each -> !each.getValue().manifests().isEmpty())
                        .map(Map.Entry::getKey)
                        .collect(Collectors.joining(", "));
        if (!locations.isEmpty()) {
            Copies.recordExport(tx, graph, locations);
        }
    }

    /** Starts an operation for each publication, which deletes the files of the earlier epoch. */
    @Override
    public List<Copy> eraseCopies(GraphId graph, Steps steps) {
        var origin = Origin.of(steps.origin().actor(), steps.origin().tenant());
        return core.store().transact(tx -> erase(tx, graph, origin));
    }

    private List<Copy> erase(Transaction tx, GraphId graph, Origin origin) {
        var copies = new ArrayList<Copy>();
        for (String to : Publisher.states(tx, graph.value()).keySet()) {
            OperationId id =
                    core.operations()
                            .enqueue(
                                    tx,
                                    cleaning(false),
                                    new CleanPublication.Request(graph.value(), to),
                                    origin);
            copies.add(
                    new Copy(
                            "publication",
                            "%s, until the operation %s has rewritten or withdrawn it"
                                    .formatted(to, id)));
        }
        return copies;
    }

    @Override
    public List<Omission> replaced(Transaction tx, CatalogEntry graph, GraphId successor) {
        // Its erasures must reach these files too.
        Map<String, Publisher.State> all = Publisher.states(tx, graph.id().value());
        all.forEach((to, state) -> Publisher.record(tx, successor.value(), to, state));
        if (Graphs.epoch(tx, successor) > Graphs.epoch(tx, graph.id())) {
            var _ = erase(tx, successor, Origin.of(graph.actor(), graph.tenant()));
            return List.of();
        }
        return all.keySet().stream()
                .map(to ->
                        new Omission(
                                "publication",
                                "%s stops until you publish it with --replace".formatted(to)))
                .toList();
    }
}
