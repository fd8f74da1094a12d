package dev.hedgerow.simulation;

import static dev.hedgerow.simulation.ThreeGroups.ROWS;
import static dev.hedgerow.simulation.ThreeGroups.increment;
import static dev.hedgerow.simulation.ThreeGroups.play;
import static dev.hedgerow.simulation.ThreeGroups.rowValues;
import static dev.hedgerow.simulation.ThreeGroups.rows;
import static dev.hedgerow.simulation.ThreeGroups.value;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Task;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Subspace;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.TransactionOptions;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Transactions across Raft groups, each with the one order of events that it is about. */
final class SeveralGroupsTest {
    private static final TransactionOptions ONCE = TransactionOptions.DEFAULT.withAttempts(1);

    @Test
    void K15_readersWaitForAnIntentOfACommittedTransaction() {
        play(groups -> {
            increment(groups.store(0), 1);
            groups.holdAfter(1, 1);
            increment(groups.store(0), 0, 100);
            var read = groups.call(() -> rowValues(groups.store(2), 0, 100));
            groups.sleep(100);
            groups.release();
            assertThat(read.await()).as("both rows").containsExactly(1L, 1L);
        });
    }

    @Test
    void K15_anotherServerFinishesACommitWhoseCoordinatorHasCrashed() {
        play(groups -> {
            groups.holdAfter(1, 1);
            increment(groups.store(1), 0, 100);
            // long enough for a deletion of the record that comes too early
            groups.sleep(1_000);
            groups.cluster().crash(groups.server(1));
            groups.release();
            assertThat(rowValues(groups.store(2), 0, 100)).as("both rows").containsExactly(1L, 1L);
        });
    }

    @Test
    void K15_anotherServerAbortsAPrepareWhoseCoordinatorHasCrashed() {
        play(groups -> {
            groups.holdAfter(1, 0);
            var _ = groups.call(() -> increment(groups.store(1), 100, 200));
            groups.sleep(200);
            groups.cluster().crash(groups.server(1));
            groups.release();
            groups.sleep(3_000);
            increment(groups.store(0), 200);
            assertThat(rowValues(groups.store(0), 100, 200)).containsExactly(0L, 1L);
        });
    }

    @Test
    void K15_slowCoordinatorCannotCommitWhatWasAborted() {
        play(groups -> {
            groups.holdAfter(1, 0);
            var slow = groups.call(() -> increment(groups.store(1), 0, 100, 200));
            groups.sleep(2_000);
            groups.release();
            slow.await();
            assertThat(rowValues(groups.store(0), 0, 100, 200))
                    .as("all rows")
                    .containsExactly(1L, 1L, 1L);
        });
    }

    @Test
    void K6_participantThatWasOnlyReadKeepsItsRowsUntilTheCommit() {
        play(groups -> {
            groups.holdAfter(1, 0);
            var reader =
                    groups.call(() ->
                            groups.store(1)
                                    .transact(
                                            TransactionOptions.DEFAULT,
                                            tx -> value(tx, 200) == 0 && increment(tx, 0, 100)));
            groups.sleep(150);
            var writer = groups.call(() -> increment(groups.store(2), 200));
            groups.sleep(150);
            groups.release();
            assertThat(reader.await().committed().value()).isTrue();
            assertThat(writer.await())
                    .as("the write of the row that was read")
                    .isGreaterThan(reader.await().stamp());
        });
    }

    @Test
    void K16_laterWriteInAnotherGroupHasALaterTimestampWhateverTheClocksSay() {
        play(groups -> {
            groups.server(1).machine().jump(Duration.ofSeconds(8));
            groups.server(2).machine().jump(Duration.ofSeconds(-8));
            increment(groups.store(1), 100);
            try (var second = groups.store(0).snapshot(increment(groups.store(2), 200))) {
                assertThat(List.of(value(second, 100), value(second, 200))).containsExactly(1L, 1L);
            }
        });
    }

    @Test
    void K16_nextOracleContinuesAfterAllTimestampsOfTheLastOne() {
        play(groups -> {
            groups.server(0).machine().jump(Duration.ofSeconds(8));
            increment(groups.store(0), 100);
            CommitTimestamp first = increment(groups.store(0), 100);
            groups.lead(0, 2);
            assertThat(rowValues(groups.store(2), 100))
                    .as("the acknowledged writes")
                    .containsExactly(2L);
            assertThat(increment(groups.store(2), 200)).isGreaterThan(first);
        });
    }

