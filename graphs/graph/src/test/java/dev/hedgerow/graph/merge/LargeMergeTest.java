package dev.hedgerow.graph.merge;

import static dev.hedgerow.graph.CommitPolicy.TRUSTED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.files.Row;
import dev.hedgerow.files.RowSource;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.CreateBranch;
import dev.hedgerow.graph.EveryStore;
import dev.hedgerow.graph.Feed;
import dev.hedgerow.graph.GraphView;
import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.graph.MergeConflict;
import dev.hedgerow.graph.MergeOutcome;
import dev.hedgerow.graph.MergeOutcome.Conflicts;
import dev.hedgerow.graph.MergeOutcome.Merged;
import dev.hedgerow.graph.MergeOutcome.UpToDate;
import dev.hedgerow.graph.MergePreview;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.graph.StoreKind;
import dev.hedgerow.graph.TestGraph;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.harness.LongTier;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.schema.Schemas;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Merges that use a bulk load. In this test even small ones do. */
@SystemTier
class LargeMergeTest {
    private static final MergeRequest TO_MAIN = MergeRequest.of("dev", Branch.MAIN, "ann");
    private static final MergeRequest TO_DEV = MergeRequest.of(Branch.MAIN, "dev", "ann");

    @TempDir private Path folder;

    private LoadRequest.Limits inBulk() {
        return new LoadRequest.Limits(folder, -1, 2_000, 2);
    }

    private TestGraph branched(StoreKind kind) {
        return branched(kind, inBulk());
    }

    private TestGraph branched(StoreKind kind, LoadRequest.Limits limits) {
        var test = new TestGraph(kind, folder.resolve("large"), TestGraph.PEOPLE, limits);
        test.commit(
                test.person("ann", "age", 40, "city", "Ulm"),
                test.person("bob"),
                test.person("cid"),
                test.knows("ann", "bob", "since", 2000));
        test.graph.createBranch(CreateBranch.of("dev", "ann"));
        return test;
    }

    private static List<Row> people(TestGraph test, int count) {
        var rows = new ArrayList<Row>();
        for (int i = 0; i < count; i++) {
            rows.add(test.person("p" + i, "age", i));
        }
        return rows;
    }

    private static void load(TestGraph test, String branch, List<Row> rows) {
        var sources = List.of(RowSource.of("ops", rows));
        test.graph.load(TRUSTED, LoadRequest.of(branch, sources, "ann")).orThrow();
    }

    @Test
    @LongTier
    void G7_branchWithMoreRowsThanATransactionHoldsIsMergedAsOneCommit() {
        int count = 300_000;
        try (var test = new TestGraph(StoreKind.MEMORY, folder)) {
            test.commit(test.person("p7", "city", "Ulm"), test.person("old"));
            CommitTimestamp before = test.graph.head(Branch.MAIN);
            test.graph.createBranch(CreateBranch.of("dev", "ann"));
            load(test, "dev", people(test, count));
            test.commitTo("dev", test.knows("p1", "p2"), test.noPerson("old"));
            test.commit(test.person("p8", "age", 8), test.person("main"));

            MergePreview preview = test.graph.previewMerge("dev", Branch.MAIN);
            var merged = (Merged) test.graph.merge(TRUSTED, TO_MAIN);

            assertThat(merged.counts())
                    .isEqualTo(preview.counts())
                    .isEqualTo(
                            TestGraph.counts(
                                    "Knows",
                                    TestGraph.of(1, 0, 0),
                                    "Person",
                                    TestGraph.of(count - 2, 1, 1)));
            assertThat(preview.changes()).hasSize(MergePreview.CHANGES_MAX);
            assertThat(preview.isTruncated()).isTrue();
            assertThat(test.graph.log(Branch.MAIN, Optional.empty(), 9)).hasSize(4);
            var listed = new TreeMap<CommitTimestamp, Long>();
            for (Feed page = test.graph.feed(Branch.MAIN, Feed.Position.after(before), 9, 10_000);
                    !page.parts().isEmpty();
                    page = test.graph.feed(Branch.MAIN, page.next(), 9, 10_000)) {
                page.parts()
                        .forEach(part ->
                                listed.merge(
                                        part.commit().id(),
                                        (long) part.changes().size(),
                                        Long::sum));
            }
            assertThat(listed.values()).containsExactly(2L, merged.counts().total());
            try (GraphView view = test.graph.view(ViewAddress.MAIN)) {
                assertThat(view.count(view.schema().node("Person").orElseThrow()))
                        .isEqualTo(count + 1L);
            }
            assertThat(test.property(Branch.MAIN, "p7", "city")).isEqualTo("Ulm");
            assertThat(test.find("p299999")).isPresent();
            assertThat(test.find("old")).isEmpty();
            assertThat(test.graph.merge(TRUSTED, TO_MAIN)).isInstanceOf(UpToDate.class);
        }
    }

