package dev.hedgerow.graph;

import static dev.hedgerow.graph.CommitPolicy.TRUSTED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.files.Csv;
import dev.hedgerow.files.CsvLayout;
import dev.hedgerow.files.RowSource;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.schema.Schemas;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A load of tables into an open graph, and its merge, share CPU and memory with other callers. */
final class TableLoadAccountTest {
    private static final int NODES = 2_000;

    private TestGraph test;

    private static final class Account implements ResourceAccount {
        private long held;
        private long peak;
        private int checkpoints;

        @Override
        public void reserve(long bytes) {
            held += bytes;
            peak = Math.max(peak, held);
        }

        @Override
        public void release(long bytes) {
            held -= bytes;
        }

        @Override
        public void checkpoint() {
            checkpoints++;
        }
    }

    @BeforeEach
    void create(@TempDir Path folder) {
        test =
                new TestGraph(
                        StoreKind.MEMORY,
                        folder,
                        Schemas.OPEN,
                        new LoadRequest.Limits(folder, -1, 64 << 10, 2));
        var _ = loadNodes(NODES);
    }

    @AfterEach
    void close() {
        test.close();
    }

    private Account loadNodes(int count) {
        return load(CsvLayout.node("P=p.csv"), "id", count, Integer::toString);
    }

    private Account load(CsvLayout layout, String header, int rows, IntFunction<String> row) {
        byte[] csv =
                IntStream.range(0, rows)
                        .mapToObj(row)
                        .collect(Collectors.joining("\n", header + "\n", "\n"))
                        .getBytes(StandardCharsets.UTF_8);
        RowSource source = Csv.of(layout, new ByteArrayInputStream(csv), OptionalLong.empty());
        Map<String, String> keys =
                layout.shape() == CsvLayout.Shape.EDGE ? Map.of("R", "n") : Map.of();
        var tables = new LoadRequest.Tables(keys, List.of(source.name()));
        var request = LoadRequest.of("main", List.of(source), "ann").ofTables(Optional.of(tables));
        var account = new Account();
        var _ = account.bind(() -> test.graph.load(TRUSTED, request).orThrow());
        return account;
    }

    @Test
    void scanForTheKeyOfOneRowYieldsTheCpu() {
        assertThat(loadNodes(1).checkpoints).isGreaterThanOrEqualTo(NODES);
    }

    @Test
    void mergeYieldsTheCpuForEachRow() {
        test.graph.createBranch(CreateBranch.of("old", "ann"));
        var _ = loadNodes(NODES + 100);
        var account = new Account();

        var _ =
                account.bind(
                        () -> test.graph.merge(TRUSTED, MergeRequest.of("main", "old", "ann")));

        assertThat(account.checkpoints).isGreaterThanOrEqualTo(100);
    }

    @Test
    void parallelRelationshipsAreChargedOnlyUntilTheyAreJoined() {
        IntFunction<String> row = i -> "0,%d,%d".formatted(i / 500, i);
        CsvLayout edges = CsvLayout.edge("P:R:P=r.csv");

        long ofOnePair = load(edges, "from,to,n", 500, row).peak;
        long ofTwenty = load(edges, "from,to,n", 20 * 500, i -> row.apply(500 + i)).peak;

        assertThat(ofOnePair).isPositive();
        assertThat(ofTwenty).isLessThan(2 * ofOnePair);
    }
}
