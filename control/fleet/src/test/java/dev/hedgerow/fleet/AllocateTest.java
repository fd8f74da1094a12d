package dev.hedgerow.fleet;

import static dev.hedgerow.fleet.Refusals.refused;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.hedgerow.fleet.decide.Explanation;
import dev.hedgerow.fleet.decide.FleetFailpoints;
import dev.hedgerow.fleet.registry.VolumeRows;
import dev.hedgerow.harness.AlsoReplicated;
import dev.hedgerow.kernel.Failpoints;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Page;
import dev.hedgerow.kernel.VolumeId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@AlsoReplicated
class AllocateTest {
    private TestFleet testFleet;
    private Instance node;
    private VolumeId volume;

    @BeforeEach
    void open(@TempDir Path root) {
        testFleet = new TestFleet(root);
        node = testFleet.join();
        volume = testFleet.attached(TestFleet.SMALL, node);
    }

    @AfterEach
    void close() {
        Invariants.check(testFleet.store);
        testFleet.close();
    }

    private List<Placement> onVolume() {
        return testFleet.fleet.graphsOn(volume, Page.Request.first(1000)).items();
    }

    private static Failpoints<FleetFailpoints.Allocate> at(
            FleetFailpoints.Allocate step, Runnable once) {
        var done = new AtomicBoolean();
        return reached -> {
            if (reached == step && done.compareAndSet(false, true)) {
                once.run();
            }
        };
    }

    private Fleet stopping(FleetFailpoints.Allocate step, Runnable once) {
        return testFleet.fleet(
                new FleetFailpoints(at(step, once), Failpoints.none(), Failpoints.none()));
    }

    @Test
    void placedGraphIsLocatedWithItsRoute() {
        AllocateRequest request = testFleet.request(TestFleet.SMALL);

        Placement placement = testFleet.fleet.allocate(request);

        assertThat(placement.state()).isEqualTo(PlacementState.RESERVED);
        assertThat(placement.subgraph()).isFalse();
        assertThat(placement.route())
                .isEqualTo(
                        new Route(
                                volume,
                                1,
                                Optional.of(new Route.Host(node.id(), "127.0.0.1:7420"))));
        assertThat(testFleet.fleet.locate(request.graph())).isEqualTo(placement);
        assertThat(onVolume()).containsExactly(placement);
        assertThat(testFleet.fleet.folder(placement))
                .endsWithRaw(Path.of(volume.value(), "graphs", request.graph().value()));
    }

    @ParameterizedTest
    @EnumSource(FleetFailpoints.Allocate.class)
    void F1_allocatingIsOneTransaction(FleetFailpoints.Allocate step) {
        AllocateRequest request = testFleet.request(TestFleet.SMALL);
        Fleet dying =
                stopping(
                        step,
                        () -> {
                            throw new TestFleet.Killed(step);
                        });

        assertThatThrownBy(() -> dying.allocate(request)).isInstanceOf(TestFleet.Killed.class);
        testFleet.crash(step.name().length());

        Invariants.check(testFleet.store);
        if (step == FleetFailpoints.Allocate.COMMITTED) {
            assertThat(onVolume()).containsExactly(testFleet.fleet.locate(request.graph()));
        } else {
            refused(Failure.PLACEMENT_NOT_FOUND, () -> testFleet.fleet.locate(request.graph()));
            assertThat(onVolume()).isEmpty();
        }
        testFleet.fleet.allocate(request);
        assertThat(onVolume()).hasSize(1);
    }

