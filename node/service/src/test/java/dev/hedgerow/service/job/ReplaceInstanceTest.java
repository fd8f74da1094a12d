package dev.hedgerow.service.job;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.fleet.AllocateRequest;
import dev.hedgerow.fleet.Capacity;
import dev.hedgerow.fleet.Fleet;
import dev.hedgerow.fleet.Instance;
import dev.hedgerow.fleet.InstanceSpec;
import dev.hedgerow.fleet.LocalVolumes;
import dev.hedgerow.fleet.Owner;
import dev.hedgerow.fleet.Placement;
import dev.hedgerow.fleet.Route;
import dev.hedgerow.fleet.Tier;
import dev.hedgerow.fleet.VolumeSpec;
import dev.hedgerow.fleet.VolumeState;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.graph.Graphs.CreateGraph;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failpoints;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.Ids;
import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.kernel.OperationId;
import dev.hedgerow.kernel.VolumeId;
import dev.hedgerow.operations.Operation;
import dev.hedgerow.operations.Operations;
import dev.hedgerow.operations.OperationsRunner;
import dev.hedgerow.operations.Origin;
import dev.hedgerow.operations.RetryPolicy;
import dev.hedgerow.operations.State;
import dev.hedgerow.simulationruntime.MemoryDisk;
import dev.hedgerow.store.Store;
import dev.hedgerow.testsupport.TestStores;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Replacements of an instance with three graphs that fail, wait, or lose their process. */
@Timeout(120)
class ReplaceInstanceTest {
    private static final Tier TIER = new Tier("small", 10, 1, 0);
    private static final Origin ORIGIN = Origin.of("ann", "default");
    private static final Duration LONG = Duration.ofMinutes(1);

    private final Environment environment = Environment.system();
    private final Ids ids = new Ids(environment);

    @TempDir private Path folder;

    private final class Site implements AutoCloseable {
        final Store store = TestStores.open(new MemoryDisk(environment.clock()), environment);
        final LocalVolumes volumes = new LocalVolumes(folder);
        final Fleet fleet = new Fleet(store, environment, List.of(TIER), volumes);
        final Graphs graphs = new Graphs(store, environment);
        final Operations operations = new Operations(store, environment);
        final ReplaceInstance type = type(store, RetryPolicy.NONE);
        final Instance old = fleet.ready(register(ids.instance(), "old:1", 3));
        final VolumeId oldVolume = attach(old);
        final Map<String, GraphId> placed = new TreeMap<>();
        private final InstanceId worker = ids.instance();
        private long incarnation;

        Site() {
            for (String name : List.of("a", "b", "c")) {
                graphs.create(
                        new CreateGraph(
                                "default", name, "node N { k: String @key }", "n.pg", "ann"));
                GraphId id = graphs.find("default", name).orElseThrow().id();
                fleet.allocate(AllocateRequest.of(new Owner("default", "ann"), id, TIER));
                placed.put(name, id);
            }
        }

        Instance register(InstanceId id, String address, int room) {
            var capacity = new Capacity(room, 1L << 40, 1L << 30);
            return fleet.registerInstance(
                    id,
                    new InstanceSpec(address, "here", TIER.name(), capacity, Map.of()),
                    ids.body());
        }

        VolumeId attach(Instance node) {
            var spec = new VolumeSpec("here", TIER.name(), LocalVolumes.NAME);
            return fleet.attach(fleet.registerVolume(ids.volume(), spec).id(), node).id();
        }

        void join(int room) {
            attach(fleet.ready(register(ids.instance(), "new:1", room)));
        }

        Instance lose() {
            // with a negative time, the newest heartbeat is too old
            fleet.markUnresponsive(LONG.negated());
            return fleet.instance(old.id());
        }

        ReplaceInstance type(Store mortal, RetryPolicy retry) {
            return new ReplaceInstance(
                    mortal,
                    new Fleet(mortal, environment, List.of(TIER), volumes),
                    graphs,
                    operations,
                    retry);
        }

        OperationsRunner start(Store mortal, RetryPolicy retry) {
            var runner =
                    new OperationsRunner(
                            new Operations(mortal, environment),
                            List.of(type(mortal, retry)),
                            1,
                            Failpoints.none());
            runner.start(worker, ++incarnation);
            return runner;
        }

        Operation complete(OperationId id) {
            var runner = start(store, RetryPolicy.NONE);
            Operation ended = operations.await(id, LONG);
            var _ = runner.stop(LONG);
            return ended;
        }

        /** Waits for the condition, or for the end of the operation. */
        void await(OperationId id, BooleanSupplier condition) {
            while (!condition.getAsBoolean() && !operations.require(id).state().ended()) {
                var _ = operations.await(id, Duration.ofMillis(5));
            }
        }

