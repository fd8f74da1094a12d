package dev.hedgerow.cypher.algorithm;

import dev.hedgerow.cypher.value.Reservation;
import java.util.Arrays;
import java.util.function.IntToDoubleFunction;

/**
 * Modularity optimization (Blondel et al., "Fast unfolding of communities in large networks",
 * 2008). Each level moves nodes to the adjacent community that gains most, and then contracts the
 * communities. Nodes are visited in order, without randomness.
 */
public final class Louvain {
    /** A smaller gain, relative to the node's degree, is rounding noise. */
    private static final double GAIN_MIN = 1e-12;

    private static final int SWEEPS_MAX = 20;

    private Louvain() {}

    /**
     * @param resolution above 1 for smaller communities
     */
    public static int[] of(EdgeList graph, double resolution) {
        int[] result = graph.singletons();
        int count = graph.nodes;
        while (true) {
            var memory = new Reservation(graph.memory.budget());
            try {
                var level = new EdgeList(count, graph.size, memory);
                double[] degrees = level.doubles(count);
                for (int edge = 0; edge < graph.size; edge++) {
                    graph.step();
                    int source = result[graph.sources[edge]];
                    int target = result[graph.targets[edge]];
                    degrees[source] += graph.weights[edge];
                    degrees[target] += graph.weights[edge];
                    if (source != target) {
                        level.add(source, target, graph.weights[edge]);
                    }
                }
                int[] communities = move(level, degrees, resolution);
                count = level.renumber(communities);
                if (count == level.nodes) {
                    return result;
                }
                Arrays.setAll(result, node -> communities[result[node]]);
            } finally {
                memory.clear();
            }
        }
    }

    private static int[] move(EdgeList level, double[] degrees, double resolution) {
        var adjacent = new NeighbourGroups(level);
        int[] communities = level.singletons();
        double[] totals = level.doubles(level.nodes);
        System.arraycopy(degrees, 0, totals, 0, level.nodes);
        double sum = Arrays.stream(degrees).sum();
        boolean moved = sum > 0;
        for (int sweep = 0; moved && sweep < SWEEPS_MAX; sweep++) {
            moved = false;
            for (int node = 0; node < level.nodes; node++) {
                int own = communities[node];
                totals[own] -= degrees[node];
                adjacent.collect(node, communities);
                double share = resolution * degrees[node] / sum;
                IntToDoubleFunction gain =
                        community -> adjacent.weight(community) - share * totals[community];
                int best = adjacent.best(gain, own);
                if (gain.applyAsDouble(best) - gain.applyAsDouble(own) > GAIN_MIN * degrees[node]) {
                    communities[node] = best;
                    moved = true;
                }
                totals[communities[node]] += degrees[node];
            }
        }
        return communities;
    }
}
