package dev.hedgerow.simulation.fleet;

import dev.hedgerow.fleet.Capacity;
import dev.hedgerow.fleet.Fleet;
import dev.hedgerow.fleet.Instance;
import dev.hedgerow.fleet.InstanceSpec;
import dev.hedgerow.fleet.VolumeClaim;
import dev.hedgerow.fleet.VolumeSpace;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Ids;
import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.kernel.VolumeId;
import dev.hedgerow.simulationruntime.SimulatedServer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;

/** A machine that runs an instance, in one process after another. */
final class InstanceMachine {
    private static final Duration RETRY = Duration.ofSeconds(1);
    private static final VolumeSpace SPACE = new VolumeSpace(1L << 40, 1L << 39);

    private final SimulatedServer server;
    private final InstanceId id;
    private final VolumeId volume;
    private final List<FleetClient> clerks;
    private final RemoteStore.Network network;
    private final RandomGenerator random;

    InstanceMachine(
            SimulatedServer server,
            InstanceId id,
            VolumeId volume,
            List<FleetClient> clerks,
            RemoteStore.Network network,
            RandomGenerator random) {
        this.server = server;
        this.id = id;
        this.volume = volume;
        this.clerks = clerks;
        this.network = network;
        this.random = random;
    }

    /**
     * Starts a process.
     *
     * @param works whether its clients send requests
     */
    void start(boolean works) {
        Environment environment = server.environment();
        environment.threads().start("boot", () -> boot(environment, works));
    }

    private void boot(Environment environment, boolean works) {
        var store = new RemoteStore(network, environment, random);
        String incarnation = new Ids(environment).body();
        while (true) {
            try {
                join(store, environment, incarnation, works);
                return;
            } catch (HedgerowException e) {
                if (!e.failure().kind().ours()) {
                    // A newer process of the instance was faster.
                    return;
                }
                environment.clock().sleep(RETRY);
            }
        }
    }

    private void join(
            RemoteStore store, Environment environment, String incarnation, boolean works) {
        var fleet = new Fleet(store, environment);
        var spec =
                new InstanceSpec(
                        server.name() + ":1",
                        "here",
                        "small",
                        new Capacity(FleetWorkload.GRAPHS_MAX, 1L << 40, 1L << 30),
                        Map.of());
        Instance me =
                fleet.ready(
                        fleet.join(
                                id, spec, incarnation, new VolumeClaim(volume, 0, false, SPACE)));
        var _ = fleet.startHeartbeat(me, () -> List.of(id), () -> SPACE, () -> {});
        var begun = new FleetClient.Session(fleet, store, me, environment);
        if (works) {
            clerks.forEach(fleetClient ->
                    environment.threads().start(fleetClient.name(), () -> fleetClient.work(begun)));
        }
    }

    /** Kills the process. */
    void end() {
        server.crash();
    }

    @Override
    public String toString() {
        return server.name() + " as " + id;
    }
}
