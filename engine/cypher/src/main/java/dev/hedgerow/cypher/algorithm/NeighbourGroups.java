package dev.hedgerow.cypher.algorithm;

import java.util.Arrays;
import java.util.function.IntToDoubleFunction;

/**
 * Sums the weights from some nodes to each adjacent group, without loops. Its hash table is only as
 * large as their rows, so it stays in the cache, unlike an array for all groups (Nagasaka et al.,
 * "High-performance sparse matrix-matrix products on Intel KNL and multicore architectures", 2018).
 */
final class NeighbourGroups {
    private static final int PAGE = 256;

    private final CsrGraph graph;
    private final CountedArrays arrays;
    private final int[] page = new int[PAGE];

    /** The index of a group in {@link #found}, plus 1; 0 for an empty slot. */
    private final int[] slots;

    private final int[] found;
    private final double[] sums;
    private int mask;
    private int count;

    NeighbourGroups(CsrGraph graph, CountedArrays arrays) {
        this.graph = graph;
        this.arrays = arrays;
        slots = new CountedArrays(capacity(graph.nodes()), arrays.memory()).ints();
        found = arrays.ints();
        sums = arrays.doubles();
    }

    private static int capacity(int groups) {
        return Integer.highestOneBit(groups + 1) * 4;
    }

    /** Replaces the sums with those of this node. */
    void collect(int node, int[] groups) {
        clear(graph.offsets[node + 1] - graph.offsets[node]);
        add(node, groups);
    }

    /** Removes all sums, before those of at most so many edges. */
    void clear(int edges) {
        mask = capacity(Math.min(edges, graph.nodes())) - 1;
        Arrays.fill(slots, 0, mask + 1, 0);
        count = 0;
    }

    /** Adds the weights of a further node to the sums. */
    void add(int node, int[] groups) {
        int end = graph.offsets[node + 1];
        arrays.step(1L + end - graph.offsets[node]);
        for (int first = graph.offsets[node]; first < end; first += PAGE) {
            int size = Math.min(PAGE, end - first);
            // In a loop without branches, the cache misses overlap.
            for (int i = 0; i < size; i++) {
                page[i] = groups[graph.targets[first + i]];
            }
            for (int i = 0; i < size; i++) {
                double weight = graph.weight(first + i);
                if (graph.targets[first + i] != node && weight > 0) {
                    add(page[i], weight);
                }
            }
        }
    }

    private void add(int group, double weight) {
        int slot = slot(group);
        if (slots[slot] == 0) {
            found[count] = group;
            sums[count] = weight;
            slots[slot] = ++count;
        } else {
            sums[slots[slot] - 1] += weight;
        }
    }

    /** Fibonacci hashing with linear probing (Knuth, TAOCP 6.4). */
    private int slot(int group) {
        int slot = (group * 0x9E3779B9) >>> Integer.numberOfLeadingZeros(mask);
        while (slots[slot] != 0 && found[slots[slot] - 1] != group) {
            slot = (slot + 1) & mask;
        }
        return slot;
    }

    /** The number of groups that have a sum. */
    int count() {
        return count;
    }

    int group(int index) {
        return found[index];
    }

    double sum(int index) {
        return sums[index];
    }

    double weight(int group) {
        int index = slots[slot(group)];
        return index == 0 ? 0 : sums[index - 1];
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
