package dev.hedgerow.simulation.cluster;

import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.simulationruntime.SimulatedWorld;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/**
 * Random faults of a cluster: partitions, pauses, crashes, wrong clocks, elections, and changes of
 * the voters. Most of them hit the leader.
 */
public final class ClusterFaults {
    private static final long LONGEST_FAULT = Duration.ofMillis(1500).toNanos();

    private static final long IN_FLIGHT = Duration.ofMillis(300).toNanos();

    /** The maximum drift that the lease allows. */
    private static final double DRIFT = 0.02;

    private final SimulatedCluster<?> cluster;
    private final Clock clock;
    private final RandomGenerator random;

    /** The group whose leader the present fault hits. */
    private int group;

    public ClusterFaults(SimulatedWorld world, SimulatedCluster<?> cluster) {
        this.cluster = cluster;
        clock = world.outside().clock();
        random = world.random();
    }

    /** Causes faults for this time, and then repairs everything. */
    public void run(Duration time) {
        long end = clock.nanos() + time.toNanos();
        cluster.unreliable(true);
        while (clock.nanos() < end) {
            group = random.nextInt(cluster.groups());
            inject(cluster);
            sleep(LONGEST_FAULT);
            cluster.resume();
            sleep(LONGEST_FAULT);
            if (random.nextInt(3) > 0) {
                cluster.repair();
                sleep(LONGEST_FAULT);
            }
        }
        cluster.unreliable(false);
        cluster.repair();
    }

    private void sleep(long max) {
        clock.sleep(Duration.ofNanos(random.nextLong(max)));
    }

    private <P> void inject(SimulatedCluster<P> cluster) {
        var servers = cluster.servers();
        var any = servers.get(random.nextInt(servers.size()));
        var victim = random.nextInt(4) == 0 ? any : cluster.leader(group).orElse(any);
        var others = new ArrayList<>(servers);
        others.remove(victim);
        var voters = victim.voters(group);
        switch (random.nextInt(16)) {
            case 0 -> cluster.cut(List.of(victim), others);
            case 1 -> split(cluster, servers);
            case 2 -> others.forEach(other -> cluster.cut(victim, other));
            case 3 -> others.forEach(other -> cluster.cut(other, victim));
            case 4 -> bridge(cluster, others);
            case 5 -> cluster.cutLog(victim, group);
            case 6 -> {
                cluster.cutLog(victim, group);
                cluster.slowDown(victim);
            }
            case 7, 8 -> pause(cluster, victim);
            case 9 -> cluster.crash(victim);
            case 10 -> servers.forEach(cluster::crash);
            case 11, 12 -> others.removeAll(changeVoters(cluster, victim));
            case 13, 14 -> {
                var next = others.get(random.nextInt(others.size())).id();
                cluster.run(victim, group, log -> log.transfer(next));
                return;
            }
            default -> servers.forEach(this::setClocks);
        }
        if (random.nextInt(4) > 0) {
            others.removeIf(server -> !voters.contains(server.id()));
            elect(cluster, others);
        }
    }

    /** Starts an election at one of the servers, as a late message of an earlier leader can. */
    private <P> void elect(SimulatedCluster<P> cluster, List<ClusterServer<P>> servers) {
        if (!servers.isEmpty()) {
            cluster.run(servers.get(random.nextInt(servers.size())), group, SimulatedLog::campaign);
        }
    }

    /**
     * Stops a process. In some cases, answers are on the way to it, and afterwards its log needs
     * time to connect again.
     */
    private <P> void pause(SimulatedCluster<P> cluster, ClusterServer<P> victim) {
        if (random.nextBoolean()) {
            cluster.slowDown(victim);
            cluster.cutLog(victim, group);
            sleep(IN_FLIGHT);
        }
        victim.machine().pause();
    }

    private <P> void split(SimulatedCluster<P> cluster, List<ClusterServer<P>> servers) {
        var shuffled = new ArrayList<>(servers);
        Collections.shuffle(shuffled, random);
        int middle = random.nextInt(1, shuffled.size());
        cluster.cut(shuffled.subList(0, middle), shuffled.subList(middle, shuffled.size()));
    }

    /** Two sides that only the server without a side reaches. */
    private <P> void bridge(SimulatedCluster<P> cluster, List<ClusterServer<P>> others) {
        int middle = others.size() / 2;
        cluster.cut(others.subList(0, middle), others.subList(middle, others.size()));
    }

    /**
     * Changes the voters, and can cut those that are replaced from all others.
     *
     * @return the new voters
     */
    private <P> List<ClusterServer<P>> changeVoters(
            SimulatedCluster<P> cluster, ClusterServer<P> leader) {
        var before = leader.voters(group);
        var next = new ArrayList<>(cluster.servers());
        next.removeIf(server -> before.contains(server.id()) && random.nextInt(4) > 0);
        if (next.isEmpty() || (!next.contains(leader) && random.nextInt(4) > 0)) {
            next.add(leader);
        }
        Set<InstanceId> voters =
                next.stream().map(ClusterServer::id).collect(Collectors.toUnmodifiableSet());
        cluster.run(leader, group, log -> log.changeVoters(voters));
        if (random.nextBoolean()) {
            var replaced = new ArrayList<>(cluster.servers());
            replaced.removeAll(next);
            cluster.cut(next, replaced);
        }
        return next;
    }

    private void setClocks(ClusterServer<?> server) {
        server.machine().rate(random.nextDouble(1 - DRIFT, 1 + DRIFT));
        server.machine().jump(Duration.ofSeconds(random.nextInt(-20, 20)));
    }
}
