package dev.hedgerow.fleet;

import static dev.hedgerow.fleet.Refusals.refused;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.fleet.decide.FleetFailpoints;
import dev.hedgerow.fleet.registry.VolumeRows;
import dev.hedgerow.harness.AlsoReplicated;
import dev.hedgerow.kernel.DurableFiles;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.Page;
import dev.hedgerow.kernel.VolumeId;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@AlsoReplicated
class AttachTest {
    private TestFleet testFleet;
    private Instance node;

    @BeforeEach
    void open(@TempDir Path root) {
        testFleet = new TestFleet(root);
        node = testFleet.join();
    }

    @AfterEach
    void close() {
        Invariants.check(testFleet.store);
        testFleet.close();
    }

    private Fleet dying(FleetFailpoints.Attach at) {
        return testFleet.fleet(
                new FleetFailpoints(step -> {
                    if (step == at) {
                        throw new TestFleet.Killed(step);
                    }
                }));
    }

    @Test
    void everyAttachRaisesTheEpochInRowAndManifest() {
        VolumeId volume = testFleet.register(TestFleet.SMALL);
        assertThat(testFleet.volumes.describe(volume).epoch()).isZero();

        assertThat(testFleet.fleet.attach(volume, node).epoch()).isEqualTo(1);
        assertThat(testFleet.fleet.attach(volume, node).epoch()).isEqualTo(2);
        assertThat(testFleet.volumes.describe(volume).epoch()).isEqualTo(2);
        assertThat(testFleet.volumes.describe(volume).instance()).contains(node.id());

        Instance other = testFleet.join();
        testFleet.fleet.takeOver(volume, other.id());
        assertThat(testFleet.fleet.attach(volume, other).epoch()).isEqualTo(3);
        assertThat(refused(Failure.LOCKED, () -> testFleet.fleet.attach(volume, node)))
                .contains(other.id().value());
    }

    @ParameterizedTest
    @EnumSource(FleetFailpoints.Attach.class)
    void killBetweenTheStepsLeavesAnAttachableVolume(FleetFailpoints.Attach step) {
        VolumeId volume = testFleet.register(TestFleet.SMALL);
        Fleet dying = dying(step);

        assertThatThrownBy(() -> dying.attach(volume, node)).isInstanceOf(TestFleet.Killed.class);
        testFleet.crash(step.name().length());
        Invariants.check(testFleet.store);

        Volume again = testFleet.fleet.attach(volume, testFleet.join(node.id()));
        assertThat(again.state()).isEqualTo(VolumeState.ATTACHED);
        assertThat(again.epoch()).isEqualTo(testFleet.volumes.describe(volume).epoch());
    }

    @Test
    void restartedInstanceKeepsItsVolumes() {
        VolumeId volume = testFleet.attached(TestFleet.SMALL, node);

        Volume before = testFleet.fleet.volume(volume);

        testFleet.crash(1);
        refused(Failure.STALE_EPOCH, () -> testFleet.fleet.folder(before));
        Instance again = testFleet.join(node.id());
        testFleet.fleet.attach(volume, again);

        Volume after = testFleet.fleet.volume(volume);
        assertThat(again.epoch()).isEqualTo(node.epoch() + 1);
        assertThat(after.epoch()).isEqualTo(before.epoch() + 1);
        assertThat(testFleet.fleet.folder(after)).isNotNull();
        refused(Failure.STALE_EPOCH, () -> testFleet.fleet.folder(before));
        refused(Failure.STALE_EPOCH, () -> testFleet.fleet.attach(volume, node));
    }

    @Test
    void F7_staleAttachIsRefused() {
        VolumeId volume = testFleet.register(TestFleet.SMALL);
        Fleet slow =
                testFleet.fleet(
                        new FleetFailpoints(step -> {
                            if (step == FleetFailpoints.Attach.EPOCH_RAISED) {
                                testFleet.fleet.attach(volume, node);
                            }
                        }));

        refused(Failure.STALE_EPOCH, () -> slow.attach(volume, node));

        assertThat(testFleet.fleet.volume(volume).epoch()).isEqualTo(2);
        assertThat(testFleet.fleet.volume(volume).state()).isEqualTo(VolumeState.ATTACHED);
    }

    @Test
    void F8_volumeWithoutItsDiskIsNotMadeAnew(@TempDir Path elsewhere) {
        VolumeId volume = testFleet.register(TestFleet.SMALL);
        var moved = new Fleet(testFleet.store, testFleet.environment, new LocalVolumes(elsewhere));

        moved.registerVolume(volume, TestFleet.in(TestFleet.SMALL));

        String sentence = refused(Failure.VOLUME_NOT_FOUND, () -> moved.attach(volume, node));

        assertThat(sentence).contains(elsewhere.toString(), "no empty one");
        assertThat(DurableFiles.names(elsewhere)).isEmpty();
    }

    @Test
    void registeringAgainIsHarmless() {
        VolumeId volume = testFleet.register(TestFleet.SMALL);
        testFleet.fleet.attach(volume, node);

        assertThat(testFleet.fleet.registerVolume(volume, TestFleet.in(TestFleet.SMALL)).state())
                .isEqualTo(VolumeState.ATTACHED);
        refused(
                Failure.ALREADY_EXISTS,
                () -> testFleet.fleet.registerVolume(volume, TestFleet.in(TestFleet.LARGE)));
        var foreign = new VolumeSpec("here", "small", "tape");
        refused(
                Failure.INVALID_REQUEST,
                () -> testFleet.fleet.registerVolume(testFleet.ids.volume(), foreign));
        refused(Failure.VOLUME_NOT_FOUND, () -> testFleet.fleet.volume(testFleet.ids.volume()));
    }

    @Test
    void F2_severalVolumesOfAnInstanceAreReported() {
        assertThat(testFleet.fleet.volumesOf(node.id())).isEmpty();
        VolumeId first = testFleet.attached(TestFleet.SMALL, node);
        assertThat(testFleet.fleet.volumesOf(node.id()))
                .containsExactly(testFleet.fleet.volume(first));
        assertThat(testFleet.fleet.discrepancies()).isEmpty();
        VolumeId second = testFleet.attached(TestFleet.SMALL, node);
        assertThat(testFleet.fleet.discrepancies())
                .singleElement()
                .asString()
                .contains(first.value(), second.value());
    }

    @Test
    void F2_volumesOfAnInstanceAreAllPages() {
        List<VolumeId> ids = Stream.generate(testFleet.ids::volume).limit(1100).toList();
        testFleet.store.transact(tx -> {
            ids.forEach(id -> VolumeRows.put(tx, attachedRow(id)));
            return ids.size();
        });

        assertThat(testFleet.fleet.volumesOf(node.id()))
                .extracting(Volume::id)
                .containsExactlyElementsOf(ids.stream().sorted().toList());
        assertThat(testFleet.fleet.volumesOf(testFleet.join().id())).isEmpty();
        Page<Volume> first = testFleet.fleet.volumes(Page.Request.first(1000));
        Page<Volume> second = testFleet.fleet.volumes(new Page.Request(1000, first.next()));
        assertThat(first.items()).isSortedAccordingTo(Comparator.comparing(Volume::id));
        assertThat(second.items()).hasSize(100);
        assertThat(second.next()).isEmpty();
    }

    private Volume attachedRow(VolumeId id) {
        return new Volume(
                id, TestFleet.in(TestFleet.SMALL), VolumeState.ATTACHED, Optional.of(node.id()), 1);
    }
}
