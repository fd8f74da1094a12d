package dev.hedgerow.cypher.algorithm;

import java.util.Arrays;

/**
 * Synchronous, deterministic label propagation, as CDLP of LDBC Graphalytics (Iosup et al., VLDB
 * 2016), with weights.
 */
public final class LabelPropagation {
    private LabelPropagation() {}

    public static int[] of(EdgeList graph, long iterations) {
        var votes = new NeighbourGroups(graph);
        int[] labels = graph.singletons();
        int[] next = graph.ints(graph.nodes);
        for (long iteration = 0; iteration < iterations; iteration++) {
            for (int node = 0; node < graph.nodes; node++) {
                votes.collect(node, labels);
                next[node] = votes.best(votes::weight, labels[node]);
            }
            if (Arrays.equals(labels, next)) {
                break;
            }
            System.arraycopy(next, 0, labels, 0, graph.nodes);
        }
        graph.renumber(labels);
        return labels;
    }
}
