package dev.hedgerow.query;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.harness.LongTier;
import dev.hedgerow.testsupport.Mutant;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Mutation tests: each removes a protection of transactions, and expects a test of {@link
 * GraphTransactionTest} to fail.
 */
@LongTier
@Timeout(300)
final class TransactionMutantsTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                                    secondMergeOfAPatternWaitsAndFindsIt | LockRequests | merged.forEach( | List.of().forEach(
                                    clientsWithoutRetriesMergeAndIncrementOneNode | Workspace | !locks.isOutdated(current().commit(), !isSnapshotFixed()) | true
                                    writersThroughTwoServersLoseNoUpdate | Premises | !changed.get().contains(row) | true
                                    writerWithoutLocksFailsATransactionAtItsNextStatementOrItsCommit | WriteSet | return keys().touched.contains(changed) | return false
                                    clientsThatLinkToAHubAndThenUpdateItDoNotDeadlock | LockRequests | hash(end)), true, | hash(end)), false,
                                    lockOrderIsThatOfTheHashes | LockRequests | requests.sort(Comparator.comparingLong(Request::hash)); | ;
                                    deadlockRestartsATransactionOfOneStatement | LockTable | ? Verdict.RESTART | ? Verdict.DEADLOCK
                                    deletionWaitsForANewRelationshipAndThenFails | LockRequests | row.kind() == Change.Kind.DELETED | false
                                    relationshipThroughAnotherServerFailsTheDeletionOfItsEnd | WriteSet | !deletedNodes.isEmpty() | false
                                    commitChecksTheRelationshipsOfADeletedNode | ReadCheck | return ref instanceof Ref.EdgeRef edge | return false && ref instanceof Ref.EdgeRef edge
                                    writeWithoutEffectBlocksAnotherWriterUntilTheTransactionIsClosed | LockRequests | changes.unchanged().forEach(lockRow); | ;
                                    duplicateFailsItsStatementAlsoIfTheFirstIsNotCommittedYet | LockRequests | unique.forEach( | unique.subList(0, 0).forEach(
                                    serializableScansThatAddToEachOtherConflictAndAThirdLabelDoesNot | Workspace | ReadSet.union(reads) | writes.asReadSet(current().schema(), current().commit())
                                    commitWithAnUnknownOutcomeIsLookedUpAndAppliedOnce | Workspace | outcome = resolveUnknownOutcome(policy, write, e); | throw e;
                            commitWithAnUnknownOutcomeIsLookedUpAndAppliedOnce | Workspace | return outcome instanceof Committed | return true
                    changesOfOpenTransactionsCountAgainstTheMemoryOfTheirToken | Workspace | memory.reserve(bytes); | bytes = 0;
                    """)
    void testFailsWithoutItsProtection(
            String test, String type, String before, String after, @TempDir Path folder)
            throws Exception {
        String inPackage =
                switch (type) {
                    case "Premises" -> "graph.write.";
                    case "ReadCheck" -> "graph.commit.";
                    default -> "query.transaction.";
                };
        var mutant = new Mutant(inPackage + type, before, after);

        assertThat(mutant.run(GraphTransactionTest.class, test, folder)).isPresent();
    }

    @Test
    void mergeOfAPatternWithoutADerivedIdNeedsItsLock(@TempDir Path folder) throws Exception {
        var mutant =
                new Mutant(
                        "query.transaction.LockRequests", "merged.forEach(", "List.of().forEach(");

        assertThat(
                        mutant.run(
                                OpenGraphTransactionTest.class,
                                "mergeCreatesOneNodeAlsoIfAllItsDerivedIdsAreTaken",
                                folder))
                .isPresent();
    }

    @Test
    void waiterThatKeepsItsSlotBlocksOthers(@TempDir Path folder) throws Exception {
        var mutant =
                new Mutant(
                        "query.Update",
                        ": runAndCommit();",
                        ": executor.admitted(call, held -> { var last = workspace.runAndCommit(() -> execute(held), this::signature, call.waitLimit(), false); return last.result(); });");

        assertThat(
                        mutant.run(
                                GraphTransactionTest.class,
                                "waitersReturnTheirSlotsAndOtherRowsStayWritable",
                                folder))
                .isPresent();
    }

    @Test
    void mutantWithoutEffectPasses(@TempDir Path folder) throws Exception {
        var mutant =
                new Mutant(
                        "query.transaction.LockRequests",
                        "merged.forEach(",
                        "List.copyOf(merged).forEach(");

        assertThat(
                        mutant.run(
                                GraphTransactionTest.class,
                                "secondMergeOfAPatternWaitsAndFindsIt",
                                folder))
                .isEmpty();
    }
}
