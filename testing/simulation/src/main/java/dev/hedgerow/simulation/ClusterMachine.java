package dev.hedgerow.simulation;

import dev.hedgerow.consensus.ReplicatedLog;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.simulation.cluster.ClusterFaults;
import dev.hedgerow.simulation.cluster.ClusterServer;
import dev.hedgerow.simulation.cluster.ServerProcess;
import dev.hedgerow.simulation.cluster.SimulatedCluster;
import dev.hedgerow.simulationruntime.MemoryDisk;
import dev.hedgerow.simulationruntime.SimulatedWorld;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.StoreOptions;
import dev.hedgerow.store.Stores;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.random.RandomGenerator;

/**
 * The counterpart of {@link Machine} for a cluster: simulated servers with disks, whose stores
 * replicate a log.
 */
public final class ClusterMachine {
    /** What runs on a server as soon as its store is open. */
    public interface Work {
        /**
         * @param server its number, from 0
         * @param environment of the process, in which the threads of the work end with it
         */
        void start(int server, Store store, Environment environment);
    }

    private final SimulatedWorld world;
    private final RandomGenerator random;
    private final StoreOptions options;
    private final BiFunction<Environment, ReplicatedLog, ReplicatedLog> logs;
    private final SimulatedCluster<Store> cluster;
    private final Map<InstanceId, MemoryDisk> disks = new HashMap<>();
    private Work work = (_, _, _) -> {};

    /** A cluster in which every server votes at first. */
    public ClusterMachine(SimulatedWorld world, int servers, StoreOptions options) {
        this(world, servers, options, (_, log) -> log);
    }

    /**
     * @param logs replaces the log of each process, for example by one that lacks a protection
     */
    public ClusterMachine(
            SimulatedWorld world,
            int servers,
            StoreOptions options,
            BiFunction<Environment, ReplicatedLog, ReplicatedLog> logs) {
        this.world = world;
        this.options = options;
        this.logs = logs;
        random = world.random();
        cluster =
                new SimulatedCluster<>(
                        world, new SimulatedCluster.Options(servers, servers, false), this::open);
    }

    private Store open(ServerProcess process) {
        var disk =
                disks.computeIfAbsent(process.id(), _ -> new MemoryDisk(world.outside().clock()));
        disk.latency(Duration.ofNanos(random.nextInt(3) == 0 ? 0 : random.nextLong(1_000_000)));
        var store =
                Stores.open(
                        disk.attachWithoutLog(),
                        process.environment(),
                        options,
                        process.groups(log -> logs.apply(process.environment(), log)));
        var ids = cluster.servers().stream().map(ClusterServer::id).toList();
        work.start(ids.indexOf(process.id()), store, process.environment());
        return store;
    }

    /** Starts the servers without work. */
    public List<Store> start() {
        cluster.start();
        return awaitStores();
    }

    /** The servers and their network, for a test that chooses its faults. */
    public SimulatedCluster<Store> cluster() {
        return cluster;
    }

    /** Ends the process of a server. */
    public void crash(int server) {
        cluster.crash(cluster.servers().get(server));
    }

    /** Restarts every server with this work, and causes faults for this time. */
    public void runWithFaults(Duration time, Work work) {
        restart(work);
        new ClusterFaults(world, cluster).run(time);
    }

    /** Restarts every server with this work, and causes no faults. */
    public List<Store> runWithoutFaults(Work work) {
        restart(work);
        return awaitStores();
    }

    private void restart(Work next) {
        work = next;
        cluster.servers().forEach(cluster::crash);
        cluster.start();
    }

    /** The stores of the running processes, as soon as they are open. */
    public List<Store> awaitStores() {
        var stores = new ArrayList<Store>();
        for (ClusterServer<Store> server : cluster.servers()) {
            while (server.program().isEmpty()) {
                world.outside().clock().sleep(Duration.ofMillis(10));
            }
            stores.add(server.program().get());
        }
        return stores;
    }

    @Override
    public String toString() {
        return cluster.servers().toString();
    }

    /** Applying an entry depends only on the entry and the state, so all replicas are equal. */
    public static void checkChecksums(List<Store> stores) {
        CommitTimestamp at;
        try (var now = stores.getFirst().snapshot()) {
            at = now.stamp();
        }
        Store.Checksum first = stores.getFirst().checksum(at);
        for (Store store : stores) {
            Store.Checksum other = store.checksum(at);
            InvariantViolation.unless(
                    other.equals(first), "the replicas differ at %s: %s and %s", at, first, other);
        }
    }
}
