package dev.hedgerow.graph;

import static dev.hedgerow.graph.CommitPolicy.TRUSTED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.graph.MergeOutcome.Conflicts;
import dev.hedgerow.graph.MergeOutcome.Merged;
import dev.hedgerow.graph.MergeOutcome.UpToDate;
import dev.hedgerow.harness.AlsoReplicated;
import dev.hedgerow.kernel.CommitTimestamp;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;

@AlsoReplicated
class MergeTest {
    private static final MergeRequest TO_MAIN = MergeRequest.of("dev", Branch.MAIN, "ann");
    private static final MergeRequest TO_DEV = MergeRequest.of(Branch.MAIN, "dev", "ann");

    @TempDir private Path folder;

    private TestGraph branched(StoreKind kind) {
        var test = new TestGraph(kind, folder);
        test.commit(
                test.person("ann", "age", 40, "city", "Ulm"),
                test.person("bob"),
                test.person("cid"),
                test.knows("ann", "bob", "since", 2000));
        test.graph.createBranch(CreateBranch.of("dev", "ann"));
        return test;
    }

    @EveryStore
    void G7_changesOfDifferentPropertiesMergeAndConflictsShowAllThreeValues(StoreKind kind) {
        try (var test = branched(kind)) {
            test.commitTo("dev", test.person("ann", "age", 41, "city", "Bonn"));
            test.commit(test.person("ann", "age", 42, "city", "Ulm", "mail", "a@b"));

            MergePreview preview = test.graph.previewMerge("dev", Branch.MAIN);

            assertThat(preview.conflicts())
                    .singleElement()
                    .satisfies(conflict -> {
                        assertThat(conflict.id()).isEqualTo("Person[ann].age");
                        assertThat(conflict.property()).contains("age");
                        assertThat(conflict.base().value()).isEqualTo(40L);
                        assertThat(conflict.ours().value()).isEqualTo(42L);
                        assertThat(conflict.theirs().value()).isEqualTo(41L);
                    });
            assertThat(test.graph.merge(TRUSTED, TO_MAIN))
                    .isEqualTo(new Conflicts(preview.conflicts(), 1));

            var settled =
                    TO_MAIN.resolving(
                                    Map.of(
                                            "Person[ann].age",
                                            new MergeRequest.Resolution.Value(43)))
                            .ifHead(preview.into());
            var merged = (Merged) test.graph.merge(TRUSTED, settled);
            assertThat(merged.counts())
                    .isEqualTo(TestGraph.counts("Person", TestGraph.of(0, 1, 0)));
            assertThat(test.state(Branch.MAIN))
                    .containsEntry("Person[ann]", "{age=43, city=Bonn, mail=a@b, name=ann}");
            Commit head = test.graph.log(Branch.MAIN, Optional.empty(), 1).getFirst();
            assertThat(head.mergeParent()).contains(preview.from());
            assertThat(head.id()).isEqualTo(merged.commit());
        }
    }

    @EveryStore
    void G7_everyConflictIsListed(StoreKind kind) {
        try (var test = branched(kind)) {
            test.commitTo(
                    "dev",
                    test.person("ann", "age", 1, "city", "Ulm"),
                    test.noPerson("bob"),
                    test.noPerson("cid"),
                    test.person("new", "age", 1));
            test.commit(
                    test.person("ann", "age", 2, "city", "Ulm"),
                    test.person("bob", "age", 9),
                    test.person("dan"),
                    test.knows("dan", "cid"),
                    test.person("new", "age", 2));

            List<String> ids =
                    test.graph.previewMerge("dev", Branch.MAIN).conflicts().stream()
                            .map(MergeConflict::id)
                            .toList();

            assertThat(ids)
                    .containsExactlyInAnyOrder(
                            "Person[ann].age", "Person[bob]", "Person[cid]", "Person[new].age");
            assertThat(
                            test.graph.merge(
                                    TRUSTED,
                                    TO_MAIN.otherwise(new MergeRequest.Resolution.Theirs())))
                    .isInstanceOf(Merged.class);
            assertThat(test.state(Branch.MAIN).keySet())
                    .containsExactlyInAnyOrder("Person[ann]", "Person[dan]", "Person[new]");
            assertThat(test.property(Branch.MAIN, "new", "age")).isEqualTo(1L);
        }
    }

