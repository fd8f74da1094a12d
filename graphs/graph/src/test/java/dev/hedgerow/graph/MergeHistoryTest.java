package dev.hedgerow.graph;

import static dev.hedgerow.graph.CommitPolicy.TRUSTED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.files.RowOperation;
import dev.hedgerow.files.RowSource;
import dev.hedgerow.graph.Commit.Difference;
import dev.hedgerow.graph.MergeConflict.Choice;
import dev.hedgerow.graph.MergeOutcome.Conflicts;
import dev.hedgerow.graph.MergeOutcome.Merged;
import dev.hedgerow.graph.MergeRequest.Resolution;
import dev.hedgerow.graph.storage.BranchKeys;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.schema.Schemas;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Store;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Merges together with deleted branches, deleted nodes and schema changes, in memory and in bulk.
 */
@ParameterizedClass
@ValueSource(booleans = {false, true})
class MergeHistoryTest {
    private static final String MAIN = Branch.MAIN;
    private static final String PERSON = "node Person { name: String @key  age: I32?  %s }\n";
    private static final String KNOWS = "edge Knows: Person -> Person { since: I32? }\n";

    @Parameter boolean large;
    @TempDir Path folder;
    private TestGraph test;

    @BeforeEach
    void open() {
        var limits = new LoadRequest.Limits(folder, large ? -1 : 15 << 20, 2_000, 2);
        test = new TestGraph(StoreKind.MEMORY, folder, PERSON.formatted("") + KNOWS, limits);
        test.commit(test.person("ann", "age", 1), test.person("bob"), test.person("cid"));
        test.commit(test.knows("ann", "bob"), test.knows("cid", "ann"), test.knows("ann", "ann"));
        fork("dev");
    }

    @AfterEach
    void close() {
        test.close();
    }

    private void fork(String name) {
        test.graph.createBranch(CreateBranch.of(name, "ann"));
    }

    private void age(String branch, int age) {
        test.commitTo(branch, test.node(RowOperation.MERGE, "Person", "name", "ann", "age", age));
    }

    private void merge(String from, String into) {
        assertThat(test.graph.merge(TRUSTED, MergeRequest.of(from, into, "ann")))
                .isInstanceOf(Merged.class);
    }

    private void resolve(Resolution choice) {
        var request = MergeRequest.of("dev", MAIN, "ann").resolving(Map.of("Person[ann]", choice));
        assertThat(test.graph.merge(TRUSTED, request)).isInstanceOf(Merged.class);
    }

    private void apply(String branch, String properties, String types) {
        var schema = Schemas.parse("s.pg", PERSON.formatted(properties) + KNOWS + types);
        test.store.transact(
                tx -> test.graph.changeSchema(TRUSTED, tx, branch, schema, Optional.empty(), "a"));
    }

    private boolean hasRows(long branch) {
        try (var now = test.store.snapshot()) {
            var range = new BranchKeys(test.graph.id(), branch).all();
            return !now.scan(range, 1, Reader.Direction.ASCENDING).isEmpty();
        }
    }

    @Test
    void deletedBranchStaysTheBaseOfThoseThatMergedIt() {
        fork("other");
        age("dev", 2);
        test.commitTo("dev", test.person("new"));
        merge("dev", "other");
        merge("dev", MAIN);
        test.graph.deleteBranch("dev");
        age(MAIN, 1);
        test.commitTo("other", test.noPerson("new"));

        merge("other", MAIN);

        assertThat(test.find("new")).isEmpty();
        assertThat(test.property(MAIN, "ann", "age")).hasToString("1");
        assertThat(hasRows(1)).isTrue();
        test.graph.deleteBranch("other");
        assertThat(hasRows(1) || hasRows(2)).isFalse();
    }

    @Test
    void computedValueIsKnownAfterTheRetentionAndInADump() {
        fork("sale");
        var older = WriteRequest.of("sale", List.of(test.person("ann", "age", 2)), "ann");
        var _ = test.graph.write(TRUSTED.computing(Set.of("age")), older).orThrow();
        age("dev", 2);
        merge("sale", MAIN);
        test.graph.deleteBranch("sale");
        test.commit(test.person("later"));
        test.store.transact(tx -> {
            Store.Scope.find(tx, test.graph.keys())
                    .orElseThrow()
                    .retain(tx, Optional.of(Duration.ZERO));
            return true;
        });
        var _ = test.store.collect();

        for (Graph each : List.of(test.graph, test.loadDump("copy", test.dump(test.graph)))) {
            assertThat(each.previewMerge("dev", MAIN).conflicts())
                    .extracting(MergeConflict::id)
                    .containsExactly("Person[ann].age");
        }
    }

    @Test
    void migrationThatBothSidesHaveRunIsOneUpdate() {
        var migration = new Migration(1, "1.cypher", "x");
        for (String branch : List.of("dev", MAIN)) {
            var _ =
                    test.graph
                            .write(
                                    TRUSTED.recording(
                                                    new CommitPolicy.Step(
                                                            branch, List.of(), migration))
                                            .computing(Set.of("age")),
                                    WriteRequest.of(
                                            branch, List.of(test.person("ann", "age", 2)), "ann"))
                            .orThrow();
        }

        assertThat(test.graph.previewMerge("dev", MAIN).conflicts())
                .noneMatch(each -> each.id().equals("Person[ann].age"));
    }

