package dev.hedgerow.moves;

import static dev.hedgerow.moves.TwoCells.GRAPH;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.Tuple;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The protocol, with one event at a chosen step. The simulation has the random histories. */
final class MoveProtocolTest {
    private static final MoveStatus COMPLETED = new MoveStatus.Completed();
    private static final Duration UNTIL_DROPPED = Duration.ofMinutes(4);

    private static void assertFails(Failure expected, Runnable action) {
        assertThatThrownBy(action::run)
                .isInstanceOfSatisfying(
                        HedgerowException.class, e -> assertThat(e.failure()).isEqualTo(expected));
    }

    private static void assertOnlyOwner(TwoCells.Cell owner, TwoCells.Cell other) {
        assertThat(other.owns(GRAPH)).as("the other cell owns the graph").isFalse();
        assertThat(owner.owns(GRAPH)).isTrue();
        owner.write(GRAPH, "later");
        assertThat(owner.rows(GRAPH)).containsExactly("first", "later");
    }

    private static void assertStays(TwoCells cells, Failure reason) {
        assertThat(cells.move()).extracting("failure").isEqualTo(reason);
        assertOnlyOwner(cells.source, cells.destination);
        assertThat(cells.destination.versions(GRAPH)).isEmpty();
    }

    @Test
    void graphArrivesWithItsHistory() {
        TwoCells.play(cells -> {
            CommitTimestamp earlier = cells.source.write(GRAPH, "deleted");
            cells.source.commit(tx -> tx.delete(TwoCells.row(GRAPH, "deleted")));

            assertThat(cells.move()).isEqualTo(COMPLETED);

            assertOnlyOwner(cells.destination, cells.source);
            try (var past = cells.destination.store.snapshot(TwoCells.scope(GRAPH), earlier)) {
                assertThat(past.get(TwoCells.row(GRAPH, "deleted")).orElseThrow().stamp())
                        .isEqualTo(earlier);
            }
            try (var now = cells.destination.store.snapshot()) {
                assertThat(Moves.copies(now, GRAPH)).containsExactly(0, 1);
            }
            assertThat(cells.source.evicted).containsExactly(GRAPH);
            assertThat(cells.source.moves.totals().completed()).isOne();
        });
    }

    @Test
    void subgraphFollowsItsRootAndOtherGraphsStay() {
        TwoCells.play(cells -> {
            cells.source.create("part");
            cells.source.create("other");

            assertThat(cells.move(cells.source, 1, GRAPH, "part")).isEqualTo(COMPLETED);
            cells.pass(UNTIL_DROPPED);

            assertThat(cells.destination.owns("part")).isTrue();
            assertThat(cells.destination.rows("part")).containsExactly("first");
            assertThat(cells.source.versions("part")).isEmpty();
            assertThat(cells.destination.versions("other")).isEmpty();
            cells.source.write("other", "later");
            assertThat(cells.source.rows("other")).containsExactly("first", "later");
        });
    }

    @ParameterizedTest
    @EnumSource(names = {"STARTED", "STORED", "COPIED"})
    void writeBeforeTheSealArrives(Moves.Step step) {
        TwoCells.play(cells -> {
            cells.at(step, () -> cells.source.write(GRAPH, "meanwhile"));

            assertThat(cells.move()).isEqualTo(COMPLETED);
            assertThat(cells.destination.rows(GRAPH)).containsExactly("first", "meanwhile");
        });
    }

    @ParameterizedTest
    @EnumSource(names = {"SEALED", "PREPARED", "RELEASED"})
    void neitherCellTakesAWriteBetweenSealAndActivation(Moves.Step step) {
        TwoCells.play(cells -> {
            cells.at(
                    step,
                    () -> {
                        assertFails(Failure.MOVED, () -> cells.source.write(GRAPH, "lost"));
                        assertFails(Failure.MOVED, () -> cells.destination.write(GRAPH, "early"));
                    });

            assertThat(cells.move()).isEqualTo(COMPLETED);
            assertOnlyOwner(cells.destination, cells.source);
        });
    }

