package dev.hedgerow.simulation.lease;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.consensus.LeaderLease;
import dev.hedgerow.consensus.PeerTransport;
import dev.hedgerow.consensus.RaftGroups;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.simulation.cluster.ClusterServer;
import dev.hedgerow.simulation.cluster.SimulatedCluster;
import dev.hedgerow.simulation.cluster.SimulatedCluster.Options;
import dev.hedgerow.simulation.cluster.SimulatedLog;
import dev.hedgerow.simulationruntime.SimulatedWorld;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;

/**
 * The order of events in which the lease of a Raft library failed: a leader serves a read, commits
 * nothing, and is cut off; its successor acknowledges a write; then the old leader gets a read.
 */
final class DeposedLeader {
    /** Cuts the leader off. */
    interface Cut
            extends BiConsumer<SimulatedCluster<RegisterServer>, ClusterServer<RegisterServer>> {}

    static final long BEFORE = 1;
    private static final long AFTER = 2;

    private final SimulatedCluster<RegisterServer> cluster;
    private final PeerTransport client;
    private final Clock clock;

    /** What the old leader returned after its successor had acknowledged a write. */
    final List<Long> lateAnswers = new ArrayList<>();

    /** How long the old leader answered after it was cut off. */
    Duration served = Duration.ZERO;

    private DeposedLeader(SimulatedWorld world, LeaseFault fault) {
        cluster =
                new SimulatedCluster<>(
                        world,
                        new Options(3, 3, false),
                        process -> new RegisterServer(process, new RegisterServer.Disk(), fault));
        client = cluster.client();
        clock = world.outside().clock();
    }

    static DeposedLeader play(long seed, LeaseFault fault, Cut cut) {
        return play(seed, fault, false, cut);
    }

    /** The leader that is cut off was elected after a planned transfer that failed. */
    static DeposedLeader playAfterFailedTransfer(long seed, LeaseFault fault, Cut cut) {
        return play(seed, fault, true, cut);
    }

    private static DeposedLeader play(long seed, LeaseFault fault, boolean transfers, Cut cut) {
        var world = new SimulatedWorld(seed);
        var test = new DeposedLeader(world, fault);
        world.play(() -> {
            test.cluster.start();
            test.write(test.cluster.servers(), BEFORE);
            test.clock.sleep(LeaderLease.WAIT);
            if (transfers) {
                test.transferInVain();
            }
            test.run(world, cut);
        });
        return test;
    }

    private void run(SimulatedWorld world, Cut cut) {
        // the leader needs a moment if it is new
        write(cluster.servers(), BEFORE);
        var old = cluster.leader(RaftGroups.SYSTEM).orElseThrow();
        assertThat(read(old.id())).isEqualTo(BEFORE);

        cut.accept(cluster, old);
        long start = clock.nanos();
        world.outside()
                .threads()
                .start(
                        "reader",
                        () -> {
                            while (read(old.id()) == BEFORE) {
                                served = Duration.ofNanos(clock.nanos() - start);
                            }
                        });
        var others = new ArrayList<>(cluster.servers());
        others.remove(old);
        cluster.run(others.getFirst(), RaftGroups.SYSTEM, SimulatedLog::campaign);
        write(others, AFTER);
        for (int i = 0; i < 20; i++) {
            lateAnswers.add(read(old.id()));
        }
    }

    /** Writes at the server that accepts it. */
    private void write(List<ClusterServer<RegisterServer>> servers, long value) {
        while (true) {
            for (ClusterServer<RegisterServer> server : servers) {
                if (ask(server.id(), value) == value) {
                    return;
                }
            }
            clock.sleep(Duration.ofMillis(5));
        }
    }

    private long read(InstanceId server) {
        return ask(server, RegisterServer.READ);
    }

    /** The answer of a server; -1 if it refuses. */
    private long ask(InstanceId server, long value) {
        byte[] request = RegisterServer.request(0, value);
        try {
            return ByteBuffer.wrap(
                            client.request(
                                    server, RegisterServer.SERVICE, request, Duration.ofSeconds(1)))
                    .getLong();
        } catch (HedgerowException _) {
            return -1;
        }
    }

    /**
     * The leader releases its lease, and the next one never hears of it. After a second, the leader
     * gives up, and the servers elect one.
     */
    private void transferInVain() {
        var leader = cluster.leader(RaftGroups.SYSTEM).orElseThrow();
        var next = new ArrayList<>(cluster.servers());
        next.remove(leader);
        cluster.cut(leader, next.getFirst());
        cluster.run(leader, RaftGroups.SYSTEM, log -> log.transfer(next.getFirst().id()));
        long term = leader.leads(RaftGroups.SYSTEM);
        while (cluster.leader(RaftGroups.SYSTEM).stream()
                .allMatch(server -> server.leads(RaftGroups.SYSTEM) <= term)) {
            clock.sleep(Duration.ofMillis(10));
        }
        cluster.repair();
    }

    static void cutOff(
            SimulatedCluster<RegisterServer> cluster, ClusterServer<RegisterServer> leader) {
        var others = new ArrayList<>(cluster.servers());
        others.remove(leader);
        cluster.cut(List.of(leader), others);
    }

    /** The log has no connection, and the answers to pings are late. */
    static void slowDown(
            SimulatedCluster<RegisterServer> cluster, ClusterServer<RegisterServer> leader) {
        cluster.slowDown(leader);
        cluster.cutLog(leader, RaftGroups.SYSTEM);
    }
}
