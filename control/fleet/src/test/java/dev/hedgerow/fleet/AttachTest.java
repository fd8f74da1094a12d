package dev.hedgerow.fleet;

import static dev.hedgerow.fleet.Refusals.refused;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.fleet.registry.VolumeRows;
import dev.hedgerow.harness.AlsoReplicated;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.kernel.Page;
import dev.hedgerow.kernel.VolumeId;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

@AlsoReplicated
class AttachTest {
    private TestFleet testFleet;
    private Instance server;

    @BeforeEach
    void open() {
        testFleet = new TestFleet();
        server = testFleet.join();
    }

    @AfterEach
    void close() {
        Invariants.check(testFleet.store);
        testFleet.close();
    }

    @Test
    void F7_restartRaisesBothEpochsAndFencesTheOldProcess() {
        VolumeId volume = TestFleet.volumeOf(server.id());
        assertThat(testFleet.fleet.volume(volume)).isEqualTo(attachedRow(volume));
        assertThat(testFleet.fleet.space(volume)).contains(TestFleet.SPACE);

        testFleet.crash(1);
        Instance again = testFleet.join(server.id(), volume, 1, false);
        testFleet.register(server.id(), again.spec(), again.incarnation());

        assertThat(again.epoch()).isEqualTo(2);
        assertThat(testFleet.fleet.volume(volume).epoch()).isEqualTo(2);
        refused(Failure.STALE_EPOCH, () -> testFleet.fleet.heartbeat(server));
    }

    @Test
    void F7_volumeOfAnotherInstanceIsOnlyTakenOverByRetiringIt() {
        VolumeId volume = TestFleet.volumeOf(server.id());
        InstanceId other = testFleet.ids.instance();

        assertThat(refused(Failure.LOCKED, () -> testFleet.join(other, volume, 1, false)))
                .contains(server.id().value());
        refused(Failure.INSTANCE_NOT_FOUND, () -> testFleet.fleet.instance(other));
        testFleet.join(other, volume, 1, true);

        assertThat(testFleet.fleet.volume(volume).instance()).contains(other);
        assertThat(testFleet.fleet.volume(volume).epoch()).isEqualTo(2);
        refused(Failure.WRONG_STATE, () -> testFleet.join(server.id()));
    }

    @Test
    void storeThatIsOlderThanItsDirectoryIsRejectedEveryTime() {
        VolumeId volume = TestFleet.volumeOf(server.id());
        for (int attempt = 0; attempt < 3; attempt++) {
            refused(Failure.STALE_EPOCH, () -> testFleet.join(server.id(), volume, 2, false));
        }
        assertThat(testFleet.fleet.instance(server.id()).epoch()).isEqualTo(server.epoch());
    }

    @Test
    void F2_severalVolumesOfAnInstanceAreReported() {
        VolumeId first = TestFleet.volumeOf(server.id());
        assertThat(testFleet.fleet.volumesOf(server.id()))
                .containsExactly(testFleet.fleet.volume(first));
        assertThat(testFleet.fleet.discrepancies()).isEmpty();
        VolumeId second = testFleet.ids.volume();
        testFleet.join(server.id(), second, 0, false);
        assertThat(testFleet.fleet.discrepancies())
                .singleElement()
                .asString()
                .contains(first.value(), second.value());
    }

    @Test
    void F2_volumesOfAnInstanceAreAllPages() {
        List<VolumeId> ids =
                Stream.concat(
                                Stream.of(TestFleet.volumeOf(server.id())),
                                Stream.generate(testFleet.ids::volume))
                        .limit(1100)
                        .toList();
        testFleet.store.transact(tx -> {
            ids.forEach(id -> VolumeRows.put(tx, attachedRow(id)));
            return ids.size();
        });

        assertThat(testFleet.fleet.volumesOf(server.id()))
                .extracting(Volume::id)
                .containsExactlyElementsOf(ids.stream().sorted().toList());
        assertThat(testFleet.fleet.volumesOf(testFleet.ids.instance())).isEmpty();
        Page<Volume> first = testFleet.fleet.volumes(Page.Request.first(1000));
        Page<Volume> second = testFleet.fleet.volumes(new Page.Request(1000, first.next()));
        assertThat(first.items()).isSortedAccordingTo(Comparator.comparing(Volume::id));
        assertThat(second.items()).hasSize(100);
        assertThat(second.next()).isEmpty();
    }

    private Volume attachedRow(VolumeId id) {
        return new Volume(
                id,
                new VolumeSpec("here", "local", "local"),
                VolumeState.ATTACHED,
                Optional.of(server.id()),
                1);
    }
}
