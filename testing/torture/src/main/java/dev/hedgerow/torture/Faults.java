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

        int server = random.nextInt(4) == 0 ? other : leader(other);
        return "%s at server %d%s"
                .formatted(
                        fault,
                        server,
                        switch (fault) {
                            case STOP -> stop(server);
                            case STOP_LEADER -> stopLeader();
                            case KILL, SHIFT_CLOCKS -> kill(server, fault == Fault.SHIFT_CLOCKS);
                            case JUMP_CLOCK -> jumpClock(server);
                            case WRONG_CLOCK_AT_START -> startWithWrongClock(server);
                            case HANG_DISK -> hangDisk(server);
                            case KILL_TWO -> killTwo(server);
                            case TRANSFER -> transfer(other) + transferGroups();
                            case MOVE -> move(other);
                            case REPLACE -> replace(server);
                            case REPLACE_LOST -> replaceLost(server);
                            case FALL_BEHIND -> fallBehind(server);
                            case FILL_DISK -> fillDisk();
                            case ISOLATE, ISOLATE_ALL, LOSE_SENT, LOSE_RECEIVED, BRIDGE ->
                                    cut(fault, server);
                        });
    }

    /** Starts servers that have ended by themselves, as a service manager does, and reports why. */
    void startEnded(Consumer<String> progress) {
        for (int number = 0; number < PackagedCluster.size(); number++) {
            if (!server(number).isRunning()) {
                progress.accept("server %d has ended: %s".formatted(number, lastLine(number)));
                start(number);
            }
        }
    }

    private String lastLine(int number) {
        return server(number).logTail().strip().lines().reduce("", (_, line) -> line);
    }

    private int leader(int asked) {
        try {
            return cluster.leader(asked);
        } catch (ClientException | HedgerowException _) {
            return asked;
        }
    }

    private PackagedServer server(int number) {
        return cluster.servers().get(number);
    }

    private String stop(int server) {
        server(server).pause();
        sleep(500, 5_000);
        server(server).resume();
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
        String answers = stoppedLeader.run(server(leader), endpoints.get(leader), isolation);
        if (hosts != null) {
            hosts.heal();
        }
        return " was server %d; %s".formatted(leader, answers);
    }

    private String kill(int server, boolean shiftsClocks) {
        String clocks = "";
        if (shiftsClocks) {
            Duration ahead = Duration.ofSeconds(random.nextInt(1, 10_000_000));
            cluster.killAndShiftClocks(server, ahead);
            clocks = ", whose clocks show " + ahead + " more";
        } else {
            server(server).kill();
        }
        sleep(0, 3_000);
        start(server);
        return clocks;
    }

    private void start(int server) {
        server(server).start();
        endpoints.connect(server, server(server));
    }

    private String jumpClock(int server) {
        var wall = new WallClock(server(server).data().resolveSibling("clock-" + server));
        server(server).kill();
        wall.start(server(server), Duration.ZERO, () -> start(server));
        String leads = random.nextInt(4) > 0 ? transfer(server) : "";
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

    private String startWithWrongClock(int server) {
        int second = (server + 1) % PackagedCluster.size();
        int third = (server + 2) % PackagedCluster.size();
        // the server with the wrong clock gets the longer log, so it wins the election
        server(second).kill();
        var _ = awaitWrite(server, PATIENCE);
        server(server).kill();
        server(third).kill();
        Duration offset = Duration.ofDays(random.nextInt(4) == 0 ? -40 : 40);
        var wall = new WallClock(server(server).data().resolveSibling("clock-" + server));
        wall.start(server(server), offset, server(server)::begin);
        start(second);
        server(server).awaitStart();
        endpoints.connect(server, server(server));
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

    private Instant newestCommit(int server) {
        String at =
                cluster.client(server, PATIENCE)
                        .call(
                                ClusterEndpoints.CHECKSUM_MEMBER,
                                new ChecksumMemberRequest(cluster.id(server), Optional.empty()))
                        .at();
        return CommitTimestamp.parse(at).orElseThrow().instant();
    }

    private String hangDisk(int server) {
        var stall = new SyncStall(server(server).data().resolveSibling("stall-" + server));
        server(server).kill();
        stall.start(server(server), () -> start(server));
        String leads = random.nextInt(4) > 0 ? transfer(server) : "";
        Duration pause =
                stall.during(() -> {
                    Duration first =
                            awaitWrite((server + 1) % PackagedCluster.size(), FAILOVER_MAX);
                    sleep(0, 8_000);
                    return first;
                });
        return "%s; a write after %d ms".formatted(leads, pause.toMillis());
    }

    /** The time until a write through a server succeeds. */
    private Duration awaitWrite(int server, Duration max) {
        long start = clock.nanos();
        boolean isWritten = false;
        Duration waited = Duration.ZERO;
        while (!isWritten && waited.compareTo(max) <= 0) {
            isWritten = TableRegisters.writeLarge(endpoints.get(server)) > 0;
            waited = Duration.ofNanos(clock.nanos() - start);
        }
        InvariantViolation.unless(
                waited.compareTo(max) <= 0, "no write through server %d within %s", server, max);
        return waited;
    }

    /** Fails unless all members have the same data. */
    void checkReplicas() {
        var client = cluster.client(0, PATIENCE);
        var first =
                client.call(
                        ClusterEndpoints.CHECKSUM_MEMBER,
                        new ChecksumMemberRequest(cluster.id(0), Optional.empty()));
        for (int server = 1; server < PackagedCluster.size(); server++) {
            var other =
                    client.call(
                            ClusterEndpoints.CHECKSUM_MEMBER,
                            new ChecksumMemberRequest(cluster.id(server), Optional.of(first.at())));
            InvariantViolation.unless(
                    other.crc().equals(first.crc()),
                    "the replicas differ: %s and %s",
                    first,
                    other);
        }
    }

    private String killTwo(int server) {
        int next = (server + 1) % PackagedCluster.size();
        server(server).kill();
        server(next).kill();
        var _ = server(next).begin();
        start(server);
        server(next).awaitStart();
        endpoints.connect(next, server(next));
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

    private String replace(int server) {
        try {
            cluster.remove(server);
        } catch (ClientException e) {
            return ", not removed: " + e.getMessage();
        }
        sleep(0, 2_000);
        cluster.replace(server);
        endpoints.connect(server, server(server));
        return "";
    }

    private String replaceLost(int server) {
        String lost = cluster.id(server);
        cluster.replace(server);
        endpoints.connect(server, server(server));
        sleep(0, 2_000);
        var _ =
                cluster.client(server, PATIENCE)
                        .call(ClusterEndpoints.REMOVE_MEMBER, new OfMember(lost));
        return "";
    }

    private String fallBehind(int server) {
        boolean isKilled = random.nextBoolean();
        if (isKilled) {
            server(server).kill();
        } else {
            server(server).pause();
        }
        Endpoint other = endpoints.get((server + 1) % PackagedCluster.size());
        var end = clock.deadline(PATIENCE);
        long bytes = 0;
        while (bytes < MISSED_BYTES && !end.passed(clock)) {
            bytes += TableRegisters.writeLarge(other);
        }
        if (isKilled) {
            start(server);
        } else {
            server(server).resume();
        }
        return ", %s during %d MiB of writes"
                .formatted(isKilled ? "killed" : "stopped", bytes >> 20);
    }

    private String cut(Fault fault, int server) {
        NetworkNamespaces hosts = Objects.requireNonNull(network);
        int second = (server + 1) % PackagedCluster.size();
        int third = (server + 2) % PackagedCluster.size();
        switch (fault) {
            case ISOLATE_ALL -> {
                hosts.isolate(server);
                hosts.separate(second, third);
            }
            case LOSE_SENT -> {
                hosts.cut(server, second);
                hosts.cut(server, third);
            }
            case LOSE_RECEIVED -> {
                hosts.cut(second, server);
                hosts.cut(third, server);
            }
            case BRIDGE -> hosts.separate(server, second);
            default -> hosts.isolate(server);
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
        boolean runs = server(SMALL).isRunning();
        if (!runs) {
            start(SMALL);
        }
        return " was server %d%s%s".formatted(SMALL, leads, runs ? "" : "; it had ended");
    }
}
