package dev.hedgerow.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.testsupport.Mutant;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Removes protections from the source of the replicated store, and expects that a test fails. */
final class MutantsTest {
    private static final String ANOMALY =
            "is not linearizable|have no order|no transaction appended|value twice|for others|sum of the accounts|same number|is in the set since|was not added|added twice";

    @TempDir private Path folder;

    private void assertFails(Mutant mutant, Class<?> test, String method, String message)
            throws Exception {
        assertThat(
                        mutant.run(test, method, folder)
                                .map(Throwable::toString)
                                .orElse("the test passes"))
                .containsPattern(message);
    }

    private void assertAnomaly(String type, String before, String after) throws Exception {
        assertFails(
                new Mutant(type, before, after),
                ConsistencySimulationTest.class,
                "K4_K5_K6_K7_clientsOfAllNodesSeeOneHistory",
                ANOMALY);
    }

    @Test
    void K1_leaderThatServesBeforeAnEntryOfItsTermIsNoticed() throws Exception {
        assertAnomaly("simulation.cluster.SimulatedLog", "&& raft.termAt(applied) == leads", "");
    }

    @Test
    void K4_timestampWithoutACheckOfTheLeaseIsNoticed() throws Exception {
        assertAnomaly("store.cluster.Leadership", "lease.isValid(term) ?", "lease.isReady(term) ?");
    }

    @Test
    void K4_timestampThatWasRequestedBeforeTheTransactionIsNoticed() throws Exception {
        assertAnomaly(
                "store.cluster.ReadTimestamps",
                "first = sent + 1",
                "first = inFlight ? sent : sent + 1");
    }

    @Test
    void K4_readOfAFollowerWithoutTheLeaderIsNoticed() throws Exception {
        assertAnomaly(
                "store.commit.TransactionRunner",
                "if (transaction.writesNothing()) { throw new WouldBlockException(); }",
                "");
    }

    @Test
    void K5_rowCacheThatMissesEntriesOfTheLogIsNoticed() throws Exception {
        assertAnomaly("store.replica.Replica", "rows.onCommit(changes);", "");
    }

    @Test
    void K6_validationOfWrittenKeysOnlyIsNoticed() throws Exception {
        assertAnomaly(
                "store.commit.ConflictWindow",
                "written > read)",
                "written > read && proposal.writes.changes().containsKey(key))");
    }

    @Test
    void K7_tokenThatIsNotInTheLogIsNoticed() throws Exception {
        assertAnomaly(
                "store.cluster.EntryFormat",
                "entry.writes(),",
                "entry.writes().stream().filter(each -> dev.hedgerow.store.commit.IdempotencyTokens.otherKeys().contains(each.key())).toList(),");
    }

    @Test
    void K7_delayedProposalOfAnOldSessionIsNoticed() throws Exception {
        assertAnomaly(
                "store.cluster.Leadership",
                "!session.accept(transaction)",
                "transaction.session() == session.number() && !session.accept(transaction)");
    }

    @Test
    void conflictWindowThatForgetsWhatAnotherNodeNeedsIsNoticed() throws Exception {
        assertFails(
                new Mutant(
                        "store.commit.Sequencer",
                        "oldest.read().apply(replica.visible())",
                        "replica.visible()"),
                ReplicatedTransactionsTest.class,
                "commitOfAnotherRowCausesNoConflictOnAFollower",
                "each of 1 attempts");
    }

    @Test
    void leaderWithoutTheClaimsOfLoadsIsNoticed() throws Exception {
        assertFails(
                new Mutant(
                        "store.cluster.Leadership",
                        "CommitTimestamp.ZERO),",
                        "replica.visible()),"),
                ReplicatedTransactionsTest.class,
                "nextLeaderKeepsTheClaimOfABulkLoad",
                "to raise a throwable");
    }

    @Test
    void transactionsOfOneNodeWithoutTurnsAreNoticed() throws Exception {
        assertFails(
                new Mutant("store.commit.TransactionRunner", "ticket.recordConflict(key);", ""),
                ReplicatedTransactionsTest.class,
                "clientsOfOneFollowerTakeTurnsAtARow",
                "each of 6 attempts");
    }

    @Test
    void contendedKeyWithoutTurnsIsNoticed() throws Exception {
        assertFails(
                new Mutant("store.commit.ContendedKeys", "return other < own", "return false"),
                ReplicatedTransactionsTest.class,
                "followerCommitsToARowThatTheLeaderChangesAllTheTime",
                "each of 50 attempts");
    }

    @Test
    void K6_unpreparedReadOnlyParticipantIsNoticed() throws Exception {
        assertFails(
                new Mutant(
                        "store.group.TwoPhaseCommit",
                        "for (int group : participants.others()) {",
                        "for (int group : participants.others()) { if (participants.writes(group, Proposal.Phase.COMMIT).changes().isEmpty()) { continue; }"),
                SeveralGroupsTest.class,
                "K6_participantThatWasOnlyReadKeepsItsRowsUntilTheCommit",
                "row that was read");
    }

