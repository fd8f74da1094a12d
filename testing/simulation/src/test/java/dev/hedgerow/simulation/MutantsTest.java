package dev.hedgerow.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.harness.LongTier;
import dev.hedgerow.simulation.consistency.ConsistencyScenario;
import dev.hedgerow.testsupport.Mutant;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** Mutation tests: each removes a protection from the replicated store, and expects a failure. */
final class MutantsTest {
    private static final String ANOMALY =
            "is not linearizable|have no order|no transaction appended|value twice|for others|sum of the accounts|same number|is in the set since|was not added|added twice";

    /** A mutant, the test method that kills it, and a pattern for the failure. */
    record Case(String name, Mutant mutant, Class<?> test, String method, String failure) {
        @Override
        public String toString() {
            return name;
        }
    }

    static final List<Case> CASES =
            List.of(
                    anomaly(
                            "K1: leader that serves before an entry of its term",
                            "simulation.cluster.SimulatedLog",
                            "&& raft.termAt(applied) == leads",
                            ""),
                    anomaly(
                            "K4: timestamp without a check of the lease",
                            "store.cluster.Leadership",
                            "lease.isValid(term) ?",
                            "lease.isReady(term) ?"),
                    anomaly(
                            "K4: timestamp that was requested before the transaction",
                            "store.cluster.ReadTimestamps",
                            "first = sent + 1",
                            "first = inFlight ? sent : sent + 1"),
                    anomaly(
                            "K4: read of a follower without the leader",
                            "store.commit.TransactionRunner",
                            "if (transaction.writesNothing()) { throw new WouldBlockException(); }",
                            ""),
                    anomaly(
                            "K5: row cache that misses entries of the log",
                            "store.replica.Replica",
                            "rows.onCommit(changes);",
                            ""),
                    anomaly(
                            "K6: validation of written keys only",
                            "store.commit.ConflictWindow",
                            "written > read)",
                            "written > read && proposal.writes.changes().containsKey(key))"),
                    anomaly(
                            "K7: token that is not in the log",
                            "store.cluster.EntryFormat",
                            "entry.writes(),",
                            "entry.writes().stream().filter(each -> dev.hedgerow.store.commit.IdempotencyTokens.otherKeys().contains(each.key())).toList(),"),
                    anomaly(
                            "K7: delayed proposal of an old session",
                            "store.cluster.Leadership",
                            "!session.accept(transaction)",
                            "transaction.session() == session.number() && !session.accept(transaction)"),
                    new Case(
                            "conflict window that forgets what another server needs",
                            new Mutant(
                                    "store.commit.Sequencer",
                                    "oldest.read().apply(replica.visible())",
                                    "replica.visible()"),
                            ReplicatedTransactionsTest.class,
                            "commitOfAnotherRowCausesNoConflictOnAFollower",
                            "each of 1 attempts"),
                    new Case(
                            "leader without the claims of loads",
                            new Mutant(
                                    "store.cluster.Leadership",
                                    "CommitTimestamp.ZERO),",
                                    "replica.visible()),"),
                            ReplicatedTransactionsTest.class,
                            "nextLeaderKeepsTheClaimOfABulkLoad",
                            "to raise a throwable"),
                    new Case(
                            "transactions of one server without turns",
                            new Mutant(
                                    "store.commit.TransactionRunner",
                                    "ticket.recordConflict(key);",
                                    ""),
                            ReplicatedTransactionsTest.class,
                            "clientsOfOneFollowerTakeTurnsAtARow",
                            "each of 6 attempts"),
                    new Case(
                            "contended key without turns",
                            new Mutant(
                                    "store.commit.ContendedKeys",
                                    "return other < own",
                                    "return false"),
                            ReplicatedTransactionsTest.class,
                            "followerCommitsToARowThatTheLeaderChangesAllTheTime",
                            "each of 50 attempts"),
                    new Case(
                            "K6: unprepared read only participant",
                            new Mutant(
                                    "store.group.TwoPhaseCommit",
                                    "for (int group : participants.others()) {",
                                    "for (int group : participants.others()) { if (participants.writes(group, Proposal.Phase.COMMIT).changes().isEmpty()) { continue; }"),
                            SeveralGroupsTest.class,
                            "K6_participantThatWasOnlyReadKeepsItsRowsUntilTheCommit",
                            "row that was read"),
                    new Case(
                            "K6: prepare without shared intents",
                            new Mutant(
                                    "store.commit.KeyLocks",
                                    "writes(key) || reads(key)",
                                    "writes(key)"),
                            SeveralGroupsTest.class,
                            "K6_participantThatWasOnlyReadKeepsItsRowsUntilTheCommit",
                            "row that was read"),
                    new Case(
                            "K15: reader that ignores intents",
                            new Mutant("store.commit.Intent", "read.isAfter(stamp) &&", "false &&"),
                            SeveralGroupsTest.class,
                            "K15_readersWaitForAnIntentOfACommittedTransaction",
                            "both rows"),
                    new Case(
                            "K15: record that is deleted before its intents",
                            new Mutant(
                                    "store.group.IntentRecovery",
                                    "replica.readers().now()",
                                    "replica.readers().newest()"),
                            SeveralGroupsTest.class,
                            "K15_anotherServerFinishesACommitWhoseCoordinatorHasCrashed",
                            "both rows"),
                    new Case(
                            "K15: commit that does not read its record",
                            new Mutant("store.range.Participants", "home.keys.add(record);", ""),
                            SeveralGroupsTest.class,
                            "K15_slowCoordinatorCannotCommitWhatWasAborted",
                            "all rows"),
                    new Case(
                            "K16: oracle that forgets its bound",
                            new Mutant(
                                    "store.cluster.TimestampOracle",
                                    "shared = bound;",
                                    "shared = bound = CommitTimestamp.ZERO;"),
                            SeveralGroupsTest.class,
                            "K16_nextOracleContinuesAfterAllTimestampsOfTheLastOne",
                            "acknowledged writes"),
                    new Case(
                            "K19: cursor from before the group was confirmed",
                            new Mutant(
                                    "store.version.VersionedReader",
                                    "version != cursorVersion &&",
                                    "false &&"),
                            SeveralGroupsTest.class,
                            "K19_readerThatDiscoversAGroupWaitsForItsEntries",
                            "acknowledged write"),
                    new Case(
                            "K5: timestamp that is closed with an entry in flight",
                            new Mutant(
                                    "store.cluster.Leadership", "!log.awaitApplied(at)", "false"),
                            SeveralGroupsTest.class,
                            "K5_readerWaitsForAnEntryInFlightWithAnEarlierTimestamp",
                            "write before the timestamp"),
                    new Case(
                            "K10: timestamp from before the ownership",
                            new Mutant(
                                    "store.range.Participants",
                                    "range.generation().isAfter(read)",
                                    "false"),
                            SeveralGroupsTest.class,
                            "K10_transactionThatScannedBeforeAMoveRunsAgain",
                            "rows of each attempt"),
                    new Case(
                            "K10: leader without a check of the ownership",
                            new Mutant("store.commit.LockQueue", "moved.isPresent()", "false"),
                            SeveralGroupsTest.class,
                            "K10_earlierOwnerRefusesAWriteThatWasRoutedBeforeTheMove",
                            "to raise a throwable"),
                    new Case(
                            "K20: read without the earlier owner",
                            new Mutant(
                                    "store.replica.ReplicaState",
                                    "&& !owner.generation().isAfter(resolved)",
                                    ""),
                            SeveralGroupsTest.class,
                            "K20_movedRangeHasItsHistoryAndItsCountersOnAServerWithoutTheLastEntries",
                            "the counter"),
                    new Case(
                            "K20: counter without the earlier owner",
                            new Mutant(
                                    "store.commit.LockQueue", "!state.hasEarlierOwners()", "false"),
                            SeveralGroupsTest.class,
                            "K20_movedRangeHasItsHistoryAndItsCountersOnAServerWithoutTheLastEntries",
                            "the counter"),
                    new Case(
                            "K11: repeated deletion of records",
                            new Mutant("store.group.IntentRecovery", "deleted = stamp;", ""),
                            SeveralGroupsTest.class,
                            "K11_recordIsDeletedOnceWhileAnotherGroupHasNoLeader",
                            "one deletion"));

    private static Case anomaly(String name, String type, String before, String after) {
        return new Case(
                name,
                new Mutant(type, before, after),
                MutantsTest.class,
                "searchForAnAnomaly",
                ANOMALY);
    }

    /** Always the same seeds: new ones could all miss the schedule that exposes a mutant. */
    void searchForAnAnomaly() {
        for (long seed = 0; seed < 500; seed++) {
            Scenarios.play(new ConsistencyScenario(1), seed);
        }
    }

    @ParameterizedTest
    @FieldSource("CASES")
    void mutantFitsTheSource(Case each) throws IOException {
        assertThat(each.mutant().source()).contains(each.mutant().after());
    }

    @LongTier
    @ParameterizedTest
    @FieldSource("CASES")
    void mutantIsKilled(Case each, @TempDir Path folder) throws Exception {
        assertThat(
                        each.mutant()
                                .run(each.test(), each.method(), folder)
                                .map(Throwable::toString)
                                .orElse("the test passes"))
                .containsPattern(each.failure());
    }
}
