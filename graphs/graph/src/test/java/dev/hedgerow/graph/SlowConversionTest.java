package dev.hedgerow.graph;

import static dev.hedgerow.graph.CommitPolicy.TRUSTED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.files.Row;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.Schemas;
import dev.hedgerow.schema.Values;
import dev.hedgerow.testsupport.SkippingClock;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A row may take seconds to convert, but a transaction in a cluster has only ten. */
final class SlowConversionTest {
    private static final String SCHEMA = "node Person { name: String @key  age: I64? %s }";

    private final Environment system = Environment.system();
    private final AtomicLong skipped = new AtomicLong();
    private final SkippingClock clock = new SkippingClock(system.clock(), skipped::get);

    private record Slow(AtomicLong skipped, List<Property> inputs) implements Schemas.Expression {
        @Override
        public Values.Outcome evaluate(List<@Nullable Object> values) {
            skipped.addAndGet(Duration.ofSeconds(2).toNanos());
            return new Values.Typed(777L);
        }
    }

    /** Its first page times out, like a transaction that has waited too long for a CPU. */
    private record Starved(AtomicLong rows, List<Property> inputs) implements Schemas.Expression {
        @Override
        public Values.Outcome evaluate(List<@Nullable Object> values) {
            if (rows.incrementAndGet() == 1) {
                throw HedgerowException.of(Failure.DEADLINE_EXCEEDED);
            }
            return new Values.Typed(777L);
        }
    }

    @Test
    void eachSlowRowIsCommittedBeforeTheNext(@TempDir Path folder) {
        assertThat(convert(folder, new Slow(skipped, List.of())))
                .containsSubsequence(1L, 2L, 3L, 4L, 5L, 6L, 7L, 8L);
    }

    @Test
    void pageThatTimesOutIsRepeated(@TempDir Path folder) {
        assertThat(convert(folder, new Starved(new AtomicLong(), List.of()))).endsWith(8L);
    }

    /** Converts eight rows, and returns the reported progress. */
    private List<Long> convert(Path folder, Schemas.Expression expression) {
        try (var test = new TestGraph(StoreKind.ROCKS, folder, SCHEMA.formatted(""))) {
            test.commit(
                    LongStream.range(0, 8).mapToObj(i -> test.person("p" + i)).toArray(Row[]::new));
            var graphs =
                    new Graphs(
                            test.store,
                            new Environment(clock, system.threads(), system.random()),
                            LoadRequest.Limits.temporary(),
                            (_, _, _) -> expression);
            Graph graph = graphs.find("default", "people").orElseThrow();
            var schema = Schemas.parse("s.pg", SCHEMA.formatted("@convert(\"777\")"));
            SchemaMigrationResult change =
                    test.store.transact(tx ->
                            graph.changeSchema(
                                    TRUSTED, tx, Branch.MAIN, schema, Optional.empty(), "ann"));

            var committed = new ArrayList<Long>();
            graph.completeSchema(
                    TRUSTED,
                    Branch.MAIN,
                    change.version(),
                    "ann",
                    (rows, _) -> committed.add(rows));

            try (GraphView view = graph.view(new ViewAddress.Head(Branch.MAIN))) {
                assertThat(TestGraph.state(view).values())
                        .hasSize(8)
                        .allMatch(row -> row.contains("777"));
            }
            return committed;
        }
    }
}