    @EveryStore
    void G7_oursKeepsWhatTheOtherSideDeleted(StoreKind kind) {
        try (var test = branched(kind)) {
            test.commitTo("dev", test.noPerson("cid"), test.noPerson("bob"));
            test.commit(test.person("bob", "age", 9), test.knows("ann", "cid"));

            assertThat(
                            test.graph.merge(
                                    TRUSTED, TO_MAIN.otherwise(new MergeRequest.Resolution.Ours())))
                    .isInstanceOf(Merged.class);

            assertThat(test.state(Branch.MAIN).keySet())
                    .containsExactlyInAnyOrder(
                            "Person[ann]",
                            "Person[bob]",
                            "Person[cid]",
                            "Knows[ann]->[bob]",
                            "Knows[ann]->[cid]");
        }
    }

    @EveryStore
    void G7_sameEdgeAddedOnBothBranchesIsOneEdge(StoreKind kind) {
        try (var test = branched(kind)) {
            test.commitTo("dev", test.knows("bob", "cid", "since", 5));
            test.commit(test.knows("bob", "cid", "since", 5));

            var merged = (Merged) test.graph.merge(TRUSTED, TO_MAIN);

            assertThat(merged.counts()).isEqualTo(Counts.NONE);
            assertThat(test.state(Branch.MAIN)).containsEntry("Knows[bob]->[cid]", "{since=5}");
            try (GraphView view = test.graph.view(ViewAddress.MAIN)) {
                assertThat(view.count(view.schema().edge("Knows").orElseThrow())).isEqualTo(2);
            }
        }
    }

    @EveryStore
    void G7_edgeWhoseEndWasDeletedIsAConflict(StoreKind kind) {
        try (var test = branched(kind)) {
            test.commitTo("dev", test.knows("bob", "cid"));
            test.commit(test.noPerson("cid"));

            assertThat(test.graph.previewMerge("dev", Branch.MAIN).conflicts())
                    .singleElement()
                    .satisfies(c -> assertThat(c.id()).isEqualTo("Knows[bob]->[cid]"));
            assertThat(
                            test.graph
                                    .previewMerge(
                                            TO_MAIN.otherwise(new MergeRequest.Resolution.Theirs()),
                                            MergePreview.Page.FIRST)
                                    .changes())
                    .extracting(change -> change.key().toString())
                    .containsExactlyInAnyOrder("Person[cid]", "Knows[bob]->[cid]");
            assertThat(
                            test.graph.merge(
                                    TRUSTED, TO_MAIN.otherwise(new MergeRequest.Resolution.Ours())))
                    .isInstanceOf(Merged.class);
            assertThat(test.state(Branch.MAIN).keySet())
                    .containsExactlyInAnyOrder("Person[ann]", "Person[bob]", "Knows[ann]->[bob]");
        }
    }

    @EveryStore
    void G7_secondMergeBringsOnlyWhatIsNew(StoreKind kind) {
        try (var test = branched(kind)) {
            test.commitTo("dev", test.person("ann", "age", 41, "city", "Ulm"));
            assertThat(test.graph.merge(TRUSTED, TO_MAIN)).isInstanceOf(Merged.class);
            CommitTimestamp head = test.graph.head(Branch.MAIN);
            assertThat(test.graph.merge(TRUSTED, TO_MAIN)).isEqualTo(new UpToDate(head));

            // main continues from the merged value: no conflict, because dev has not changed it
            // since
            test.commit(test.person("ann", "age", 50, "city", "Ulm"));
            test.commitTo("dev", test.person("bob", "age", 7));
            var second = (Merged) test.graph.merge(TRUSTED, TO_MAIN);
            assertThat(second.counts())
                    .isEqualTo(TestGraph.counts("Person", TestGraph.of(0, 1, 0)));
            assertThat(test.property(Branch.MAIN, "ann", "age")).isEqualTo(50L);
        }
    }

