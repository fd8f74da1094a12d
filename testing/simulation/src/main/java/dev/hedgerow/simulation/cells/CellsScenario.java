package dev.hedgerow.simulation.cells;

import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failpoints;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.moves.MoveStatus;
import dev.hedgerow.moves.Moves;
import dev.hedgerow.simulation.ClusterMachine;
import dev.hedgerow.simulation.InvariantViolation;
import dev.hedgerow.simulation.Scenario;
import dev.hedgerow.simulation.WorkloadStatistics;
import dev.hedgerow.simulationruntime.SimulatedWorld;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/**
 * Moves a graph around three cells. {@link WorkloadStatistics#recovered} counts the completed
 * moves, and {@link WorkloadStatistics#refused} the aborted ones.
 *
 * @param servers of cell 0
 * @param crashes is told each step after which a server crashes
 */
public record CellsScenario(int servers, Consumer<Moves.Step> crashes) implements Scenario {
    private static final int MOVES = 8;

    public CellsScenario(int servers) {
        this(servers, _ -> {});
    }

    @Override
    public String name() {
        return servers == 1 ? "cells" : "cells-cluster";
    }

    @Override
    public WorkloadStatistics play(SimulatedWorld world) {
        var counts = new WorkloadStatistics.Counts();
        world.play(() -> new Play(this, world, counts).run());
        return WorkloadStatistics.of(world, counts);
    }

    private static final class Play {
        private final SimulatedWorld world;
        private final WorkloadStatistics.Counts counts;
        private final SimulatedCells cells;
        private final CellClients clients;
        private final RandomGenerator random;
        private final Clock clock;
        private final int servers;
        private int owner = 1;
        private int running;
        private boolean isOver;

        Play(CellsScenario scenario, SimulatedWorld world, WorkloadStatistics.Counts counts) {
            this.world = world;
            this.counts = counts;
            servers = scenario.servers();
            cells =
                    new SimulatedCells(
                            world,
                            Duration.ofMillis(servers == 1 ? 2 : 20),
                            scenario.crashes().andThen(_ -> counts.crash()));
            clients = new CellClients(world, cells, counts);
            random = world.random();
            clock = world.outside().clock();
        }

        void run() {
            IntStream.range(servers == 1 ? 0 : 1, SimulatedCells.CELLS).forEach(cells::startAlone);
            if (servers > 1) {
                start(this::runCluster);
            }
            await(
                    "the graph is not created",
                    () ->
                            cells.attempt(owner, run -> run.store().transact(clients::create))
                                    .isPresent());
            cells.faults(true);
            repeat(clients::write, 20);
            repeat(clients::write, 40);
            repeat(clients::read, 30);
            repeat(clients::configure, 60);
            for (int epoch = 1; epoch <= MOVES; epoch++) {
                clock.sleep(cells.upTo(random.nextInt(4) == 0 ? 300 : 30));
                move(epoch, (owner + 1 + random.nextInt(2)) % SimulatedCells.CELLS);
            }
            cells.faults(false);
            isOver = true;
            await("no cell serves the graph", () -> running == 0);
            clients.check();
            IntStream.range(0, SimulatedCells.CELLS).forEach(this::checkRemains);
        }

        private void runCluster() {
            var machine = new ClusterMachine(world, servers, cells.options());
            ClusterMachine.Work work =
                    (server, store, environment) ->
                            cells.serve(0, server, store, environment, Failpoints.none());
            machine.runWithFaults(Duration.ofSeconds(20), work);
            var _ = machine.runWithoutFaults(work);
        }

        private void start(Runnable work) {
            running++;
            world.outside()
                    .threads()
                    .start(
                            "client",
                            () -> {
                                work.run();
                                running--;
                            });
        }

        private void repeat(Runnable request, int pause) {
            start(() -> {
                while (!isOver) {
                    request.run();
                    clock.sleep(cells.upTo(pause));
                }
            });
        }

        /** What the control cell does. */
        private void move(long epoch, int to) {
            int from = owner;
            await(
                    "a move does not end",
                    () -> {
                        boolean cancels = random.nextInt(40) == 0;
                        MoveStatus status =
                                cells.anywhere(run ->
                                        cancels
                                                ? run.moves().abort(from, TestCargo.GRAPH, epoch)
                                                : run.moves()
                                                        .start(
                                                                from,
                                                                List.of(TestCargo.GRAPH),
                                                                epoch,
                                                                to));
                        if (status instanceof MoveStatus.Aborted(Failure failure, String message)) {
                            InvariantViolation.unless(
                                    failure != Failure.INTERNAL
                                            && failure != Failure.CORRUPT
                                            && failure != Failure.ALREADY_EXISTS,
                                    "a move fails: %s",
                                    message);
                            counts.refuse();
                            return true;
                        }
                        if (status instanceof MoveStatus.Completed) {
                            counts.recover(1);
                            owner = to;
                        }
                        return owner == to;
                    });
        }

        private void checkRemains(int cell) {
            await(
                    "cell %d has two owners, none, or an old copy".formatted(cell),
                    () ->
                            cells.attempt(
                                            cell,
                                            run ->
                                                    !run.moves().settle(true)
                                                            && run.store()
                                                                            .transact(tx ->
                                                                                    tx.get(
                                                                                            TestCargo
                                                                                                    .OWNED))
                                                                            .isPresent()
                                                                    == (cell == owner)
                                                            && (cell == owner
                                                                    || new TestCargo()
                                                                                    .extent(
                                                                                            TestCargo
                                                                                                    .GRAPH)
                                                                                    .ranges()
                                                                                    .stream()
                                                                                    .noneMatch(
                                                                                            keys ->
                                                                                                    run.store()
                                                                                                            .versions()
                                                                                                            .scan(
                                                                                                                    keys,
                                                                                                                    CommitTimestamp
                                                                                                                            .MAX)
                                                                                                            .iterator()
                                                                                                            .hasNext())))
                                    .orElse(false));
        }

        private void await(String failure, BooleanSupplier condition) {
            for (int pauses = 0; !condition.getAsBoolean(); pauses++) {
                InvariantViolation.unless(pauses < 500, "%s", failure);
                clock.sleep(cells.ticks(15));
            }
        }
    }
}
