package dev.hedgerow.simulation.store;

import dev.hedgerow.kernel.Clock;
import dev.hedgerow.simulation.InvariantViolation;
import dev.hedgerow.simulation.Machine;
import dev.hedgerow.simulation.Workload;
import dev.hedgerow.simulationruntime.SimulatedWorld;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.StoreOptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/** Simulated writers, readers and a watcher of one store. */
final class StoreWorkload implements Workload {
    private static final Duration JUMP = Duration.ofHours(50);
    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final Phases PHASES = new Phases(6, Duration.ofMillis(30), SECOND, 120);
    private static final StoreOptions OPTIONS =
            StoreOptions.DEFAULT
                    .withRetention(Duration.ofMillis(15))
                    .withPace(Duration.ofMillis(2))
                    .withLoadPartBytes(1_000)
                    .withRecentBytes(16_000);

    private final StoreScenario scenario;
    private final Machine machine;
    private final Clock clock;
    private final RandomGenerator random;
    private final History history = new History();
    private final SerializabilityChecker check = new SerializabilityChecker(history);
    private final List<Client> clients = new ArrayList<>();
    private final List<SnapshotClient> observers = new ArrayList<>();
    private final RetentionClient retentionClient;
    private final Watcher watcher = new Watcher();

    StoreWorkload(SimulatedWorld world, StoreScenario scenario) {
        this.scenario = scenario;
        machine = new Machine(world, scenario.syncLies(), JUMP, OPTIONS);
        clock = world.outside().clock();
        random = world.random();
        int count = random.nextInt(2, 7);
        for (int client = 0; client < count; client++) {
            clients.add(new Client(client, history, world.random(), true));
        }
        var horizon = new HorizonCheck(clock, OPTIONS.retention());
        for (int observer = 0; observer < 2; observer++) {
            observers.add(new SnapshotClient(history, horizon, world.random()));
        }
        retentionClient = new RetentionClient(history, world.random());
    }

    @Override
    public Setup setup() {
        return new Setup(machine, PHASES, history.counts());
    }

    @Override
    public void begin() {
        try (var first = machine.open()) {
            clients.getFirst().ask(new RandomTransaction.Open(), first);
        }
    }

    @Override
    public void work(Store store) {
        checkWhatIsThere(store);
        var seen = scenario.around().apply(store);
        var environment = machine.server().environment();
        for (Client client : clients) {
            environment
                    .threads()
                    .start("client-" + client.number(), () -> client.work(seen, environment));
        }
        for (SnapshotClient snapshotClient : observers) {
            environment.threads().start("observer", () -> snapshotClient.work(seen, environment));
        }
        environment.threads().start("retention", () -> retentionClient.work(seen, environment));
        environment.threads().start("watcher", () -> watcher.work(seen));
    }

    private void checkWhatIsThere(Store store) {
        try (var snapshot = store.snapshot()) {
            check.checkAcknowledged(snapshot);
            SnapshotClient.checkInvariants(snapshot);
        }
    }

    @Override
    public Settlement settle(Store store) {
        checkWhatIsThere(store);
        var seen = scenario.around().apply(store);
        var threads = machine.server().environment().threads();
        for (Client client : clients) {
            threads.start("settle", () -> client.settle(seen, machine.server().environment()));
        }
        threads.start("watcher", () -> watcher.work(seen));
        return new Settlement() {
            @Override
            public boolean isComplete() {
                return clients.stream().allMatch(Client::hasSettled);
            }

            @Override
            public Object open() {
                return clients.stream()
                        .filter(client -> !client.hasSettled())
                        .map(Client::complaint)
                        .toList();
            }

            @Override
            public void check() {
                StoreWorkload.this.check(store, seen);
            }
        };
    }

    private void check(Store store, Store seen) {
        clients.getFirst().ask(new RandomTransaction.Count(0, 1), seen);
        clock.sleep(SECOND);
        checkWhatIsThere(store);
        retentionClient.check(seen);
        history.checkVerdicts();
        history.counts().collect(store.collect());
        retentionClient.check(seen);
        try (var snapshot = store.snapshot()) {
            check.replay(snapshot);
            InvariantViolation.unless(
                    watcher.seen().equals(snapshot.get(TestKeys.counter(0)).orElseThrow().stamp()),
                    "the watch missed a change: it reported %s",
                    watcher.seen());
        }
        machine.close();
    }
}