    @EveryStore
    void G7_mergingBackAndForthEndsInTheSameState(StoreKind kind) {
        try (var test = branched(kind)) {
            test.commitTo("dev", test.person("ann", "age", 1), test.person("dev"));
            test.commit(test.person("ann", "age", 2), test.person("main"));
            var settled =
                    TO_MAIN.resolving(
                            Map.of("Person[ann].age", new MergeRequest.Resolution.Value(3)));
            assertThat(test.graph.merge(TRUSTED, settled)).isInstanceOf(Merged.class);
            assertThat(test.graph.merge(TRUSTED, TO_DEV)).isInstanceOf(Merged.class);
            assertThat(test.state("dev")).isEqualTo(test.state(Branch.MAIN));
            assertThat(test.property("dev", "ann", "age")).isEqualTo(3L);

            test.commitTo("dev", test.person("ann", "age", 4));
            assertThat(test.graph.merge(TRUSTED, TO_MAIN)).isInstanceOf(Merged.class);
            assertThat(test.state("dev")).isEqualTo(test.state(Branch.MAIN));
        }
    }

    @EveryStore
    void mergeThatWouldBreakAConstraintIsRefused(StoreKind kind) {
        try (var test = branched(kind)) {
            test.commitTo("dev", test.person("dev", "mail", "x"));
            test.commit(test.person("main", "mail", "x"));

            assertThat(test.graph.previewMerge("dev", Branch.MAIN).violations()).hasSize(1);
            assertThat(test.graph.merge(TRUSTED, TO_MAIN))
                    .isInstanceOf(MergeOutcome.Rejected.class);
            assertThat(test.find("dev")).isEmpty();
        }
    }

    @EveryStore
    void mergeConflictsWithAConcurrentWrite(StoreKind kind) {
        try (var test = branched(kind)) {
            test.commitTo("dev", test.person("ann", "age", 41, "city", "Ulm"));
            test.store.beforeNextCommit(
                    () -> test.commit(test.person("ann", "age", 42, "city", "Ulm")));

            assertThat(test.graph.merge(TRUSTED, TO_MAIN)).isInstanceOf(Conflicts.class);
            assertThat(test.property(Branch.MAIN, "ann", "age")).isEqualTo(42L);
        }
    }

    @EveryStore
    void mergeWithAStaleHeadIsNotMade(StoreKind kind) {
        try (var test = branched(kind)) {
            CommitTimestamp head = test.graph.head(Branch.MAIN);
            test.commitTo("dev", test.person("dev"));
            CommitTimestamp now = test.commit(test.person("main")).commit();

            assertThat(test.graph.merge(TRUSTED, TO_MAIN.ifHead(head)))
                    .isEqualTo(new MergeOutcome.HeadMoved(Branch.MAIN, now));
        }
    }

    @EveryStore
    void repeatedMergeRequestIsOneMerge(StoreKind kind) {
        try (var test = branched(kind)) {
            test.commitTo("dev", test.person("dev"));
            MergeRequest request = TestGraph.repeatableMerge("dev");
            var first = (Merged) test.graph.merge(TRUSTED, request);

            assertThat(test.graph.merge(TRUSTED, request))
                    .isEqualTo(new Merged(first.commit(), first.counts(), true, Optional.empty()));
        }
    }

    @EveryStore
    void siblingsMerge(StoreKind kind) {
        try (var test = branched(kind)) {
            test.commit(test.person("ann", "age", 60, "city", "Ulm"));
            test.graph.createBranch(CreateBranch.of("other", "ann"));
            test.commitTo("dev", test.person("dev"), test.noPerson("bob"));
            test.commitTo("other", test.person("other"));

            assertThat(test.graph.merge(TRUSTED, MergeRequest.of("dev", "other", "ann")))
                    .isInstanceOf(Merged.class);

            assertThat(test.state("other").keySet())
                    .containsExactlyInAnyOrder(
                            "Person[ann]", "Person[cid]", "Person[dev]", "Person[other]");
            assertThat(test.property("other", "ann", "age")).isEqualTo(60L);
        }
    }

