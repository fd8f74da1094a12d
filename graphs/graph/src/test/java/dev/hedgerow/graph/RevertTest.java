package dev.hedgerow.graph;

import static dev.hedgerow.graph.CommitPolicy.TRUSTED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.graph.MergeRequest.Source;
import dev.hedgerow.kernel.CommitTimestamp;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Reverts and cherry-picks, in one transaction and as bulk loads. */
class RevertTest {
    @TempDir private Path folder;

    private TestGraph open(boolean large) {
        return new TestGraph(
                StoreKind.MEMORY,
                folder,
                TestGraph.PEOPLE,
                large
                        ? new LoadRequest.Limits(folder, -1, 2_000, 2)
                        : LoadRequest.Limits.temporary());
    }

    private static MergeRequest request(Source source, CommitTimestamp commit, String branch) {
        return MergeRequest.of(commit.toString(), branch, "ann").source(source);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void revertKeepsLaterChangesOfOtherProperties(boolean large) {
        try (var test = open(large)) {
            test.commit(test.person("ann", "age", 1), test.person("bob"), test.knows("ann", "bob"));
            CommitTimestamp wrong =
                    test.commit(test.person("ann", "age", 2), test.noPerson("bob")).commit();
            test.commit(test.person("ann", "age", 2, "city", "Kiel"));

            assertThat(test.graph.merge(TRUSTED, request(Source.REVERT, wrong, "main")))
                    .isInstanceOf(MergeOutcome.Merged.class);

            assertThat(test.state("main"))
                    .containsOnlyKeys("Person[ann]", "Person[bob]", "Knows[ann]->[bob]")
                    .containsEntry("Person[ann]", "{age=1, city=Kiel, name=ann}");
            assertThat(test.graph.merge(TRUSTED, request(Source.REVERT, wrong, "main")))
                    .isInstanceOf(MergeOutcome.UpToDate.class);
            assertThat(test.graph.log("main", Optional.empty(), 1).getFirst().mergeParent())
                    .isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void revertOfAnInsertConflictsWithALaterEdgeAndKeepsRulesOfTheSchema(boolean large) {
        try (var test = open(large)) {
            test.commit(test.person("ann", "mail", "a"));
            CommitTimestamp insert = test.commit(test.person("bob")).commit();
            CommitTimestamp release = test.commit(test.person("ann", "mail", "b")).commit();
            test.commit(test.knows("ann", "bob"), test.person("cy", "mail", "a"));
            Map<String, String> before = test.state("main");

            assertThat(test.graph.merge(TRUSTED, request(Source.REVERT, insert, "main")))
                    .isInstanceOf(MergeOutcome.Conflicts.class);
            assertThat(test.graph.merge(TRUSTED, request(Source.REVERT, release, "main")))
                    .isInstanceOf(MergeOutcome.Rejected.class);
            assertThat(test.state("main")).isEqualTo(before);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void cherryPickTakesOneCommitAndALaterMergeTheOthers(boolean large) {
        try (var test = open(large)) {
            test.graph.createBranch(CreateBranch.of("dev", "ann"));
            test.commitTo("dev", test.person("ann"));
            CommitTimestamp picked = test.commitTo("dev", test.person("bob")).commit();
            assertThatThrownBy(
                            () -> test.graph.merge(TRUSTED, request(Source.REVERT, picked, "main")))
                    .hasMessageContaining("does not contain");

            var _ = test.graph.merge(TRUSTED, request(Source.CHERRY_PICK, picked, "main"));
            assertThat(test.state("main")).containsOnlyKeys("Person[bob]");
            var _ = test.graph.merge(TRUSTED, MergeRequest.of("dev", "main", "ann"));
            assertThat(test.state("main")).isEqualTo(test.state("dev"));
            var _ =
                    test.graph.merge(
                            TRUSTED, request(Source.REVERT, test.graph.head("main"), "main"));
            assertThat(test.state("main")).containsOnlyKeys("Person[bob]");
        }
    }
}
