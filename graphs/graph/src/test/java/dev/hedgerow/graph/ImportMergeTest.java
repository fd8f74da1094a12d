package dev.hedgerow.graph;

import static dev.hedgerow.graph.CommitPolicy.TRUSTED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.files.Row;
import dev.hedgerow.files.RowOperation;
import dev.hedgerow.files.RowSource;
import dev.hedgerow.schema.RowCheck;
import dev.hedgerow.store.Store;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Imports under races, cancellation and retention, as transactions and as bulk loads. */
final class ImportMergeTest {
    private static final Dataset MAPPING =
            new Dataset(
                    "d",
                    List.of(
                            new Dataset.Table(
                                    true, Dataset.GRAPH_FILES, List.of(), List.of(), "", "")));
    private static final ImportRequest.Table TABLE =
            new ImportRequest.Table(
                    ImportRequest.Kind.ROWS, List.of(), ImportRequest.Identity.RELIABLE);

    @TempDir Path folder;

    private TestGraph inBulk(StoreKind kind) {
        return new TestGraph(
                kind, folder, TestGraph.PEOPLE, new LoadRequest.Limits(folder, -1, 64 << 10, 2));
    }

    private static ImportRequest.Outcome sync(
            TestGraph test, String branch, List<Row> rows, Runnable progress) {
        var files =
                new ImportRequest.Files(
                        () -> List.of(RowSource.of("rows", rows)),
                        new ImportRequest.Format.Stored(),
                        Map.of("Person", TABLE, "Note", TABLE),
                        true,
                        new Dataset("d", List.of()),
                        MAPPING);
        return test.graph.importFiles(
                TRUSTED,
                new LoadRequest(
                        branch, List.of(), "", "ann", Optional.empty(), (_, _) -> progress.run()),
                new ImportRequest(
                        files,
                        false,
                        Map.of(),
                        Optional.empty(),
                        ImportRequest.LimitChanges.WITHDRAW_AND_DECLARE,
                        false));
    }

    private static ImportRequest.Imported sync(TestGraph test, List<Row> rows) {
        return (ImportRequest.Imported) sync(test, Branch.MAIN, rows, () -> {});
    }

    private static List<Row> people(TestGraph test, int count, int age) {
        return IntStream.range(0, count).mapToObj(i -> test.person("p" + i, "age", age)).toList();
    }

    @EveryStore
    void editDuringAnImportIsAConflict(StoreKind kind) {
        try (var test = new TestGraph(kind, folder)) {
            sync(test, people(test, 2, 1));
            assertThat(
                            sync(
                                    test,
                                    Branch.MAIN,
                                    people(test, 2, 2),
                                    () -> test.commit(test.person("p1", "age", 7))))
                    .isInstanceOf(ImportRequest.Conflicted.class);
        }
    }

    @Test
    void cancelledImportLeavesNoBaseline() {
        try (var test = inBulk(StoreKind.MEMORY)) {
            assertThat(
                            test.cancelEverywhere(report ->
                                    sync(test, Branch.MAIN, people(test, 6_000, 1), report)))
                    .isGreaterThan(7);
            assertThat(test.find("p1")).isPresent();
        }
    }

    @EveryStore
    void initialBaselineOutlastsTheRetention(StoreKind kind) {
        try (var test = inBulk(kind)) {
            sync(test, people(test, 1_000, 1));
            test.commit(test.person("p1", "age", 7));
            test.store.transact(tx -> {
                Store.Scope.find(tx, test.graph.keys())
                        .orElseThrow()
                        .retain(tx, Optional.of(Duration.ZERO));
                return true;
            });
            var _ = test.store.collect();
            ImportRequest.Imported next = sync(test, people(test, 999, 1));
            assertThat(next.keptEdits()).isEqualTo(1);
            assertThat(next.effect().counts().of("Person")).isEqualTo(new Counts.OfType(0, 0, 1));
        }
    }

    @EveryStore
    void largeMergeCarriesTheBaseline(StoreKind kind) {
        try (var test = inBulk(kind)) {
            sync(test, people(test, 1_000, 1));
            test.graph.createBranch(CreateBranch.of("b", "ann"));
            sync(test, "b", people(test, 900, 2), () -> {});
            sync(test, people(test, 950, 3));
            assertThat(
                            test.graph.merge(
                                    TRUSTED,
                                    MergeRequest.of("b", Branch.MAIN, "ann")
                                            .otherwise(new MergeRequest.Resolution.Theirs())))
                    .isInstanceOf(MergeOutcome.Merged.class);
            assertThat(sync(test, people(test, 1_000, 1)).effect().counts().of("Person"))
                    .isEqualTo(new Counts.OfType(100, 900, 0));
        }
    }

    @Test
    void keylessRowsAreComparedAsAMultiset() {
        try (var test = new TestGraph(StoreKind.MEMORY, folder)) {
            Row same = test.node(RowOperation.DEFAULT, "Note", "text", "same");
            Row large =
                    test.node(
                            RowOperation.DEFAULT,
                            "Note",
                            "text",
                            "x".repeat(RowCheck.ROW_BYTES_MAX - 1_000));
            sync(test, List.of(same, same, same));
            assertThat(sync(test, List.of(large, same, same)).effect().counts().of("Note"))
                    .isEqualTo(new Counts.OfType(1, 0, 1));
            assertThat(sync(test, List.of(same, same, large)).changesDataset()).isFalse();
        }
    }
}