    @EveryStore
    void G7_cancelledMergeWritesNothingAndReleasesItsLock(StoreKind kind) {
        cancelEverywhere(kind, inBulk().withProgressRows(100));
    }

    @EveryStore
    @LongTier
    void mergeCanBeCancelledAtTheDefaultIntervalOfItsReports(StoreKind kind) {
        cancelEverywhere(kind, inBulk());
    }

    private void cancelEverywhere(StoreKind kind, LoadRequest.Limits limits) {
        try (var test = branched(kind, limits)) {
            // so many rows that some steps of the merge report their progress several times
            load(test, "dev", people(test, limits.progressRows() * 21 / 10));
            int cancelled =
                    test.cancelEverywhere(
                            report -> test.graph.merge(TRUSTED, TO_MAIN, _ -> report.run()));
            assertThat(cancelled).isGreaterThanOrEqualTo(6);
            assertThat(test.find("p1")).isPresent();
        }
    }

    @EveryStore
    void G7_writersAreRefusedDuringAMergeAndReadersSeeNothingOfIt(StoreKind kind) {
        try (var test = branched(kind)) {
            load(test, "dev", people(test, 50));
            var failure = new AtomicReference<@Nullable Failure>();
            test.store.beforeNextCommit(() -> {
                try {
                    test.commit(test.person("eve"));
                } catch (HedgerowException e) {
                    failure.set(e.failure());
                }
                assertThat(test.find("p1")).isEmpty();
                assertThat(test.find("ann")).isPresent();
                test.commitTo("dev", test.person("later"));
            });

            assertThat(test.graph.merge(TRUSTED, TO_MAIN)).isInstanceOf(Merged.class);

            assertThat(failure.get()).isEqualTo(Failure.LOCKED);
            assertThat(test.find("p1")).isPresent();
            assertThat(test.find("later")).isEmpty();
            var second = (Merged) test.graph.merge(TRUSTED, TO_MAIN);
            assertThat(second.counts())
                    .isEqualTo(TestGraph.counts("Person", TestGraph.of(1, 0, 0)));
        }
    }

    @EveryStore
    void G7_mergeTheOtherWayMeanwhileIsNotLost(StoreKind kind) {
        try (var test = branched(kind)) {
            test.commit(test.person("main"), test.person("bob", "age", 1));
            load(test, "dev", people(test, 20));
            test.store.beforeNextCommit(
                    () -> assertThat(test.graph.merge(TRUSTED, TO_DEV)).isInstanceOf(Merged.class));

            assertThat(test.graph.merge(TRUSTED, TO_MAIN)).isInstanceOf(Merged.class);

            assertThat(test.state(Branch.MAIN)).isEqualTo(test.state("dev"));
            // changes that came from this branch are not changes of the other one, and cannot
            // undo anything here
            test.commit(test.person("bob", "age", null));
            test.commitTo("dev", test.person("p1", "age", 100), test.noPerson("p2"));
            assertThat(test.graph.merge(TRUSTED, TO_MAIN)).isInstanceOf(Merged.class);
            assertThat(test.property(Branch.MAIN, "bob", "age")).isNull();
            assertThat(test.property(Branch.MAIN, "p1", "age")).isEqualTo(100L);
            assertThat(test.find("p2")).isEmpty();
        }
    }

