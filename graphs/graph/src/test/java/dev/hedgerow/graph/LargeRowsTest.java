package dev.hedgerow.graph;

import static dev.hedgerow.graph.CommitPolicy.TRUSTED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.files.Row;
import dev.hedgerow.files.RowOperation;
import dev.hedgerow.files.SourceLocation;
import dev.hedgerow.graph.Commit.Difference;
import dev.hedgerow.graph.Graphs.CreateGraph;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Stores;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Short requests that read rows which are small on disk and large in the heap. */
final class LargeRowsTest {
    private static final int ROWS = 12;

    /** 15 KB on disk, and 300 KB in the heap. */
    private static final List<String> WORDS = Collections.nCopies(5_000, "a");

    private Store store;
    private Graph graph;

    @BeforeEach
    void open(@TempDir Path folder) {
        store = Stores.open(folder, Environment.system());
        String schema = "node Doc { k: I64 @key  words: [String]  v: I64? }";
        graph =
                new Graphs(store, Environment.system())
                        .create(new CreateGraph("default", "docs", schema, "docs.pg", "ann"));
        var _ = write(IntStream.range(0, ROWS).mapToObj(k -> row(k, "words", WORDS)).toList());
    }

    @AfterEach
    void close() {
        store.close();
    }

    private static Row row(int k, String name, Object value) {
        return new Row.NodeRow(
                new SourceLocation("test", 1),
                RowOperation.MERGE,
                "Doc",
                Optional.empty(),
                Optional.empty(),
                Map.of("k", k, name, value));
    }

    private static Row node(String key) {
        return new Row.NodeRow(
                new SourceLocation("test", 1),
                RowOperation.MERGE,
                "Doc",
                Optional.empty(),
                Optional.empty(),
                Map.of("k", key));
    }

    private WriteOutcome write(List<Row> rows) {
        return graph.write(TRUSTED, WriteRequest.of("main", rows, "ann")).orThrow();
    }

    private static void assertThatItExceedsItsMemory(Supplier<?> request) {
        assertThatThrownBy(() -> ResourceAccount.upTo(2 << 20).bind(request))
                .isInstanceOfSatisfying(
                        HedgerowException.class,
                        e -> assertThat(e.failure()).isEqualTo(Failure.LIMIT_EXCEEDED));
    }

    @Test
    void mutationCountsTheRowsThatItChanges() {
        assertThatItExceedsItsMemory(
                () -> write(IntStream.range(0, ROWS).mapToObj(k -> row(k, "v", 1)).toList()));
    }

    @Test
    void historyCountsTheVersionsOfItsPage() {
        IntStream.range(0, ROWS).forEach(v -> write(List.of(row(0, "v", v))));

        assertThatItExceedsItsMemory(
                () -> graph.history("main", EntityKey.NodeKey.of("Doc", 0L), Optional.empty(), 50));
    }

    @Test
    void blameCountsAnEarlierVersionThatIsWiderThanTheRow() {
        var _ = write(List.of(row(0, "words", Collections.nCopies(50_000, "a"))));
        var _ = write(List.of(row(0, "words", List.of("a"))));

        assertThatItExceedsItsMemory(
                () -> graph.blame(ViewAddress.MAIN, EntityKey.NodeKey.of("Doc", 0L)));
    }

    @Test
    void findCountsItsRowsAsTheyAreInTheHeap() {
        try (GraphView view = graph.view(ViewAddress.MAIN)) {
            var type = view.schema().node("Doc").orElseThrow();

            assertThatItExceedsItsMemory(() -> view.find(type, Map.of(), Optional.empty(), 50));
        }
    }

    private Graph create(String schema) {
        return new Graphs(store, Environment.system())
                .create(new CreateGraph("default", "other", schema, "other.pg", "ann"));
    }

    private static void commit(Graph into, String branch, String message, Stream<Row> rows) {
        var request =
                new WriteRequest(
                        branch, rows.toList(), Optional.empty(), message, "ann", Optional.empty());
        var _ = into.write(TRUSTED, request).orThrow();
    }

