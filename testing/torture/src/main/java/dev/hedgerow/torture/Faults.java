package dev.hedgerow.torture;

import dev.hedgerow.api.Cluster;
import dev.hedgerow.api.ClusterEndpoints;
import dev.hedgerow.api.ClusterEndpoints.ChecksumMemberRequest;
import dev.hedgerow.api.ClusterEndpoints.OfMember;
import dev.hedgerow.client.ClientException;
import dev.hedgerow.client.HedgerowClient;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.packagedserver.MemoryFileSystem;
import dev.hedgerow.packagedserver.NetworkNamespaces;
import dev.hedgerow.packagedserver.PackagedCluster;
import dev.hedgerow.packagedserver.PackagedServer;
import dev.hedgerow.packagedserver.SyncStall;
import dev.hedgerow.simulation.InvariantViolation;
import dev.hedgerow.torture.workload.Endpoint;
import dev.hedgerow.torture.workload.RegisterWorkload;
import dev.hedgerow.torture.workload.TableAccounts;
import dev.hedgerow.torture.workload.TableLists;
import dev.hedgerow.torture.workload.TableRegisters;
import dev.hedgerow.torture.workload.TableSets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** Causes faults in a cluster, most often at its leader. */
final class Faults {
    /** The server whose disk can be filled. */
    static final int SMALL = PackagedCluster.size() - 1;

    /** The smallest log and write buffers. The log keeps what is only in a write buffer. */
    static final List<String> SMALL_LOG =
            List.of("--raft-log-size", "8MiB", "--store-memory", "16MiB");

    /** More than such a log keeps. */
    private static final long MISSED_BYTES = 48L << 20;

    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final int GROUPS = 3;
    private static final int SEGMENTS = 4;
    private static final Duration FULL = Duration.ofSeconds(6);

    private static final Duration FAILOVER_MAX = Duration.ofSeconds(10);

    /** More than the restarts and the small steps of a run add up to. */
    private static final Duration TIME_ERROR_MAX = Duration.ofHours(1);

    private final PackagedCluster cluster;
    private final @Nullable NetworkNamespaces network;
    private final @Nullable MemoryFileSystem disk;
    private final Endpoints endpoints;
    private final StoppedLeader stoppedLeader;
    private final RandomGenerator random;
    private final Clock clock;
    private boolean movesCanFail;

    /**
     * @param network null if the servers use the loopback address
     * @param disk of the server {@link #SMALL}
     */
    Faults(
            PackagedCluster cluster,
            @Nullable NetworkNamespaces network,
            @Nullable MemoryFileSystem disk,
            Endpoints endpoints,
            List<RegisterWorkload> registers,
            RandomGenerator random,
            Environment environment) {
        this.cluster = cluster;
        this.network = network;
        this.disk = disk;
        this.endpoints = endpoints;
        this.stoppedLeader = new StoppedLeader(environment, registers);
        this.random = random;
        this.clock = environment.clock();
    }

    /** Reports a move that times out and goes on, for a machine that has other work as well. */
    void allowFailedMoves() {
        movesCanFail = true;
    }

    /** Causes a fault, and returns when it has ended. Says what happened. */
    String cause(Fault fault) {
        int other = random.nextInt(PackagedCluster.size());

        int node = random.nextInt(4) == 0 ? other : leader(other);
        return "%s at server %d%s"
                .formatted(
                        fault,
                        node,
                        switch (fault) {
                            case STOP -> stop(node);
                            case STOP_LEADER -> stopLeader();
                            case KILL, SHIFT_CLOCKS -> kill(node, fault == Fault.SHIFT_CLOCKS);
                            case JUMP_CLOCK -> jumpClock(node);
                            case WRONG_CLOCK_AT_START -> startWithWrongClock(node);
                            case HANG_DISK -> hangDisk(node);
                            case KILL_TWO -> killTwo(node);
                            case TRANSFER -> transfer(other) + transferGroups();
                            case MOVE -> move(other);
                            case REPLACE -> replace(node);
                            case REPLACE_LOST -> replaceLost(node);
                            case FALL_BEHIND -> fallBehind(node);
                            case FILL_DISK -> fillDisk();
                            case ISOLATE, ISOLATE_ALL, LOSE_SENT, LOSE_RECEIVED, BRIDGE ->
                                    cut(fault, node);
                        });
    }

