package dev.hedgerow.fleet;

import static dev.hedgerow.fleet.Refusals.refused;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.fleet.registry.InstanceRows;
import dev.hedgerow.fleet.registry.Keys;
import dev.hedgerow.fleet.registry.VolumeRows;
import dev.hedgerow.harness.AlsoReplicated;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.kernel.Page;
import dev.hedgerow.kernel.VolumeId;
import dev.hedgerow.store.KeyRange;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

@AlsoReplicated
class JoinTest {
    private TestFleet testFleet;

    @BeforeEach
    void open() {
        testFleet = new TestFleet();
    }

    @AfterEach
    void close() {
        Invariants.check(testFleet.store);
        testFleet.close();
    }

    @Test
    void joiningIsIdempotentForAnIncarnationAndRaisesTheEpochOfANewOne() {
        InstanceId id = testFleet.ids.instance();
        Instance first = testFleet.register(id, TestFleet.spec("a:1"), "first");

        assertThat(first.state()).isEqualTo(InstanceState.JOINING);
        assertThat(testFleet.register(id, TestFleet.spec("a:1"), "first")).isEqualTo(first);
        Instance second = testFleet.register(id, TestFleet.spec("b:2"), "second");
        assertThat(second.epoch()).isEqualTo(first.epoch() + 1);
        assertThat(testFleet.fleet.instance(id).spec().address()).isEqualTo("b:2");
        refused(Failure.STALE_EPOCH, () -> testFleet.fleet.heartbeat(first));
        refused(Failure.STALE_EPOCH, () -> testFleet.fleet.ready(first));
        assertThat(testFleet.fleet.ready(second).state()).isEqualTo(InstanceState.READY);
    }

    @Test
    void instanceWithoutHeartbeatIsLostUntilTheNextOne() {
        Instance silent = testFleet.join();
        Instance alive = testFleet.join();
        testFleet.clock.passes(Fleet.SILENCE.plusSeconds(1));
        testFleet.fleet.heartbeat(alive);

        assertThat(testFleet.fleet.markUnresponsive(Fleet.SILENCE)).containsExactly(silent.id());
        assertThat(testFleet.fleet.markUnresponsive(Fleet.SILENCE)).isEmpty();
        assertThat(testFleet.fleet.instance(silent.id()).state()).isEqualTo(InstanceState.LOST);

        assertThat(testFleet.fleet.heartbeat(silent).state()).isEqualTo(InstanceState.READY);
        assertThat(testFleet.fleet.instance(silent.id()).state()).isEqualTo(InstanceState.READY);
    }

    @Test
    void heartbeatContinuesUntilANewerIncarnationJoins() throws InterruptedException {
        InstanceId id = testFleet.ids.instance();
        Instance server = testFleet.join(id);
        Instance newer = testFleet.register(id, TestFleet.spec("b:2"), "newer");
        var deposed = new CountDownLatch(1);

        try (var _ =
                testFleet.fleet.startHeartbeat(
                        server, List::of, () -> TestFleet.SPACE, deposed::countDown)) {
            deposed.await();
        }
        var never = new CountDownLatch(1);
        var spaceBefore = TestFleet.volumeOf(id);
        testFleet.store.transact(tx -> {
            tx.delete(Keys.space(spaceBefore));
            return true;
        });
        try (var _ =
                        testFleet.fleet.startHeartbeat(
                                newer, List::of, () -> TestFleet.SPACE, never::countDown);
                var watch = testFleet.store.watch(KeyRange.single(Keys.space(spaceBefore)))) {
            while (testFleet.store.transact(tx -> VolumeRows.space(tx, spaceBefore)).isEmpty()) {
                watch.await(Fleet.BEAT);
            }
        }
        assertThat(never.getCount()).isEqualTo(1);
    }

    @Test
    void retiredInstanceHasNoVolumesAndCannotJoinAgain() {
        Instance server = testFleet.join();
        VolumeId volume = TestFleet.volumeOf(server.id());

        testFleet.fleet.retire(server.id());
        testFleet.fleet.retire(server.id());

        assertThat(testFleet.fleet.volume(volume).state()).isEqualTo(VolumeState.RETIRED);
        refused(Failure.WRONG_STATE, () -> testFleet.join(server.id()));
    }

    @Test
    void instancesComeInPages() {
        Instance first = testFleet.join();
        Instance second = testFleet.join();

        Page<Instance> page = testFleet.fleet.instances(Page.Request.first(1));
        Page<Instance> rest = testFleet.fleet.instances(new Page.Request(10, page.next()));

        assertThat(page.items()).hasSize(1);
        assertThat(rest.items()).hasSize(1);
        assertThat(rest.next()).isEmpty();
        assertThat(Stream.of(page, rest).flatMap(p -> p.items().stream()))
                .extracting(Instance::id)
                .containsExactlyInAnyOrder(first.id(), second.id());
    }

    @Test
    void instanceKeepsItsDescription() {
        var spec =
                new InstanceSpec(
                        "host:1",
                        "zone-a",
                        "large",
                        new Capacity(7, 8, 9),
                        Map.of("rack", "12", "arch", "x86-64"));
        InstanceId id = testFleet.ids.instance();
        testFleet.register(id, TestFleet.spec("host:1"), "one");
        testFleet.register(id, spec, "two");

        assertThat(testFleet.fleet.instance(id).spec()).isEqualTo(spec);
        refused(
                Failure.INVALID_REQUEST,
                () -> new InstanceSpec("h:1", "Zone A", "t", new Capacity(1, 1, 1), Map.of()));
    }

    @Test
    void followerWritesNoHeartbeatWhileItsLeaderDoes() {
        Fleet fleet = testFleet.fleet;
        Instance leader = testFleet.join();
        Instance follower = testFleet.join();
        Instance unheard = testFleet.join();
        Instance stopped = testFleet.join();

        for (int beat = 0; beat < 4; beat++) {
            testFleet.clock.passes(Fleet.BEAT);
            fleet.renew(leader, List.of(leader.id(), follower.id()));
            fleet.renew(unheard, List.of());
            testFleet.clock.passes(Duration.ofSeconds(1));
            fleet.renew(follower, List.of());
            try (var now = testFleet.store.snapshot()) {
                assertThat(InstanceRows.require(now, follower.id()).beat())
                        .isEqualTo(InstanceRows.require(now, leader.id()).beat());
            }
        }

        assertThat(fleet.markUnresponsive(Fleet.SILENCE)).containsExactly(stopped.id());
    }
}
