package dev.hedgerow.simulation.fleet;

import dev.hedgerow.cells.Placements;
import dev.hedgerow.cells.Tier;
import dev.hedgerow.fleet.InstanceState;
import dev.hedgerow.fleet.VolumeState;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Ids;
import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.kernel.VolumeId;
import dev.hedgerow.simulation.InvariantViolation;
import dev.hedgerow.simulation.Machine;
import dev.hedgerow.simulation.Workload;
import dev.hedgerow.simulation.disk.FileDisk;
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
    private static final int VOLUMES = 5;
    private static final Duration JUMP = Duration.ofMinutes(1);
    private static final Duration PAUSE = Duration.ofSeconds(3);
    private static final Phases PHASES = new Phases(5, Duration.ofSeconds(15), PAUSE, 200);

    private final FleetScenario scenario;
    private final SimulatedWorld world;
    private final Machine machine;
    private final Clock clock;
    private final RandomGenerator random;
    private final FileDisk disk;
    private final RemoteStore.Network network = new RemoteStore.Network();
    private final ClientHistory clientHistory = new ClientHistory();
    private final List<VolumeId> volumes = new ArrayList<>();
    private final List<InstanceId> instances = new ArrayList<>();
    private final List<InstanceMachine> hosts = new ArrayList<>();
    private final DiskInspector diskInspector;
    private final FleetInvariants fleetInvariants;
    private boolean calm;
    private int fates;

    FleetWorkload(SimulatedWorld world, FleetScenario scenario) {
        this.scenario = scenario;
        this.world = world;
        machine =
                new Machine(world, scenario.lie() == FleetScenario.InjectedFault.STORE_SYNC, JUMP);
        clock = world.outside().clock();
        random = world.random();
        disk = new FileDisk(clock, world.random());
        disk.syncLies(scenario.lie() == FleetScenario.InjectedFault.FILE_SYNC);
        disk.locksLie(scenario.lie() == FleetScenario.InjectedFault.FILE_LOCK);
        disk.latency(Duration.ofMillis(3));
        diskInspector = new DiskInspector(disk, volumes);
        fleetInvariants = new FleetInvariants(TIERS, diskInspector);
        people();
    }

    private void people() {
        var ids = new Ids(machine.node().environment());
        for (int i = 0; i < VOLUMES; i++) {
            volumes.add(ids.volume());
        }
        for (int i = 0; i < INSTANCES; i++) {
            instances.add(ids.instance());
        }
        var sharedParts =
                new FleetClient.SharedParts(
                        volumes, new ReadChecker(network, diskInspector, instances));
        var ground = new InstanceMachine.SharedParts(network, diskInspector, scenario.provider());
        for (int i = 0; i <= INSTANCES; i++) {
            var clerks = new ArrayList<FleetClient>();
            for (int clerk = 0; clerk < 2; clerk++) {
                clerks.add(
                        new FleetClient(
                                "clerk-%d-%d".formatted(i, clerk),
                                clientHistory,
                                sharedParts,
                                world.random()));
            }
            // the last machine runs as the first instance too
            hosts.add(
                    new InstanceMachine(
                            world.node("host-" + i),
                            disk.mount(),
                            instances.get(i % INSTANCES),
                            clerks,
                            ground,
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
        fates++;
        world.outside().threads().start("disk-faults", this::varyDisk);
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
        var now = machine.node().environment();
        var seen = scenario.around().apply(store);
        network.lead(
                new RemoteStore.Server(
                        seen, now, () -> machine.node().environment(), fleetInvariants));
    }

    /** Makes the disk full or slow at random times. */
    private void varyDisk() {
        while (!calm) {
            disk.full(random.nextInt(5) == 0);
            disk.latency(Duration.ofNanos(random.nextLong(20_000_000)));
            clock.sleep(Duration.ofNanos(random.nextLong(4_000_000_000L)));
        }
        disk.full(false);
        fates--;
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
        var last = hosts.subList(0, INSTANCES);
        last.forEach(instanceMachine -> instanceMachine.start(false));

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
            public void advance() {
                RegistrySnapshot now = read();
                for (InstanceMachine host : last) {
                    host.session().ifPresent(session -> FleetWorkload.settle(host, session, now));
                }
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
        checkDisks(registrySnapshot);
        machine.close();
    }

    private static void settle(
            InstanceMachine instanceMachine,
            FleetClient.Session session,
            RegistrySnapshot registrySnapshot) {

        session.environment()
                .threads()
                .start(
                        "tidy",
                        () -> instanceMachine.clerks().getFirst().tidy(session, registrySnapshot));
    }

    private boolean isAtRest(RegistrySnapshot registrySnapshot) {
        return registrySnapshot.volumes().size() == VOLUMES
                && registrySnapshot.volumes().values().stream()
                        .allMatch(row -> row.state() == VolumeState.ATTACHED)
                && registrySnapshot.instances().values().stream()
                        .allMatch(row -> row.state() == InstanceState.READY);
    }

    /** Checks that every volume is attached as the registry says. */
    private void checkDisks(RegistrySnapshot registrySnapshot) {
        for (VolumeId volume : volumes) {
            var row =
                    java.util.Objects.requireNonNull(
                            registrySnapshot.volumes().get(volume.value()));
            var manifest = diskInspector.manifest(volume);
            InvariantViolation.unless(
                    manifest.isPresent()
                            && manifest.get().epoch() == row.epoch()
                            && manifest.get().instance().equals(row.instance()),
                    "the manifest of %s says %s, and the registry %s",
                    volume,
                    manifest,
                    row);
        }
    }
}
