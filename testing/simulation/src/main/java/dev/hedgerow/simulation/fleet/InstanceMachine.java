package dev.hedgerow.simulation.fleet;

import dev.hedgerow.fleet.Capacity;
import dev.hedgerow.fleet.Fleet;
import dev.hedgerow.fleet.Instance;
import dev.hedgerow.fleet.InstanceSpec;
import dev.hedgerow.fleet.LocalVolumes;
import dev.hedgerow.fleet.VolumeProvider;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Ids;
import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.kernel.VolumeId;
import dev.hedgerow.simulation.disk.Mount;
import dev.hedgerow.simulationruntime.SimulatedNode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** A machine that runs an instance, in one process after another. */
final class InstanceMachine {
    private static final Duration RETRY = Duration.ofSeconds(1);

    private final SimulatedNode node;
    private final Mount mount;
    private final InstanceId id;
    private final List<FleetClient> clerks;
    private final SharedParts sharedParts;
    private final RandomGenerator random;
    private final Set<VolumeId> tidied = new TreeSet<>();
    private FleetClient.@Nullable Session session;

    /** The parts that all machines share. */
    record SharedParts(
            RemoteStore.Network line,
            DiskInspector disks,
            UnaryOperator<VolumeProvider> provider) {}

    InstanceMachine(
            SimulatedNode node,
            Mount mount,
            InstanceId id,
            List<FleetClient> clerks,
            SharedParts sharedParts,
            RandomGenerator random) {
        this.node = node;
        this.mount = mount;
        this.id = id;
        this.clerks = clerks;
        this.sharedParts = sharedParts;
        this.random = random;
    }

    InstanceId id() {
        return id;
    }

    Mount mount() {
        return mount;
    }

    List<FleetClient> clerks() {
        return clerks;
    }

    /** The volumes that it has attached at the end. */
    Set<VolumeId> settledVolumes() {
        return tidied;
    }

    /** The session of the current process, after it has joined. */
    Optional<FleetClient.Session> session() {
        return Optional.ofNullable(session);
    }

    /**
     * Starts a process.
     *
     * @param works whether its clients send requests
     */
    void start(boolean works) {
        Environment environment = node.environment();
        environment.threads().start("boot", () -> boot(environment, works));
    }

    private void boot(Environment environment, boolean works) {
        var store = new RemoteStore(sharedParts.line(), environment, random);
        String incarnation = new Ids(environment).body();
        while (true) {
            try {
                join(store, environment, incarnation, works);
                return;
            } catch (HedgerowException e) {
                if (!e.failure().kind().ours()) {
                    // a newer process of the instance was faster
                    return;
                }
                environment.clock().sleep(RETRY);
            }
        }
    }

    private void join(
            RemoteStore store, Environment environment, String incarnation, boolean works) {
        var volumes = new LocalVolumes(mount.root().resolve(DiskInspector.FOLDER));
        var fleet = new Fleet(store, environment, sharedParts.provider().apply(volumes));

        var spec =
                new InstanceSpec(
                        node.name() + ":1",
                        "here",
                        "small",
                        new Capacity(FleetWorkload.GRAPHS_MAX, 1L << 40, 1L << 30),
                        Map.of());
        Instance me = fleet.ready(fleet.registerInstance(id, spec, incarnation));
        var _ = fleet.startHeartbeat(me, () -> {});
        var begun = new FleetClient.Session(fleet, store, me, environment, this);
        session = begun;
        if (works) {
            clerks.forEach(fleetClient ->
                    environment.threads().start(fleetClient.name(), () -> fleetClient.work(begun)));
        }
    }

    /** Ends the process: it is killed, or the machine loses power. */
    void end() {
        session = null;
        if (random.nextBoolean()) {
            mount.crash();
        } else {
            mount.kill();
        }
        node.crash();
    }

    @Override
    public String toString() {
        return node.name() + " as " + id;
    }
}
