package dev.hedgerow.cypher.algorithm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.cypher.value.Budget;
import dev.hedgerow.cypher.value.Reservation;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** The results are compared with NetworkX in the tests of the Python client. */
final class AlgorithmMemoryTest {
    private static EdgeList graph(int nodes) {
        Clock clock = Environment.system().clock();
        return new EdgeList(
                nodes,
                0,
                new Reservation(new Budget(clock, clock.deadline(Duration.ofHours(1)), 1 << 20)));
    }

    @Test
    void arraysCountAgainstTheMemoryOfTheQuery() {
        List<Function<EdgeList, Object>> algorithms =
                List.of(
                        Components::of,
                        graph -> PageRank.of(graph, Map.of(), 0.85, 5, 0),
                        graph ->
                                Leiden.of(
                                        graph, new long[graph.nodes], new Leiden.Settings(1, 2, 0)),
                        graph -> Louvain.of(graph, 1),
                        graph -> LabelPropagation.of(graph, 5));
        for (var algorithm : algorithms) {
            assertThat(algorithm.apply(graph(0))).isNotNull();
            assertThat(algorithm.apply(graph(1_000))).isNotNull();
            assertThatThrownBy(() -> algorithm.apply(graph(200_000)))
                    .isInstanceOfSatisfying(
                            HedgerowException.class,
                            e -> assertThat(e.failure()).isEqualTo(Failure.LIMIT_EXCEEDED));
        }
    }
}
