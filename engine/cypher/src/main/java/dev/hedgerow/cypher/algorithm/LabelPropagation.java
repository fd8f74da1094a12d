package dev.hedgerow.cypher.algorithm;

import dev.hedgerow.cypher.value.Reservation;
import java.util.Arrays;

/**
 * Synchronous, deterministic label propagation, as CDLP of LDBC Graphalytics (Iosup et al., VLDB
 * 2016), with weights.
 */
public final class LabelPropagation {
    private LabelPropagation() {}

    /**
     * @param graph undirected
     */
    public static Partition of(CsrGraph graph, long iterations, Reservation memory) {
        var arrays = new CountedArrays(graph.nodes(), memory);
        var votes = new NeighbourGroups(graph, arrays);
        int[] labels = arrays.singletons();
        int[] next = arrays.ints();
        for (long iteration = 0; iteration < iterations; iteration++) {
            for (int node = 0; node < graph.nodes(); node++) {
                votes.collect(node, labels);
                next[node] = votes.best(votes::weight, labels[node]);
            }
            if (Arrays.equals(labels, next)) {
                break;
            }
            System.arraycopy(next, 0, labels, 0, graph.nodes());
        }
        return new Partition(labels, memory);
    }
}
