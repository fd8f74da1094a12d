package dev.hedgerow.columns.reference;

import static dev.hedgerow.graph.CommitPolicy.TRUSTED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.columns.GraphVersions;
import dev.hedgerow.columns.OpenStore;
import dev.hedgerow.columns.reference.ResultComparison.Outcome;
import dev.hedgerow.cypher.GraphData;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.graph.Graphs.CreateGraph;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.graph.WriteRequest;
import dev.hedgerow.harness.LongTier;
import dev.hedgerow.harness.Scale;
import dev.hedgerow.harness.Seeds;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Stores;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Random queries on random graphs in the store have the rows that the reference finds. {@code
 * -Dscale=50} runs more of them, {@code -Dseconds=300} stops earlier, and {@code -Dseed=} repeats a
 * run.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SystemTier
class RandomQueriesTest {
    private static final int QUERIES = Scale.of(20_000);
    private static final Duration SECONDS = Duration.ofSeconds(Long.getLong("seconds", 3_600));
    private static final int QUERIES_OF_GRAPH = 250;
    private static final int FAILURES_MAX = Integer.getInteger("failures", 1);

    private final Environment environment = Environment.system();
    private final ResultComparison comparison = new ResultComparison(8_000);
    private final long seed = Seeds.next();
    private Store store;

    private final AtomicInteger graphs = new AtomicInteger();

    @BeforeAll
    void open(@TempDir Path folder) {
        System.out.println("seed " + seed);
        store = Stores.open(folder, environment);
    }

    @AfterAll
    void close() {
        store.close();
    }

    /**
     * Writes a graph.
     *
     * @param changed whether it has an older version with other rows first
     */
    private GraphData load(RandomGraph random, boolean changed, boolean indexed) {
        String name = "g" + graphs.getAndIncrement();
        Graph graph =
                new Graphs(store, environment)
                        .create(
                                new CreateGraph(
                                        "default",
                                        name,
                                        indexed ? RandomGraph.INDEXED_SCHEMA : RandomGraph.SCHEMA,
                                        "test.pg",
                                        "ann"));
        var versions = new GraphVersions(environment.clock(), 64 << 20);
        if (changed) {
            graph.write(TRUSTED, WriteRequest.of("main", random.formerRows(), "ann")).orThrow();
            assertThat(data(versions, graph)).isNotNull();
        }
        graph.write(TRUSTED, WriteRequest.of("main", random.rows(changed), "ann")).orThrow();
        return data(versions, graph);
    }

    /**
     * @param changed whether its tables are derived from some with other rows, or else come from a
     *     scan
     */
    private GraphData loadOpen(RandomGraph random, boolean changed, boolean indexed) {
        String rules =
                "node Person { @index(id) @index(name) @index(rank) @index(height) @index(born) @index(tags) }  edge Knows { @index(since) @index(weight) }";
        var open =
                OpenStore.create(
                        store,
                        new GraphVersions(environment.clock(), 64 << 20),
                        "g" + graphs.getAndIncrement(),
                        indexed ? rules : "");
        var _ = open.write("main", data -> random.write(data.writer().orElseThrow()));
        if (changed) {
            var _ = open.run("main", "MATCH (n) DETACH DELETE n");
            var _ = open.write("main", data -> random.write(data.writer().orElseThrow()));
        } else {
            open.versions().drop(open.graph().id());
        }
        return open.version("main").data();
    }

    private GraphData data(GraphVersions versions, Graph graph) {
        return versions.get(
                        graph,
                        ViewAddress.MAIN,
                        environment.clock().deadline(Duration.ofMinutes(1)))
                .data();
    }

    /** Counts of one run. */
    private static final class Counts {
        private final AtomicInteger done = new AtomicInteger();
        private final AtomicInteger skipped = new AtomicInteger();
        private final AtomicInteger withRows = new AtomicInteger();
        private final Queue<String> failures = new ConcurrentLinkedQueue<>();
    }

    @ParameterizedTest(name = "open: {0}")
    @ValueSource(booleans = {false, true})
    void rowsEqualThoseOfTheReference(boolean isOpen) {
        var counts = new Counts();
        Deadline end = environment.clock().deadline(SECONDS);
        IntStream.range(0, QUERIES / QUERIES_OF_GRAPH)
                .parallel()
                .filter(_ ->
                        counts.failures.size() < FAILURES_MAX && !end.passed(environment.clock()))
                .forEach(
                        graph -> compare(new Random(seed + graph), graph % 2 == 0, isOpen, counts));
        System.out.printf(
                "%,d random queries, %,d of them with rows, %,d too large for the reference%n",
                counts.done.get(), counts.withRows.get(), counts.skipped.get());
        assertThat(counts.failures).isEmpty();
        assertThat(counts.withRows.get()).isGreaterThan(counts.done.get() / 4);
        assertThat(counts.skipped.get()).isLessThan(counts.done.get() / 20);
    }

    /** Runs some queries on one graph. */
    private void compare(Random random, boolean changed, boolean isOpen, Counts counts) {
        var graph = new RandomGraph(RandomChoices.random(random), isOpen);
        GraphData data =
                isOpen
                        ? loadOpen(graph, changed, random.nextBoolean())
                        : load(graph, changed, random.nextBoolean());
        GraphData planned =
                random.nextBoolean() ? FalseStatistics.of(data, random.nextLong()) : data;
        ReferenceGraph plain = graph.graph();
        for (int i = 0; i < QUERIES_OF_GRAPH; i++) {
            var choices = RandomChoices.random(random);
            Outcome outcome =
                    comparison.run(new RandomQuery(choices), planned, data, plain, Set.of());
            counts.done.incrementAndGet();
            counts.skipped.addAndGet(outcome.skipped() ? 1 : 0);
            counts.withRows.addAndGet(outcome.engine().isEmpty() ? 0 : 1);
            if (!outcome.isEqual()) {
                counts.failures.add(reduced(choices, planned, data, plain));
                return;
            }
        }
    }

    private String reduced(
            RandomChoices choices, GraphData planned, GraphData data, ReferenceGraph plain) {
        RandomChoices simplest =
                choices.reduced(each ->
                        !comparison
                                .run(new RandomQuery(each), planned, data, plain, Set.of())
                                .isEqual());
        var query = new RandomQuery(simplest);
        Outcome outcome = comparison.run(query, planned, data, plain, Set.of());
        return "%s%n  engine    %s%n  reference %s%n  nodes %s%n  relationships %s%n"
                .formatted(
                        query.text(),
                        shortened(outcome.engine()),
                        shortened(outcome.reference()),
                        shortened(plain.nodes()),
                        shortened(plain.relationships()));
    }

    private static List<?> shortened(List<?> rows) {
        return rows.size() <= 20 ? rows : rows.subList(0, 20);
    }

    @ParameterizedTest
    @EnumSource(Mutant.class)
    @LongTier
    void comparisonFindsMistake(Mutant mistake) {
        var random = new Random(seed);
        boolean found = false;
        for (int done = 0; done < 5_000 && !found; ) {
            var graph = new RandomGraph(RandomChoices.random(random));
            GraphData data = load(graph, false, true);
            ReferenceGraph plain = graph.graph();
            for (int i = 0; i < QUERIES_OF_GRAPH && !found; i++, done++) {
                var query = new RandomQuery(RandomChoices.random(random));
                found = !comparison.run(query, data, data, plain, EnumSet.of(mistake)).isEqual();
            }
        }
        assertThat(found).isTrue();
    }
}