    @Test
    void K19_readerThatDiscoversAGroupKeepsItsSnapshot() {
        play(groups -> {
            increment(groups.store(1), 0, 200);
            try (var early = groups.store(0).snapshot()) {
                assertThat(value(early, 0)).isEqualTo(1);
                increment(groups.store(1), 0, 200);
                assertThat(value(early, 200)).isEqualTo(1);
            }
        });
    }

    @Test
    void K19_readerThatDiscoversAGroupWaitsForItsEntries() {
        play(groups -> {
            groups.cluster().cutLog(groups.server(0), 2);
            increment(groups.store(2), 200);
            var read =
                    groups.call(() ->
                            groups.store(0)
                                    .transact(tx -> List.of(scanned(tx, 0), scanned(tx, 200))));
            groups.sleep(100);
            groups.cluster().repair();
            assertThat(read.await()).as("the acknowledged write").containsExactly(0L, 1L);
        });
    }

    @Test
    void K5_readerWaitsForAnEntryInFlightWithAnEarlierTimestamp() {
        play(groups -> {
            groups.holdAfter(1, 0);
            var _ = groups.call(() -> increment(groups.store(1), 100));
            groups.sleep(100);
            var read = groups.call(() -> rowValues(groups.store(2), 100));
            groups.sleep(100);
            groups.release();
            assertThat(read.await()).as("the write before the timestamp").containsExactly(1L);
        });
    }

    @Test
    void K18_repetitionWhoseDataAndTokenHaveAnotherGroupHasNoEffect() {
        play(groups -> {
            var options =
                    TransactionOptions.DEFAULT.withToken(
                            new TransactionOptions.Token(
                                    ROWS.key(150), "once", groups.store(0).time()));
            var first = groups.store(0).transact(options, tx -> increment(tx, 0));
            groups.store(0).move(List.of(rows(150, 151)), 2);
            groups.lead(2, 1);
            var again = groups.store(2).transact(options, tx -> increment(tx, 100));
            assertThat(again.stamp()).isEqualTo(first.stamp());
            assertThat(rowValues(groups.store(1), 0, 100)).containsExactly(1L, 0L);
        });
    }

    @Test
    void K10_transactionThatScannedBeforeAMoveRunsAgain() {
        play(groups -> {
            var seen = new ArrayList<Integer>();
            groups.store(0)
                    .transact(tx -> {
                        seen.add(tx.scan(rows(100, 150), 10, Reader.Direction.ASCENDING).size());
                        if (seen.size() == 1) {
                            increment(groups.store(1), 120);
                            groups.store(0).move(List.of(rows(110, 130)), 2);
                        }
                        return increment(tx, 200);
                    });
            assertThat(seen).as("the rows of each attempt").containsExactly(0, 1);
        });
    }

    @Test
    void K10_earlierOwnerRefusesAWriteThatWasRoutedBeforeTheMove() {
        play(groups -> {
            groups.holdAfter(1, 0);
            var move =
                    groups.call(() -> {
                        groups.store(0).move(List.of(rows(100, 150)), 2);
                        return true;
                    });
            groups.sleep(150);
            var write = groups.call(() -> groups.store(1).transact(ONCE, tx -> increment(tx, 100)));
            groups.sleep(50);
            groups.release();
            move.await();
            assertThatThrownBy(write::await).hasMessageContaining("each of 1 attempts");
        });
    }

    @Test
    void K20_movedRangeHasItsHistoryAndItsCountersOnAServerWithoutTheLastEntries() {
        play(groups -> {
            CommitTimestamp first = increment(groups.store(0), 100);
            groups.cluster().cutLog(groups.server(2), 1);
            increment(groups.store(0), 100);
            groups.store(0).move(List.of(rows(100, 150)), 2);
            var read = groups.call(() -> rowValues(groups.store(2), 100));
            groups.sleep(20);
            var write = groups.call(() -> increment(groups.store(0), 100));
            groups.sleep(100);
            groups.cluster().repair();
            write.await();
            assertThat(read.await()).as("the counter").containsExactly(2L);
            assertThat(rowValues(groups.store(2), 100)).as("the counter").containsExactly(3L);
            try (var then = groups.store(2).snapshot(first)) {
                assertThat(value(then, 100)).isEqualTo(1);
            }
        });
    }

