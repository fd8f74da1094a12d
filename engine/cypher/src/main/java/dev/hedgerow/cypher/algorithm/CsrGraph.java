package dev.hedgerow.cypher.algorithm;

import dev.hedgerow.cypher.value.Reservation;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An immutable multigraph on the nodes 0 to {@code nodes() - 1}, as compressed sparse rows. An
 * undirected edge is in the rows of both its ends, so an undirected loop is twice in one.
 */
public final class CsrGraph {
    final int[] offsets;
    final int[] targets;

    /** The first column; null if each edge has the weight 1. */
    final double @Nullable [] weights;

    private final List<double[]> columns;

    CsrGraph(int[] offsets, int[] targets, List<double[]> columns) {
        this.offsets = offsets;
        this.targets = targets;
        this.columns = columns;
        this.weights = columns.isEmpty() ? null : columns.getFirst();
    }

    public int nodes() {
        return offsets.length - 1;
    }

    /** The position of a node's first edge; for {@link #nodes}, the number of all edges. */
    public int offset(int node) {
        return offsets[node];
    }

    public int target(int position) {
        return targets[position];
    }

    public double weight(int position) {
        return weights == null ? 1 : weights[position];
    }

    /** The same edges, weighted by one of their columns. */
    public CsrGraph weightedBy(int column) {
        return new CsrGraph(offsets, targets, List.of(columns.get(column)));
    }

    public CsrGraph unweighted() {
        return new CsrGraph(offsets, targets, List.of());
    }

    /** A copy in which each edge is undirected. */
    public CsrGraph undirected(Reservation memory) {
        var edges = new EdgeList(offset(nodes()), weights == null ? 0 : 1, memory.budget());
        for (int node = 0; node < nodes(); node++) {
            for (int position = offsets[node]; position < offsets[node + 1]; position++) {
                edges.add(node, targets[position], true);
                if (weights != null) {
                    edges.set(0, weights[position]);
                }
            }
        }
        return edges.finish(nodes(), memory);
    }

    /** The sum of the weights in each row. */
    double[] degrees(CountedArrays arrays) {
        double[] degrees = arrays.doubles();
        for (int node = 0; node < nodes(); node++) {
            arrays.step(1L + offsets[node + 1] - offsets[node]);
            double sum = weights == null ? offsets[node + 1] - offsets[node] : 0;
            for (int at = offsets[node]; weights != null && at < offsets[node + 1]; at++) {
                sum += weights[at];
            }
            degrees[node] = sum;
        }
        return degrees;
    }

    public long bytes() {
        return (long) Integer.BYTES * offsets.length
                + (Integer.BYTES + (long) Double.BYTES * columns.size()) * targets.length;
    }
}
