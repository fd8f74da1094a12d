package dev.hedgerow.graph;

import static dev.hedgerow.graph.CommitPolicy.TRUSTED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.files.RowOperation;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.schema.Schemas;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which parts of two branches are the same, and which schema is the base of their merge. */
class SchemaMergeTest {
    private static final String MAIN = Branch.MAIN;

    @TempDir private Path folder;
    private TestGraph test;

    @BeforeEach
    void create() {
        test = new TestGraph(StoreKind.MEMORY, folder, person("mail: String"));
        test.commit(test.person("ann", "mail", "a"));
    }

    @AfterEach
    void close() {
        test.close();
    }

    private static String person(String properties) {
        return "node Person { name: String @key %s }\n".formatted(properties);
    }

    private static String and(String types) {
        return person("mail: String") + types;
    }

    private void fork(String from, String... names) {
        for (String name : names) {
            test.graph.createBranch(CreateBranch.of(name, "ann").from(new ViewAddress.Head(from)));
        }
    }

    private void merge(String from, String into) {
        assertThat(test.graph.merge(TRUSTED, MergeRequest.of(from, into, "ann")))
                .isInstanceOf(MergeOutcome.Merged.class);
        test.graph.fillIndexes(into, _ -> {});
    }

    private void assertSchema(String branch, String expected) {
        assertThat(Schemas.print(test.graph.schema(branch)))
                .isEqualTo(Schemas.print(Schemas.parse("expected", expected)));
    }

    @Test
    void namesThatOnePropertyHadOnDeletedBranchesAreTwoProperties() {
        fork(MAIN, "a");
        test.migrate("a", person("mail: String  phone: String?"));
        fork("a", "b");
        test.migrate("a", person("mail: String  mobile: String? @rename_from(\"phone\")"));
        test.migrate("b", person("mail: String  phone: String? @index"));
        test.graph.deleteBranch("a");
        test.graph.deleteBranch("b");

        test.migrate(MAIN, person("mail: String  phone: String?  mobile: String?"));
        test.commit(test.person("bob", "mail", "b", "phone", "030", "mobile", "0171"));

        Graph uncached = new Graphs(test.store, Environment.system()).open(test.graph.id());
        assertThat(TestGraph.state(uncached, ViewAddress.MAIN))
                .containsEntry("Person[bob]", "{mail=b, mobile=0171, name=bob, phone=030}");
    }

    @Test
    void insertThatAMergeHasDiscardedIsDeletedByTheMergeBack() {
        var start = new ViewAddress.AtCommit(test.graph.head(MAIN));
        fork(MAIN, "dev");
        test.migrate("dev", "node Person { name: String  mail: String @key }");
        test.commit(test.person("bob", "mail", "b"));
        var discard =
                MergeRequest.of(MAIN, "dev", "ann").otherwise(new MergeRequest.Resolution.Ours());
        assertThat(test.graph.merge(TRUSTED, discard)).isInstanceOf(MergeOutcome.Merged.class);
        test.graph
                .revertTo(TRUSTED, MergeRequest.RevertTo.of("dev", start, "ann"), _ -> {})
                .orThrow();

        merge("dev", MAIN);

        assertThat(test.state(MAIN)).containsOnlyKeys("Person[ann]");
    }

    @Test
    void valueThatAMergeHasDiscardedStaysGoneWhereItsPropertyReturns() {
        test.migrate(MAIN, person("mail: String  phone: String?"));
        var start = new ViewAddress.AtCommit(test.graph.head(MAIN));
        fork(MAIN, "dev");
        test.migrate("dev", person("mail: String"));
        test.commit(test.person("ann", "mail", "a", "phone", "030"));
        fork(MAIN, "copy");
        var discard =
                MergeRequest.of("dev", MAIN, "ann").otherwise(new MergeRequest.Resolution.Theirs());
        assertThat(test.graph.merge(TRUSTED, discard)).isInstanceOf(MergeOutcome.Merged.class);
        test.graph
                .revertTo(TRUSTED, MergeRequest.RevertTo.of("dev", start, "ann"), _ -> {})
                .orThrow();
        merge("dev", "copy");

        merge(MAIN, "copy");

        assertSchema("copy", person("mail: String  phone: String?"));
        assertThat(test.state("copy")).containsEntry("Person[ann]", "{mail=a, name=ann}");
    }

    private MergeOutcome revert(CommitTimestamp commit) {
        var request = MergeRequest.of(commit.toString(), MAIN, "ann");
        return test.graph.merge(TRUSTED, request.source(MergeRequest.Source.REVERT));
    }