    /** Starts servers that have ended by themselves, as a service manager does, and reports why. */
    void startEnded(Consumer<String> progress) {
        for (int number = 0; number < PackagedCluster.size(); number++) {
            if (!node(number).isRunning()) {
                progress.accept("server %d has ended: %s".formatted(number, lastLine(number)));
                start(number);
            }
        }
    }

    private String lastLine(int number) {
        return node(number).logTail().strip().lines().reduce("", (_, line) -> line);
    }

    private int leader(int asked) {
        try {
            return cluster.leader(asked);
        } catch (ClientException | HedgerowException _) {
            return asked;
        }
    }

    private PackagedServer node(int number) {
        return cluster.nodes().get(number);
    }

    private String stop(int node) {
        node(node).pause();
        sleep(500, 5_000);
        node(node).resume();
        return "";
    }

    private void sleep(int least, int most) {
        clock.sleep(Duration.ofMillis(random.nextInt(least, most)));
    }

    /**
     * If it can, it also cuts the network, so that no other server tells the leader of its
     * successor.
     */
    private String stopLeader() {
        int leader = leader(0);
        NetworkNamespaces hosts = network;
        Runnable isolation = hosts == null ? () -> {} : () -> hosts.isolate(leader);
        String answers = stoppedLeader.run(node(leader), endpoints.get(leader), isolation);
        if (hosts != null) {
            hosts.heal();
        }
        return " was server %d; %s".formatted(leader, answers);
    }

    private String kill(int node, boolean shiftsClocks) {
        String clocks = "";
        if (shiftsClocks) {
            Duration ahead = Duration.ofSeconds(random.nextInt(1, 10_000_000));
            cluster.killAndShiftClocks(node, ahead);
            clocks = ", whose clocks show " + ahead + " more";
        } else {
            node(node).kill();
        }
        sleep(0, 3_000);
        start(node);
        return clocks;
    }

    private void start(int node) {
        node(node).start();
        endpoints.connect(node, node(node));
    }

    private String jumpClock(int node) {
        var wall = new WallClock(node(node).data().resolveSibling("clock-" + node));
        node(node).kill();
        wall.start(node(node), Duration.ZERO, () -> start(node));
        String leads = random.nextInt(4) > 0 ? transfer(node) : "";
        // the store follows a small step at once, and ignores a large one
        List<Duration> offsets =
                List.of(
                        Duration.ofSeconds(random.nextInt(1, 10)),
                        Duration.ofMinutes(-random.nextInt(1, 600)),
                        Duration.ofDays(random.nextInt(1, 30)));
        for (Duration offset : offsets) {
            wall.set(offset);
            sleep(1_500, 3_000);
        }
        wall.set(Duration.ZERO);
        return "%s, by %s".formatted(leads, offsets);
    }

    private String startWithWrongClock(int node) {
        int second = (node + 1) % PackagedCluster.size();
        int third = (node + 2) % PackagedCluster.size();
        // the server with the wrong clock gets the longer log, so it wins the election
        node(second).kill();
        var _ = awaitWrite(node, PATIENCE);
        node(node).kill();
        node(third).kill();
        Duration offset = Duration.ofDays(random.nextInt(4) == 0 ? -40 : 40);
        var wall = new WallClock(node(node).data().resolveSibling("clock-" + node));
        wall.start(node(node), offset, node(node)::begin);
        start(second);
        node(node).awaitStart();
        endpoints.connect(node, node(node));
        Instant time = newestCommit(second);
        InvariantViolation.unless(
                Duration.between(clock.instant(), time).abs().compareTo(TIME_ERROR_MAX) < 0,
                "a clock that is off by %s has moved the cluster to %s",
                offset,
                time);
        wall.set(Duration.ZERO);
        start(third);
        return ", by " + offset;
    }