    private static Row link(Object from, Object to) {
        return new Row.EdgeRow(
                new SourceLocation("test", 1),
                RowOperation.DEFAULT,
                "Link",
                Optional.empty(),
                List.of(from),
                List.of(to),
                Optional.empty(),
                Map.of());
    }

    @Test
    void diffCountsTheKeysOfTheEndsOfEachRelationship() {
        Graph links = create("node Doc { k: String @key }  edge Link: Doc -> Doc {}");
        String hub = "k".repeat(1_000);
        commit(
                links,
                "main",
                "",
                Stream.concat(Stream.of(hub), IntStream.range(0, 1_200).mapToObj(String::valueOf))
                        .map(LargeRowsTest::node));
        var before = new ViewAddress.AtCommit(links.head("main"));
        commit(
                links,
                "main",
                "",
                IntStream.range(0, 1_200).mapToObj(k -> link(hub, String.valueOf(k))));

        assertThatItExceedsItsMemory(
                () -> links.diff(before, ViewAddress.MAIN, Difference.Selection.first(1_200)));
    }

    private static List<MergeConflict> conflicts(Graph of) {
        var page = new MergePreview.Page(Difference.Selection.first(0), 100, Optional.empty());
        return of.previewMerge(MergeRequest.of("b", "main", "ann"), page).conflicts();
    }

    @Test
    void conflictsShareTheCommitOfTheirValues() {
        graph.createBranch(CreateBranch.of("b", "ann"));
        commit(graph, "main", "ours", Stream.of(row(0, "v", 1), row(1, "v", 1)));
        commit(graph, "b", "theirs", Stream.of(row(0, "v", 2), row(1, "v", 2)));

        List<MergeConflict> conflicts = conflicts(graph);

        assertThat(conflicts).hasSize(2);
        assertThat(conflicts.getFirst().theirs().commit())
                .containsSame(conflicts.getLast().theirs().commit().orElseThrow());
    }

    /**
     * A line of branches. Each rewrites row 0 with a long word, and adds a long and a short row.
     */
    private ViewAddress deepBranch(int depth, int length) {
        String tip = "main";
        for (int level = 1; level <= depth; level++) {
            graph.createBranch(CreateBranch.of("b" + level, "ann").from(new ViewAddress.Head(tip)));
            tip = "b" + level;
            var rows = new ArrayList<Row>();
            for (int k : List.of(0, 100 + level, 200 + level)) {
                rows.add(row(k, "words", List.of(tip, "x".repeat(k < 200 ? length : 1))));
            }
            var _ = graph.write(TRUSTED, WriteRequest.of(tip, rows, "ann")).orThrow();
        }
        return new ViewAddress.Head(tip);
    }

    @Test
    void scanOfADeepBranchHoldsFewOfItsLargeRows() {
        try (GraphView view = graph.view(deepBranch(24, 200_000))) {
            Map<String, String> rows =
                    ResourceAccount.upTo(1 << 20).bind(() -> TestGraph.state(view));
            assertThat(rows.keySet()).hasSize(ROWS + 2 * 24);
            assertThat(rows.get("Doc[0]")).contains("[b24, x");
            for (int level = 1; level <= 24; level++) {
                assertThat(rows.get("Doc[" + (100 + level) + "]"))
                        .contains("[b" + level + ", x")
                        .hasSizeGreaterThan(200_000);
                assertThat(rows.get("Doc[" + (200 + level) + "]")).contains("[b" + level + ", x]");
            }
        }
    }

    @Test
    void scanOfABranchCountsItsBuffersUntilTheRequestEnds() {
        try (GraphView view = graph.view(deepBranch(8, 200_000))) {
            assertThatItExceedsItsMemory(() -> TestGraph.state(view));
            ResourceAccount account = ResourceAccount.upTo(4 << 20);
            for (int request = 0; request < 3; request++) {
                assertThat(account.bind(() -> TestGraph.state(view).equals(TestGraph.state(view))))
                        .isTrue();
            }
        }
    }
}