    @Test
    void G4_blindWritesAcrossGroupsWaitInsteadOfConflicting() {
        play(groups -> {
            IntStream.of(0, 0, 1)
                    .mapToObj(server ->
                            groups.call(() ->
                                    groups.store(server)
                                            .transact(ONCE, tx -> increment(tx, 0, 100))))
                    .toList()
                    .forEach(Task::await);
            assertThat(rowValues(groups.store(0), 0, 100)).containsOnly(3L);
        });
    }

    @Test
    void followerReadsAClosedTimestampWithoutAnyLeader() {
        play(groups -> {
            CommitTimestamp written = increment(groups.store(0), 0, 100);
            groups.sleep(1_000);
            groups.cluster().crash(groups.server(0));
            groups.cluster().crash(groups.server(1));
            groups.sleep(2_000);
            try (var then = groups.store(2).snapshot(written)) {
                assertThat(List.of(value(then, 0), value(then, 100), value(then, 200)))
                        .containsExactly(1L, 1L, 0L);
            }
            assertThatThrownBy(groups.store(2)::snapshot).hasMessageContaining("no leader");
        });
    }

    @Test
    void K13_groupWithoutALeaderStopsOnlyItsKeys() {
        play(groups -> {
            groups.cluster().servers().forEach(server -> groups.cluster().cutLog(server, 2));
            groups.sleep(3_000);
            increment(groups.store(2), 0, 100);
            assertThat(rowValues(groups.store(2), 0, 100)).containsOnly(1L);
            assertThatThrownBy(() -> rowValues(groups.store(0), 200))
                    .hasMessageContaining("Group 2 has no leader");
        });
    }

    @Test
    void rangeCountsAsModifiedWhileItsGroupIsNotAppliedHere() {
        play(groups -> {
            Store.LastModified modified = groups.store(0).lastModified(rows(200, 201));
            groups.cluster().cutLog(groups.server(0), 2);
            CommitTimestamp written = increment(groups.store(2), 200);
            groups.store(0).snapshot().close();
            assertThat(modified.stamp()).isGreaterThanOrEqualTo(written);
        });
    }

    @Test
    void bulkLoadLocksItsRangesInAllGroupsAndAfterAMove() {
        play(groups -> {
            try (var load = groups.store(0).bulkLoad(List.of(rows(150, 250)))) {
                groups.store(1).move(List.of(rows(240, 260)), 3);
                for (int row : List.of(150, 200, 240)) {
                    assertThatThrownBy(() -> increment(groups.store(1), row))
                            .hasMessageContaining("bulk load is writing");
                    load.put(ROWS.key(row), ByteBuffer.allocate(Long.BYTES).putLong(10).array());
                }
                load.finish();
                groups.store(0)
                        .transact(tx -> {
                            tx.publish(load);
                            return true;
                        });
            }
            increment(groups.store(1), 150, 200, 240);
            assertThat(rowValues(groups.store(2), 150, 200, 240)).containsOnly(11L);
        });
    }

    @Test
    void K11_recordsAreDeletedAndIdleGroupsWriteNothing() {
        play(groups -> {
            Store store = groups.store(0);
            long rows = store.checksum(increment(store, 0, 100, 200)).rows();
            groups.sleep(2_000);
            assertThat(store.checksum(store.lastCommitted()).rows()).isEqualTo(rows - 1);
            long entries = IntStream.range(0, 3).mapToLong(groups::entries).sum();
            assertThat(rowValues(store, 0, 100, 200)).containsOnly(1L);
            groups.sleep(10_000);
            assertThat(IntStream.range(0, 3).mapToLong(groups::entries).sum()).isEqualTo(entries);
        });
    }

