package dev.hedgerow.operations;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.harness.Scale;
import dev.hedgerow.harness.Seeds;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failpoints;
import dev.hedgerow.kernel.Ids;
import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.kernel.OperationId;
import dev.hedgerow.operations.record.IndexKeys;
import dev.hedgerow.operations.record.Keys;
import dev.hedgerow.operations.record.Records;
import dev.hedgerow.simulationruntime.MemoryDisk;
import dev.hedgerow.simulationruntime.SimulatedServer;
import dev.hedgerow.simulationruntime.SimulatedWorld;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Subspace;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Tuple;
import dev.hedgerow.testsupport.TestStores;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/**
 * A server of a simulation with a store on a simulated disk, and runners. Simulated time passes
 * only while no thread can continue.
 */
final class Fixture implements AutoCloseable {
    static final Origin ALICE = Origin.of("alice", "default");
    static final Subspace EFFECTS = new Subspace(99, "effects of tests");

    /** The number of seeds for each scenario. Each has another order of the threads. */
    private static final int SEEDS = 10;

    /**
     * Less than any polling interval of a runner: what happens within this time was triggered by a
     * signal.
     */
    private static final Duration AT_ONCE = Duration.ofMillis(100);

    /** The first elements of keys that follow from records. */
    private static final List<Integer> INDEXES = List.of(4, 5, 6, 7, 9, 10, 11, 13, 14, 15, 16);

    final SimulatedServer server;
    final Clock clock;
    final Environment environment;
    final MemoryDisk disk;
    final Store store;
    final Operations operations;
    final Schedules schedules;
    private final List<OperationsRunner> runners = new ArrayList<>();

    private Fixture(SimulatedServer server) {
        this.server = server;
        environment = server.environment();
        clock = environment.clock();
        disk = new MemoryDisk(clock);
        store = TestStores.open(disk, environment);
        operations = new Operations(store, environment);
        schedules = new Schedules(operations);
    }

    /** The body of a test. */
    interface TestBody {
        void play(Fixture fixture) throws InterruptedException;
    }

    /** Runs a body for some seeds. A failure contains its seed. */
    static void play(TestBody testBody) {
        play(SEEDS, testBody);
    }

    /** Runs a body that takes long or uses one thread, for fewer seeds. */
    static void play(int seeds, TestBody testBody) {
        for (long seed : Seeds.range(Scale.of(seeds, seeds))) {
            var played = new SimulatedWorld(seed);
            played.play(() -> {
                try (var fixture = new Fixture(played.server("node"))) {
                    testBody.play(fixture);
                    fixture.checkIndexes();
                } catch (InterruptedException e) {
                    throw new IllegalStateException(e);
                }
            });
        }
    }

    InstanceId instance() {
        return new Ids(environment).instance();
    }

    /** Starts a runner with a separate instance. */
    OperationsRunner runner(OperationType<?>... types) {
        return runner(2, Failpoints.none(), types);
    }

    OperationsRunner runner(
            int workers, Failpoints<RunnerFailpoint> failpoints, OperationType<?>... types) {
        return runner(instance(), 1, workers, failpoints, types);
    }

    OperationsRunner runner(
            InstanceId instance,
            long incarnation,
            int workers,
            Failpoints<RunnerFailpoint> failpoints,
            OperationType<?>... types) {
        var runner = new OperationsRunner(operations, List.of(types), workers, failpoints);
        runner.start(instance, incarnation);
        runners.add(runner);
        return runner;
    }

    OperationId enqueue(OperationType<TestRequest> type, String... targets) {
        return operations.enqueue(type, TestRequest.on(targets), ALICE);
    }

    State state(OperationId id) {
        return operations.require(id).state();
    }

    /** Waits for the end of the operation, which must not depend on a timeout. */
    Operation ended(OperationId id) {
        Operation ended = operations.await(id, AT_ONCE);
        assertThat(ended.state().ended()).as("%s ends at once", ended).isTrue();
        return ended;
    }

    /** Waits for an event in the same way. */
    Event happened(OperationId id, Event.EventType eventType) {
        Deadline soon = clock.deadline(AT_ONCE);
        try (var watch = operations.watch(id)) {
            do {
                for (Event event : operations.events(id, 0, 1000)) {
                    if (event.what() == eventType) {
                        return event;
                    }
                }
            } while (watch.await(soon.left(clock)));
        }
        throw new AssertionError("%s of %s did not happen at once".formatted(eventType, id));
    }

    /** Simulates a killed process. */
    void kill(OperationsRunner runner) {
        runner.abandon();
        runners.remove(runner);
    }

    /** Waits until all workers of a killed runner have ended. */
    void awaitWorkers(OperationsRunner killed) {
        assertThat(killed.awaitWorkers(AT_ONCE)).isTrue();
    }

    /** Lets time pass until the operation has ended or the limit is reached. */
    Operation endedWithin(OperationId id, Duration max) {
        return operations.await(id, max);
    }

    /** Lets a short time pass. */
    void pass(Duration time) {
        clock.sleep(time);
    }

    /** Advances the clocks while no thread runs. */
    void jump(Duration time) {
        server.suspended(time);
    }

    /** Adds to a counter in another subspace, as the effect of an operation. */
    static long count(Transaction transaction, String name) {
        Key key = EFFECTS.key("counter", name);
        long count = transaction.get(key).map(entry -> entry.tuple().number(0)).orElse(0L) + 1;
        transaction.put(key, Tuple.of(count));
        return count;
    }

    long counted(String name) {
        try (Store.Snapshot snapshot = store.snapshot()) {
            return snapshot.get(EFFECTS.key("counter", name))
                    .map(entry -> entry.tuple().number(0))
                    .orElse(0L);
        }
    }

    /** Checks that the index keys are exactly those that follow from the records. */
    void checkIndexes() {
        var expected = new TreeMap<Key, Tuple>();
        var found = new TreeMap<Key, Tuple>();
        try (Store.Snapshot snapshot = store.snapshot()) {
            for (var entry : snapshot.stream(Keys.records())) {
                var operation = Records.require(snapshot, Keys.lastId(entry.key()));
                expected.putAll(IndexKeys.of(operation));
            }
            for (int index : INDEXES) {
                for (var entry : snapshot.stream(KeyRange.below(Keys.SPACE, Tuple.of(index)))) {
                    found.put(entry.key(), entry.tuple());
                }
            }
        }
        assertThat(found).isEqualTo(expected);
    }

    List<Event.EventType> events(OperationId id) {
        return operations.events(id, 0, 1000).stream().map(Event::what).toList();
    }

    List<String> stepNames(OperationId id) {
        return operations.steps(id).stream().map(RecordedStep::name).toList();
    }

    /** The number of keys in the subspace, except the one about its indexes. */
    int keys() {
        try (Store.Snapshot snapshot = store.snapshot()) {
            int count = 0;
            for (var _ : snapshot.stream(KeyRange.all(Keys.SPACE))) {
                count++;
            }
            return count;
        }
    }

    @Override
    public void close() {
        runners.forEach(OperationsRunner::abandon);
        store.close();
    }
}
