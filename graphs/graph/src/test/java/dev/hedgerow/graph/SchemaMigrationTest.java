package dev.hedgerow.graph;

import static dev.hedgerow.graph.CommitPolicy.TRUSTED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.files.RowSource;
import dev.hedgerow.graph.MergeRequest.Source;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Violation;
import dev.hedgerow.schema.Schemas;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Drops, checked changes and conversions of one graph, and what merges make of them. */
class SchemaMigrationTest {
    private static final String MAIN = Branch.MAIN;
    private static final String SCHEMA =
            """
            node Person { name: String @key  mail: String?  age: String? }
            edge Knows: Person -> Person { since: I32? }
            """;
    private static final String NUMERIC = SCHEMA.replace("age: String?", "age: I32?");

    @TempDir private Path folder;
    private TestGraph test;

    @BeforeEach
    void create() {
        test = new TestGraph(StoreKind.MEMORY, folder, SCHEMA);
        test.commit(
                test.person("ann", "mail", "a", "age", "30"),
                test.person("bob", "mail", "b", "age", "41"),
                test.knows("ann", "bob"));
        test.graph.createBranch(CreateBranch.of("dev", "ann"));
    }

    @AfterEach
    void close() {
        test.close();
    }

    private List<SchemaMigrationResult.Assessment> plan(String schema, long rowsMax) {
        return test.graph.planSchema(MAIN, Schemas.parse("s.pg", schema), rowsMax).steps();
    }

    private MergeOutcome merge(String from, String into) {
        return test.graph.merge(TRUSTED, MergeRequest.of(from, into, "ann"));
    }

    @Test
    void droppedValuesStayInEarlierCommitsAndReturnOnlyWithARestore() {
        var before = new ViewAddress.AtCommit(test.graph.head(MAIN));
        Map<String, String> rows = test.state(MAIN);

        test.migrate(MAIN, "node Person { name: String @key  age: String? }");
        test.migrate(MAIN, SCHEMA);

        assertThat(test.state(MAIN))
                .containsOnlyKeys("Person[ann]", "Person[bob]")
                .containsValue("{age=30, name=ann}");
        assertThat(test.state(before)).isEqualTo(rows);
        assertThat(
                        test.graph
                                .diff(before, ViewAddress.MAIN, Commit.Difference.Selection.ALL)
                                .counts()
                                .total())
                .isEqualTo(3);
        test.graph
                .revertTo(TRUSTED, MergeRequest.RevertTo.of(MAIN, before, "ann"), _ -> {})
                .orThrow();
        assertThat(test.state(MAIN)).isEqualTo(rows);
    }

    @Test
    void planNamesTheRowsThatPreventEachStep() {
        test.commit(test.person("cid", "mail", "a", "age", "old"), test.person("dan"));
        String strict =
                SCHEMA.replace("age: String?", "age: I32")
                        .replace("mail: String?", "mail: String? @unique")
                        .replace("-> Person", "-> Person @card(1..)");
        var head = test.graph.head(MAIN);

        assertThat(plan(strict.replace("age: I32", "age: String?"), 100))
                .map(step ->
                        step.rows() + " " + step.first().stream().map(Violation::place).toList())
                .containsExactly("4 [Person[cid]]", "4 [Person[bob], Person[cid], Person[dan]]");
        assertThat(plan(strict, 100).getFirst().first())
                .map(Violation::place)
                .containsExactly("Person[cid]", "Person[dan]");
        assertThat(plan(strict, 2)).noneMatch(SchemaMigrationResult.Assessment::complete);
        assertThatThrownBy(() -> test.migrate(MAIN, strict))
                .hasMessageContaining("Person[cid]: age: expected an integer");
        assertThat(test.graph.head(MAIN)).isEqualTo(head);
        test.commit(test.person("eve", "mail", "b"));
    }

    @Test
    void conversionKeepsTheVersionsOfRowsAndIsPartOfTheirHistory() {
        Node before = test.find("ann").orElseThrow();

        test.migrate(MAIN, NUMERIC);

        assertThat(test.property(MAIN, "ann", "age")).isEqualTo(30L);
        assertThat(test.find("ann").orElseThrow().version()).isEqualTo(before.version());
        assertThat(test.graph.history(MAIN, before.entity(), Optional.empty(), 9))
                .extracting(each -> each.commit().id())
                .containsExactly(test.graph.head(MAIN), before.version());
    }