        List<Placement> placements() {
            return placed.values().stream().map(fleet::locate).toList();
        }

        List<String> remaining() {
            return placed.entrySet().stream()
                    .filter(each -> fleet.locate(each.getValue()).volume().equals(oldVolume))
                    .map(Map.Entry::getKey)
                    .toList();
        }

        void assertReplaced(OperationId id) {
            assertThat(complete(id).state()).isEqualTo(State.SUCCEEDED);
            assertThat(remaining()).isEmpty();
            assertThat(placements()).extracting(Placement::epoch).containsOnly(2L);
            assertThat(fleet.volume(oldVolume).state()).isEqualTo(VolumeState.RETIRED);
        }

        @Override
        public void close() {
            fleet.close();
            store.close();
        }
    }

    @Test
    void F5_partialFailureIsOneFailedOperationThatListsItsGraphsAndResumes() {
        try (var site = new Site()) {
            site.join(1);
            OperationId id = site.type.startForRemoved(site.old.id(), ORIGIN);

            Operation failed = site.complete(id);

            assertThat(failed.state()).isEqualTo(State.FAILED);
            assertThat(failed.fault().orElseThrow().code()).isEqualTo(Failure.NO_CAPACITY);
            assertThat(
                            failed.fault()
                                    .orElseThrow()
                                    .sentence()
                                    .replaceAll(".*Not moved: ", "")
                                    .split(", ", -1))
                    .hasSize(2)
                    .containsExactlyInAnyOrderElementsOf(site.remaining());
            assertThat(site.type.startForRemoved(site.old.id(), Origin.of("bob", "default")))
                    .isEqualTo(id);

            site.join(2);
            site.assertReplaced(site.store.transact(tx -> site.operations.retry(tx, id, ORIGIN)));
        }
    }

    @Test
    void F5_replacementKilledAtEachOfItsWritesMovesEveryGraphOnce() {
        int write = 0;
        for (boolean died = true; died; write++) {
            try (var site = new Site()) {
                site.join(3);
                OperationId id = site.type.startForRemoved(site.old.id(), ORIGIN);
                var mortal = new CrashingStore(site.store);
                mortal.dieAt(write, true);
                var runner = site.start(mortal, RetryPolicy.NONE);
                site.await(id, mortal::isDead);
                environment.threads().start("stop", () -> runner.stop(Duration.ZERO));
                died = !site.operations.require(id).state().ended();

                site.assertReplaced(id);
            }
        }
        assertThat(write).isGreaterThan(5);
    }

    @Test
    void F5_outageHasOneOperationAndTheLostInstanceKeepsItsVolume() {
        try (var site = new Site()) {
            OperationId id = site.type.startForLost(site.lose(), ORIGIN);
            assertThat(site.type.startForLost(site.lose(), ORIGIN)).isEqualTo(id);
            site.join(3);

            assertThat(site.complete(id).state()).isEqualTo(State.SUCCEEDED);
            assertThat(site.remaining()).isEmpty();
            assertThat(site.fleet.volume(site.oldVolume).state()).isEqualTo(VolumeState.ATTACHED);
        }
    }

    @Test
    void F5_instanceThatReturnsKeepsItsGraphs() {
        try (var site = new Site()) {
            OperationId id = site.type.startForLost(site.lose(), ORIGIN);
            site.join(3);
            site.fleet.heartbeat(site.old);

            assertThat(site.complete(id).state()).isEqualTo(State.SUCCEEDED);
            assertThat(site.remaining()).hasSize(3);
        }
    }

    @Test
    void F6_replacementWaitsForTheAddressOfTheNewInstance() {
        try (var site = new Site()) {
            // the first start of the new instance has the old address, and never becomes ready
            InstanceId next = ids.instance();
            VolumeId volume = site.attach(site.register(next, "old:1", 3));
            OperationId id = site.type.startForRemoved(site.old.id(), ORIGIN);
            var runner = site.start(site.store, ReplaceInstance.RETRY);
            site.await(id, () -> site.operations.require(id).fault().isPresent());
            var _ = runner.stop(LONG);

            assertThat(site.operations.require(id).state().ended()).isFalse();
            assertThat(site.placements()).allMatch(each -> each.route().host().isEmpty());

            Instance started = site.register(next, "new:1", 3);
            site.fleet.attach(volume, started);
            site.fleet.ready(started);

            site.assertReplaced(id);
            assertThat(site.placements())
                    .extracting(each -> each.route().host().orElseThrow())
                    .containsOnly(new Route.Host(next, "new:1"));
        }
    }
}
