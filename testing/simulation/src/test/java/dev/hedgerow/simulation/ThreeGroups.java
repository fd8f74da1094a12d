package dev.hedgerow.simulation;

import dev.hedgerow.consensus.Membership;
import dev.hedgerow.consensus.RaftGroups;
import dev.hedgerow.consensus.ReplicatedLog;
import dev.hedgerow.consensus.StateMachine;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Task;
import dev.hedgerow.simulation.cluster.ClusterServer;
import dev.hedgerow.simulation.cluster.SimulatedCluster;
import dev.hedgerow.simulationruntime.SimulatedWorld;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.StoreOptions;
import dev.hedgerow.store.Subspace;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.TransactionOptions;
import java.time.Duration;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Three simulated servers and three groups. Server N leads group N, which owns the rows from 100 N.
 */
final class ThreeGroups {
    static final Subspace ROWS = new Subspace(100, "rows");

    private static final int SEEDS = 3;
    private static final Duration PAUSE = Duration.ofMillis(10);

    private final Environment outside;
    private final ClusterMachine machine;
    private final IdentityHashMap<Environment, Integer> opened = new IdentityHashMap<>();
    private final long[] appended = new long[RaftGroups.GROUPS_MAX];
    private final Map<Integer, Long> limits = new HashMap<>();

    private ThreeGroups(SimulatedWorld world) {
        outside = world.outside();
        machine =
                new ClusterMachine(
                        world,
                        3,
                        StoreOptions.DEFAULT,
                        (process, log) ->
                                new HeldLog(log, opened.merge(process, 1, Integer::sum) - 1));
    }

    static void play(Consumer<ThreeGroups> test) {
        for (long seed = 0; seed < SEEDS; seed++) {
            var world = new SimulatedWorld(seed);
            var cluster = new ThreeGroups(world);
            world.play(() -> {
                cluster.start();
                test.accept(cluster);
            });
        }
    }

    private void start() {
        machine.cluster().applyPromptly();
        List<Store> stores = machine.start();
        for (int group = 0; group < 3; group++) {
            store(0).move(List.of(rows(100 * group, 100 * group + 100)), group);
            lead(group, group);
        }
        // each server begins its sessions
        stores.forEach(store -> increment(store, 99, 199, 299));
        sleep(2_000);
    }

    /** Transfers the leadership of a group. */
    void lead(int group, int server) {
        while (server(server).leads(group) == 0) {
            machine.cluster()
                    .servers()
                    .forEach(each ->
                            machine.cluster()
                                    .run(each, group, log -> log.transfer(server(server).id())));
            sleep(50);
        }
    }

    static KeyRange rows(int from, int to) {
        return new KeyRange(ROWS.key(from), ROWS.key(to));
    }

    static long value(Reader reader, int row) {
        return reader.get(ROWS.key(row)).map(Transaction::counter).orElse(0L);
    }

    static List<Long> rowValues(Store store, int... rows) {
        return store.transact(tx -> IntStream.of(rows).mapToObj(row -> value(tx, row)).toList());
    }

    static boolean increment(Transaction tx, int... rows) {
        IntStream.of(rows).forEach(row -> tx.add(ROWS.key(row), 1));
        return true;
    }

    static CommitTimestamp increment(Store store, int... rows) {
        return store.transact(TransactionOptions.DEFAULT, tx -> increment(tx, rows)).stamp();
    }

    SimulatedCluster<Store> cluster() {
        return machine.cluster();
    }

    ClusterServer<Store> server(int number) {
        return machine.cluster().servers().get(number);
    }

    Store store(int server) {
        return server(server).program().orElseThrow();
    }

    /** Runs work in another thread. */
    <T> Task<T> call(Supplier<T> work) {
        return Task.call(outside.threads(), "client", work);
    }

    void sleep(int millis) {
        outside.clock().sleep(Duration.ofMillis(millis));
    }

    /** The simulated time that the work takes. */
    Duration time(Runnable work) {
        long start = outside.clock().nanos();
        work.run();
        return Duration.ofNanos(outside.clock().nanos() - start);
    }

    long entries(int group) {
        return appended[group];
    }

    /** Lets a group append this number of entries. Later ones wait for {@link #release}. */
    void holdAfter(int group, int entries) {
        limits.put(group, appended[group] + entries);
    }

    void release() {
        limits.clear();
    }

    private final class HeldLog implements ReplicatedLog {
        private final ReplicatedLog log;
        private final int group;

        HeldLog(ReplicatedLog log, int group) {
            this.log = log;
            this.group = group;
        }

        @Override
        public Outcome append(long term, byte[] entry) {
            while (appended[group] >= limits.getOrDefault(group, Long.MAX_VALUE)) {
                outside.clock().sleep(PAUSE);
            }
            appended[group]++;
            return log.append(term, entry);
        }

        @Override
        public void start(StateMachine stateMachine) {
            log.start(stateMachine);
        }

        @Override
        public Membership membership() {
            return log.membership();
        }

        @Override
        public void close() {
            log.close();
        }
    }
}