    /** Cuts the source off at a step, and then removes it as lost. */
    private static void loseSource(TwoCells cells, Moves.Step step) {
        cells.destination.isBackedUp = false;
        cells.at(
                step,
                () ->
                        cells.network =
                                (_, _) -> {
                                    throw HedgerowException.of(Failure.UNAVAILABLE);
                                });
        var _ = cells.move();
        cells.isSourceRemoved = true;
        cells.pass(UNTIL_DROPPED);
    }

    @ParameterizedTest
    @EnumSource(names = {"PREPARED", "RELEASED"})
    void stagedCopyOfALostSourceStaysReadOnlyUntilItIsArchived(Moves.Step step) {
        TwoCells.play(cells -> {
            loseSource(cells, step);

            assertThat(cells.destination.rows(GRAPH)).containsExactly("first");
            assertThat(cells.destination.owns(GRAPH)).isFalse();
            assertFails(Failure.MOVED, () -> cells.destination.write(GRAPH, "early"));

            cells.destination.isBackedUp = true;
            cells.pass(UNTIL_DROPPED);
            assertThat(cells.destination.versions(GRAPH)).isEmpty();
        });
    }

    @Test
    void incompleteCopyOfALostSourceIsDropped() {
        TwoCells.play(cells -> {
            loseSource(cells, Moves.Step.COPIED);

            assertThat(cells.destination.versions(GRAPH)).isEmpty();
        });
    }

    @Test
    void stateThatChangesAfterItWasStagedIsStagedAgain() {
        TwoCells.play(cells -> {
            cells.at(
                    Moves.Step.PREPARED,
                    () -> cells.source.commit(tx -> cells.source.install(tx, GRAPH, Tuple.of(7))));

            assertThat(cells.move()).isEqualTo(COMPLETED);
            try (var now = cells.destination.store.snapshot()) {
                assertThat(cells.destination.state(now, GRAPH)).isEqualTo(Tuple.of(7));
            }
        });
    }

    @Test
    void moveCompletesAlthoughTheFirstAnswerToEachMessageIsLost() {
        TwoCells.play(cells -> {
            var seen = new HashSet<Tuple>();
            cells.network =
                    (cell, message) -> {
                        byte[] answer = cells.deliver(cell, message);
                        if (seen.add(Tuple.decode(message))) {
                            throw HedgerowException.of(Failure.UNAVAILABLE);
                        }
                        return answer;
                    };

            assertThat(cells.move()).isEqualTo(COMPLETED);
            assertOnlyOwner(cells.destination, cells.source);
        });
    }

    @Test
    void lostPageIsNoticedBeforeTheRelease() {
        TwoCells.play(cells -> {
            cells.network =
                    (cell, message) ->
                            Message.decode(message).body() instanceof Message.Page
                                    ? Tuple.of().encode()
                                    : cells.deliver(cell, message);

            assertStays(cells, Failure.CORRUPT);
        });
    }

    @Test
    void messagesOfAnAbortedMoveDoNotReachTheNextOne() {
        TwoCells.play(cells -> {
            var sent = new ArrayList<byte[]>();
            cells.network =
                    (cell, message) -> {
                        if (cell == 1) {
                            sent.add(message);
                        }
                        return cells.deliver(cell, message);
                    };
            cells.at(Moves.Step.PREPARED, () -> cells.source.moves.abort(0, GRAPH, 1));
            assertThat(cells.move()).isInstanceOf(MoveStatus.Aborted.class);
            // without BEGIN, which fails already for the time that it names
            List<byte[]> late = List.copyOf(sent.subList(1, sent.size()));
            assertThat(late).hasSizeGreaterThan(1);
            cells.at(
                    Moves.Step.COPIED,
                    () ->
                            late.forEach(each ->
                                    assertFails(
                                            Failure.STALE_EPOCH, () -> cells.deliver(1, each))));

            assertThat(cells.move(cells.source, 2, GRAPH)).isEqualTo(COMPLETED);
            assertOnlyOwner(cells.destination, cells.source);
        });
    }