    @Test
    void writersObeyAPendingSchemaUntilItIsAbandoned() {
        var _ = test.begin(MAIN, NUMERIC);

        assertThat(test.write(test.person("cid", "age", "old")).toString())
                .contains("prevents a running schema change");
        assertThat(plan(SCHEMA, 0))
                .map(each -> each.step().toString())
                .containsExactly("abandon the unfinished change to version 2");
        test.migrate(MAIN, SCHEMA);
        test.commit(test.person("cid", "age", "old"));
        assertThatThrownBy(() -> test.graph.completeSchema(TRUSTED, MAIN, 2, "ann", (_, _) -> {}))
                .hasMessageContaining("abandoned");
    }

    @Test
    void smallLoadThatSpansTheCommitIsParsedAgain() {
        SchemaMigrationResult change = test.begin(MAIN, NUMERIC);
        test.store.beforeNextCommit(() -> test.complete(MAIN, change, (_, _) -> {}));

        test.graph
                .load(
                        TRUSTED,
                        LoadRequest.of(
                                MAIN,
                                List.of(
                                        RowSource.of(
                                                "people", List.of(test.person("cid", "age", "7")))),
                                "ann"))
                .orThrow();

        assertThat(test.property(MAIN, "cid", "age")).isEqualTo(7L);
    }

    @Test
    void committedChangeIsRecognizedAfterLaterOnes() {
        test.migrate(MAIN, NUMERIC);
        test.migrate(MAIN, SCHEMA);
        var head = test.graph.head(MAIN);

        test.graph.completeSchema(TRUSTED, MAIN, 2, "ann", (_, _) -> {});

        assertThat(test.graph.head(MAIN)).isEqualTo(head);
    }

    @Test
    void branchCanCorrectAValueThatTheTargetCouldNotConvert() {
        test.commit(test.person("cid", "age", "old"));
        assertThat(merge(MAIN, "dev")).isInstanceOf(MergeOutcome.Merged.class);
        test.commitTo("dev", test.person("cid", "age", "90"));
        test.migrate("dev", NUMERIC);
        test.commit(test.person("dan", "age", "young"));

        assertThat(merge("dev", MAIN))
                .isInstanceOfSatisfying(
                        MergeOutcome.Rejected.class,
                        rejected ->
                                assertThat(rejected.violations())
                                        .map(Violation::place)
                                        .containsExactly("Person[dan]"));
        test.commit(test.person("dan", "age", "5"));
        assertThat(merge("dev", MAIN)).isInstanceOf(MergeOutcome.Merged.class);
        assertThat(test.property(MAIN, "cid", "age")).isEqualTo(90L);
        assertThat(test.property(MAIN, "dan", "age")).isEqualTo(5L);
    }

    @Test
    void writeToADroppedPartIsAConflictInBothDirections() {
        test.migrate(MAIN, "node Person { name: String @key  age: String? }");
        test.commitTo(
                "dev", test.person("ann", "mail", "new", "age", "31"), test.knows("bob", "ann"));

        for (MergePreview preview :
                List.of(
                        test.graph.previewMerge("dev", MAIN),
                        test.graph.previewMerge(MAIN, "dev"))) {
            assertThat(preview.conflicts())
                    .map(MergeConflict::id)
                    .containsExactly("Knows[bob]->[ann]", "Person[ann].mail");
        }
        MergeRequest request = MergeRequest.of("dev", MAIN, "ann");
        assertThat(
                        test.graph.merge(
                                TRUSTED, request.otherwise(new MergeRequest.Resolution.Theirs())))
                .isInstanceOf(MergeOutcome.Rejected.class);
        assertThat(test.graph.merge(TRUSTED, request.otherwise(new MergeRequest.Resolution.Ours())))
                .isInstanceOf(MergeOutcome.Merged.class);
        assertThat(test.state(MAIN)).containsEntry("Person[ann]", "{age=31, name=ann}");
    }

    @Test
    void newKeyMovesEdgesAndRefusesDuplicates() {
        String byMail = SCHEMA.replace("String @key  mail: String?", "String  mail: String @key");
        test.commit(test.person("cid", "mail", "a"));
        assertThatThrownBy(() -> test.migrate(MAIN, byMail)).hasMessageContaining("Person[cid]");
        test.commit(test.noPerson("cid"));

        test.migrate(MAIN, byMail);

        assertThat(test.state(MAIN)).containsOnlyKeys("Person[a]", "Person[b]", "Knows[a]->[b]");
        test.commitTo("dev", test.noPerson("bob"));
        assertThat(test.graph.previewMerge("dev", MAIN).conflicts())
                .map(MergeConflict::id)
                .contains("Person[bob]");
    }

