package dev.hedgerow.columns;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.harness.LongTier;
import dev.hedgerow.testsupport.Mutant;
import java.nio.file.Path;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Mutation tests: each removes a protection of open graphs, and expects a test to fail. */
@LongTier
@Timeout(300)
final class OpenMutantsTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    branchesThatMergeEqualKeysGetOneNodeWithTheRelationshipsOfBoth | columns.open.OpenWriter | identity.isEmpty() && pattern != null | false
                    equalChildrenOfDifferentParentsStayTwoNodes | cypher.update.Creation | isMerge && relationships.isEmpty() | isMerge
                    nodeThatTakesTheFormerKeyOfADeletedOneIsNotTakenForIt | columns.open.OpenWriter | < 0 && !graph.pending().editor().isRetired(id) | < 0
                    entityThatSeveralBranchesCreatedStaysOneInLaterMerges | graph.merge.Incarnations | if (seen.add(joined)) | if (false)
                    labelsAreFlagsAndPropertiesMergeByName | graph.merge.value.OpenMerge | !base.contains(label) | true
                    labelsAreFlagsAndPropertiesMergeByName | graph.merge.ThreeWayMerge | mergedByName(row, labels, name, values)) | values.ours())
                    constraintOfOneBranchFindsTheDuplicatesOfBoth | graph.migration.MergeSchemas | !missing.isEmpty() | false
                    relationshipsWithOneUniqueValueBetweenOtherNodesHaveOtherIds | columns.open.OpenWriter | return entity.source() < 0 | return true
                            idOfANodeThatACherryPickHasChangedIsNotDerivedAgain | schema.OpenRow | return !row.identity().isEmpty() | return false
                            rowWithoutAnIdDoesNotReplaceANodeThatACherryPickHasChanged | graph.open.RowIdentities | !row.losesIdentityTo( | null != (
                            twoIdsWithOneUniqueValueAreADuplicateThatNoPolicyResolves | graph.storage.Violations | !duplicates.test(one, other) | true
                    """)
    void mergeTestFailsWithoutItsProtection(
            String test, String type, String before, String after, @TempDir Path folder)
            throws Exception {
        assertThat(new Mutant(type, before, after).run(OpenMergeTest.class, test, folder))
                .containsInstanceOf(AssertionError.class);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    cachedPlanFindsALabelAndAPropertyThatWereCreatedLater | columns.open.OpenRelationships | private record Member( | public boolean leadsOnlyTo(GraphData.NodeSet ends, Direction way) { return members.isEmpty(); } private record Member(
                    scanOfALabelConflictsWithANodeThatIsCreatedDuringItsCommit | graph.commit.LabelConflicts | for (List<String> scope : scopes) | for (List<String> scope : Set.<List<String>>of())
                    """)
    void testFailsWithoutItsProtection(
            String test, String type, String before, String after, @TempDir Path folder)
            throws Exception {
        assertThat(new Mutant(type, before, after).run(OpenGraphTest.class, test, folder))
                .containsInstanceOf(AssertionError.class);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    rowThatWasDeletedIsNeitherLinkedNorUpdated | Premises | !changed.get().contains(row) | true
                    deletionConflictsWithARelationshipThatItsStatementHasNotSeen | Premises | reads.hasAllEdges(node) | true
                    statementOfAnotherEpochIsNotBelieved | StatementWriter | write.epoch() == ErasedRows.epoch(store, context.id()) | true
                    rowsThatTheLogCannotVouchForAreComparedByTheirVersions | Premises | TypeRowCodec.version(row).isAfter(reads.at()) | false
                    """)
    void premiseTestFailsWithoutItsProtection(
            String test, String type, String before, String after, @TempDir Path folder)
            throws Exception {
        assertThat(
                        new Mutant("graph.write." + type, before, after)
                                .run(PremisesTest.class, test, folder))
                .containsInstanceOf(AssertionError.class);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    open.OpenTable | return yields ? | return false ?
                    read.NumericIds | return yields ? | return false ?
                    """)
    void collisionTestFailsWithoutItsProtection(
            String type, String before, String after, @TempDir Path folder) throws Exception {
        assertThat(
                        new Mutant("columns." + type, before, after)
                                .run(
                                        NumericIdsTest.class,
                                        "nodesWithOneHashHaveDifferentButAmbiguousIds",
                                        folder))
                .containsInstanceOf(AssertionError.class);
    }
}