    @EveryStore
    void schemaThatChangesDuringTheMergeIsTheOneItIsMadeUnder(StoreKind kind) {
        try (var test = branched(kind)) {
            load(test, "dev", people(test, 5));
            String wider =
                    TestGraph.PEOPLE.replace("age: I32?", "years: I32? @rename_from(\"age\")");
            test.store.beforeNextCommit(() ->
                    test.store.transact(tx ->
                            test.graph.changeSchema(
                                    TRUSTED,
                                    tx,
                                    Branch.MAIN,
                                    Schemas.parse("s", wider),
                                    Optional.empty(),
                                    "ann")));

            var begunAnew = new AtomicInteger();
            assertThat(test.graph.merge(TRUSTED, TO_MAIN, _ -> begunAnew.incrementAndGet()))
                    .isInstanceOf(Merged.class);

            assertThat(begunAnew).hasValue(1);
            assertThat(test.property(Branch.MAIN, "p3", "years")).isEqualTo(3L);
            assertThat(test.graph.log(Branch.MAIN, Optional.empty(), 1).getFirst().schemaVersion())
                    .isEqualTo(2);
        }
    }

    @EveryStore
    void mergeIntoADeletedBranchIsRefused(StoreKind kind) {
        try (var test = branched(kind)) {
            load(test, "dev", people(test, 5));
            test.store.beforeNextCommit(() -> test.graph.deleteBranch("dev"));

            assertThatThrownBy(() -> test.graph.merge(TRUSTED, TO_MAIN))
                    .isInstanceOfSatisfying(
                            HedgerowException.class,
                            e -> assertThat(e.failure()).isEqualTo(Failure.BRANCH_NOT_FOUND));

            assertThat(test.find("p1")).isEmpty();
            test.commit(test.person("next"));
        }
    }

    @EveryStore
    void G11_lostReplyAndARepetitionAreOneMerge(StoreKind kind) {
        try (var test = branched(kind)) {
            load(test, "dev", people(test, 30));
            MergeRequest request = TestGraph.repeatableMerge("dev");
            test.store.loseNextReply();
            assertThatThrownBy(() -> test.graph.merge(TRUSTED, request))
                    .isInstanceOf(HedgerowException.class);

            var repeated = (Merged) test.graph.merge(TRUSTED, request);

            assertThat(repeated.replayed()).isTrue();
            assertThat(repeated.counts().total()).isEqualTo(30);
            assertThat(test.graph.log(Branch.MAIN, Optional.empty(), 9)).hasSize(3);
        }
    }

    @EveryStore
    void firstConflictsAreListedAndAllAreCounted(StoreKind kind) {
        int count = MergeConflict.LISTED_MAX + 200;
        try (var test = branched(kind)) {
            load(test, "dev", people(test, count));
            var ours = new ArrayList<Row>();
            for (int i = 0; i < count; i++) {
                ours.add(test.person("p" + i, "age", -i - 1));
            }
            load(test, Branch.MAIN, ours);
            CommitTimestamp head = test.graph.head(Branch.MAIN);

            MergePreview preview = test.graph.previewMerge("dev", Branch.MAIN);
            var conflicts = (Conflicts) test.graph.merge(TRUSTED, TO_MAIN);

            assertThat(preview.conflicts())
                    .hasSize(MergeConflict.LISTED_MAX)
                    .isEqualTo(conflicts.conflicts());
            assertThat(conflicts.total()).isEqualTo(preview.inConflict()).isEqualTo(count);
            assertThat(preview.isTruncated()).isTrue();
            assertThat(test.graph.head(Branch.MAIN)).isEqualTo(head);
            assertThat(test.graph.merge(TRUSTED, TO_MAIN.ifHead(preview.from())))
                    .isEqualTo(new MergeOutcome.HeadMoved(Branch.MAIN, head));
            var theirs =
                    TO_MAIN.otherwise(new MergeRequest.Resolution.Theirs()).ifHead(preview.into());
            assertThat(test.graph.merge(TRUSTED, theirs)).isInstanceOf(Merged.class);
            assertThat(test.property(Branch.MAIN, "p9", "age")).isEqualTo(9L);
        }
    }
}
