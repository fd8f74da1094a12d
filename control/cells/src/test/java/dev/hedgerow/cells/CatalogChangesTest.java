package dev.hedgerow.cells;

import static dev.hedgerow.cells.TestCells.change;
import static dev.hedgerow.cells.TestCells.refused;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.cells.Placement.State;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.testsupport.Mutant;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CatalogChangesTest {
    private final TestCells fleet = new TestCells(2);
    private final Placements placements = fleet.control().placements();

    @AfterEach
    void close() {
        fleet.close();
    }

    private void recover() {
        fleet.wire = _ -> {};
        fleet.pass(CatalogChanges.IN_DOUBT.plusSeconds(1));
        fleet.control().catalog().recover();
        fleet.beat(1, TestCells.EMPTY);
    }

    private List<String> names() {
        return fleet.control().directory().list("default", "", 100).stream()
                .map(Placement::name)
                .toList();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "catalog.prepare",
                "catalog.prepare answer",
                "catalog.settle",
                "catalog.settle answer"
            })
    void F1_registryFollowsTheCellWhicheverMessageIsLost(String lost) {
        Intent old = fleet.apply(1, fleet.creation("old"));
        Intent fresh = fleet.creation("fresh");
        fleet.wire =
                message -> {
                    if (message.equals(lost)) {
                        throw HedgerowException.of(Failure.UNAVAILABLE);
                    }
                };
        boolean commits = lost.contains("settle");
        for (Intent intent : List.of(fresh, change(old, "renamed", State.ACTIVE))) {
            if (commits) {
                fleet.apply(1, intent);
            } else {
                refused(Failure.UNAVAILABLE, () -> fleet.apply(1, intent));
            }
        }

        recover();

        assertThat(names())
                .isEqualTo(commits ? List.of("fresh", "renamed") : List.of("old"))
                .isEqualTo(
                        Stream.of(fresh, old)
                                .flatMap(each -> fleet.nameIn(1, each.graph()).stream())
                                .toList());
        assertThat(fleet.slots()).containsExactly(0L, (long) names().size());
        fleet.apply(0, fleet.creation(commits ? "old" : "renamed"));
    }

    @Test
    void lateCreationDoesNotReviveAnAbandonedGraph() {
        Intent late = fleet.creation("shop");
        fleet.wire =
                message -> {
                    if (message.equals("catalog.prepare answer")) {
                        recover();
                        fleet.apply(0, fleet.creation("shop"));
                    }
                };

        refused(Failure.UNAVAILABLE, () -> fleet.apply(1, late));

        assertThat(fleet.nameIn(1, late.graph())).isEmpty();
    }

    @Test
    void lateCreationCommitsWithoutTheRecordOfTheAbort(@TempDir Path folder) throws Exception {
        var mutant =
                new Mutant(
                        "cells.CatalogChanges",
                        "tx.put(key(prepared), Tuple.of(prepared.changed(), false));",
                        "");

        assertThat(mutant.run(getClass(), "lateCreationDoesNotReviveAnAbandonedGraph", folder))
                .containsInstanceOf(AssertionError.class);
    }

    @Test
    void F3_concurrentCreationsDoNotConflictAndStopAtTheLastSlot() {
        fleet.registry(tx -> {
            fleet.control().registry().put(tx, new Tier("standard", 3, 0, 0));
            return true;
        });
        var attempts = new AtomicInteger();
        Function<Transaction, Placement> overtaken =
                tx -> {
                    Placement row =
                            placements.prepare(
                                    tx, 1, fleet.creation("slow" + attempts.incrementAndGet()), 0);
                    fleet.apply(1, fleet.creation("fast" + attempts));
                    return row;
                };

        fleet.registry(overtaken);
        assertThat(attempts).hasValue(1);

        assertThat(refused(Failure.NO_CAPACITY, () -> fleet.registry(overtaken)))
                .contains("all its 3 slots");
        assertThat(fleet.slots()).containsExactly(0L, 3L);
    }

    @Test
    void F4_repetitionIsHarmlessAndAnIdIsNeverUsedAgain() {
        Intent intent = fleet.creation("shop");
        Placement prepared = fleet.registry(tx -> placements.prepare(tx, 1, intent, 7));
        assertThat(fleet.<Placement>registry(tx -> placements.prepare(tx, 1, intent, 7)))
                .isEqualTo(prepared);
        Placement active = fleet.registry(tx -> placements.settle(tx, prepared, true));
        assertThat(fleet.<Placement>registry(tx -> placements.settle(tx, prepared, false)))
                .isEqualTo(active);

        refused(
                Failure.ALREADY_EXISTS,
                () ->
                        fleet.apply(
                                0,
                                Intent.create(
                                        intent.graph(),
                                        "other",
                                        "bert",
                                        "stolen",
                                        Requirements.NONE)));
        fleet.apply(1, change(intent, "shop", State.PURGED));
        refused(Failure.WRONG_STATE, () -> fleet.apply(1, intent));
        assertThat(fleet.slots()).containsOnly(0L);
    }

    private Intent below(String parent, String name) {
        return Intent.create(
                fleet.ids.graph(),
                "default",
                "anna",
                name,
                new Requirements(
                        Optional.empty(), Optional.empty(), Optional.empty(), Optional.of(parent)));
    }

    @Test
    void F9_subgraphsTakeNoSlotAndMoveWithTheirParent() {
        Intent parent = fleet.apply(1, fleet.creation("parent"));
        Intent child = fleet.apply(1, below("parent", "one"));
        fleet.apply(1, below("parent", "two"));
        refused(Failure.LIMIT_EXCEEDED, () -> fleet.apply(1, below("parent", "three")));
        refused(Failure.INVALID_REQUEST, () -> fleet.apply(1, below("one", "nested")));
        refused(
                Failure.WRONG_STATE,
                () -> fleet.registry(tx -> placements.beginMove(tx, child.graph(), 0, 0)));

        long epoch =
                fleet.registry(tx -> placements.beginMove(tx, parent.graph(), 0, 0))
                        .getFirst()
                        .epoch();
        refused(Failure.LOCKED, () -> fleet.apply(1, change(child, "one", State.DELETED)));
        fleet.registry(tx -> placements.endMove(tx, parent.graph(), epoch, true));

        assertThat(fleet.control().directory().list("default", "", 10))
                .extracting(Placement::cell)
                .containsExactly(0, 0, 0);
        assertThat(fleet.slots()).containsExactly(1L, 0L);
    }

    @Test
    void F11_damagedRowIsAnErrorAndNotAMissingGraph() {
        Key row = PlacementRows.key(fleet.apply(1, fleet.creation("shop")).graph());
        Directory directory = fleet.servers.get(1).directory();

        fleet.registry(tx -> {
            tx.put(row, new byte[] {1, 2, 3});
            return row;
        });
        refused(Failure.CORRUPT, () -> directory.resolve("default", "shop"));
        fleet.registry(tx -> {
            tx.delete(row);
            return row;
        });
        refused(Failure.CORRUPT, () -> directory.resolve("default", "shop"));
    }

    @Test
    void refusalSaysForEachCellWhatWouldHelp() {
        fleet.beat(0, new Cell.Load(0, 1 << 20, 1L << 40, 0));
        fleet.pass(Duration.ofMinutes(1));

        assertThat(
                        refused(
                                Failure.NO_CAPACITY,
                                () ->
                                        fleet.control()
                                                .directory()
                                                .choose("default", "shop", Requirements.NONE)))
                .contains(
                        "Not control, because 1 MiB of its disk",
                        "Not cell1, because it sends no heartbeat");
    }

    @Test
    void tokenOfACellAdmitsOneNewStoreWithinAnHour() {
        String token = fleet.invite("next");
        String late = fleet.invite("late");
        refused(
                Failure.WRONG_STATE,
                () -> Membership.join(fleet.stores.get(1), fleet, token, fleet.ids.instance()));
        Store first = fleet.store();
        Membership.join(first, fleet, token, fleet.ids.instance());
        Membership.join(first, fleet, token, fleet.ids.instance());

        refused(
                Failure.UNAUTHENTICATED,
                () -> Membership.join(fleet.store(), fleet, token, fleet.ids.instance()));
        refused(Failure.ALREADY_EXISTS, () -> fleet.invite("next"));
        fleet.pass(Membership.INVITATION_VALID);
        refused(
                Failure.UNAUTHENTICATED,
                () -> Membership.join(fleet.store(), fleet, late, fleet.ids.instance()));
    }

    @Test
    void lostCellIsRemovedOnlyAfterItsGraphsAreGivenUp() {
        fleet.apply(1, fleet.creation("shop"));
        CellRegistry cells = fleet.control().registry();
        fleet.pass(Duration.ofMinutes(1));
        refused(Failure.WRONG_STATE, () -> fleet.registry(tx -> cells.remove(tx, "cell1")));

        fleet.registry(tx -> placements.abandon(tx, cells.require(tx, 1)));
        fleet.registry(tx -> cells.remove(tx, "cell1"));

        fleet.apply(0, fleet.creation("shop"));
        assertThat(fleet.slots()).containsExactly(1L);
    }

    @Test
    void F7_lateHeartbeatOfAReplacedInstanceIsNoRoute() {
        fleet.registry(tx -> {
            fleet.control().registry().replace(tx, "in1", "spare");
            return true;
        });
        assertThatThrownBy(() -> fleet.beat(1, TestCells.EMPTY))
                .hasMessageContaining("was replaced");
    }

    @Test
    void cellThatARestoredRegistryHasForgottenReturnsButARemovedOneDoesNot() {
        fleet.registry(tx -> {
            tx.delete(Rows.SPACE.key("cell", 1));
            tx.add(Rows.SPACE.key("topology"), -100);
            return true;
        });
        assertThat(fleet.control().link().refresh().peers()).hasSize(1);

        fleet.beat(1, TestCells.EMPTY);

        fleet.registry(tx -> fleet.control().registry().remove(tx, "cell1"));
        assertThat(fleet.control().link().refresh().peers()).hasSize(1);
        refused(Failure.UNAUTHENTICATED, () -> fleet.beat(1, TestCells.EMPTY));
    }

    @Test
    void deletedGraphsOfATenantDoNotTakeSlotsWithoutLimit() {
        var strict = new Placements(new Placements.Limits(1, 1, 1), Environment.system().clock());
        for (int i = 0; i < 2; i++) {
            fleet.apply(0, change(fleet.apply(0, fleet.creation("shop")), "shop", State.DELETED));
        }

        assertThat(
                        refused(
                                Failure.LIMIT_EXCEEDED,
                                () ->
                                        fleet.registry(tx ->
                                                strict.prepare(tx, 0, fleet.creation("shop"), 0))))
                .contains("2 deleted graphs");
    }

    @Test
    void smallEmptyDiskGetsFewerGraphsThanALargeHalfFullOne() {
        fleet.beat(0, new Cell.Load(0, 90L << 30, 200L << 30, 0));
        fleet.beat(1, new Cell.Load(0, 10L << 30, 10L << 30, 0));

        for (int i = 0; i < 20; i++) {
            String name = "g" + i;
            fleet.apply(
                    fleet.control().directory().choose("default", name, Requirements.NONE),
                    fleet.creation(name));
        }

        assertThat(fleet.slots()).containsExactly(18L, 2L);
    }

    @Test
    void runningStoreLearnsThatItsCellWasRestoredElsewhere() {
        Membership former = fleet.servers.get(1).membership();
        fleet.wire =
                method -> {
                    if (method.equals(Directory.PING.name())) {
                        throw HedgerowException.of(Failure.UNAVAILABLE);
                    }
                };
        new Membership(fleet.stores.get(1), fleet, Environment.system())
                .succeed(fleet.ids.instance());

        refused(Failure.UNAUTHENTICATED, () -> fleet.beat(1, TestCells.EMPTY));

        assertThat(former.link().removal()).isPresent();
    }

    @Test
    void restartedCellRefusesTheFormerStoreOfTheControlCell() {
        Membership former = fleet.control().membership();
        var _ = former.link().refresh();
        Function<Integer, Membership> start =
                cell -> new Membership(fleet.stores.get(cell), fleet, Environment.system());
        fleet.wire =
                method -> {
                    if (method.equals(Directory.PING.name())) {
                        throw HedgerowException.of(Failure.UNAVAILABLE);
                    }
                };
        start.apply(0).succeed(fleet.ids.instance());
        start.apply(0).announce(_ -> true);
        fleet.wire = _ -> {};
        fleet.restart(1);

        refused(Failure.UNAUTHENTICATED, () -> former.link().call(1, Directory.PING, true));

        assertThat(former.link().removal()).isPresent();
    }
}