    @Test
    void conflictOffersNothingThatASourceOwns() {
        test.commitTo("dev", test.knows("bob", "cid"));
        age("dev", 2);
        age(MAIN, 3);
        test.commit(test.noPerson("cid"));
        test.store.transact(tx -> {
            Graphs.reserve(tx, test.graph.id(), Map.of("Person", Set.of("name", "age")));
            return true;
        });

        List<MergeConflict> conflicts = test.graph.previewMerge("dev", MAIN).conflicts();

        assertThat(conflicts)
                .map(MergeConflict::choices)
                .containsExactly(List.of(Choice.OURS, Choice.BASE), List.of(Choice.OURS));
        assertThat(conflicts.getFirst().problem())
                .endsWith("it cannot be kept without Person[cid], which ann deleted");
    }

    @Test
    void loadOfASourceReportsTheAnnotationsThatItDeletes() {
        test.store.transact(tx -> {
            Graphs.reserve(tx, test.graph.id(), Map.of("Person", Set.of("name")));
            return true;
        });
        var rows =
                RowSource.of(
                        "log",
                        List.of(test.noPerson("ann"), test.noPerson("bob"), test.person("dan")));

        var _ =
                test.graph
                        .load(
                                CommitPolicy.ofSource(_ -> {}),
                                new LoadRequest(
                                        MAIN,
                                        List.of(rows),
                                        "follow",
                                        "source",
                                        Optional.empty(),
                                        (_, _) -> {}))
                        .orThrow();

        assertThat(test.graph.log(MAIN, Optional.empty(), 1).getFirst().message())
                .isEqualTo("follow, deleting annotations: Knows 3, Person.age 1");
    }

    @Test
    void revertOnADeletedBranchReachesMainThroughAThirdOne() {
        age(MAIN, 2);
        fork("revert");
        age("revert", 1);
        merge("revert", "dev");
        test.graph.deleteBranch("revert");

        merge("dev", MAIN);

        assertThat(test.property(MAIN, "ann", "age")).hasToString("1");
    }

    @Test
    void nodeThatIsKeptAgainstADeletionKeepsItsEdges() {
        test.commitTo("dev", test.noPerson("ann"), test.noPerson("cid"));
        age(MAIN, 2);

        MergePreview preview = test.graph.previewMerge("dev", MAIN);
        resolve(new Resolution.Ours());

        assertThat(preview.counts().of("Knows").deleted()).isEqualTo(1);
        assertThat(preview.conflicts().getFirst().problem()).contains("3 relationships");
        assertThat(test.state(MAIN))
                .containsOnlyKeys(
                        "Person[ann]", "Person[bob]", edge("ann", "bob"), edge("ann", "ann"));
    }

    @Test
    void nodeThatComesBackAfterADeletionBringsItsEdges() {
        test.commit(test.noPerson("ann"), test.noPerson("bob"));
        age("dev", 2);

        resolve(new Resolution.Theirs());

        assertThat(test.state(MAIN))
                .containsOnlyKeys(
                        "Person[ann]", "Person[cid]", edge("cid", "ann"), edge("ann", "ann"));
        test.commit(test.noPerson("ann"));
        assertThat(test.state(MAIN)).containsOnlyKeys("Person[cid]");
    }

    @Test
    void nodeThatIsKeptForANewEdgeKeepsItsOldEdges() {
        test.commitTo("dev", test.noPerson("ann"));
        test.commit(test.knows("bob", "ann"));
        Map<String, String> before = test.state(MAIN);

        resolve(new Resolution.Ours());

        assertThat(test.state(MAIN)).isEqualTo(before);
    }

    private static String edge(String from, String to) {
        return new EntityKey.EdgeKey("Knows", List.of(from), List.of(to), List.of()).toString();
    }

    @Test
    void partsThatBothBranchesAddedAreTheSame() {
        String note = "node Note { id: I64 @key  text: String @unique %s }";
        apply(
                "dev",
                "note: String?  stock: I64 @default(7)  mail: String? @unique",
                note.formatted(""));
        apply(MAIN, "mail: String? @unique  stock: I64 @default(7)", note.formatted(""));
        apply(MAIN, "mail: String? @unique  stock: I64 @default(7)", note.formatted("by: String?"));
        test.commitTo("dev", test.person("dan", "stock", 1, "mail", "d"));
        test.commit(test.person("eve", "stock", 2, "mail", "e"));
        test.commit(test.node(RowOperation.INSERT, "Note", "id", 1, "text", "a", "by", "eve"));

        merge("dev", MAIN);

        assertThat(test.state(MAIN))
                .containsEntry("Person[bob]", "{name=bob, stock=7}")
                .containsEntry("Person[dan]", "{mail=d, name=dan, stock=1}")
                .containsEntry("Person[eve]", "{mail=e, name=eve, stock=2}")
                .containsEntry("Note[1]", "{by=eve, id=1, text=a}");
        assertThat(test.write(test.person("x", "mail", "d")))
                .isInstanceOf(WriteOutcome.Rejected.class);
        assertThat(test.write(test.person("x", "mail", "e")))
                .isInstanceOf(WriteOutcome.Rejected.class);
    }