    @Test
    void nodesCanLoseTheirKeyAndEdgesCanBecomeParallel() {
        test.migrate(MAIN, SCHEMA.replace("@key", "").replace("-> Person", "-> Person @multi"));
        test.commit(test.knows("ann", "bob"));
        assertThat(test.state(MAIN)).hasSize(4).containsKeys("Person[ann]", "Person[bob]");

        assertThat(plan(SCHEMA, 100)).anyMatch(step -> step.obstacles() == 1);
    }

    private MergeOutcome pick(Source source, CommitTimestamp commit) {
        return test.graph.merge(
                TRUSTED, MergeRequest.of(commit.toString(), MAIN, "ann").source(source));
    }

    private void restore(String branch, CommitTimestamp commit) {
        var request = MergeRequest.RevertTo.of(branch, new ViewAddress.AtCommit(commit), "ann");
        test.graph.revertTo(TRUSTED, request, _ -> {}).orThrow();
    }

    @Test
    void dropOfAPropertyThatTheTargetHasConvertedIsRejectedAlsoAsACherryPick() {
        test.migrate("dev", SCHEMA.replace("age: String?", ""));
        test.migrate(MAIN, NUMERIC);

        assertThatThrownBy(() -> merge("dev", MAIN))
                .hasMessageContaining("both changed Person.age");
        assertThatThrownBy(() -> pick(Source.CHERRY_PICK, test.graph.head("dev")))
                .hasMessageContaining("both changed Person.age");
    }

    @Test
    void revertOfADropReturnsItsValuesAlsoIfThePropertyIsBack() {
        CommitTimestamp withAges = test.graph.head(MAIN);
        test.commit(test.person("cid"));
        CommitTimestamp withoutAgeOfCid = test.graph.head(MAIN);
        test.commit(test.person("cid", "age", "7"));
        test.migrate(MAIN, SCHEMA.replace("age: String?", ""));
        CommitTimestamp drop = test.graph.head(MAIN);
        restore(MAIN, withoutAgeOfCid);

        assertThat(pick(Source.REVERT, drop)).isInstanceOf(MergeOutcome.Merged.class);
        assertThat(test.property(MAIN, "cid", "age")).isEqualTo("7");
        assertThat(pick(Source.REVERT, drop)).isInstanceOf(MergeOutcome.UpToDate.class);

        restore(MAIN, withAges);
        assertThat(pick(Source.REVERT, drop)).isInstanceOf(MergeOutcome.Conflicts.class);
    }

    @Test
    void writeIsAConflictIfItsWayToTheResultLeadsThroughAnUndoneConversion() {
        CommitTimestamp original = test.graph.head(MAIN);
        test.migrate(MAIN, NUMERIC);
        test.migrate(MAIN, SCHEMA);
        CommitTimestamp convertedTwice = test.graph.head(MAIN);
        restore(MAIN, original);
        test.graph.createBranch(CreateBranch.of("late", "ann"));
        test.commitTo("late", test.person("ann", "mail", "a", "age", "31"));
        restore(MAIN, convertedTwice);

        assertThat(
                        test.graph
                                .previewMerge(
                                        MergeRequest.of("late", MAIN, "ann"),
                                        MergePreview.Page.FIRST)
                                .conflicts())
                .map(MergeConflict::id)
                .containsExactly("Person[ann].age");
    }

    @Test
    void mergedUniqueRuleIgnoresEntriesThatAForkHasInheritedFromItsBackfill() {
        SchemaMigrationResult change =
                test.begin(MAIN, SCHEMA.replace("mail: String?", "mail: String? @unique"));
        test.commit(test.person("cid", "mail", "c"));
        test.graph.createBranch(CreateBranch.of("fork", "ann"));
        test.complete(MAIN, change, (_, _) -> {});
        test.commitTo("fork", test.person("cid", "mail", "other"), test.person("dan", "mail", "c"));

        assertThat(merge(MAIN, "fork")).isInstanceOf(MergeOutcome.Merged.class);
        assertThat(test.writeTo("fork", test.person("eve", "mail", "c")).toString())
                .contains("Person[dan]");
    }

