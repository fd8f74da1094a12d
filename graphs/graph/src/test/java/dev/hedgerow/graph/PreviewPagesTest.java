package dev.hedgerow.graph;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.files.Row;
import dev.hedgerow.graph.Commit.Difference.Selection;
import dev.hedgerow.graph.MergePreview.Page;
import dev.hedgerow.graph.MergeRequest.Resolution;
import dev.hedgerow.kernel.CommitTimestamp;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Later pages of a preview cost what they show, and together they are the whole preview. */
final class PreviewPagesTest {
    private static final MergeRequest MERGE = MergeRequest.of("dev", Branch.MAIN, "ann");
    private static final int PAGE = 5;
    private static final int PEOPLE = 400;

    @TempDir private Path folder;

    /** The branch changes every person, and main changes or deletes every fourth. */
    private TestGraph branched(boolean isBulk, String city) {
        var test =
                new TestGraph(
                        StoreKind.MEMORY,
                        folder,
                        TestGraph.PEOPLE,
                        LoadRequest.Limits.in(folder)
                                .withTransactionBytes(
                                        isBulk ? -1 : LoadRequest.Limits.TRANSACTION_BYTES));
        test.commit(rows(1, i -> test.person("p" + i, "city", city)));
        test.graph.createBranch(CreateBranch.of("dev", "ann"));
        test.commitTo("dev", rows(1, i -> test.person("p" + i, "age", 1)));
        test.commit(
                rows(4, i -> i % 8 == 0 ? test.person("p" + i, "age", 2) : test.noPerson("p" + i)));
        return test;
    }

    private static Row[] rows(int step, IntFunction<Row> row) {
        return IntStream.iterate(0, i -> i < PEOPLE, i -> i + step)
                .mapToObj(row)
                .toArray(Row[]::new);
    }

    private static Page conflicts(Optional<String> after, int limit) {
        return new Page(Selection.first(3), limit, after);
    }

    private static Page changes(Optional<String> after, int limit) {
        var selection = new Selection(Optional.of("Person"), Optional.empty(), after, limit);
        return new Page(selection, 0, Optional.empty()).visible();
    }

    private static MergePreview preview(TestGraph test, Page listing, List<Integer> reads) {
        var previews = new ArrayList<MergePreview>();
        reads.add(
                test.store.accessesOf(() -> previews.add(test.graph.previewMerge(MERGE, listing))));
        return previews.getFirst();
    }

    /** Checks each page against the whole list, and returns the reads of each. */
    private static List<Integer> pageConflicts(TestGraph test, int limit) {
        MergePreview whole = test.graph.previewMerge(MERGE, conflicts(Optional.empty(), PEOPLE));
        assertThat(whole.conflicts()).hasSize(PEOPLE / 4);
        var reads = new ArrayList<Integer>();
        Optional<String> after = Optional.empty();
        for (int from = 0; from <= PEOPLE / 4; from += limit) {
            List<MergeConflict> expected =
                    whole.conflicts().subList(from, Math.min(from + limit, PEOPLE / 4));
            MergePreview page = preview(test, conflicts(after, limit), reads);
            assertThat(page).isEqualTo(whole.withLists(whole.changes(), whole.next(), expected));
            after = page.conflicts().stream().map(MergeConflict::id).reduce((_, last) -> last);
        }
        return reads;
    }

    private static List<Integer> pageChanges(TestGraph test, int limit) {
        MergePreview whole = test.graph.previewMerge(MERGE, changes(Optional.empty(), PEOPLE));
        var listed = new ArrayList<Change>();
        var reads = new ArrayList<Integer>();
        Optional<String> after = Optional.empty();
        do {
            MergePreview page = preview(test, changes(after, limit), reads);
            assertThat(page).isEqualTo(whole.withLists(page.changes(), page.next(), List.of()));
            listed.addAll(page.changes());
            after = page.next();
        } while (after.isPresent());
        assertThat(listed).hasSize(PEOPLE - PEOPLE / 4).isEqualTo(whole.changes());
        return reads;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void pagesAfterTheSecondReadOnlyTheirOwnRows(boolean isBulk) {
        try (var test = branched(isBulk, "Ulm")) {
            for (List<Integer> reads :
                    List.of(pageConflicts(test, PAGE), pageChanges(test, PAGE))) {
                assertThat(reads.getFirst()).isGreaterThan(PEOPLE);
                assertThat(reads.subList(2, reads.size())).allMatch(each -> each < 50 * PAGE);
            }
        }
    }

    @Test
    void listThatIsTooLongToKeepIsReadInWindows() {
        try (var test = branched(false, "x".repeat((int) (DerivedValues.BYTES_MAX / 400)))) {
            for (List<Integer> reads : List.of(pageConflicts(test, 7), pageChanges(test, 7))) {
                assertThat(reads.stream().filter(each -> each > PEOPLE).count())
                        .isBetween(3L, reads.size() / 2L);
            }
        }
    }

    @Test
    void pagesFollowResolutionsCommitsAndErasures() {
        try (var test = branched(false, "Ulm")) {
            Page later = conflicts(Optional.of("Person[p0].age"), PAGE);
            assertThat(test.graph.previewMerge(MERGE, later).inConflict()).isEqualTo(100);

            var resolved = MERGE.resolving(Map.of("Person[p8].age", new Resolution.Ours()));
            assertThat(test.graph.previewMerge(resolved, later).inConflict()).isEqualTo(99);
            assertThat(test.graph.previewMerge(resolved, later.withResolved()).inConflict())
                    .isEqualTo(100);

            test.commit(test.person("p1", "age", 2));
            assertThat(test.graph.previewMerge(MERGE, later).inConflict()).isEqualTo(101);
            test.commitTo("dev", test.person("p1", "age", 2));
            assertThat(test.graph.previewMerge(MERGE, later).inConflict()).isEqualTo(100);

            Erasure erasure = test.graphs.erasure(test.graph.id(), "e");
            test.store.transact(
                    tx -> erasure.plan(tx, RowSelection.of(EntityKey.NodeKey.of("Person", "p8"))));
            assertThat(erasure.run("ann", _ -> {}, _ -> {})).isEmpty();
            CommitTimestamp upTo = test.store.versions().settle(_ -> {});
            test.store.transact(tx -> erasure.finish(tx, "ann", upTo));
            assertThat(test.graph.previewMerge(MERGE, later).inConflict()).isEqualTo(99);
        }
    }
}
