package dev.hedgerow.columns.reference;

import static dev.hedgerow.graph.CommitPolicy.TRUSTED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.columns.GraphVersions;
import dev.hedgerow.columns.reference.ResultComparison.Outcome;
import dev.hedgerow.cypher.GraphData;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.graph.Graphs.CreateGraph;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.graph.WriteRequest;
import dev.hedgerow.harness.Scale;
import dev.hedgerow.harness.Seeds;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.simulationruntime.MemoryDisk;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Stores;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Gatherers;
import org.junit.jupiter.api.Test;

/**
 * No plan changes an answer: queries of the shapes that the optimizer rewrites have the rows of the
 * reference, with and without indexes, and with true and false statistics.
 */
class RewritesTest {
    private static final List<String> OPERATORS =
            List.of(
                    "NodeSeek",
                    "RelationshipSeek",
                    "HashJoin",
                    "CartesianProduct",
                    "Intersect",
                    "ExpandInto",
                    "CountNeighbours",
                    "PartialAggregate",
                    "BreadthFirstExpand",
                    "Parallel");

    @Test
    void smallGraphsGetEveryOperator() {
        try (Store store = store()) {
            assertThat(compare(store, Seeds.next(), Scale.of(80), 150, 6)).containsAll(OPERATORS);
        }
    }

    @Test
    void largeGraphsCrossBatchesAndChunks() {
        try (Store store = store()) {
            assertThat(compare(store, Seeds.next(), Scale.of(2), 40, 2_200)).contains("NodeSeek");
        }
    }

    static Store store() {
        Environment environment = Environment.system();
        return Stores.open(new MemoryDisk(environment.clock()).attach(), environment);
    }

    /**
     * Compares queries on some graphs.
     *
     * @param size the nodes of the larger type
     * @return the operators of their plans
     */
    static Set<String> compare(Store store, long seed, int graphs, int queries, int size) {
        System.out.println("seed " + seed);
        boolean isSmall = size < 100;
        var comparison = new ResultComparison(isSmall ? 5_000 : 80_000);

        var operators = new TreeSet<String>();
        int skipped = 0;
        for (int number = 0; number < graphs; number++) {
            var random = new Random(seed + number);
            var graph = new JoinGraph(random, size, isSmall ? 1.7 : 1.2);
            GraphData data = load(store, "g%d-%d".formatted(size, number), graph, number % 3 != 1);
            ReferenceGraph plain = graph.graph();
            for (int i = 0; i < queries; i++) {
                GraphData planned =
                        random.nextInt(isSmall ? 5 : 2) == 0
                                ? data
                                : FalseStatistics.of(data, random.nextLong());
                var query = new JoinQuery(RandomChoices.random(random), graph.values(), isSmall);
                Outcome outcome = comparison.run(query, planned, data, plain, Set.of());
                var plan = outcome.plan();
                assertThat(outcome.engine())
                        .as("rows of %s%n%s", query.text(), plan)
                        .isEqualTo(outcome.reference());
                plan.forEach(step -> operators.add(String.valueOf(step.getFirst()).strip()));
                skipped += outcome.skipped() ? 1 : 0;
            }
        }
        assertThat(skipped)
                .as("queries too large for the reference")
                .isLessThan(graphs * queries / 3);
        return operators;
    }

    private static GraphData load(Store store, String name, JoinGraph rows, boolean indexed) {
        Environment environment = Environment.system();
        Graph graph =
                new Graphs(store, environment)
                        .create(
                                new CreateGraph(
                                        "default",
                                        name,
                                        JoinGraph.schema(indexed),
                                        "test.pg",
                                        "ann"));
        for (var part : rows.rows().stream().gather(Gatherers.windowFixed(5_000)).toList()) {
            graph.write(TRUSTED, WriteRequest.of("main", part, "ann")).orThrow();
        }
        return new GraphVersions(environment.clock(), 64 << 20)
                .get(graph, ViewAddress.MAIN, environment.clock().deadline(Duration.ofMinutes(1)))
                .data();
    }
}
