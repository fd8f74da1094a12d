package dev.hedgerow.graph.index;

import static dev.hedgerow.graph.CommitPolicy.TRUSTED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.files.Row;
import dev.hedgerow.files.RowOperation;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.CreateBranch;
import dev.hedgerow.graph.EveryStore;
import dev.hedgerow.graph.GraphView;
import dev.hedgerow.graph.MergeOutcome;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.graph.Node;
import dev.hedgerow.graph.SchemaMigrationResult;
import dev.hedgerow.graph.StoreKind;
import dev.hedgerow.graph.TestGraph;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.graph.WriteOutcome.Committed;
import dev.hedgerow.graph.WriteOutcome.Rejected;
import dev.hedgerow.graph.WriteRequest;
import dev.hedgerow.graph.storage.BranchKeys;
import dev.hedgerow.graph.storage.BranchRecord;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.SchemaStep;
import dev.hedgerow.schema.Schemas;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;

/** Schema changes during concurrent reads and writes. */
class SchemaChangeTest {
    private static final String WIDER =
            TestGraph.PEOPLE
                            .replace("age: I32?", "years: I32? @rename_from(\"age\") @index")
                            .replace("@key\n  mail", "@key\n  level: I32 @default(7)\n  mail")
                    + "node Cat { chip: I64 @key name: String? @index }\n";

    @TempDir private Path folder;

    private static SchemaMigrationResult change(TestGraph test, String branch, String text) {
        Schema requested = Schemas.parse("wanted", text);
        SchemaMigrationResult changed =
                test.store.transact(tx ->
                        test.graph.changeSchema(
                                TRUSTED, tx, branch, requested, Optional.empty(), "ann"));
        test.graph.fillIndexes(branch, _ -> {});
        test.graph.dropIndexEntries(branch, changed.dropped());
        return changed;
    }

    private static List<String> plan(TestGraph test, String branch, String text) {
        return test
                .graph
                .planSchema(branch, Schemas.parse("wanted", text), Long.MAX_VALUE)
                .steps()
                .stream()
                .map(each -> each.step().toString())
                .toList();
    }

    private static List<Node> people(TestGraph test, String branch, String property, Object value) {
        try (GraphView view = test.graph.view(new ViewAddress.Head(branch))) {
            NodeType type = view.schema().node("Person").orElseThrow();
            return view.find(type, Map.of(property, value), Optional.empty(), 10);
        }
    }

    @EveryStore
    void rowsFromBeforeReadUnderTheNewNamesWithTheNewDefaults(StoreKind kind) {
        try (var test = new TestGraph(kind, folder)) {
            CommitTimestamp before = test.commit(test.person("ann", "age", 41)).commit();

            SchemaMigrationResult changed = change(test, Branch.MAIN, WIDER);

            assertThat(changed.version()).isEqualTo(2);
            assertThat(changed.steps())
                    .contains("rename Person.age to years", "add node Cat")
                    .contains("add @index of Person.years, filled from the existing rows");
            assertThat(test.find("ann").orElseThrow().properties())
                    .containsEntry("years", 41L)
                    .containsEntry("level", 7L);
            assertThat(people(test, Branch.MAIN, "years", 41)).hasSize(1);
            test.commit(
                    test.person("bob", "years", 3),
                    test.node(RowOperation.DEFAULT, "Cat", "chip", 1));
            try (GraphView then = test.graph.view(new ViewAddress.AtCommit(before))) {
                assertThat(then.schema().version()).isEqualTo(1);
                assertThat(TestGraph.state(then))
                        .containsEntry("Person[ann]", "{age=41, city=Bonn, name=ann}");
            }
            assertThat(TestGraph.feed(test.graph, Branch.MAIN, before, 10))
                    .extracting(commit -> commit.commit().schemaVersion())
                    .containsExactly(2, 2);
        }
    }

    @EveryStore
    void secondApplyHasNothingToDo(StoreKind kind) {
        try (var test = new TestGraph(kind, folder)) {
            change(test, Branch.MAIN, WIDER);
            CommitTimestamp head = test.graph.head(Branch.MAIN);

            assertThat(plan(test, Branch.MAIN, WIDER)).isEmpty();
            assertThat(change(test, Branch.MAIN, WIDER).changed()).isFalse();
            assertThat(test.graph.head(Branch.MAIN)).isEqualTo(head);
        }
    }

    @EveryStore
    void G5_writerThatBeganUnderTheOldSchemaIsHeldToTheNewOne(StoreKind kind) {
        try (var test = new TestGraph(kind, folder)) {
            test.store.beforeNextCommit(() -> change(test, Branch.MAIN, WIDER));
            assertThat(test.write(test.person("ann", "age", 1))).isInstanceOf(Rejected.class);

            test.store.beforeNextCommit(() -> change(test, Branch.MAIN, WIDER + "node Elk {}"));
            assertThat(test.write(test.person("ann", "years", 1))).isInstanceOf(Committed.class);
            assertThat(people(test, Branch.MAIN, "years", 1)).hasSize(1);
        }
    }

