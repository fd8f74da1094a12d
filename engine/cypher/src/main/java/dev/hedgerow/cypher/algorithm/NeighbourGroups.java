package dev.hedgerow.cypher.algorithm;

import java.util.function.IntToDoubleFunction;

/**
 * Sums the weights from one node to each adjacent group, without loops: a sparse accumulator
 * (Gilbert, Moler and Schreiber, 1992).
 */
final class NeighbourGroups {
    private final CsrGraph graph;
    private final CountedArrays arrays;
    private final double[] sums;
    private final int[] found;
    private int count;

    NeighbourGroups(CsrGraph graph, CountedArrays arrays) {
        this.graph = graph;
        this.arrays = arrays;
        sums = arrays.doubles();
        found = arrays.ints();
    }

    /** Replaces the sums with those of this node. */
    void collect(int node, int[] groups) {
        while (count > 0) {
            sums[found[--count]] = 0;
        }
        add(node, groups);
    }

    /** Adds the weights of a further node to the sums. */
    void add(int node, int[] groups) {
        int end = graph.offsets[node + 1];
        arrays.step(1L + end - graph.offsets[node]);
        for (int position = graph.offsets[node]; position < end; position++) {
            int other = graph.targets[position];
            double weight = graph.weight(position);
            if (other != node && weight > 0) {
                int group = groups[other];
                if (sums[group] == 0) {
                    found[count++] = group;
                }
                sums[group] += weight;
            }
        }
    }

    /** The number of groups that have a sum. */
    int count() {
        return count;
    }

    int group(int index) {
        return found[index];
    }

    double weight(int group) {
        return sums[group];
    }

    /** The adjacent group with the highest score, the smallest among equals. */
    int best(IntToDoubleFunction score, int otherwise) {
        int best = otherwise;
        double highest = Double.NEGATIVE_INFINITY;
        for (int i = 0; i < count; i++) {
            double value = score.applyAsDouble(found[i]);
            if (value > highest || (value == highest && found[i] < best)) {
                best = found[i];
                highest = value;
            }
        }
        return best;
    }
}