    @Test
    void ruleOfOneBranchIsNotImposedOnUncheckedValuesOfTheOther() {
        apply("dev", "mail: String? @unique", "");
        apply(MAIN, "mail: String?", "");
        test.commit(test.person("dan", "mail", "same"), test.person("eve", "mail", "same"));

        assertThat(test.graph.merge(TRUSTED, MergeRequest.of("dev", MAIN, "ann")).toString())
                .contains("Rejected", "Person[eve] and Person[dan] have the same `mail`");

        apply("dev", "mail: String?", "");
        merge("dev", MAIN);
    }

    @Test
    void adviceForTwoPropertiesOfOneNameWorks() {
        apply("dev", "stock: I64 @default(7)", "");
        apply(MAIN, "stock: I64 @default(9)", "");

        assertThatThrownBy(() -> merge("dev", MAIN)).hasMessageContaining("@rename_from");

        apply("dev", "spare: I64 @default(7) @rename_from(\"stock\")", "");
        merge("dev", MAIN);
        assertThat(test.state(MAIN)).containsEntry("Person[bob]", "{name=bob, spare=7, stock=9}");
    }

    @Test
    void branchFromBeforeASchemaChangeHasTheSchemaOfThatCommit() {
        CommitTimestamp before = test.graph.head(MAIN);
        apply(MAIN, "stock: I64 @default(7)", "");

        test.graph.createBranch(
                CreateBranch.of("old", "ann").from(new ViewAddress.AtCommit(before)));

        assertThat(test.graph.schema("old").version()).isEqualTo(1);
        assertThat(test.state("old")).isEqualTo(test.state(new ViewAddress.AtCommit(before)));
    }

    @Test
    void pastOfABranchIsNotThatOfAnEarlierOneWithItsName() {
        apply("dev", "stock: I64 @default(7)", "");
        CommitTimestamp then = test.commit(test.person("dan")).commit();
        test.graph.deleteBranch("dev");
        fork("dev");

        assertThat(test.state(new ViewAddress.AtTimestamp("dev", then)))
                .isEqualTo(test.state(MAIN));
    }

    @Test
    void schemaWithTheSameTextDoesNotBringTheRenamesOfAnotherBranch() {
        apply(MAIN, "price: I64?  cost: I64?", "");
        test.commit(test.person("tea", "price", 10, "cost", 4));
        fork("swap");
        apply("swap", "t: I64? @rename_from(\"price\")  cost: I64?", "");
        apply("swap", "t: I64?  price: I64? @rename_from(\"cost\")", "");
        apply("swap", "cost: I64? @rename_from(\"t\")  price: I64?", "");
        apply("swap", "price: I64?  cost: I64?  note: String?", "");

        apply(MAIN, "price: I64?  cost: I64?  note: String?", "");

        assertThat(test.state(MAIN)).containsEntry("Person[tea]", "{cost=4, name=tea, price=10}");
    }

    @Test
    void mergePolicyOfTheSourceBranchResolvesNothing() {
        apply(MAIN, "price: I64?", "");
        merge(MAIN, "dev");
        apply("dev", "price: I64? @merge(theirs)", "");
        test.commitTo("dev", test.person("bob", "price", 0));
        test.commit(test.person("bob", "price", 9));

        assertThat(test.graph.merge(TRUSTED, MergeRequest.of("dev", MAIN, "a")))
                .isInstanceOf(Conflicts.class);
    }

    @Test
    void listingsOfLargeRowsEndEarlyOrFailWithinTheirAccount() {
        apply("dev", "text: String?", "");
        for (int i = 0; i < 12; i++) {
            test.commitTo("dev", test.person("p" + i, "text", "x".repeat(900_000)));
        }
        var dev = new ViewAddress.Head("dev");

        Difference first = test.graph.diff(ViewAddress.MAIN, dev, Difference.Selection.first(100));
        var rest = new Difference.Selection(Optional.empty(), Optional.empty(), first.next(), 100);

        assertThat(first.changes()).hasSize(9);
        assertThat(test.graph.diff(ViewAddress.MAIN, dev, rest).changes()).hasSize(3);
        try (GraphView view = test.graph.view(dev)) {
            var type = view.schema().node("Person").orElseThrow();
            assertThat(view.nodes(type)).hasSize(15);
            assertThatThrownBy(() ->
                            ResourceAccount.upTo(4 << 20)
                                    .bind(() -> view.find(type, Map.of(), Optional.empty(), 100)))
                    .hasMessageContaining("more than 4 MiB");
        }
    }

    @Test
    void branchCannotBeMergedIntoItself() {
        assertThatThrownBy(() -> test.graph.merge(TRUSTED, MergeRequest.of(MAIN, MAIN, "ann")))
                .hasMessageContaining("into itself");
    }
}
