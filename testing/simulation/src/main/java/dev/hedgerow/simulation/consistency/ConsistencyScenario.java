package dev.hedgerow.simulation.consistency;

import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.simulation.ClusterMachine;
import dev.hedgerow.simulation.InvariantViolation;
import dev.hedgerow.simulation.RangeMoves;
import dev.hedgerow.simulation.Scenario;
import dev.hedgerow.simulation.WorkloadStatistics;
import dev.hedgerow.simulationruntime.SimulatedWorld;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.StoreOptions;
import java.time.Duration;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * One workload on a cluster with faults. Afterwards every server must serve, and have the same
 * data.
 *
 * @param groups the number of Raft groups between which the rows move
 */
public record ConsistencyScenario(int groups) implements Scenario {
    private static final Duration FAULTS = Duration.ofSeconds(8);
    private static final Duration RECOVERY_MAX = Duration.ofSeconds(60);
    private static final Duration PAUSE = Duration.ofMillis(100);
    private static final int CLIENTS_OF_SERVER = 2;

    /** Clients send their requests at the same times, so that few requests have many races. */
    private static final long ROUND = Duration.ofMillis(250).toNanos();

    private static final long SPREAD = Duration.ofMillis(8).toNanos();

    @Override
    public String name() {
        return groups == 1 ? "consistency" : "consistency-groups";
    }

    @Override
    public WorkloadStatistics play(SimulatedWorld world) {
        RandomGenerator random = world.random();
        var counts = new WorkloadStatistics.Counts();
        var requests = new Requests(random, counts);
        ConsistencyWorkload workload =
                switch (random.nextInt(6)) {
                    case 0 -> new Registers(requests, random);
                    case 1 -> new Bank(requests, random);
                    case 2 -> Lists.append(requests, random);
                    case 3 -> Lists.longFork(requests, random);
                    case 4 -> new WriteSkew(requests, random);
                    default -> new GrowOnlySet(requests);
                };
        var machine =
                new ClusterMachine(
                        world,
                        random.nextInt(4) == 0 ? 5 : 3,
                        StoreOptions.DEFAULT.withRecentBytes(16_000));
        var moves = new RangeMoves(groups, bounds(), random);
        world.play(() -> {
            if (groups > 1 && random.nextInt(4) > 0) {
                moves.spread(machine.start().getFirst());
            }
            machine.runWithFaults(
                    FAULTS,
                    (_, store, environment) -> {
                        moves.start(store, environment);
                        for (int client = 0; client < CLIENTS_OF_SERVER; client++) {
                            environment
                                    .threads()
                                    .start("client", () -> work(workload, store, world));
                        }
                    });
            readEverywhere(workload, machine, world.outside().clock());
            List<Store> restarted = machine.runWithoutFaults((_, _, _) -> {});
            readEverywhere(workload, machine, world.outside().clock());
            ClusterMachine.checkChecksums(restarted);
            workload.check();
        });
        for (int crashes = world.crashes(); crashes > 0; crashes--) {
            counts.crash();
        }
        return WorkloadStatistics.of(world, counts);
    }

    private static List<Key> bounds() {
        return Stream.<Object>of("home", "written", 0, 1, 2, 3, 4, 5, 7, 10, 50, 1_000)
                .map(ConsistencyWorkload.ROWS::key)
                .sorted()
                .toList();
    }

    private static void work(ConsistencyWorkload workload, Store store, SimulatedWorld world) {
        Clock clock = world.outside().clock();
        while (true) {
            clock.sleep(
                    Duration.ofNanos(
                            ROUND
                                    - Math.floorMod(clock.nanos(), ROUND)
                                    + world.random().nextLong(SPREAD)));
            if (world.random().nextBoolean()) {
                workload.write(store);
            } else {
                var _ = workload.read(store);
            }
        }
    }

    private static void readEverywhere(
            ConsistencyWorkload workload, ClusterMachine machine, Clock clock) {
        List<Store> stores = machine.awaitStores();
        Deadline deadline = clock.deadline(RECOVERY_MAX);
        for (Store store : stores) {
            while (!workload.read(store)) {
                InvariantViolation.unless(
                        !deadline.passed(clock),
                        "server %d refuses reads %s after the last fault: %s",
                        stores.indexOf(store),
                        RECOVERY_MAX,
                        machine);
                clock.sleep(PAUSE);
            }
        }
    }
}