    @Test
    void K6_prepareWithoutSharedIntentsIsNoticed() throws Exception {
        assertFails(
                new Mutant("store.commit.KeyLocks", "writes(key) || reads(key)", "writes(key)"),
                SeveralGroupsTest.class,
                "K6_participantThatWasOnlyReadKeepsItsRowsUntilTheCommit",
                "row that was read");
    }

    @Test
    void K15_readerThatIgnoresIntentsIsNoticed() throws Exception {
        assertFails(
                new Mutant("store.commit.Intent", "read.isAfter(stamp) &&", "false &&"),
                SeveralGroupsTest.class,
                "K15_readersWaitForAnIntentOfACommittedTransaction",
                "both rows");
    }

    @Test
    void K15_recordThatIsDeletedBeforeItsIntentsIsNoticed() throws Exception {
        assertFails(
                new Mutant(
                        "store.group.IntentRecovery",
                        "replica.readers().now()",
                        "replica.readers().newest()"),
                SeveralGroupsTest.class,
                "K15_anotherNodeFinishesACommitWhoseCoordinatorHasCrashed",
                "both rows");
    }

    @Test
    void K15_commitThatDoesNotReadItsRecordIsNoticed() throws Exception {
        assertFails(
                new Mutant("store.range.Participants", "home.keys.add(record);", ""),
                SeveralGroupsTest.class,
                "K15_slowCoordinatorCannotCommitWhatWasAborted",
                "all rows");
    }

    @Test
    void K16_oracleThatForgetsItsBoundIsNoticed() throws Exception {
        assertFails(
                new Mutant(
                        "store.cluster.TimestampOracle",
                        "shared = bound;",
                        "shared = bound = CommitTimestamp.ZERO;"),
                SeveralGroupsTest.class,
                "K16_nextOracleContinuesAfterAllTimestampsOfTheLastOne",
                "acknowledged writes");
    }

    @Test
    void K19_cursorFromBeforeTheGroupWasConfirmedIsNoticed() throws Exception {
        assertFails(
                new Mutant(
                        "store.version.VersionedReader", "version != cursorVersion &&", "false &&"),
                SeveralGroupsTest.class,
                "K19_readerThatDiscoversAGroupWaitsForItsEntries",
                "acknowledged write");
    }

    @Test
    void K5_timestampThatIsClosedWithAnEntryInFlightIsNoticed() throws Exception {
        assertFails(
                new Mutant("store.cluster.Leadership", "!log.awaitApplied(at)", "false"),
                SeveralGroupsTest.class,
                "K5_readerWaitsForAnEntryInFlightWithAnEarlierTimestamp",
                "write before the timestamp");
    }

    @Test
    void K10_timestampFromBeforeTheOwnershipIsNoticed() throws Exception {
        assertFails(
                new Mutant("store.range.Participants", "range.generation().isAfter(read)", "false"),
                SeveralGroupsTest.class,
                "K10_transactionThatScannedBeforeAMoveRunsAgain",
                "rows of each attempt");
    }

    @Test
    void K10_leaderWithoutACheckOfTheOwnershipIsNoticed() throws Exception {
        assertFails(
                new Mutant("store.commit.LockQueue", "moved.isPresent()", "false"),
                SeveralGroupsTest.class,
                "K10_earlierOwnerRefusesAWriteThatWasRoutedBeforeTheMove",
                "to raise a throwable");
    }

    @Test
    void K20_readWithoutTheEarlierOwnerIsNoticed() throws Exception {
        assertFails(
                new Mutant(
                        "store.replica.ReplicaState",
                        "&& !owner.generation().isAfter(resolved)",
                        ""),
                SeveralGroupsTest.class,
                "K20_movedRangeHasItsHistoryAndItsCountersOnANodeWithoutTheLastEntries",
                "the counter");
    }

    @Test
    void K20_counterWithoutTheEarlierOwnerIsNoticed() throws Exception {
        assertFails(
                new Mutant("store.commit.LockQueue", "!state.hasEarlierOwners()", "false"),
                SeveralGroupsTest.class,
                "K20_movedRangeHasItsHistoryAndItsCountersOnANodeWithoutTheLastEntries",
                "the counter");
    }

    @Test
    void K11_repeatedDeletionOfRecordsIsNoticed() throws Exception {
        assertFails(
                new Mutant("store.group.IntentRecovery", "deleted = stamp;", ""),
                SeveralGroupsTest.class,
                "K11_recordIsDeletedOnceWhileAnotherGroupHasNoLeader",
                "one deletion");
    }
}
