package dev.hedgerow.simulation.store;

import dev.hedgerow.consensus.ReplicatedLog;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.simulation.ClusterMachine;
import dev.hedgerow.simulation.InvariantViolation;
import dev.hedgerow.simulation.RangeMoves;
import dev.hedgerow.simulation.WorkloadStatistics;
import dev.hedgerow.simulationruntime.SimulatedWorld;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.StoreOptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;

/**
 * Writers, readers and a watcher on the servers of a cluster. Each client stays with its server. At
 * the end, every server must have the same history.
 */
final class ClusterWorkload {
    private static final int SERVERS = 3;
    private static final int CLIENTS = 5;
    private static final Duration FAULTS = Duration.ofSeconds(6);
    private static final Duration PAUSE = Duration.ofMillis(100);
    private static final int PAUSES_MAX = 600;
    private static final StoreOptions OPTIONS =
            StoreOptions.DEFAULT
                    .withRetention(Duration.ofSeconds(2))
                    .withPace(Duration.ofMillis(300))
                    .withLoadPartBytes(1_000)
                    .withRecentBytes(16_000);

    private final SimulatedWorld world;
    private final UnaryOperator<Store> around;
    private final ClusterMachine machine;
    private final Clock clock;
    private final RangeMoves moves;
    private final History history = new History();
    private final SerializabilityChecker check = new SerializabilityChecker(history);
    private final List<Client> clients = new ArrayList<>();
    private final List<SnapshotClient> observers = new ArrayList<>();
    private final RetentionClient retentionClient;
    private final Watcher watcher = new Watcher();

    ClusterWorkload(
            SimulatedWorld world,
            UnaryOperator<Store> around,
            BiFunction<Environment, ReplicatedLog, ReplicatedLog> logs,
            int groups) {
        moves = new RangeMoves(groups, TestKeys.bounds(), world.random());
        this.world = world;
        this.around = around;
        machine = new ClusterMachine(world, SERVERS, OPTIONS, logs);
        clock = world.outside().clock();
        for (int client = 0; client < CLIENTS; client++) {
            clients.add(new Client(client, history, world.random(), true));
        }
        // a server that is behind has an old horizon, so the age of its rows says nothing
        var horizon = new HorizonCheck(clock, Duration.ZERO);
        for (int server = 0; server < SERVERS; server++) {
            observers.add(new SnapshotClient(history, horizon, world.random()));
        }
        retentionClient = new RetentionClient(history, world.random());
    }

    WorkloadStatistics play() {
        world.play(this::run);
        for (int crashes = world.crashes(); crashes > 0; crashes--) {
            history.counts().crash();
        }
        return WorkloadStatistics.of(world, history.counts());
    }

    private void run() {
        var first = machine.start().getFirst();
        await("the first transaction is refused", () -> isOpened(first));
        if (world.random().nextBoolean()) {
            moves.spread(first);
        }
        machine.runWithFaults(FAULTS, this::work);
        var stores = machine.runWithoutFaults(this::settle);
        await("clients do not settle", () -> clients.stream().allMatch(Client::hasSettled));
        check(stores);
    }

    private void await(String complaint, BooleanSupplier reached) {
        for (int pauses = 0; !reached.getAsBoolean(); pauses++) {
            InvariantViolation.unless(
                    pauses < PAUSES_MAX,
                    "%s: %s on %s",
                    complaint,
                    clients.stream()
                            .filter(client -> !client.hasSettled())
                            .map(Client::complaint)
                            .toList(),
                    machine);
            clock.sleep(PAUSE);
        }
    }

    private boolean isOpened(Store store) {
        clients.getFirst().ask(new RandomTransaction.Open(), store);
        return history.attempts().getLast().state() == ClientTransaction.State.ACKNOWLEDGED;
    }

    private void work(int server, Store store, Environment environment) {
        var seen = around.apply(store);
        var threads = environment.threads();
        for (int number = server; number < CLIENTS; number += SERVERS) {
            Client client = clients.get(number);
            threads.start("client-" + number, () -> client.work(seen, environment));
        }
        moves.start(store, environment);
        threads.start("observer", () -> observers.get(server).work(seen, environment));
        if (server == 0) {
            threads.start("watcher", () -> watcher.work(seen));
            threads.start("retention", () -> retentionClient.work(seen, environment));
        }
    }

    private void settle(int server, Store store, Environment environment) {
        var seen = around.apply(store);
        var threads = environment.threads();
        for (int number = server; number < CLIENTS; number += SERVERS) {
            Client client = clients.get(number);
            threads.start("settle-" + number, () -> client.settle(seen, environment));
        }
        if (server == 0) {
            threads.start("watcher", () -> watcher.work(seen));
        }
    }

    private void check(List<Store> stores) {
        clients.getFirst().ask(new RandomTransaction.Count(0, 1), stores.getLast());
        history.checkVerdicts();
        for (Store store : stores) {
            retentionClient.check(store);
            history.counts().collect(store.collect());
            retentionClient.check(store);
            try (var snapshot = store.snapshot()) {
                check.checkAcknowledged(snapshot);
                SnapshotClient.checkInvariants(snapshot);
                check.replay(snapshot);
                var newest = snapshot.get(TestKeys.counter(0)).orElseThrow().stamp();
                await(
                        "the watch misses a change: it saw "
                                + watcher.seen()
                                + " and not "
                                + newest,
                        () -> watcher.seen().equals(newest));
            }
        }
        ClusterMachine.checkChecksums(stores);
    }
}