    @Test
    void dropOfATypeThatTheTargetHasCopiedToAnotherKeyIsRejected() {
        test.migrate("dev", SCHEMA.lines().findFirst().orElseThrow());
        test.migrate(MAIN, SCHEMA.replace("@key  mail: String?", "mail: String @key"));

        assertThatThrownBy(() -> merge("dev", MAIN)).hasMessageContaining("both changed Knows");
        assertThatThrownBy(() -> pick(Source.CHERRY_PICK, test.graph.head("dev")))
                .hasMessageContaining("both changed Knows");
    }

    @Test
    void revertOfANewPropertyThatWasConvertedSinceIsRejected() {
        test.migrate(MAIN, SCHEMA.replace("age:", "size: String?  age:"));
        CommitTimestamp added = test.graph.head(MAIN);
        test.migrate(MAIN, SCHEMA.replace("age:", "size: I32?  age:"));

        assertThatThrownBy(() -> pick(Source.REVERT, added))
                .hasMessageContaining("both changed Person.size");
    }

    @Test
    void resolutionBaseDoesNotRemoveARequiredValue() {
        test.migrate(MAIN, SCHEMA.replace("age: String?", "age: String"));
        var _ = merge(MAIN, "dev");
        test.commit(test.person("cid", "age", "1"));
        test.commitTo("dev", test.person("cid", "age", "2"));

        assertThat(takeBase(MergeRequest.of("dev", MAIN, "ann")))
                .isInstanceOf(MergeOutcome.Rejected.class);
    }

    @Test
    void resolutionBaseDoesNotReturnARowWithoutARequiredValue() {
        test.migrate(MAIN, SCHEMA.replace("age: String?", "age: String"));
        test.migrate(MAIN, SCHEMA.replace("age: String?", ""));
        CommitTimestamp drop = test.graph.head(MAIN);
        var _ = pick(Source.REVERT, drop);
        test.commit(test.noPerson("bob"));

        assertThat(takeBase(MergeRequest.of(drop.toString(), MAIN, "ann").source(Source.REVERT)))
                .isInstanceOf(MergeOutcome.Rejected.class);
    }

    private MergeOutcome takeBase(MergeRequest request) {
        return test.graph.merge(TRUSTED, request.otherwise(new MergeRequest.Resolution.Base()));
    }

    @Test
    void dropAfterAConversionThatBothSidesHaveMadeIsRejectedIfTheOtherConvertsAgain() {
        test.migrate(MAIN, NUMERIC);
        test.migrate("dev", NUMERIC);
        test.migrate("dev", SCHEMA.replace("age: String?", ""));
        test.migrate(MAIN, SCHEMA);

        assertThatThrownBy(() -> merge(MAIN, "dev"))
                .hasMessageContaining("both changed Person.age");
    }

    @Test
    void mergeThatWouldLoseTheValuesOfAConvertedPropertyIsRejected() {
        String withSize = SCHEMA.replace("age:", "size: %s? @default(\"1\")  age:");
        test.migrate("dev", withSize.formatted("String"));
        var _ = pick(Source.CHERRY_PICK, test.graph.head("dev"));
        test.migrate(MAIN, SCHEMA);
        test.migrate("dev", withSize.formatted("I32"));

        assertThatThrownBy(() -> merge("dev", MAIN))
                .hasMessageContaining("both changed Person.size")
                .hasMessageContaining("values would be lost");
        assertThatThrownBy(() -> merge(MAIN, "dev")).hasMessageContaining("values would be lost");

        var revert = MergeRequest.of(test.graph.head("dev").toString(), "dev", "ann");
        var _ = test.graph.merge(TRUSTED, revert.source(Source.REVERT));
        assertThat(merge("dev", MAIN)).isInstanceOf(MergeOutcome.Merged.class);
        assertThat(test.property(MAIN, "ann", "size")).isEqualTo("1");
    }

    @Test
    void conversionOfAPropertyThatTheTargetAddedAndDroppedMergesIfNoValueIsLost() {
        String withSize = SCHEMA.replace("age:", "size: %s?  age:");
        test.migrate(MAIN, withSize.formatted("String"));
        test.migrate(MAIN, SCHEMA);
        test.migrate("dev", withSize.formatted("String"));
        test.commitTo("dev", test.person("ann", "size", "7"));
        test.migrate("dev", withSize.formatted("I32"));

        assertThat(merge("dev", MAIN)).isInstanceOf(MergeOutcome.Merged.class);

        assertThat(test.state(MAIN)).isEqualTo(test.state("dev"));
        assertThat(test.graph.log(MAIN, Optional.empty(), 1).getFirst().counts().total())
                .as("ann and bob")
                .isEqualTo(2);
    }
}