    @Test
    void revertOfANewKeyThatIsUndoneConflictsWithTheDropOfAProperty() {
        test.migrate(MAIN, and("node Item { id: String @key  code: String  size: I32? }"));
        test.commit(test.node(RowOperation.INSERT, "Item", "id", "i", "code", "c", "size", 7));
        var start = new ViewAddress.AtCommit(test.graph.head(MAIN));
        test.migrate(MAIN, and("node Item { id: String  code: String @key  size: I32? }"));
        CommitTimestamp newKey = test.graph.head(MAIN);
        revertMainTo(start);
        test.migrate(MAIN, and("node Item { id: String @key  code: String }"));

        assertThat(revert(newKey))
                .isInstanceOfSatisfying(
                        MergeOutcome.Conflicts.class,
                        found ->
                                assertThat(found.conflicts())
                                        .extracting(MergeConflict::id)
                                        .containsExactly("Item[i].size"));
    }

    @Test
    void defaultThatARevertBringsBackIsBlamedOnTheRevert() {
        test.migrate(MAIN, person("mail: String  rank: I64 @default(\"1\")"));
        test.commit(test.person("ann", "mail", "b"));
        test.migrate(MAIN, person("mail: String"));

        assertThat(revert(test.graph.head(MAIN))).isInstanceOf(MergeOutcome.Merged.class);

        var ann = EntityKey.NodeKey.of("Person", "ann");
        int rank = test.graph.schema(MAIN).nodes().getFirst().properties().getLast().number();
        assertThat(
                        test.graph
                                .origins(
                                        ViewAddress.MAIN,
                                        List.of(ann),
                                        "rank",
                                        row -> row.get(rank))
                                .values())
                .extracting(Commit.ValueOrigin::since)
                .containsExactly(test.graph.head(MAIN));
    }

    @Test
    void partCannotBeRenamedToTwoNames() {
        String renamed = "%s: String @rename_from(\"mail\") ";
        String type = "node %s @rename_from(\"Person\") { name: String @key  mail: String }";

        assertThatThrownBy(() ->
                        test.migrate(MAIN, person(renamed.formatted("a") + renamed.formatted("b"))))
                .hasMessageContaining("Person.mail must have one new name");
        assertThatThrownBy(() -> test.migrate(MAIN, type.formatted("A") + type.formatted("B")))
                .hasMessageContaining("Person must have one new name");
    }

    @Test
    void typeThatTwoBranchesAddGetsThePropertiesOfBothWhateverADraftDid() {
        String wide = and("node Item { id: I64 @key  price: I64? }");
        String narrow = and("node Item { id: I64 @key }");
        fork(MAIN, "draft", "one", "two");
        test.migrate("draft", wide);
        test.migrate("draft", narrow);
        test.graph.deleteBranch("draft");
        test.migrate("one", wide);
        test.migrate("two", narrow);

        merge("one", MAIN);
        merge("two", MAIN);

        assertSchema(MAIN, wide);
    }

    @Test
    void typeThatWasPickedKeepsWhatTheTargetHasChangedSince() {
        fork(MAIN, "dev");
        test.migrate("dev", and("node Item { id: I64 @key  size: I32? @unique  note: String? }"));
        var pick = MergeRequest.of(test.graph.head("dev").toString(), MAIN, "ann");
        var _ = test.graph.merge(TRUSTED, pick.source(MergeRequest.Source.CHERRY_PICK));
        test.migrate(MAIN, and("node Item { id: I64 @key  size: I64? }"));

        merge("dev", MAIN);

        assertSchema(MAIN, and("node Item { id: I64 @key  size: I64? }"));
    }

    /** Makes the two branches the merge bases of main and staging. */
    private void mergeIntoBoth(String one, String other) {
        for (String feature : List.of(one, other)) {
            merge(feature, "staging");
            merge(feature, MAIN);
        }
        test.commitTo("staging", test.person("bob", "mail", "b"));
    }

    private void revertMainTo(ViewAddress state) {
        test.graph
                .revertTo(TRUSTED, MergeRequest.RevertTo.of(MAIN, state, "ann"), _ -> {})
                .orThrow();
    }

    @Test
    void typeThatOneBaseDroppedAndTheOtherIndexedCanBeRestored() {
        test.migrate(MAIN, and("node Item { id: I64 @key  size: I32? }"));
        var withItem = new ViewAddress.AtCommit(test.graph.head(MAIN));
        fork(MAIN, "staging", "drop", "index");
        test.migrate("drop", and(""));
        test.migrate("index", and("node Item { id: I64 @key  size: I32? @index }"));
        mergeIntoBoth("drop", "index");
        revertMainTo(withItem);

        merge("staging", MAIN);

        assertSchema(MAIN, and("node Item { id: I64 @key  size: I32? }"));
    }

