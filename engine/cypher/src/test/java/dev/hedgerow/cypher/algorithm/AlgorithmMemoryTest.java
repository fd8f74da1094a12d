package dev.hedgerow.cypher.algorithm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.cypher.Cancellation;
import dev.hedgerow.cypher.value.Budget;
import dev.hedgerow.cypher.value.Reservation;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.ResourceAccount;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** The results are compared with NetworkX in the tests of the Python client. */
final class AlgorithmMemoryTest {
    private static Object run(BiFunction<CsrGraph, Reservation, Object> algorithm, int nodes) {
        Clock clock = Environment.system().clock();
        var budget = new Budget(clock, clock.deadline(Duration.ofHours(1)), 1 << 20);
        var memory = new Reservation(budget);
        return algorithm.apply(new EdgeList(0, 0, budget).finish(nodes, memory), memory);
    }

    @Test
    void betweennessStopsWhenItIsCancelled() {
        Clock clock = Environment.system().clock();
        var cancellation = new Cancellation();
        var budget =
                new Budget(
                        clock,
                        clock.deadline(Duration.ofHours(1)),
                        1 << 20,
                        cancellation,
                        ResourceAccount.UNLIMITED);
        var memory = new Reservation(budget);
        var edges = new EdgeList(0, 0, budget);
        IntStream.range(1, 200).forEach(node -> edges.add(node - 1, node, true));
        CsrGraph path = edges.finish(200, memory);
        // The arrays of so few nodes take fewer steps than lie between two checks.
        budget.check();
        cancellation.request();

        assertThatThrownBy(() -> Betweenness.of(path, 200, 0, 1, memory))
                .hasMessageContaining("cancelled");
    }

    @Test
    void arraysCountAgainstTheMemoryOfTheQuery() {
        List<BiFunction<CsrGraph, Reservation, Object>> algorithms =
                List.of(
                        Components::of,
                        (graph, memory) -> Betweenness.of(graph, 5, 0, 1, memory),
                        (graph, memory) ->
                                new PageRank(
                                                graph,
                                                Map.of(),
                                                new PageRank.Settings(0.85, 5, 0),
                                                memory)
                                        .accumulated(new double[graph.nodes()]),
                        (graph, memory) ->
                                Leiden.of(
                                        graph,
                                        LongStream.range(0, graph.nodes()).toArray(),
                                        new Leiden.Settings(1, 0, 2, 0, 0),
                                        memory),
                        (graph, memory) -> Louvain.of(graph, new Louvain.Settings(1, 5, 0), memory),
                        (graph, memory) -> LabelPropagation.of(graph, 5, memory));
        for (var algorithm : algorithms) {
            assertThat(run(algorithm, 0)).isNotNull();
            assertThat(run(algorithm, 1_000)).isNotNull();
            assertThatThrownBy(() -> run(algorithm, 200_000))
                    .isInstanceOfSatisfying(
                            HedgerowException.class,
                            e -> assertThat(e.failure()).isEqualTo(Failure.LIMIT_EXCEEDED));
        }
    }
}