    @ParameterizedTest
    @EnumSource(names = {"STARTED", "CLAIMED", "STORED", "COPIED", "SEALED", "STAGED", "PREPARED"})
    void abortBeforeTheReleaseKeepsTheGraphAndClearsTheDestination(Moves.Step step) {
        TwoCells.play(cells -> {
            cells.at(step, () -> cells.source.moves.abort(0, GRAPH, 1));

            assertStays(cells, Failure.CANCELLED);
        });
    }

    @Test
    void abortAfterTheReleaseHasNoEffect() {
        TwoCells.play(cells -> {
            cells.at(
                    Moves.Step.RELEASED,
                    () ->
                            assertThat(cells.source.moves.abort(0, GRAPH, 1))
                                    .isInstanceOf(MoveStatus.Released.class));

            assertThat(cells.move()).isEqualTo(COMPLETED);
            assertOnlyOwner(cells.destination, cells.source);
        });
    }

    @Test
    void startThatArrivesAfterItsAbortHasNoEffect() {
        TwoCells.play(cells -> {
            var _ = cells.source.moves.abort(0, GRAPH, 1);

            assertStays(cells, Failure.CANCELLED);
        });
    }

    @Test
    void destinationKeepsAStagedGraphUntilTheSourceAnswers() {
        TwoCells.play(cells -> {
            cells.at(
                    Moves.Step.RELEASED,
                    () ->
                            cells.network =
                                    (_, _) -> {
                                        throw HedgerowException.of(Failure.UNAVAILABLE);
                                    });
            assertThat(cells.move()).isInstanceOf(MoveStatus.Released.class);
            cells.pass(UNTIL_DROPPED);
            assertThat(cells.destination.owns(GRAPH)).isFalse();

            cells.network = cells::deliver;
            cells.pass(Duration.ofSeconds(20));

            assertOnlyOwner(cells.destination, cells.source);
        });
    }

    @ParameterizedTest
    @EnumSource
    void powerLossLeavesOneOwnerAndNoOtherCopy(Moves.Step step) {
        TwoCells.play(cells -> {
            var before = cells.source.moves;
            cells.at(step, cells::losePower);

            var _ = cells.move();
            cells.pass(UNTIL_DROPPED);

            assertThat(cells.source.moves).as("after a restart").isNotSameAs(before);
            boolean isCommitted = step.compareTo(Moves.Step.RELEASED) >= 0;
            TwoCells.Cell other = isCommitted ? cells.source : cells.destination;
            assertOnlyOwner(isCommitted ? cells.destination : cells.source, other);
            assertThat(other.versions(GRAPH)).isEmpty();
        });
    }

    @Test
    void busyGraphStays() {
        TwoCells.play(cells -> {
            cells.source.isBusy = true;

            assertStays(cells, Failure.LOCKED);
        });
    }

    @Test
    void destinationWithoutRoomGetsNothing() {
        TwoCells.play(cells -> {
            cells.destination.freeBytes = -1;

            assertStays(cells, Failure.DISK_FULL);
        });
    }

    @ParameterizedTest
    @EnumSource(names = {"STARTED", "SEALED"})
    void destinationCanRejectTheGraphUntilItIsStaged(Moves.Step step) {
        TwoCells.play(cells -> {
            cells.at(step, () -> cells.destination.rejectsGraphs = true);

            assertStays(cells, Failure.FORBIDDEN);
        });
    }