    @Test
    void propertyThatOneBaseDroppedCanBeRestoredAndConverted() {
        test.migrate(MAIN, person("mail: String  age: String?"));
        test.commit(test.person("ann", "mail", "a", "age", "30"));
        var withAge = new ViewAddress.AtCommit(test.graph.head(MAIN));
        fork(MAIN, "staging", "drop", "insert");
        test.migrate("drop", person("mail: String"));
        test.commitTo("insert", test.person("cid", "mail", "c"));
        mergeIntoBoth("drop", "insert");
        revertMainTo(withAge);
        test.migrate(MAIN, person("mail: String  age: I32?"));

        merge("staging", MAIN);

        assertThat(test.property(MAIN, "ann", "age")).isEqualTo(30L);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "mail: String",
                "mail: String? @unique",
                "post: String @unique @rename_from(\"mail\")"
            })
    void revertToBringsBackRulesAndNames(String later) {
        test.migrate(MAIN, person("mail: String @unique"));
        var earlier = new ViewAddress.AtCommit(test.graph.head(MAIN));
        test.migrate(MAIN, person(later));

        revertMainTo(earlier);

        assertSchema(MAIN, person("mail: String @unique"));
        assertThat(test.write(test.person("bob", "mail", "a")).toString()).contains("Person[ann]");
    }

    @Test
    void adviceForDifferentRenamesKeepsTheValues() {
        String renamed = "%s: String @rename_from(\"%s\")";
        fork(MAIN, "dev");
        test.migrate(MAIN, person(renamed.formatted("post", "mail")));
        test.migrate("dev", person(renamed.formatted("email", "mail")));
        test.commitTo("dev", test.person("bob", "email", "b"));

        assertThatThrownBy(() -> merge("dev", MAIN))
                .hasMessageContaining("'dev' and 'main' both renamed Person.mail")
                .hasMessageContaining("on the first branch, rename email to post");
        test.migrate("dev", person(renamed.formatted("post", "email")));
        test.migrate("dev", person(renamed.formatted("post", "mail")));
        merge("dev", MAIN);

        assertThat(test.property(MAIN, "bob", "post")).isEqualTo("b");
    }

    @Test
    void typeThatWasBuiltInStepsMergesWithItsFinalDefinition() {
        String item = "node Item { id: I64 @key  kind: enum(%s)? %s }";
        String last = and(item.formatted("a, b", "count: I32 @default(1) @index"));
        fork(MAIN, "dev");
        test.migrate("dev", and(item.formatted("a", "")));
        test.commitTo("dev", test.node(RowOperation.DEFAULT, "Item", "id", 1));
        test.migrate("dev", last);
        test.migrate(MAIN, last);

        merge("dev", MAIN);

        assertSchema(MAIN, last);
        assertThat(test.state(MAIN)).containsEntry("Item[1]", "{count=1, id=1}");
    }

    @Test
    void endsThatTwoBranchesAddMergeWhateverADraftAddedFirst() {
        String types = "node A { id: I64 @key } node B { id: I64 @key } ";
        test.migrate(MAIN, and(types));
        fork(MAIN, "draft");
        test.migrate("draft", and(types + "edge Has: Person -> A"));
        test.migrate(MAIN, and(types + "edge Has: Person -> Person"));
        fork(MAIN, "dev");
        test.migrate(MAIN, and(types + "edge Has: Person -> Person | A"));
        test.migrate("dev", and(types + "edge Has: Person -> Person | B"));

        merge("dev", MAIN);

        assertSchema(MAIN, and(types + "edge Has: Person -> Person | A | B"));
    }

    @Test
    void changeAfterACrissCrossMergeSurvivesTheNextMerge() {
        fork(MAIN, "staging", "optional", "age");
        test.migrate("optional", person("mail: String?"));
        test.migrate("age", person("mail: String  age: I64?"));
        mergeIntoBoth("optional", "age");
        test.migrate(MAIN, person("mail: String  age: I64?"));

        merge("staging", MAIN);
        merge(MAIN, "staging");

        assertSchema(MAIN, person("mail: String  age: I64?"));
        assertSchema("staging", person("mail: String  age: I64?"));
    }

    @Test
    void partOnWhichTheBasesDisagreeIsAConflict() {
        String one = person("mail: String @description(\"one\")");
        String two = person("mail: String @description(\"two\")");
        fork(MAIN, "dev");
        test.migrate(MAIN, one);
        test.migrate("dev", two);
        fork(MAIN, "one");
        fork("dev", "two");
        test.migrate(MAIN, two);
        test.migrate("dev", one);
        merge("two", MAIN);
        merge("one", "dev");

        assertThatThrownBy(() -> merge("dev", MAIN))
                .hasMessageContaining("both changed Person.mail");
    }

    @Test
    void orderOfPropertiesMergesWithOtherChanges() {
        test.migrate(MAIN, person("mail: String  a: I32?  b: I32?"));
        fork(MAIN, "dev");
        test.migrate("dev", person("mail: String  b: I32?  a: I32?"));
        test.migrate(MAIN, person("mail: String  a: I32?  b: I32?  c: I32?"));

        merge("dev", MAIN);

        assertSchema(MAIN, person("mail: String  b: I32?  a: I32?  c: I32?"));
    }

    @Test
    void indexThatComesBackHasTheRowsThatWereWrittenWithoutIt() {
        fork(MAIN, "dev");
        test.migrate("dev", person("mail: String @index"));
        var pick = MergeRequest.of(test.graph.head("dev").toString(), MAIN, "ann");
        var _ = test.graph.merge(TRUSTED, pick.source(MergeRequest.Source.CHERRY_PICK));
        test.graph.fillIndexes(MAIN, _ -> {});
        test.migrate(MAIN, person("mail: String"));
        test.commit(test.person("bob", "mail", "a"));

        merge("dev", MAIN);

        try (GraphView view = test.graph.view(ViewAddress.MAIN)) {
            var type = view.schema().node("Person").orElseThrow();
            assertThat(type.shape().indexes()).hasSize(1);
            assertThat(view.find(type, Map.of("mail", "a"), Optional.empty(), 9)).hasSize(2);
        }
    }

    @Test
    void commitCanBePickedAfterTheSchemaChangeThatItBuildsOn() {
        fork(MAIN, "dev");
        test.migrate("dev", person("post: String?"));
        var drop = MergeRequest.of(test.graph.head("dev").toString(), MAIN, "ann");
        test.commitTo("dev", test.person("bob", "post", "b"));
        var insert =
                MergeRequest.of(test.graph.head("dev").toString(), MAIN, "ann")
                        .source(MergeRequest.Source.CHERRY_PICK);

        assertThatThrownBy(() -> test.graph.merge(TRUSTED, insert))
                .hasMessageContaining("builds on a schema change");
        var _ = test.graph.merge(TRUSTED, drop.source(MergeRequest.Source.CHERRY_PICK));

        assertThat(test.graph.merge(TRUSTED, insert)).isInstanceOf(MergeOutcome.Merged.class);
        assertThat(test.property(MAIN, "bob", "post")).isEqualTo("b");
    }

    @Test
    void readsOfAMergeGrowLinearlyWithItsBases() {
        assertThat(readsWithBases(40)).isLessThan(3 * readsWithBases(20));
    }

    private long readsWithBases(int count) {
        String target = "target" + count;
        String staging = "staging" + count;
        fork(MAIN, target, staging);
        for (int i = 0; i < count; i++) {
            fork(MAIN, "feature");
            test.commitTo("feature", test.person("p" + i, "mail", "m"));
            merge("feature", staging);
            merge("feature", target);
            test.graph.deleteBranch("feature");
        }
        test.commitTo(staging, test.person("ann", "mail", "new"));
        long reads = test.store.accessesOf(() -> merge(staging, target));
        assertThat(test.state(target)).isEqualTo(test.state(staging));
        return reads;
    }

    /** Optional properties with 10,000 characters of description each. */
    private static String described(String prefix, int count) {
        return IntStream.range(0, count)
                .mapToObj(i ->
                        " %s%d: I64? @description(\"%s\")\n"
                                .formatted(prefix, i, "x".repeat(10_000)))
                .collect(Collectors.joining());
    }

    @Test
    void schemasThatAreTooLargeTogetherAreNotMerged() {
        fork(MAIN, "a");
        test.migrate("a", person("mail: String" + described("a", 51)));
        test.migrate(MAIN, person("mail: String" + described("b", 51)));
        assertThatThrownBy(() -> merge("a", MAIN))
                .hasMessageContaining("the expanded schema must have at most 1,000,000 bytes");
    }

    @Test
    void previewCountsEachStepThatRepeatsADeclaration() {
        String property = "mail: String" + described("n", 1);
        test.migrate(MAIN, person(property));
        fork(MAIN, "a");
        test.migrate(
                "a",
                person(
                        property
                                + IntStream.range(0, 100)
                                        .mapToObj("@range(n0, 0..%d)\n"::formatted)
                                        .collect(Collectors.joining())));
        assertThatThrownBy(() ->
                        ResourceAccount.upTo(4 << 20)
                                .bind(() ->
                                        test.graph.previewMerge(
                                                MergeRequest.of("a", MAIN, "ann"),
                                                MergePreview.Page.FIRST)))
                .hasMessageContaining("more than 4 MiB of memory");
    }
}