    private Instant newestCommit(int node) {
        String at =
                cluster.client(node, PATIENCE)
                        .call(
                                ClusterEndpoints.CHECKSUM_MEMBER,
                                new ChecksumMemberRequest(cluster.id(node), Optional.empty()))
                        .at();
        return CommitTimestamp.parse(at).orElseThrow().instant();
    }

    private String hangDisk(int node) {
        var stall = new SyncStall(node(node).data().resolveSibling("stall-" + node));
        node(node).kill();
        stall.start(node(node), () -> start(node));
        String leads = random.nextInt(4) > 0 ? transfer(node) : "";
        Duration pause =
                stall.during(() -> {
                    Duration first = awaitWrite((node + 1) % PackagedCluster.size(), FAILOVER_MAX);
                    sleep(0, 8_000);
                    return first;
                });
        return "%s; a write after %d ms".formatted(leads, pause.toMillis());
    }

    /** The time until a write through a server succeeds. */
    private Duration awaitWrite(int node, Duration max) {
        long start = clock.nanos();
        boolean isWritten = false;
        Duration waited = Duration.ZERO;
        while (!isWritten && waited.compareTo(max) <= 0) {
            isWritten = TableRegisters.writeLarge(endpoints.get(node)) > 0;
            waited = Duration.ofNanos(clock.nanos() - start);
        }
        InvariantViolation.unless(
                waited.compareTo(max) <= 0, "no write through server %d within %s", node, max);
        return waited;
    }

    /** Fails unless all members have the same data. */
    void checkReplicas() {
        var client = cluster.client(0, PATIENCE);
        var first =
                client.call(
                        ClusterEndpoints.CHECKSUM_MEMBER,
                        new ChecksumMemberRequest(cluster.id(0), Optional.empty()));
        for (int node = 1; node < PackagedCluster.size(); node++) {
            var other =
                    client.call(
                            ClusterEndpoints.CHECKSUM_MEMBER,
                            new ChecksumMemberRequest(cluster.id(node), Optional.of(first.at())));
            InvariantViolation.unless(
                    other.crc().equals(first.crc()),
                    "the replicas differ: %s and %s",
                    first,
                    other);
        }
    }

    private String killTwo(int node) {
        int next = (node + 1) % PackagedCluster.size();
        node(node).kill();
        node(next).kill();
        var _ = node(next).begin();
        start(node);
        node(next).awaitStart();
        endpoints.connect(next, node(next));
        return " and server " + next;
    }

    private String transfer(int to) {
        try {
            var _ =
                    cluster.client(to, PATIENCE)
                            .call(
                                    ClusterEndpoints.CHANGE_LEADER,
                                    new Cluster.ChangeLeader(cluster.id(to), Optional.empty()));
            return ", server %d leads".formatted(to);
        } catch (ClientException e) {
            // the leader may have changed meanwhile
            return ", not to server %d: %s".formatted(to, e.getMessage());
        }
    }

    private String transferGroups() {
        var client = cluster.client(0, PATIENCE);
        try {
            for (int group = client.call(ClusterEndpoints.LIST_RANGES).groups().size() - 1;
                    group > 0;
                    group--) {
                var _ =
                        client.call(
                                ClusterEndpoints.CHANGE_LEADER,
                                new Cluster.ChangeLeader(
                                        cluster.id(random.nextInt(PackagedCluster.size())),
                                        Optional.of(group)));
            }
            return "";
        } catch (ClientException e) {
            return "; another group keeps its leader: " + e.getMessage();
        }
    }