    @EveryStore
    void G5_rowThatChangesWhileItsIndexIsFilledIsFoundByItsNewValueOnly(StoreKind kind) {
        try (var test = new TestGraph(kind, folder)) {
            test.commit(test.person("ann", "age", 1), test.person("bob", "age", 1));
            Schema requested = Schemas.parse("wanted", WIDER);
            test.store.transact(tx ->
                    test.graph.changeSchema(
                            TRUSTED, tx, Branch.MAIN, requested, Optional.empty(), "ann"));
            test.store.beforeNextCommit(
                    () -> test.commit(test.person("ann", "years", 2), test.noPerson("bob")));

            test.graph.fillIndexes(Branch.MAIN, _ -> {});

            assertThat(plan(test, Branch.MAIN, WIDER)).isEmpty();
            assertThat(people(test, Branch.MAIN, "years", 1)).isEmpty();
            assertThat(people(test, Branch.MAIN, "years", 2)).hasSize(1);
        }
    }

    @EveryStore
    void G5_fillingGoesOnWhereItWasGivenUpAndFindingIsRightMeanwhile(StoreKind kind) {
        try (var test = new TestGraph(kind, folder)) {
            var rows = new ArrayList<Row>();
            for (int i = 0; i < 2_500; i++) {
                rows.add(test.person("p%04d".formatted(i), "age", i));
            }
            test.graph.write(TRUSTED, WriteRequest.of(Branch.MAIN, rows, "ann")).orThrow();
            Schema requested = Schemas.parse("wanted", WIDER);
            test.store.transact(tx ->
                    test.graph.changeSchema(
                            TRUSTED, tx, Branch.MAIN, requested, Optional.empty(), "ann"));

            assertThatThrownBy(() ->
                            test.graph.fillIndexes(
                                    Branch.MAIN,
                                    _ -> {
                                        throw HedgerowException.of(Failure.CANCELLED);
                                    }))
                    .isInstanceOf(HedgerowException.class);

            assertThat(plan(test, Branch.MAIN, WIDER))
                    .containsExactly("fill @index of Person.years");
            assertThat(people(test, Branch.MAIN, "years", 2_400)).hasSize(1);
            test.graph.createBranch(CreateBranch.of("dev", "ann"));
            for (String branch : List.of(Branch.MAIN, "dev")) {
                assertThat(test.graph.fillIndexes(branch, _ -> {})).isEqualTo(1_500);
                assertThat(plan(test, branch, WIDER)).isEmpty();
                assertThat(people(test, branch, "years", 2_400)).hasSize(1);
                assertThat(people(test, branch, "years", 7)).hasSize(1);
            }
        }
    }

    @EveryStore
    void entriesOfADroppedRuleAreDeletedAndTheRuleCanReturn(StoreKind kind) {
        String without = TestGraph.PEOPLE.replace("mail: String? @unique", "mail: String?");
        try (var test = new TestGraph(kind, folder)) {
            test.commit(test.person("ann", "mail", "a"));
            SchemaMigrationResult changed = change(test, Branch.MAIN, without);

            assertThat(changed.steps()).containsExactly("drop @unique of Person.mail");
            var space = new BranchKeys(test.graph.id(), BranchRecord.MAIN);
            try (var now = test.store.snapshot()) {
                assertThat(now.stream(space.uniques(1, 1))).isEmpty();
            }
            assertThat(test.write(test.person("bob", "mail", "a"))).isInstanceOf(Committed.class);
        }
    }

    @EveryStore
    void branchThatFollowsTakesTheSameVersionAndCanBeMerged(StoreKind kind) {
        try (var test = new TestGraph(kind, folder)) {
            test.commit(test.person("ann", "age", 1));
            test.graph.createBranch(CreateBranch.of("dev", "ann"));
            test.commitTo("dev", test.person("bob", "age", 2));
            change(test, Branch.MAIN, WIDER);
            assertThat(test.graph.merge(TRUSTED, MergeRequest.of("dev", Branch.MAIN, "ann")))
                    .isInstanceOf(MergeOutcome.Merged.class);
            assertThat(people(test, Branch.MAIN, "years", 2)).hasSize(1);

            test.commit(test.person("eve", "years", 3));
            assertThat(test.graph.merge(TRUSTED, MergeRequest.of(Branch.MAIN, "dev", "ann")))
                    .isInstanceOf(MergeOutcome.Merged.class);
            assertThat(test.graph.schema("dev").version()).isEqualTo(2);
            assertThat(people(test, "dev", "years", 1)).hasSize(1);
            assertThat(test.state("dev")).isEqualTo(test.state(Branch.MAIN));
        }
    }

