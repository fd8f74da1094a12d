package dev.hedgerow.simulation.fleet;

import dev.hedgerow.cells.Placements;
import dev.hedgerow.cells.Tier;
import dev.hedgerow.fleet.InstanceState;
import dev.hedgerow.fleet.VolumeState;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Ids;
import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.kernel.VolumeId;
import dev.hedgerow.simulation.Machine;
import dev.hedgerow.simulation.Workload;
import dev.hedgerow.simulationruntime.SimulatedWorld;
import dev.hedgerow.store.Store;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * Several machines of a fleet with their clients. They start and stop for a while, then all stay,
 * and the fleet must become stable.
 */
final class FleetWorkload implements Workload {
    static final List<Tier> TIERS = List.of(new Tier("small", 3, 0, 0), new Tier("large", 5, 0, 0));

    static final Placements.Limits LIMITS = new Placements.Limits(14, 9, 2);

    /** The maximum number of graphs of an instance. */
    static final int GRAPHS_MAX = 6;

    private static final int INSTANCES = 3;
    private static final Duration JUMP = Duration.ofMinutes(1);
    private static final Duration PAUSE = Duration.ofSeconds(3);
    private static final Phases PHASES = new Phases(5, Duration.ofSeconds(15), PAUSE, 200);

    private final FleetScenario scenario;
    private final SimulatedWorld world;
    private final Machine machine;
    private final Clock clock;
    private final RandomGenerator random;
    private final RemoteStore.Network network = new RemoteStore.Network();
    private final ClientHistory clientHistory = new ClientHistory();
    private final List<VolumeId> volumes = new ArrayList<>();
    private final List<InstanceId> instances = new ArrayList<>();
    private final List<InstanceMachine> hosts = new ArrayList<>();
    private final FleetInvariants fleetInvariants;
    private boolean calm;
    private int fates;

    FleetWorkload(SimulatedWorld world, FleetScenario scenario) {
        this.scenario = scenario;
        this.world = world;
        machine = new Machine(world, scenario.syncLies(), JUMP);
        clock = world.outside().clock();
        random = world.random();
        fleetInvariants = new FleetInvariants(TIERS);
        people();
    }

    private void people() {
        var ids = new Ids(machine.server().environment());
        for (int i = 0; i < INSTANCES; i++) {
            instances.add(ids.instance());
            volumes.add(ids.volume());
        }
        var readChecker = new ReadChecker(network, instances);
        for (int i = 0; i <= INSTANCES; i++) {
            var clerks = new ArrayList<FleetClient>();
            for (int clerk = 0; clerk < 2; clerk++) {
                clerks.add(
                        new FleetClient(
                                "clerk-%d-%d".formatted(i, clerk),
                                clientHistory,
                                readChecker,
                                world.random()));
            }
            // The last machine runs as the first instance too.
            hosts.add(
                    new InstanceMachine(
                            world.server("host-" + i),
                            instances.get(i % INSTANCES),
                            volumes.get(i % INSTANCES),
                            clerks,
                            network,
                            world.random()));
        }
    }

    @Override
    public Setup setup() {
        return new Setup(machine, PHASES, clientHistory.counts());
    }

    @Override
    public void begin() {
        for (InstanceMachine instanceMachine : hosts) {
            fates++;
            world.outside().threads().start("restarts", () -> restartAtRandom(instanceMachine));
        }
    }

    @Override
    public void endFaults() {
        calm = true;
        while (fates > 0) {
            clock.sleep(PAUSE);
        }
    }

    @Override
    public void work(Store store) {
        var now = machine.server().environment();
        var seen = scenario.around().apply(store);
        network.lead(
                new RemoteStore.Server(
                        seen, now, () -> machine.server().environment(), fleetInvariants));
    }

    /** Starts and stops a machine at random times. */
    private void restartAtRandom(InstanceMachine instanceMachine) {
        while (!calm) {
            instanceMachine.start(true);
            clock.sleep(Duration.ofNanos(random.nextLong(25_000_000_000L)));
            instanceMachine.end();
            clientHistory.counts().crash();
            clock.sleep(
                    Duration.ofNanos(
                            random.nextInt(4) == 0 ? random.nextLong(30_000_000_000L) : 0));
        }
        fates--;
    }

    /** Without faults, every volume becomes attached. */
    @Override
    public Settlement settle(Store store) {
        work(store);
        hosts.subList(0, INSTANCES).forEach(instanceMachine -> instanceMachine.start(false));

        return new Settlement() {
            private RegistrySnapshot read() {
                return fleetInvariants.read(store, store.lastCommitted());
            }

            @Override
            public boolean isComplete() {
                return isAtRest(read());
            }

            @Override
            public Object open() {
                return FleetInvariants.text(read());
            }

            @Override
            public void check() {
                FleetWorkload.this.check(read());
            }
        };
    }

    private void check(RegistrySnapshot registrySnapshot) {
        clientHistory.check(registrySnapshot);
        fleetInvariants.checkAll();
        machine.close();
    }

    private boolean isAtRest(RegistrySnapshot registrySnapshot) {
        return registrySnapshot.volumes().size() == INSTANCES
                && registrySnapshot.volumes().values().stream()
                        .allMatch(row -> row.state() == VolumeState.ATTACHED)
                && registrySnapshot.instances().values().stream()
                        .allMatch(row -> row.state() == InstanceState.READY);
    }
}