    @Test
    void F1_removingIsOneTransactionAndTheSlotIsFreedOnce() throws IOException {
        AllocateRequest request = testFleet.request(TestFleet.SMALL);
        Placement placement = testFleet.fleet.allocate(request);
        Path folder = testFleet.fleet.folder(placement);
        Files.createDirectories(folder.resolve("1"));
        Files.writeString(folder.resolve("1").resolve("graph.lbug"), "data");
        Fleet dying = removing(FleetFailpoints.Remove.TOMBSTONE_WRITTEN);
        dying.attach(volume, node);
        assertThatThrownBy(() -> dying.deallocate(request.graph()))
                .isInstanceOf(TestFleet.Killed.class);
        assertThat(testFleet.fleet.locate(request.graph()).graph()).isEqualTo(request.graph());

        DeletionRecord deletionRecord = testFleet.fleet.deallocate(request.graph());
        assertThat(deletionRecord.cleared()).isEmpty();
        refused(Failure.PLACEMENT_NOT_FOUND, () -> testFleet.fleet.locate(request.graph()));
        Fleet dyingLater = removing(FleetFailpoints.Remove.FILES_REMOVED);
        dyingLater.attach(volume, node);
        assertThatThrownBy(() -> dyingLater.clear(request.graph()))
                .isInstanceOf(TestFleet.Killed.class);
        assertThat(onVolume())
                .extracting(Placement::state)
                .containsExactly(PlacementState.DELETING);
        testFleet.crash(1);
        testFleet.fleet.attach(volume, node);
        assertThat(testFleet.fleet.clear(request.graph()).at()).isEqualTo(deletionRecord.at());
        assertThat(onVolume()).isEmpty();
    }

    private Fleet removing(FleetFailpoints.Remove dies) {
        return testFleet.fleet(
                new FleetFailpoints(
                        Failpoints.none(),
                        Failpoints.none(),
                        step -> {
                            if (step == dies) {
                                throw new TestFleet.Killed(step);
                            }
                        }));
    }

    @Test
    void clearedGraphIsGoneFromDiskAndVolume() throws IOException {
        AllocateRequest request = testFleet.request(TestFleet.SMALL);
        Path folder = testFleet.fleet.folder(testFleet.fleet.allocate(request));
        Files.createDirectories(folder.resolve("1"));
        Files.writeString(folder.resolve("1").resolve("graph.lbug"), "data");
        refused(Failure.WRONG_STATE, () -> testFleet.fleet.clear(request.graph()));
        DeletionRecord deletionRecord = testFleet.fleet.deallocate(request.graph());

        DeletionRecord cleared = testFleet.fleet.clear(request.graph());

        assertThat(folder).doesNotExist();
        assertThat(onVolume()).isEmpty();
        assertThat(cleared.at()).isEqualTo(deletionRecord.at());
        assertThat(cleared.cleared()).isPresent();
        assertThat(testFleet.fleet.clear(request.graph())).isEqualTo(cleared);
        assertThat(testFleet.fleet.deallocate(request.graph())).isEqualTo(cleared);
    }

    @Test
    void F3_twoAllocationsMeetAtTheLastSlotAndOneGetsIt() {
        for (int i = 1; i < TestFleet.SMALL.slots(); i++) {
            testFleet.fleet.allocate(testFleet.request(TestFleet.SMALL));
        }
        Fleet slow =
                stopping(
                        FleetFailpoints.Allocate.INDEXED,
                        () -> testFleet.fleet.allocate(testFleet.request(TestFleet.SMALL)));

        String sentence =
                refused(
                        Failure.NO_CAPACITY,
                        () -> slow.allocate(testFleet.request(TestFleet.SMALL)));

        assertThat(sentence).contains("no_free_slot");
        assertThat(onVolume()).hasSize(TestFleet.SMALL.slots());
    }

    @Test
    void F3_cordonMeanwhileIsSeen() {
        Fleet slow =
                stopping(FleetFailpoints.Allocate.INDEXED, () -> testFleet.fleet.cordon(node.id()));

        refused(Failure.NO_CAPACITY, () -> slow.allocate(testFleet.request(TestFleet.SMALL)));

        assertThat(onVolume()).isEmpty();
    }

    @Test
    void F4_addingTwiceIsHarmless() {
        AllocateRequest request = testFleet.request(TestFleet.SMALL);
        Placement first = testFleet.fleet.allocate(request);

        assertThat(testFleet.fleet.allocate(request)).isEqualTo(first);
        assertThat(onVolume()).hasSize(1);
    }

    @Test
    void F4_anotherOwnersIdIsACollision() {
        AllocateRequest request = testFleet.request(TestFleet.SMALL);
        testFleet.fleet.allocate(request);
        var stolen = AllocateRequest.of(TestFleet.BERT, request.graph(), TestFleet.SMALL);

        refused(Failure.ALREADY_EXISTS, () -> testFleet.fleet.allocate(stolen));
        var other = AllocateRequest.of(TestFleet.ANNA, request.graph(), TestFleet.LARGE);
        refused(Failure.ALREADY_EXISTS, () -> testFleet.fleet.allocate(other));
    }

