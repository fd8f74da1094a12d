package dev.hedgerow.graph;

import static dev.hedgerow.graph.CommitPolicy.TRUSTED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.graph.EntityKey.NodeKey;
import dev.hedgerow.kernel.CommitTimestamp;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;

class NodeHistoryTest {
    private static final NodeKey ANN = NodeKey.of("Person", "ann");

    @TempDir private Path folder;

    /** Each change as its kind with the age before and after it. */
    private static List<String> changes(List<Commit.Revision> commits) {
        return commits.stream()
                .map(each -> (Change.OfNode) each.change())
                .map(change ->
                        "%s %s → %s"
                                .formatted(
                                        change.kind(), age(change.before()), age(change.after())))
                .toList();
    }

    private static String age(Optional<Node> node) {
        return node.map(each -> String.valueOf(each.properties().get("age"))).orElse("none");
    }

    @EveryStore
    void blameBeyondItsLimitNamesNobody(StoreKind kind) {
        try (var test = new TestGraph(kind, folder)) {
            test.graph.createBranch(CreateBranch.of("dev", "mallory"));
            CommitTimestamp last = CommitTimestamp.ZERO;
            for (int i = 0; i <= 1_000; i++) {
                last = test.commitTo("dev", test.person("ann", "age", i % 2)).commit();
            }
            var _ = test.graph.merge(TRUSTED, MergeRequest.of("dev", Branch.MAIN, "rita"));

            var blame = test.graph.blame(ViewAddress.MAIN, ANN);

            assertThat(blame.values())
                    .as("only the age was written within the limit")
                    .hasSizeGreaterThan(2)
                    .flatMap(origin -> origin.commit().map(Commit::id).stream().toList())
                    .containsExactly(last);
        }
    }

    @EveryStore
    void historyHasEveryChangeOfTheNodeAndNoOther(StoreKind kind) {
        try (var test = new TestGraph(kind, folder)) {
            CommitTimestamp first = test.commit(test.person("ann", "age", 1)).commit();
            test.commit(test.person("bob", "age", 7));
            test.commit(test.person("ann", "age", 2), test.person("bob", "age", 8));
            test.commit(test.noPerson("bob"));
            test.commit(test.noPerson("ann"));
            CommitTimestamp again = test.commit(test.person("ann", "age", 3)).commit();

            List<Commit.Revision> all = test.graph.history(Branch.MAIN, ANN, Optional.empty(), 10);
            assertThat(changes(all))
                    .containsExactly(
                            "INSERTED none → 3",
                            "DELETED 2 → none",
                            "UPDATED 1 → 2",
                            "INSERTED none → 1");
            assertThat(all).allMatch(Commit.Revision::complete);
            assertThat(all.getFirst().commit().id()).isEqualTo(again);
            assertThat(all.getLast().commit().id()).isEqualTo(first);
        }
    }

    @EveryStore
    void historyContinuesAfterThePageBefore(StoreKind kind) {
        try (var test = new TestGraph(kind, folder)) {
            for (int age = 1; age <= 5; age++) {
                test.commit(test.person("ann", "age", age));
            }
            List<Commit.Revision> page = test.graph.history(Branch.MAIN, ANN, Optional.empty(), 2);
            Optional<CommitTimestamp> last = Optional.of(page.getLast().commit().id());
            assertThat(changes(page)).containsExactly("UPDATED 4 → 5", "UPDATED 3 → 4");
            assertThat(changes(test.graph.history(Branch.MAIN, ANN, last, 10)))
                    .containsExactly("UPDATED 2 → 3", "UPDATED 1 → 2", "INSERTED none → 1");
        }
    }

    @EveryStore
    void branchHasTheHistoryOfItsParentUpToTheFork(StoreKind kind) {
        try (var test = new TestGraph(kind, folder)) {
            test.commit(test.person("ann", "age", 1));
            test.graph.createBranch(CreateBranch.of("dev", "bea"));
            test.commit(test.person("ann", "age", 2));
            test.commitTo("dev", test.person("ann", "age", 3));
            test.commitTo("dev", test.noPerson("ann"));

            assertThat(changes(test.graph.history("dev", ANN, Optional.empty(), 10)))
                    .containsExactly("DELETED 3 → none", "UPDATED 1 → 3", "INSERTED none → 1");
            assertThat(changes(test.graph.history(Branch.MAIN, ANN, Optional.empty(), 10)))
                    .containsExactly("UPDATED 1 → 2", "INSERTED none → 1");
        }
    }

    @EveryStore
    void nodeThatNeverExistedHasNoHistory(StoreKind kind) {
        try (var test = new TestGraph(kind, folder)) {
            test.commit(test.person("bob"));
            test.commit(test.noPerson("bob"));
            assertThat(test.graph.history(Branch.MAIN, ANN, Optional.empty(), 10)).isEmpty();
        }
    }

    private static MergeRequest merge(String from, String into) {
        return MergeRequest.of(from, into, "bea");
    }

    /** The only change of ann that a merge into main contains. */
    private static List<String> merged(TestGraph test) {
        return test
                .graph
                .history(Branch.MAIN, ANN, Optional.empty(), 1)
                .getFirst()
                .merged()
                .stream()
                .map(change ->
                        "%s by %s on %s"
                                .formatted(
                                        changes(List.of(change)).getFirst(),
                                        change.commit().actor(),
                                        change.commit().branch()))
                .toList();
    }

    @EveryStore
    void mergeListsTheChangesOfTheMergedBranch(StoreKind kind) {
        try (var test = new TestGraph(kind, folder)) {
            test.commit(test.person("ann", "age", 1));
            test.graph.createBranch(CreateBranch.of("dev", "bea"));
            test.commitTo("dev", test.person("ann", "age", 2));
            test.commitTo("dev", test.person("bob", "age", 2));
            test.commitTo("dev", test.noPerson("ann"));
            test.commitTo("dev", test.person("ann", "age", 3));
            test.graph.merge(TRUSTED, merge("dev", Branch.MAIN));
            List<String> all =
                    List.of(
                            "INSERTED none → 3 by ann on dev",
                            "DELETED 2 → none by ann on dev",
                            "UPDATED 1 → 2 by ann on dev");
            assertThat(merged(test)).isEqualTo(all);

            test.graph.deleteBranch("dev");
            assertThat(merged(test)).isEqualTo(all);
            assertThat(changes(test.graph.history(Branch.MAIN, ANN, Optional.empty(), 10)))
                    .containsExactly("UPDATED 1 → 3", "INSERTED none → 1");
        }
    }

    @EveryStore
    void mergeListsOnlyWhatItsTargetDidNotContain(StoreKind kind) {
        try (var test = new TestGraph(kind, folder)) {
            test.commit(test.person("ann", "age", 1));
            test.graph.createBranch(CreateBranch.of("dev", "bea"));
            test.commitTo("dev", test.person("ann", "age", 2));
            test.graph.merge(TRUSTED, merge("dev", Branch.MAIN));
            test.commit(test.person("ann", "age", 3));
            test.graph.merge(TRUSTED, merge(Branch.MAIN, "dev"));
            test.graph.createBranch(CreateBranch.of("feature", "bea"));
            test.commitTo("feature", test.person("ann", "age", 4));
            test.graph.merge(TRUSTED, merge("feature", "dev"));
            test.commitTo("dev", test.person("ann", "age", 5));
            test.graph.merge(TRUSTED, merge("dev", Branch.MAIN));
            assertThat(merged(test))
                    .containsExactly(
                            "UPDATED 4 → 5 by ann on dev", "UPDATED 3 → 4 by ann on feature");
        }
    }
}
