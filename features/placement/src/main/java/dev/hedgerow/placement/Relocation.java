package dev.hedgerow.placement;

import dev.hedgerow.cells.Balancer;
import dev.hedgerow.cells.Cell;
import dev.hedgerow.cells.CellRegistry;
import dev.hedgerow.cells.FanOut;
import dev.hedgerow.cells.Placement;
import dev.hedgerow.core.Core;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.OperationId;
import dev.hedgerow.operations.AttachedOperation;
import dev.hedgerow.operations.OperationType;
import dev.hedgerow.operations.Origin;
import dev.hedgerow.operations.Steps;
import dev.hedgerow.operations.Target;
import dev.hedgerow.store.Reader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Operation of the control cell that drains a cell, or rebalances the fleet. It plans from the
 * placements as they are, so a later attempt continues an earlier one. Each move is a child
 * operation of this worker: waiting for other workers could take the last one.
 */
final class Relocation implements OperationType<Relocation.Request> {
    /** One plan at a time, and no comparison in the middle of one. */
    static final Target PLACEMENTS = Target.exclusive("fleet", "placements");

    /** So many failures are not the fault of single graphs. */
    private static final int FAILURES_MAX = 10;

    /** Moves at once, each to another cell. */
    private static final int LANES = 4;

    private final Core core;
    private final MoveGraph move;
    private final String kind;

    /**
     * @param drain the name of a cell; empty to rebalance
     */
    public record Request(Optional<String> drain) {}

    /** The result. */
    public record Report(long moved) {}

    Relocation(Core core, MoveGraph move, String kind) {
        this.core = core;
        this.move = move;
        this.kind = kind;
    }

    @Override
    public String kind() {
        return kind;
    }

    @Override
    public Class<Request> request() {
        return Request.class;
    }

    @Override
    public List<Target> targets(Request request) {
        return request.drain()
                .map(cell -> List.of(Target.shared("cell", cell), PLACEMENTS))
                .orElse(List.of(PLACEMENTS));
    }

    @Override
    public Duration deadline() {
        return Duration.ofDays(7);
    }

    /** Fails like {@link Balancer#drain}. */
    public List<Balancer.Transfer> plan(Reader reader, Request request) {
        CellRegistry cells = core.cells().registry();
        return request.drain()
                .map(name -> cells.require(reader, name))
                .map(cell ->
                        Balancer.drain(cells.statuses(reader), cell, roots(reader, cell).count()))
                .orElseGet(() -> Balancer.rebalance(cells.statuses(reader)));
    }

    /** With those that are arriving or leaving. */
    private Stream<Placement> roots(Reader reader, Cell cell) {
        return core.cells()
                .placements()
                .in(reader, cell.number(), "")
                .filter(row -> row.parent().isEmpty() && row.state().isLive());
    }

    private <T> T read(Function<Reader, T> question) {
        try (var now = core.store().snapshot()) {
            return question.apply(now);
        }
    }

    @Override
    public void run(Request request, Steps steps) {
        steps.output(steps.run("move graphs", Report.class, () -> relocate(request, steps)));
    }

    private Report relocate(Request request, Steps steps) {
        List<Balancer.Transfer> plan = read(now -> plan(now, request));
        long total = plan.stream().mapToLong(Balancer.Transfer::graphs).sum();
        var failed = new ConcurrentSkipListMap<GraphId, String>();
        var moved = new AtomicLong();
        var lanes = new Semaphore(LANES, true);
        var reports = new ReentrantLock();
        Map<Cell, List<Placement>> arrivals = read(now -> arrivals(now, plan));
        var _ =
                FanOut.ask(
                        core.environment().threads(),
                        arrivals.keySet(),
                        to -> {
                            for (Placement graph : arrivals.getOrDefault(to, List.of())) {
                                lanes.acquireUninterruptibly();
                                try {
                                    if (failed.size() < FAILURES_MAX) {
                                        report(reports, steps, moved.get(), total);
                                        move(graph, to, steps);
                                        moved.incrementAndGet();
                                    }
                                } catch (HedgerowException e) {
                                    failed.put(graph.graph(), graph.name() + ": " + e.getMessage());
                                } finally {
                                    lanes.release();
                                }
                            }
                            return to;
                        });
        steps.progress().check();
        if (!failed.isEmpty()
                || (request.drain().isPresent() && !read(now -> plan(now, request)).isEmpty())) {
            throw HedgerowException.of(
                    Failure.UNAVAILABLE,
                    "%,d of %,d graphs have moved, and the others stay where they are. %s"
                            .formatted(
                                    moved.get(),
                                    total,
                                    failed.isEmpty()
                                            ? "They are being created or moved: try again when that has finished"
                                            : String.join("; ", failed.values())));
        }
        return new Report(moved.get());
    }

    /** The graphs for each destination. */
    private Map<Cell, List<Placement>> arrivals(Reader reader, List<Balancer.Transfer> plan) {
        var arrivals = new LinkedHashMap<Cell, List<Placement>>();
        var taken = new HashSet<GraphId>();
        for (Balancer.Transfer transfer : plan) {
            List<Placement> graphs =
                    roots(reader, transfer.from())
                            .filter(row ->
                                    row.state() == Placement.State.ACTIVE
                                            && !taken.contains(row.graph()))
                            .limit(transfer.graphs())
                            .toList();
            graphs.forEach(row -> taken.add(row.graph()));
            arrivals.computeIfAbsent(transfer.to(), _ -> new ArrayList<>()).addAll(graphs);
        }
        return arrivals;
    }

    /** The progress of a step is not thread-safe. */
    private static void report(Lock turn, Steps steps, long moved, long total) {
        turn.lock();
        try {
            steps.progress().at(moved, total, "graphs");
        } finally {
            turn.unlock();
        }
    }

    private void move(Placement graph, Cell to, Steps parent) {
        var request = new MoveGraph.Request(graph.graph().value(), to.number());
        Origin origin =
                Origin.of(parent.origin().actor(), parent.origin().tenant())
                        .withParent(parent.id());

        AttachedOperation child =
                core.operations().attach(move.kind(), request, move.targets(request), origin);
        core.environment()
                .threads()
                .start("relocation", () -> cancelWith(parent, child.steps().id()));
        try {
            move.run(request, child.steps());
            child.succeed(Map.of("graph", graph.name(), "to", to.name()));
        } catch (RuntimeException e) {
            child.fail(
                    e instanceof HedgerowException known ? known.failure() : Failure.INTERNAL,
                    String.valueOf(e.getMessage()));
            throw e;
        }
    }

    /** The worker is inside the child, so another thread passes a cancellation on. */
    private void cancelWith(Steps parent, OperationId child) {
        try {
            while (!core.operations().await(child, Duration.ofSeconds(1)).state().ended()) {
                parent.progress().check();
            }
        } catch (HedgerowException e) {
            if (e.failure() == Failure.CANCELLED) {
                var _ = core.operations().cancel(child, parent.origin().actor());
            }
        }
    }
}
