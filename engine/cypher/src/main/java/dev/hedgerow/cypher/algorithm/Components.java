package dev.hedgerow.cypher.algorithm;

import java.util.Arrays;

/**
 * Weakly connected components by union-find with path halving (Tarjan and van Leeuwen, JACM 1984).
 */
public final class Components {
    private Components() {}

    public static int[] of(EdgeList graph) {
        int[] parents = graph.singletons();
        for (int edge = 0; edge < graph.size; edge++) {
            graph.step();
            int one = root(parents, graph.sources[edge]);
            int other = root(parents, graph.targets[edge]);
            parents[Math.max(one, other)] = Math.min(one, other);
        }
        // a parent precedes its children, so it points to its root already
        Arrays.setAll(parents, node -> parents[parents[node]]);
        graph.renumber(parents);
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