    /** The merge base is found through a third branch. */
    @EveryStore
    void mergeThroughAnotherBranchIsKnown(StoreKind kind) {
        try (var test = new TestGraph(kind, folder)) {
            test.commit(test.person("ann", "age", 1));
            test.graph.createBranch(CreateBranch.of("dev", "ann"));
            test.graph.createBranch(CreateBranch.of("feat", "ann"));
            test.commitTo("feat", test.person("bob"), test.person("ann", "age", 2));
            merged(test, "feat", "dev");
            merged(test, "dev", "main");
            test.commitTo("feat", test.noPerson("bob"));
            test.commit(test.person("ann", "age", 3));

            merged(test, "feat", "main");

            assertThat(test.find("bob")).isEmpty();
            assertThat(test.property("main", "ann", "age")).isEqualTo(3L);
        }
    }

    /** Two branches that have both merged the same two branches have more than one merge base. */
    @EveryStore
    void mergedChangesDoNotConflictWithThemselves(StoreKind kind) {
        try (var test = new TestGraph(kind, folder)) {
            test.commit(test.person("ann", "age", 1), test.person("bob", "age", 1));
            for (String branch : List.of("dev", "one", "two")) {
                test.graph.createBranch(CreateBranch.of(branch, "ann"));
            }
            test.commitTo("one", test.person("ann", "age", 2));
            test.commitTo("two", test.person("bob", "age", 2));
            merged(test, "one", "main");
            merged(test, "two", "main");
            merged(test, "two", "dev");
            merged(test, "one", "dev");
            test.commit(test.person("ann", "age", 3), test.person("bob", "age", 3));

            merged(test, "dev", "main");

            assertThat(test.property("main", "ann", "age")).isEqualTo(3L);
            assertThat(test.property("main", "bob", "age")).isEqualTo(3L);
        }
    }

    private static void merged(TestGraph test, String from, String into) {
        assertThat(test.graph.merge(TRUSTED, MergeRequest.of(from, into, "ann")))
                .isInstanceOfAny(MergeOutcome.Merged.class, MergeOutcome.UpToDate.class);
    }

    /** The merge that keeps the row has no changed row, so only its resolution tells of it. */
    @EveryStore
    void rowThatAResolutionKeptComesBackWithTheNextMerge(StoreKind kind) {
        try (var test = new TestGraph(kind, folder)) {
            test.commit(test.person("ann"));
            test.graph.createBranch(CreateBranch.of("gone", "bea"));
            test.commitTo("gone", test.noPerson("ann"));
            test.commit(test.person("ann", "age", 41));
            test.graph.createBranch(CreateBranch.of("dev", "bea"));
            var ours = new MergeRequest.Resolution.Ours();
            var theirs = new MergeRequest.Resolution.Theirs();
            for (var merge :
                    List.of(
                            MergeRequest.of("gone", "dev", "bea").otherwise(theirs),
                            MergeRequest.of("gone", Branch.MAIN, "ann").otherwise(ours),
                            MergeRequest.of("dev", Branch.MAIN, "ann").otherwise(ours))) {
                assertThat(test.graph.merge(TRUSTED, merge))
                        .isInstanceOf(MergeOutcome.Merged.class);
            }
            assertThat(test.state("dev")).isEmpty();

            var again = MergeRequest.of(Branch.MAIN, "dev", "bea");
            assertThat(test.graph.merge(TRUSTED, again)).isInstanceOf(MergeOutcome.Merged.class);

            assertThat(test.state("dev")).isEqualTo(test.state(Branch.MAIN)).isNotEmpty();
        }
    }
}
