package dev.hedgerow.cypher.algorithm;

import java.util.Arrays;
import java.util.Map;

/**
 * PageRank by power iteration, optionally personalized (Page et al., 1999). Nodes without outgoing
 * weight pass their rank to where the walk restarts, so the ranks sum to 1.
 */
public final class PageRank {
    private PageRank() {}

    /**
     * @param restarts by node, the relative weight with which the walk restarts there; if empty,
     *     all nodes have the same
     * @param tolerance it stops once the L1 norm of an iteration's change is smaller
     */
    public static double[] of(
            EdgeList graph,
            Map<Integer, Double> restarts,
            double damping,
            long iterations,
            double tolerance) {
        double[] restart = graph.doubles(graph.nodes);
        double sum = restarts.values().stream().mapToDouble(weight -> weight).sum();
        Arrays.fill(restart, restarts.isEmpty() ? 1.0 / graph.nodes : 0);
        restarts.forEach((node, weight) -> restart[node] = weight / sum);
        double[] outgoing = graph.doubles(graph.nodes);
        for (int edge = 0; edge < graph.size; edge++) {
            graph.step();
            outgoing[graph.sources[edge]] += graph.weights[edge];
        }
        double[] ranks = graph.doubles(graph.nodes);
        double[] received = graph.doubles(graph.nodes);
        System.arraycopy(restart, 0, ranks, 0, graph.nodes);
        double change = Double.POSITIVE_INFINITY;
        for (long iteration = 0; iteration < iterations && change >= tolerance; iteration++) {
            graph.memory.budget().batch(graph.nodes);
            double dangling = 0;
            for (int node = 0; node < graph.nodes; node++) {
                dangling += outgoing[node] == 0 ? ranks[node] : 0;
            }
            Arrays.fill(received, 0);
            for (int edge = 0; edge < graph.size; edge++) {
                graph.step();
                int source = graph.sources[edge];
                if (graph.weights[edge] > 0) {
                    received[graph.targets[edge]] +=
                            ranks[source] * (graph.weights[edge] / outgoing[source]);
                }
            }
            change = 0;
            for (int node = 0; node < graph.nodes; node++) {
                double rank =
                        (1 - damping + damping * dangling) * restart[node]
                                + damping * received[node];
                change += Math.abs(rank - ranks[node]);
                ranks[node] = rank;
            }
        }
        return ranks;
    }
}