    private String move(int asked) {
        var client = cluster.client(asked, PATIENCE);
        String refusal = "";
        try {
            moveAll(client);
        } catch (ClientException e) {
            if (!movesCanFail) {
                throw e;
            }
            refusal = ", not all ranges: " + e.getMessage();
        }
        return "%s, log entries of the groups: %s"
                .formatted(
                        refusal,
                        client.call(ClusterEndpoints.LIST_RANGES).groups().stream()
                                .map(Cluster.Group::committed)
                                .toList());
    }

    /** Each table gets segments in all groups, so that its transactions use several. */
    private void moveAll(HedgerowClient client) {
        int first = random.nextInt(SEGMENTS);
        for (int i = 0; i < SEGMENTS; i++) {
            Optional<String> segment = Optional.of((first + i) % SEGMENTS + "/" + SEGMENTS);
            for (String table :
                    List.of(
                            TableLists.TABLE,
                            TableRegisters.TABLE,
                            TableAccounts.TABLE,
                            TableSets.TABLE)) {
                var _ =
                        client.call(
                                ClusterEndpoints.MOVE_RANGE,
                                Cluster.Move.ofTable(table, segment, i % GROUPS));
            }
        }
    }

    private String replace(int node) {
        try {
            cluster.remove(node);
        } catch (ClientException e) {
            return ", not removed: " + e.getMessage();
        }
        sleep(0, 2_000);
        cluster.replace(node);
        endpoints.connect(node, node(node));
        return "";
    }

    private String replaceLost(int node) {
        String lost = cluster.id(node);
        cluster.replace(node);
        endpoints.connect(node, node(node));
        sleep(0, 2_000);
        var _ =
                cluster.client(node, PATIENCE)
                        .call(ClusterEndpoints.REMOVE_MEMBER, new OfMember(lost));
        return "";
    }

    private String fallBehind(int node) {
        boolean isKilled = random.nextBoolean();
        if (isKilled) {
            node(node).kill();
        } else {
            node(node).pause();
        }
        Endpoint other = endpoints.get((node + 1) % PackagedCluster.size());
        var end = clock.deadline(PATIENCE);
        long bytes = 0;
        while (bytes < MISSED_BYTES && !end.passed(clock)) {
            bytes += TableRegisters.writeLarge(other);
        }
        if (isKilled) {
            start(node);
        } else {
            node(node).resume();
        }
        return ", %s during %d MiB of writes"
                .formatted(isKilled ? "killed" : "stopped", bytes >> 20);
    }

    private String cut(Fault fault, int node) {
        NetworkNamespaces hosts = Objects.requireNonNull(network);
        int second = (node + 1) % PackagedCluster.size();
        int third = (node + 2) % PackagedCluster.size();
        switch (fault) {
            case ISOLATE_ALL -> {
                hosts.isolate(node);
                hosts.separate(second, third);
            }
            case LOSE_SENT -> {
                hosts.cut(node, second);
                hosts.cut(node, third);
            }
            case LOSE_RECEIVED -> {
                hosts.cut(second, node);
                hosts.cut(third, node);
            }
            case BRIDGE -> hosts.separate(node, second);
            default -> hosts.isolate(node);
        }
        sleep(1_000, 8_000);
        hosts.heal();
        return "";
    }

    private String fillDisk() {
        MemoryFileSystem full = Objects.requireNonNull(disk);
        String leads = random.nextBoolean() ? transfer(SMALL) : "";
        full.fill();
        // the log has reserved some room, which small writes would not use up
        var end = clock.deadline(FULL);
        while (!end.passed(clock)) {
            long _ = TableRegisters.writeLarge(endpoints.get((SMALL + 1) % PackagedCluster.size()));
        }
        full.makeRoom();
        boolean runs = node(SMALL).isRunning();
        if (!runs) {
            start(SMALL);
        }
        return " was server %d%s%s".formatted(SMALL, leads, runs ? "" : "; it had ended");
    }
}