    @Test
    void F4_tombstoneIsNotASuccess() {
        AllocateRequest request = testFleet.request(TestFleet.SMALL);
        testFleet.fleet.allocate(request);
        testFleet.fleet.deallocate(request.graph());

        refused(Failure.WRONG_STATE, () -> testFleet.fleet.allocate(request));
        testFleet.fleet.clear(request.graph());
        assertThat(refused(Failure.WRONG_STATE, () -> testFleet.fleet.allocate(request)))
                .contains("never used again");
        var stolen = AllocateRequest.of(TestFleet.BERT, request.graph(), TestFleet.SMALL);
        refused(Failure.ALREADY_EXISTS, () -> testFleet.fleet.allocate(stolen));
        refused(
                Failure.PLACEMENT_NOT_FOUND,
                () -> testFleet.fleet.deallocate(testFleet.ids.graph()));
    }

    @Test
    void F9_subgraphsAreAFieldAndLiveWithTheirParent() {
        testFleet.attached(TestFleet.SMALL, node);
        AllocateRequest parent = testFleet.request(TestFleet.SMALL);
        VolumeId home = testFleet.fleet.allocate(parent).volume();
        while (slots(home) < TestFleet.SMALL.slots()) {
            testFleet.fleet.allocate(testFleet.request(TestFleet.SMALL));
        }

        Placement child =
                testFleet.fleet.allocate(testFleet.request(TestFleet.SMALL).below(parent.graph()));

        assertThat(child.subgraph()).isTrue();
        assertThat(child.parent()).contains(parent.graph());
        assertThat(child.volume()).isEqualTo(home);
        assertThat(slots(home)).isEqualTo(TestFleet.SMALL.slots());
        assertThat(testFleet.fleet.graphsOn(home, Page.Request.FIRST).items().getLast())
                .isEqualTo(child);
        testFleet.fleet.allocate(testFleet.request(TestFleet.SMALL).below(parent.graph()));
        AllocateRequest tooMany = testFleet.request(TestFleet.SMALL).below(parent.graph());
        refused(Failure.LIMIT_EXCEEDED, () -> testFleet.fleet.allocate(tooMany));
        AllocateRequest nested = testFleet.request(TestFleet.SMALL).below(child.graph());
        refused(Failure.INVALID_REQUEST, () -> testFleet.fleet.allocate(nested));
        assertThat(refused(Failure.WRONG_STATE, () -> testFleet.fleet.deallocate(parent.graph())))
                .contains(child.graph().value());
    }

    private long slots(VolumeId id) {
        return testFleet.fleet.graphsOn(id, Page.Request.first(1000)).items().stream()
                .filter(placement -> !placement.subgraph())
                .count();
    }

    @Test
    void F9_parentRemovedMeanwhileGetsNoSubgraph() {
        AllocateRequest parent = testFleet.request(TestFleet.SMALL);
        testFleet.fleet.allocate(parent);
        Fleet slow =
                stopping(
                        FleetFailpoints.Allocate.INDEXED,
                        () -> testFleet.fleet.deallocate(parent.graph()));
        AllocateRequest child = testFleet.request(TestFleet.SMALL).below(parent.graph());

        refused(Failure.PLACEMENT_NOT_FOUND, () -> slow.allocate(child));
    }

    @Test
    void F13_placementIsExplainedWithoutAChange() {
        VolumeId idle = testFleet.register(TestFleet.SMALL);
        VolumeId second = testFleet.attached(TestFleet.SMALL, node);
        AllocateRequest request = testFleet.request(TestFleet.SMALL);
        testFleet.fleet.allocate(testFleet.request(TestFleet.SMALL));

        Explanation explanation = testFleet.fleet.explain(request);

        assertThat(explanation.considered()).isEqualTo(3);
        assertThat(explanation.candidates())
                .filteredOn(candidate -> candidate.volume().equals(idle))
                .extracting(Explanation.Candidate::verdict)
                .containsExactly(
                        new Explanation.Verdict.Rejected(
                                Explanation.Reason.NOT_ATTACHED, "it is available"));
        assertThat(explanation.chosen()).isPresent();
        assertThat(explanation.candidates().getFirst().volume())
                .isEqualTo(explanation.chosen().get());
        assertThat(testFleet.fleet.allocate(request).volume())
                .isEqualTo(explanation.chosen().get());
        // the two attached volumes share the load
        assertThat(List.of(volume, second))
                .allMatch(
                        id -> testFleet.fleet.graphsOn(id, Page.Request.FIRST).items().size() == 1);
    }

