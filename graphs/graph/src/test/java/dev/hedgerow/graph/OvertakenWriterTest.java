package dev.hedgerow.graph;

import static dev.hedgerow.graph.CommitPolicy.TRUSTED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.files.Row;
import dev.hedgerow.files.RowSource;
import dev.hedgerow.harness.LongTier;
import dev.hedgerow.harness.Seeds;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Task;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A write of many random rows conflicts with nearly every page of a backfill. */
@Timeout(300)
@LongTier
class OvertakenWriterTest {
    private static final int ROWS = 15_000;
    private static final int BATCH = 1_500;
    private static final String SCHEMA = "node Person { name: String @key  age: String }";

    @Test
    void largeWritesAndAConversionBothSucceed(@TempDir Path folder) {
        var random = new Random(Seeds.next());
        try (var test = new TestGraph(StoreKind.MEMORY, folder, SCHEMA)) {
            List<Row> all =
                    IntStream.range(0, ROWS)
                            .mapToObj(i -> test.person("p" + i, "age", "" + i))
                            .toList();
            test.graph
                    .load(
                            TRUSTED,
                            LoadRequest.of(Branch.MAIN, List.of(RowSource.of("all", all)), "ann"))
                    .orThrow();
            var ended = new AtomicBoolean();
            Task<?> change =
                    Task.start(
                            Environment.system().threads(),
                            "change",
                            () -> {
                                try {
                                    test.migrate(
                                            Branch.MAIN,
                                            SCHEMA.replace("age: String", "age: I64 @unique"));
                                } finally {
                                    ended.set(true);
                                }
                            });

            int writes = 0;
            while (!ended.get()) {
                int round = ++writes;
                test.commit(
                        random.ints(BATCH, 0, ROWS)
                                .distinct()
                                .mapToObj(i -> test.person("p" + i, "age", "" + (round * ROWS + i)))
                                .toArray(Row[]::new));
            }

            change.await();

            assertThat(test.property(Branch.MAIN, "p0", "age")).isInstanceOf(Long.class);
        }
    }
}
