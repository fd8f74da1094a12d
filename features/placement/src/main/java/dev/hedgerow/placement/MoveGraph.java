package dev.hedgerow.placement;

import dev.hedgerow.archives.Archives;
import dev.hedgerow.archives.Hibernation;
import dev.hedgerow.cells.CellLink;
import dev.hedgerow.cells.Placement;
import dev.hedgerow.cells.Placements;
import dev.hedgerow.core.Core;
import dev.hedgerow.core.route.JsonRecords;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Reason;
import dev.hedgerow.moves.MoveStatus;
import dev.hedgerow.moves.Moves;
import dev.hedgerow.operations.OperationType;
import dev.hedgerow.operations.RetryPolicy;
import dev.hedgerow.operations.Steps;
import dev.hedgerow.operations.Target;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Store;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Operation of the control cell that moves a graph with its subgraphs. It reserves the destination
 * under a new epoch, has the source do the work, and publishes the source's decision. If it ends
 * before that, {@link #settle} does.
 */
final class MoveGraph implements OperationType<MoveGraph.Request> {
    public static final String KIND = "move-graph";
    private static final JsonRecords<Plan> OPEN =
            new JsonRecords<>(Archives.SPACE, "move", Plan.class);
    private static final CellLink.Method<Family, Long> MEASURE =
            new CellLink.Method<>("move.measure", Family.class, Long.class);
    private static final Duration POLL_MAX = Duration.ofMillis(250);
    private static final Duration WAKE_WAIT = Duration.ofSeconds(2);

    private final Core core;
    private final Moves moves;
    private final Store store;
    private final Placements placements;
    private final DestinationCheck destination;

    /** A move can wait for other operations, so it leaves them the other workers. */
    private final AtomicInteger running = new AtomicInteger();

    /**
     * @param graph the id of a root
     */
    public record Request(String graph, int cell) {}

    /**
     * The result, and the answer of a dry run.
     *
     * @param graphs the names of the graph and its subgraphs
     * @param bytes on the source's disk, approximately
     */
    public record Report(List<String> graphs, String from, String to, long bytes) {}

    record Plan(List<String> graphs, long epoch, int from, int to, String operation) {}

    record Family(List<String> graphs, boolean wakes) {}

    MoveGraph(Core core, Moves moves, Hibernation hibernation) {
        this.core = core;
        this.moves = moves;
        store = core.store();
        placements = core.cells().placements();
        destination = new DestinationCheck(core);
        var cargo = new GraphCargo(core);
        core.cells()
                .link()
                .serve(
                        MEASURE,
                        family ->
                                family.graphs().stream()
                                        .mapToLong(graph -> {
                                            if (family.wakes()) {
                                                hibernation.wake(new GraphId(graph), WAKE_WAIT);
                                            }
                                            var _ = store.transact(tx -> cargo.rows(tx, graph));
                                            return store.versions()
                                                    .bytes(cargo.extent(graph).scope());
                                        })
                                        .sum());
    }

    /** Not that of the graph, whose operations the source waits for. */
    public static Target target(String graph) {
        return Target.exclusive("placement", graph);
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
        return List.of(target(request.graph()));
    }

    @Override
    public boolean canRunHere(Request request) {
        return running.get() == 0;
    }

    @Override
    public RetryPolicy retry() {
        return new RetryPolicy(
                5,
                Duration.ofSeconds(1),
                Duration.ofMinutes(1),
                Set.of(Failure.DISK_FULL, Failure.NO_CAPACITY, Failure.CORRUPT));
    }

    /** Fails as the registry or the source would now. Changes nothing. */
    public Report preview(Request request) {
        Report report = measure(request, false);
        try (var now = store.snapshot()) {
            placements.checkMove(now, new GraphId(request.graph()), request.cell(), report.bytes());
        }
        return report;
    }

    private Report measure(Request request, boolean wakes) {
        List<Placement> family =
                store.transact(tx -> placements.family(tx, new GraphId(request.graph())));
        int from = family.getFirst().cell();
        long bytes = core.cells().link().call(from, MEASURE, new Family(ids(family), wakes));
        destination.require(ids(family), from, request.cell(), name(request.cell()));
        return new Report(
                family.stream().map(Placement::name).toList(),
                name(from),
                name(request.cell()),
                bytes);
    }

    private String name(int cell) {
        return store.transact(tx -> core.cells().registry().require(tx, cell)).name();
    }

    private static List<String> ids(List<Placement> family) {
        return family.stream().map(each -> each.graph().value()).toList();
    }

    @Override
    public void run(Request request, Steps steps) {
        running.incrementAndGet();
        try {
            // of an earlier attempt, or of an operation that was cancelled
            store.transact(tx -> OPEN.find(tx, request.graph()))
                    .ifPresent(open ->
                            steps.run(
                                    "resume " + steps.epoch(),
                                    () -> {
                                        var _ = follow(open, steps);
                                    }));
            Report report = steps.run("measure", Report.class, () -> awake(request, steps));
            steps.run("move", () -> move(request, steps));
            steps.output(report);
        } finally {
            running.decrementAndGet();
        }
    }

    private Report awake(Request request, Steps steps) {
        while (true) {
            try {
                return measure(request, true);
            } catch (HedgerowException e) {
                if (!e.has(Reason.WAKING)) {
                    throw e;
                }
                steps.progress().at(0, "bytes, waiting for the graph to wake");
            }
        }
    }

    private void move(Request request, Steps steps) {
        var root = new GraphId(request.graph());
        if (store.transact(tx -> placements.require(tx, root)).cell() == request.cell()) {
            return;
        }
        long bytes = awake(request, steps).bytes();
        Plan plan =
                store.transact(tx -> {
                    List<Placement> family = placements.beginMove(tx, root, request.cell(), bytes);
                    return OPEN.put(
                            tx,
                            request.graph(),
                            new Plan(
                                    ids(family),
                                    family.getFirst().epoch(),
                                    family.getFirst().cell(),
                                    request.cell(),
                                    steps.id().value()));
                });
        if (follow(plan, steps) instanceof MoveStatus.Aborted(Failure failure, String message)) {
            // these codes would say that this operation must stop
            boolean isOurs =
                    Set.of(
                                    Failure.CANCELLED,
                                    Failure.DEADLINE_EXCEEDED,
                                    Failure.STALE_EPOCH,
                                    Failure.SHUTTING_DOWN)
                            .contains(failure);
            throw HedgerowException.of(
                    isOurs ? Failure.UNAVAILABLE : failure,
                    "The move failed, and the graph stays in the cell %s. %s"
                            .formatted(name(plan.from()), message));
        }
    }

    private MoveStatus follow(Plan plan, Steps steps) {
        String root = plan.graphs().getFirst();
        MoveStatus status =
                plan.operation().equals(steps.id().value())
                        ? moves.start(plan.from(), plan.graphs(), plan.epoch(), plan.to())
                        : moves.abort(plan.from(), root, plan.epoch());
        for (long pause = 10;
                !publish(plan, status);
                pause = Math.min(pause + 10, POLL_MAX.toMillis())) {
            if (status instanceof MoveStatus.Undecided(long bytes)) {
                steps.progress().at(bytes, "bytes");
            } else {
                steps.progress().check();
            }
            core.environment().clock().sleep(Duration.ofMillis(pause));
            status = moves.status(plan.from(), root, plan.epoch());
        }
        return status;
    }

    /** Returns whether the move has ended. */
    private boolean publish(Plan plan, MoveStatus status) {
        String root = plan.graphs().getFirst();
        return (status instanceof MoveStatus.Completed || status instanceof MoveStatus.Aborted)
                && store.transact(tx -> {
                    var _ =
                            placements.endMove(
                                    tx,
                                    new GraphId(root),
                                    plan.epoch(),
                                    status instanceof MoveStatus.Completed);
                    OPEN.find(tx, root).filter(plan::equals).ifPresent(_ -> OPEN.delete(tx, root));
                    return true;
                });
    }

    /** The rows that {@link #settle} reads. */
    public static KeyRange keys() {
        return OPEN.range();
    }

    /** Ends the moves whose operations have ended. Returns whether any move is open. */
    public boolean settle() {
        Map<String, Plan> open = OPEN.all(store);
        open.forEach((root, plan) -> {
            if (LinkCalls.isRemoved(core, plan.from())) {
                store.transact(tx -> {
                    OPEN.find(tx, root).filter(plan::equals).ifPresent(_ -> OPEN.delete(tx, root));
                    return root;
                });
            } else if (!core.operations().inFlight(target(root))) {
                try {
                    var _ = publish(plan, moves.abort(plan.from(), root, plan.epoch()));
                } catch (HedgerowException _) {
                    // only the source knows the outcome, so the placement stays 'moving' until it
                    // answers
                }
            }
        });
        return !open.isEmpty();
    }
}