    @Test
    void noCapacitySaysWhatWouldHelp() {
        testFleet.register(TestFleet.LARGE);

        HedgerowException thrown =
                catchThrowableOfType(
                        HedgerowException.class,
                        () -> testFleet.fleet.allocate(testFleet.request(TestFleet.LARGE)));

        assertThat(thrown.failure()).isEqualTo(Failure.NO_CAPACITY);
        assertThat(thrown).hasMessageContaining("attach it to an instance");
        assertThat(thrown.context())
                .containsEntry("considered", 1)
                .containsEntry("not_attached", 1)
                .containsEntry("tier", "large");
        var unknown =
                new AllocateRequest(
                        TestFleet.ANNA, testFleet.ids.graph(), "huge", Optional.empty());
        assertThat(refused(Failure.INVALID_REQUEST, () -> testFleet.fleet.allocate(unknown)))
                .contains("large", "small");
    }

    @Test
    void reservedDiskSpaceIsNotReservedTwice() {
        Tier greedy = new Tier("greedy", 10, 1L << 20, 0);
        VolumeId only = testFleet.attached(greedy, node);
        testFleet.store.transact(tx -> {
            VolumeRows.space(tx, only, new VolumeSpace(100L << 20, 3L << 20));
            return true;
        });
        var fleet =
                new Fleet(
                        testFleet.store, testFleet.environment, List.of(greedy), testFleet.volumes);
        AllocateRequest first = testFleet.request(greedy);
        fleet.allocate(first);

        String sentence =
                refused(Failure.NO_CAPACITY, () -> fleet.allocate(testFleet.request(greedy)));

        assertThat(sentence).contains("too_little_disk");
        testFleet.store.transact(tx -> {
            fleet.advance(tx, first.graph(), PlacementState.CREATING);
            return fleet.advance(tx, first.graph(), PlacementState.ACTIVE);
        });
        fleet.allocate(testFleet.request(greedy));
    }

    @Test
    void allocationJoinsTheCallersTransaction() {
        AllocateRequest request = testFleet.request(TestFleet.SMALL);

        assertThatThrownBy(() ->
                        testFleet.store.transact(tx -> {
                            testFleet.fleet.allocate(tx, request);
                            testFleet.fleet.locate(tx, request.graph());
                            throw new TestFleet.Killed(FleetFailpoints.Allocate.COMMITTED);
                        }))
                .isInstanceOf(TestFleet.Killed.class);

        refused(Failure.PLACEMENT_NOT_FOUND, () -> testFleet.fleet.locate(request.graph()));
    }

    @Test
    void graphsOnAVolumeComeInPages() {
        var parent = testFleet.request(TestFleet.SMALL);
        testFleet.fleet.allocate(parent);
        testFleet.fleet.allocate(testFleet.request(TestFleet.SMALL));
        testFleet.fleet.allocate(testFleet.request(TestFleet.SMALL).below(parent.graph()));
        var seen = new ArrayList<GraphId>();
        Optional<String> after = Optional.empty();
        do {
            var page = testFleet.fleet.graphsOn(volume, new Page.Request(1, after));
            page.items().forEach(placement -> seen.add(placement.graph()));
            after = page.next();
        } while (after.isPresent());

        assertThat(seen).hasSize(3).doesNotHaveDuplicates();
        refused(
                Failure.INVALID_REQUEST,
                () -> testFleet.fleet.graphsOn(volume, new Page.Request(1, Optional.of("x"))));
    }

    @Test
    void onlyDeallocatingMakesATombstone() {
        AllocateRequest request = testFleet.request(TestFleet.SMALL);
        testFleet.fleet.allocate(request);

        refused(
                Failure.WRONG_STATE,
                () ->
                        testFleet.store.transact(tx ->
                                testFleet.fleet.advance(
                                        tx, request.graph(), PlacementState.DELETING)));
        refused(
                Failure.WRONG_STATE,
                () ->
                        testFleet.store.transact(tx ->
                                testFleet.fleet.advance(
                                        tx, request.graph(), PlacementState.MOVING)));
    }
}
