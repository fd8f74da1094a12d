package dev.hedgerow.simulation.lease;

import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.simulation.InvariantViolation;
import dev.hedgerow.simulation.LinearizabilityChecker;
import dev.hedgerow.simulation.WorkloadStatistics;
import dev.hedgerow.simulation.cluster.ClusterFaults;
import dev.hedgerow.simulation.cluster.ClusterServer;
import dev.hedgerow.simulation.cluster.SimulatedCluster;
import dev.hedgerow.simulation.cluster.SimulatedCluster.Options;
import dev.hedgerow.simulationruntime.SimulatedWorld;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;

/** One simulation: a phase with faults, then one in which every client must get answers. */
final class LeaseWorkload {
    private static final int CLIENTS = 4;
    private static final Duration FAULTS = Duration.ofSeconds(12);
    private static final Duration PAUSE = Duration.ofMillis(500);
    private static final int PAUSES_MAX = 60;

    private final SimulatedWorld world;
    private final SimulatedCluster<RegisterServer> cluster;
    private final Map<InstanceId, RegisterServer.Disk> disks = new HashMap<>();
    private final RegisterHistory history = new RegisterHistory();
    private final List<RegisterClient> clients = new ArrayList<>();
    private final Clock clock;
    private final RandomGenerator random;

    LeaseWorkload(SimulatedWorld world, LeaseScenario scenario) {
        this.world = world;
        clock = world.outside().clock();
        random = world.random();
        int servers = random.nextBoolean() ? 3 : 5;
        cluster =
                new SimulatedCluster<>(
                        world,
                        new Options(servers, 3, scenario.syncLies()),
                        process ->
                                new RegisterServer(
                                        process,
                                        disks.computeIfAbsent(
                                                process.id(), _ -> new RegisterServer.Disk()),
                                        scenario.fault()));
    }

    WorkloadStatistics play() {
        world.play(this::run);
        for (int crashes = world.crashes(); crashes > 0; crashes--) {
            history.counts().crash();
        }
        return WorkloadStatistics.of(world, history.counts());
    }

    private void run() {
        cluster.start();
        var servers = cluster.servers().stream().map(ClusterServer::id).toList();
        var threads = world.outside().threads();
        for (int number = 0; number < CLIENTS; number++) {
            var client =
                    new RegisterClient(cluster.client(), servers, history, clock, world.random());
            clients.add(client);
            threads.start("client-" + number, client::work);
        }
        new ClusterFaults(world, cluster).run(FAULTS);
        settle();
        LinearizabilityChecker.check(history.operations());
    }

    private void settle() {
        var before = clients.stream().map(RegisterClient::answers).toList();
        for (int pauses = 0; !haveAnswers(before); pauses++) {
            InvariantViolation.unless(
                    pauses < PAUSES_MAX,
                    "clients get no answers after the faults: %s",
                    cluster.servers());
            clock.sleep(PAUSE);
        }
    }

    private boolean haveAnswers(List<Integer> before) {
        for (int client = 0; client < clients.size(); client++) {
            if (clients.get(client).answers() < before.get(client) + 10) {
                return false;
            }
        }
        return true;
    }
}
