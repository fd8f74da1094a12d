package dev.hedgerow.simulation.erasure;

import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.simulation.ClusterMachine;
import dev.hedgerow.simulation.InvariantViolation;
import dev.hedgerow.simulation.Machine;
import dev.hedgerow.simulation.Scenario;
import dev.hedgerow.simulation.SimulationRun;
import dev.hedgerow.simulation.Workload;
import dev.hedgerow.simulation.WorkloadStatistics;
import dev.hedgerow.simulationruntime.SimulatedWorld;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.StoreOptions;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * A hard drop and the erasure of a node, while the servers crash and garbage collection runs.
 *
 * @param nodes 1, or the size of a cluster
 */
public record ErasureScenario(int nodes) implements Scenario {
    private static final StoreOptions ALONE =
            StoreOptions.DEFAULT
                    .withRetention(Duration.ofMillis(15))
                    .withPace(Duration.ofMillis(5));
    private static final StoreOptions MEMBER =
            StoreOptions.DEFAULT
                    .withRetention(Duration.ofSeconds(2))
                    .withPace(Duration.ofMillis(500));
    private static final Workload.Phases PHASES =
            new Workload.Phases(8, Duration.ofMillis(30), Duration.ofSeconds(1), 60);

    @Override
    public String name() {
        return nodes == 1 ? "erasure" : "erasure-cluster";
    }

    @Override
    public WorkloadStatistics play(SimulatedWorld world) {
        var clients = new ErasureClients();
        if (nodes == 1) {
            return SimulationRun.play(
                    world,
                    new Alone(new Machine(world, false, Duration.ofMinutes(5), ALONE), clients));
        }
        world.play(() -> inCluster(world, clients));
        return WorkloadStatistics.of(world, clients.counts());
    }

    private void inCluster(SimulatedWorld world, ErasureClients clients) {
        var machine = new ClusterMachine(world, nodes, MEMBER);
        Clock clock = world.outside().clock();
        machine.runWithoutFaults((node, store, environment) -> {
            if (node == 0) {
                environment.threads().start("founder", () -> clients.begin(store, environment));
            }
        });
        await(clock, clients::hasBegun, clients);
        ClusterMachine.Work work =
                (node, store, environment) -> {
                    store.versions().onPurge(_ -> true);
                    if (node == 0) {
                        environment
                                .threads()
                                .start(
                                        "eraser",
                                        () ->
                                                clients.erase(
                                                        store, environment, Duration.ofSeconds(1)));
                    } else if (node == 1) {
                        environment
                                .threads()
                                .start(
                                        "writer",
                                        () ->
                                                clients.write(
                                                        store,
                                                        environment,
                                                        Duration.ofMillis(100)));
                    }
                };
        machine.runWithFaults(Duration.ofSeconds(10), work);
        List<Store> stores = machine.runWithoutFaults(work);
        await(clock, clients::isDone, clients);
        stores.forEach(store -> clients.check(store, world.outside()));
        ClusterMachine.checkChecksums(stores);
    }

    private static void await(Clock clock, BooleanSupplier condition, ErasureClients clients) {
        for (int pauses = 0; !condition.getAsBoolean(); pauses++) {
            InvariantViolation.unless(
                    pauses < PHASES.pausesMax(), "the run does not settle: %s", clients);
            clock.sleep(PHASES.pause());
        }
    }

    /** The clients on one machine. */
    private record Alone(Machine machine, ErasureClients clients) implements Workload {
        @Override
        public Setup setup() {
            return new Setup(machine, PHASES, clients.counts());
        }

        @Override
        public void begin() {
            try (var store = machine.open()) {
                clients.begin(store, machine.server().environment());
            }
        }

        @Override
        public void work(Store store) {
            Environment environment = machine.server().environment();
            environment
                    .threads()
                    .start("eraser", () -> clients.erase(store, environment, Duration.ofMillis(5)));
            environment
                    .threads()
                    .start("writer", () -> clients.write(store, environment, Duration.ofMillis(3)));
        }

        @Override
        public Settlement settle(Store store) {
            work(store);
            return new Settlement() {
                @Override
                public boolean isComplete() {
                    return clients.isDone();
                }

                @Override
                public Object open() {
                    return clients;
                }

                @Override
                public void check() {
                    clients.check(store, machine.server().environment());
                    machine.close();
                }
            };
        }
    }
}
