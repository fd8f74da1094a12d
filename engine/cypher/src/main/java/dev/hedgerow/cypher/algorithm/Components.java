package dev.hedgerow.cypher.algorithm;

import dev.hedgerow.cypher.value.Reservation;
import java.util.Arrays;

/**
 * Weakly connected components by union-find with path halving (Tarjan and van Leeuwen, JACM 1984).
 */
public final class Components {
    private Components() {}

    /** Chooses edges. */
    @FunctionalInterface
    interface Filter {
        boolean accepts(int source, int position);
    }

    public static Partition of(CsrGraph graph, Reservation memory) {
        return new Partition(
                roots(graph, (_, _) -> true, new CountedArrays(graph.nodes(), memory)), memory);
    }

    /** The first node of each node's component. */
    static int[] roots(CsrGraph graph, Filter edges, CountedArrays arrays) {
        int[] parents = arrays.singletons();
        for (int node = 0; node < graph.nodes(); node++) {
            arrays.step(1L + graph.offsets[node + 1] - graph.offsets[node]);
            for (int at = graph.offsets[node]; at < graph.offsets[node + 1]; at++) {
                if (edges.accepts(node, at)) {
                    int one = root(parents, node);
                    int other = root(parents, graph.targets[at]);
                    parents[Math.max(one, other)] = Math.min(one, other);
                }
            }
        }
        // a parent precedes its children, so it points to its root already
        Arrays.setAll(parents, node -> parents[parents[node]]);
        return parents;
    }

    private static int root(int[] parents, int start) {
        int node = start;
        while (parents[node] != node) {
            parents[node] = parents[parents[node]];
            node = parents[node];
        }
        return node;
    }
}
