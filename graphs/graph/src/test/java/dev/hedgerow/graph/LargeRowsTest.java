package dev.hedgerow.graph;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.files.Row;
import dev.hedgerow.files.RowOperation;
import dev.hedgerow.files.SourceLocation;
import dev.hedgerow.graph.Graphs.CreateGraph;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Stores;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;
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

    private WriteOutcome write(List<Row> rows) {
        return graph.write(WriteRequest.of("main", rows, "ann")).orThrow();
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
    void findCountsItsRowsAsTheyAreInTheHeap() {
        try (GraphView view = graph.view(ViewAddress.MAIN)) {
            var type = view.schema().node("Doc").orElseThrow();

            assertThatItExceedsItsMemory(() -> view.find(type, Map.of(), Optional.empty(), 50));
        }
    }
}
