package dev.hedgerow.cypher.algorithm;

import java.util.function.IntConsumer;
import java.util.function.IntToDoubleFunction;

/**
 * Sums the weights from one node to each adjacent group, without direction and loops: a sparse
 * accumulator over compressed sparse rows (Gilbert, Moler and Schreiber, 1992).
 */
final class NeighbourGroups {
    private final EdgeList graph;
    private final int[] offsets;
    private final int[] neighbours;
    private final double[] weights;
    private final double[] sums;
    private final int[] found;
    private int count;

    NeighbourGroups(EdgeList graph) {
        this.graph = graph;
        offsets = graph.ints(graph.nodes + 1);
        neighbours = graph.ints(Math.multiplyExact(2, graph.size));
        weights = graph.doubles(neighbours.length);
        sums = graph.doubles(graph.nodes);
        found = graph.ints(graph.nodes);
        for (int edge = 0; edge < graph.size; edge++) {
            graph.step();
            offsets[graph.sources[edge]]++;
            offsets[graph.targets[edge]]++;
        }
        for (int node = 0; node < graph.nodes; node++) {
            offsets[node + 1] += offsets[node];
        }
        for (int edge = 0; edge < graph.size; edge++) {
            graph.step();
            prepend(graph.sources[edge], graph.targets[edge], graph.weights[edge]);
            prepend(graph.targets[edge], graph.sources[edge], graph.weights[edge]);
        }
    }

    private void prepend(int node, int neighbour, double weight) {
        int position = --offsets[node];
        neighbours[position] = neighbour;
        weights[position] = weight;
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
        graph.memory.budget().step(1L + offsets[node + 1] - offsets[node]);
        for (int position = offsets[node]; position < offsets[node + 1]; position++) {
            if (neighbours[position] != node && weights[position] > 0) {
                int group = groups[neighbours[position]];
                if (sums[group] == 0) {
                    found[count++] = group;
                }
                sums[group] += weights[position];
            }
        }
    }

    /** The groups that have a sum. */
    void eachGroup(IntConsumer action) {
        for (int i = 0; i < count; i++) {
            action.accept(found[i]);
        }
    }

    /** The other end of each edge with a weight. */
    void eachNeighbour(int node, IntConsumer action) {
        for (int position = offsets[node]; position < offsets[node + 1]; position++) {
            if (weights[position] > 0) {
                action.accept(neighbours[position]);
            }
        }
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