    @Test
    void returningGraphReplacesTheRetainedCopy() {
        TwoCells.play(cells -> {
            cells.source.write(GRAPH, "erased");
            cells.source.isBackedUp = false;
            assertThat(cells.move()).isEqualTo(COMPLETED);
            cells.destination.commit(tx -> tx.erase(TwoCells.row(GRAPH, "erased"), tx.stamp()));

            assertThat(cells.move(cells.destination, 2, GRAPH)).isEqualTo(COMPLETED);

            assertOnlyOwner(cells.source, cells.destination);
        });
    }

    @Test
    void discardDropsARetainedCopyAndNeverTheGraph() {
        TwoCells.play(cells -> {
            cells.source.isBackedUp = false;
            assertThat(cells.move()).isEqualTo(COMPLETED);
            cells.pass(UNTIL_DROPPED);
            assertThat(cells.source.versions(GRAPH)).as("without a backup").isNotEmpty();

            cells.source.moves.discard(GRAPH);

            assertThat(cells.source.versions(GRAPH)).isEmpty();
            assertFails(Failure.LOCKED, () -> cells.destination.moves.discard(GRAPH));
            assertOnlyOwner(cells.destination, cells.source);
        });
    }

    @Test
    void cellGivesUpAGraphOnlyForALaterEpoch() {
        TwoCells.play(cells -> {
            assertThat(cells.move(cells.source, 5, GRAPH)).isEqualTo(COMPLETED);
            TwoCells.Cell cell = cells.destination;

            cell.commit(tx -> cell.moves.disown(tx, List.of(GRAPH), 4, 0, _ -> {}));
            assertOnlyOwner(cell, cells.source);

            cell.commit(tx -> cell.moves.disown(tx, List.of(GRAPH), 6, 0, _ -> {}));
            assertThat(cell.owns(GRAPH)).isFalse();
            assertFails(Failure.MOVED, () -> cell.write(GRAPH, "lost"));
        });
    }

    @Test
    void slowMessageIsNoWrongClock() {
        TwoCells.play(cells -> {
            var seen = new HashSet<Class<?>>();
            cells.network =
                    (cell, message) -> {
                        Class<?> type = Message.decode(message).body().getClass();
                        if ((type == Message.Time.class || type == Message.Begin.class)
                                && seen.add(type)) {
                            cells.stall(Duration.ofSeconds(11));
                        }
                        return cells.deliver(cell, message);
                    };

            assertThat(cells.move()).isEqualTo(COMPLETED);
        });
    }

    @Test
    void wrongClockIsFoundAlsoBehindASlowMessage() {
        TwoCells.play(cells -> {
            var isFirst = new AtomicBoolean(true);
            cells.destination.clockAhead = Duration.ofSeconds(-15);
            cells.network =
                    (cell, message) -> {
                        if (isFirst.getAndSet(false)) {
                            cells.stall(Duration.ofSeconds(15));
                        }
                        return cells.deliver(cell, message);
                    };

            assertStays(cells, Failure.PRECONDITION_FAILED);
        });
    }

    @Test
    void fifthDepartureIsRejectedUntilAnotherHasEnded() {
        TwoCells.play(cells -> {
            List<String> others = List.of("a", "b", "c", "d");
            others.forEach(cells.source::create);
            cells.failpoints =
                    step -> {
                        if (step == Moves.Step.STARTED) {
                            cells.stall(Duration.ofSeconds(5));
                        }
                    };
            others.forEach(each -> cells.source.moves.start(0, List.of(each), 1, 1));

            assertFails(
                    Failure.OVERLOADED, () -> cells.source.moves.start(0, List.of(GRAPH), 1, 1));

            cells.pass(Duration.ofSeconds(30));
            assertThat(cells.move()).isEqualTo(COMPLETED);
        });
    }

    @Test
    void failedAssertionAbortsTheMove() {
        TwoCells.play(cells -> {
            cells.at(
                    Moves.Step.SEALED,
                    () -> {
                        throw new AssertionError("an invariant is broken");
                    });

            assertStays(cells, Failure.INTERNAL);
        });
    }
}