    @EveryStore
    void G6_branchesThatAddedDifferentPropertiesMerge(StoreKind kind) {
        try (var test = new TestGraph(kind, folder)) {
            test.commit(test.person("ann", "age", 1));
            test.graph.createBranch(CreateBranch.of("dev", "ann"));
            change(test, Branch.MAIN, TestGraph.PEOPLE.replace("age:", "a: I32?  age:"));
            change(
                    test,
                    "dev",
                    TestGraph.PEOPLE.replace("age:", "b: I32? @index  age:")
                            + "node Cat { name: String @key @index }");
            test.commit(test.node(RowOperation.MERGE, "Person", "name", "ann", "a", 5));
            test.commitTo(
                    "dev",
                    test.node(RowOperation.MERGE, "Person", "name", "ann", "b", 6),
                    test.node(RowOperation.DEFAULT, "Cat", "name", "tom"));

            assertThat(test.graph.previewMerge("dev", Branch.MAIN).violations()).isEmpty();
            assertThat(test.graph.previewMerge("dev", Branch.MAIN).schemaSteps())
                    .extracting(SchemaStep::toString)
                    .contains("add Person.b: I32?")
                    .anyMatch(step -> step.contains("Cat"))
                    .noneMatch(step -> step.contains("Person.a"));
            assertThat(test.graph.merge(TRUSTED, MergeRequest.of("dev", Branch.MAIN, "ann")))
                    .isInstanceOf(MergeOutcome.Merged.class);
            test.graph.fillIndexes(Branch.MAIN, _ -> {});

            assertThat(test.state(Branch.MAIN))
                    .containsEntry("Person[ann]", "{a=5, age=1, b=6, city=Bonn, name=ann}")
                    .containsKey("Cat[tom]");
            assertThat(people(test, Branch.MAIN, "b", 6)).hasSize(1);
            test.commit(test.person("bob", "a", 1, "b", 2));
            assertThat(test.graph.merge(TRUSTED, MergeRequest.of(Branch.MAIN, "dev", "ann")))
                    .isInstanceOf(MergeOutcome.Merged.class);
            assertThat(test.state("dev")).isEqualTo(test.state(Branch.MAIN));
        }
    }

    /** A third branch has a type that the newest version does not have. */
    @EveryStore
    void G9_numbersOfATypeThatTheNewestVersionLacksAreTakenToo(StoreKind kind) {
        try (var test = new TestGraph(kind, folder)) {
            test.graph.createBranch(CreateBranch.of("one", "ann"));
            change(test, "one", TestGraph.PEOPLE + "node X { name: String @key }");
            test.graph.createBranch(
                    CreateBranch.of("two", "ann").from(new ViewAddress.Head("one")));
            change(test, "one", TestGraph.PEOPLE + "node X { name: String @key  a: I32? }");
            change(test, Branch.MAIN, TestGraph.PEOPLE + "node Y {}");
            change(test, "two", TestGraph.PEOPLE + "node X { name: String @key  b: I32? }");
            test.commitTo("one", test.node(RowOperation.DEFAULT, "X", "name", "x", "a", 1));
            test.commitTo("two", test.node(RowOperation.DEFAULT, "X", "name", "x", "b", 2));

            assertThat(test.graph.merge(TRUSTED, MergeRequest.of("two", "one", "ann")))
                    .isInstanceOf(MergeOutcome.Merged.class);

            assertThat(test.state("one")).containsEntry("X[x]", "{a=1, b=2, name=x}");
        }
    }

    /** The stored form lists the rules in the order of the schema's text. */
    @EveryStore
    void mergedSchemaKeepsItsRules(StoreKind kind) {
        try (var test = new TestGraph(kind, folder)) {
            test.graph.createBranch(CreateBranch.of("dev", "ann"));
            String nick = TestGraph.PEOPLE.replace("mail:", "nick: String? @unique  mail:");
            change(test, "dev", nick.replace("name: String @key", "name: String @key @index"));
            change(test, Branch.MAIN, TestGraph.PEOPLE.replace("age: I32?", "age: I32? @index"));
            test.commit(test.person("ann", "mail", "m"));
            assertThat(test.graph.merge(TRUSTED, MergeRequest.of("dev", Branch.MAIN, "ann")))
                    .isInstanceOfAny(MergeOutcome.Merged.class);

            Schema merged = test.graph.schema(Branch.MAIN);
            assertThat(Schemas.decode(Schemas.encode(merged)).node("Person").orElseThrow())
                    .satisfies(person ->
                            assertThat(person.constraints())
                                    .containsExactlyInAnyOrderElementsOf(
                                            merged.node("Person").orElseThrow().constraints()));
            assertThat(test.write(test.person("bob", "mail", "m"))).isInstanceOf(Rejected.class);
        }
    }