    @Test
    void invalidMoveCreatesNoGroup() {
        play(groups -> {
            Store store = groups.store(0);
            assertThatThrownBy(
                            () -> store.move(List.of(KeyRange.all(new Subspace(1, "tokens"))), 3))
                    .hasMessageContaining("Cannot move these keys");
            assertThatThrownBy(() -> store.move(List.of(rows(0, 1)), 4))
                    .hasMessageContaining("choose one from 0 to 3");
            assertThat(store.ranges()).extracting(Store.Range::group).containsExactly(0, 1, 2, 0);
            store.move(List.of(rows(100, 300)), 0);
            assertThat(store.ranges()).hasSize(1);
        });
    }

    @Test
    void K11_recordIsDeletedOnceWhileAnotherGroupHasNoLeader() {
        play(groups -> {
            groups.holdAfter(0, 2);
            increment(groups.store(0), 0, 100);
            groups.store(0).catchUp();
            groups.cluster().servers().forEach(server -> groups.cluster().cutLog(server, 2));
            groups.sleep(3_000);
            long entries = groups.entries(0);
            groups.release();
            groups.sleep(5_000);
            assertThat(groups.entries(0)).as("one deletion").isEqualTo(entries + 1);
        });
    }

    @Test
    void K4_T6_readOfAllGroupsSeesEveryAcknowledgedWrite() {
        play(groups -> {
            IntStream.range(0, 3).forEach(server -> increment(groups.store(server), 100 * server));
            for (int server = 0; server < 3; server++) {
                assertThat(rowValues(groups.store(server), 0, 100, 200)).containsOnly(1L);
            }
        });
    }

    @Test
    void T6_scanOfHundredRowsConfirmsTheirGroupOnce() {
        play(groups -> {
            increment(groups.store(2), IntStream.range(200, 300).toArray());
            try (var snapshot = groups.store(0).snapshot()) {
                assertThat(value(snapshot, 200)).isEqualTo(1);
                groups.cluster().crash(groups.server(1));
                groups.cluster().crash(groups.server(2));
                assertThat(snapshot.scan(rows(200, 300), 200, Reader.Direction.ASCENDING))
                        .hasSize(100);
            }
        });
    }

    @Test
    void T6_serverThatMissesAWriteFailsWithinFiveSecondsAndNeverAnswersStale() {
        play(groups -> {
            groups.cluster().cutLog(groups.server(0), 1);
            groups.cluster().cutLog(groups.server(0), 2);
            increment(groups.store(1), 100);
            increment(groups.store(2), 200);
            try (var snapshot = groups.store(0).snapshot()) {
                Duration took =
                        groups.time(() ->
                                assertThatThrownBy(() ->
                                                snapshot.scan(
                                                        rows(0, 300),
                                                        10,
                                                        Reader.Direction.ASCENDING))
                                        .isInstanceOf(HedgerowException.class));
                assertThat(took)
                        .as("one deadline for both groups")
                        .isLessThan(Duration.ofMillis(5_500));
            }
            assertThat(rowValues(groups.store(0), 99)).as("another group").containsExactly(3L);
        });
    }

    @Test
    void T6_rowIsReportedMissingOnlyAfterItsGroupIsConfirmed() {
        play(groups -> {
            groups.cluster().cutLog(groups.server(0), 2);
            increment(groups.store(2), 250);
            assertThatThrownBy(() -> rowValues(groups.store(0), 250))
                    .isInstanceOf(HedgerowException.class);
            groups.cluster().repair();
            assertThat(rowValues(groups.store(0), 250, 251)).containsExactly(1L, 0L);
        });
    }

    @Test
    void K10_T6_movedRangeIsReadFromItsNewOwner() {
        play(groups -> {
            increment(groups.store(1), 100);
            assertThat(rowValues(groups.store(0), 100)).containsExactly(1L);
            groups.store(1).move(List.of(rows(100, 150)), 2);
            groups.store(0).catchUp();
            groups.cluster().cutLog(groups.server(0), 2);
            increment(groups.store(2), 100);
            var read = groups.call(() -> rowValues(groups.store(0), 100));
            groups.sleep(100);
            groups.cluster().repair();
            assertThat(read.await()).as("the write to the new owner").containsExactly(2L);
        });
    }

    /** Unlike a point read of a recent write, a scan always uses the cursor. */
    private static long scanned(Reader reader, int row) {
        return reader.scan(KeyRange.single(ROWS.key(row)), 1, Reader.Direction.ASCENDING).stream()
                .mapToLong(Transaction::counter)
                .sum();
    }
}