    @EveryStore
    void branchesThatAddedTheSameIndexMerge(StoreKind kind) {
        try (var test = new TestGraph(kind, folder)) {
            test.commit(test.person("ann", "age", 1));
            test.graph.createBranch(CreateBranch.of("dev", "ann"));
            String indexed = TestGraph.PEOPLE.replace("age: I32?", "age: I32? @index");
            change(test, Branch.MAIN, indexed + "node Cat {}");
            change(test, "dev", indexed + "node Cow {}");
            test.graph.createBranch(CreateBranch.of("copy", "ann"));
            test.commitTo("dev", test.person("bob", "age", 1));

            assertThat(test.graph.merge(TRUSTED, MergeRequest.of("dev", Branch.MAIN, "ann")))
                    .isInstanceOf(MergeOutcome.Merged.class);

            assertThat(Schemas.print(test.graph.schema(Branch.MAIN)))
                    .contains("Cat", "Cow")
                    .containsOnlyOnce("@index");
            assertThat(people(test, Branch.MAIN, "age", 1)).hasSize(2);

            // merges in any direction keep the same index: the entries of the other one are no
            // longer maintained
            assertThat(test.graph.merge(TRUSTED, MergeRequest.of("copy", "dev", "ann")))
                    .isInstanceOf(MergeOutcome.Merged.class);
            assertThat(test.graph.schema("dev").node("Person").orElseThrow().constraints())
                    .containsExactlyInAnyOrderElementsOf(
                            test.graph
                                    .schema(Branch.MAIN)
                                    .node("Person")
                                    .orElseThrow()
                                    .constraints());
        }
    }

    @EveryStore
    void branchesThatLoosenedARuleDifferentlyAreRefused(StoreKind kind) {
        String ranged = TestGraph.PEOPLE.replace("age: I32?", "age: I32? @range(0..5)");
        try (var test = new TestGraph(kind, folder, ranged)) {
            test.graph.createBranch(CreateBranch.of("dev", "ann"));
            change(test, Branch.MAIN, ranged.replace("0..5", "0..6"));
            change(test, "dev", ranged.replace("0..5", "0..7"));
            test.commitTo("dev", test.person("bob", "age", 7));

            assertThatThrownBy(() ->
                            test.graph.merge(TRUSTED, MergeRequest.of("dev", Branch.MAIN, "ann")))
                    .hasMessageContaining("both changed Person.age");
        }
    }

    @EveryStore
    void branchesThatAddedTheSamePropertyDifferentlyAreRefused(StoreKind kind) {
        try (var test = new TestGraph(kind, folder)) {
            test.graph.createBranch(CreateBranch.of("dev", "ann"));
            change(test, Branch.MAIN, TestGraph.PEOPLE.replace("age:", "a: I32?  age:"));
            change(test, "dev", TestGraph.PEOPLE.replace("age:", "a: String?  age:"));
            test.commitTo("dev", test.person("bob", "a", "x"));

            assertThatThrownBy(() ->
                            test.graph.merge(TRUSTED, MergeRequest.of("dev", Branch.MAIN, "ann")))
                    .hasMessageContaining("both have their own Person.a in the schema");
        }
    }

    @EveryStore
    void G9_branchesThatChangeApartNeverUseANumberForTwoThings(StoreKind kind) {
        try (var test = new TestGraph(kind, folder)) {
            test.graph.createBranch(CreateBranch.of("dev", "ann"));
            change(test, Branch.MAIN, TestGraph.PEOPLE.replace("age:", "a: I32?\n  age:"));
            change(test, "dev", TestGraph.PEOPLE.replace("age:", "b: I32?\n  age:") + "node X {}");
            change(
                    test,
                    Branch.MAIN,
                    TestGraph.PEOPLE.replace("age:", "a: I32?\n  age:") + "node Y {}");

            Schema main = test.graph.schema(Branch.MAIN);
            Schema dev = test.graph.schema("dev");
            assertThat(List.of(main.version(), dev.version())).containsExactly(4, 3);
            assertThat(main.node("Y").orElseThrow().number())
                    .isNotEqualTo(dev.node("X").orElseThrow().number());
            assertThat(number(main, "a")).isNotEqualTo(number(dev, "b"));
        }
    }

    private static int number(Schema schema, String property) {
        return schema.node("Person").orElseThrow().property(property).orElseThrow().number();
    }
}
