package dev.hedgerow.cypher.algorithm;

import dev.hedgerow.cypher.value.Reservation;
import java.util.Arrays;

/** A weighted multigraph on the nodes 0 to {@code nodes - 1}, in coordinate format. */
public final class EdgeList {
    private static final int EDGE_BYTES = 2 * Integer.BYTES + Double.BYTES;

    final int nodes;
    final Reservation memory;
    int size;
    int[] sources = {};
    int[] targets = {};
    double[] weights = {};

    /**
     * @param capacity the expected number of edges
     */
    public EdgeList(int nodes, long capacity, Reservation memory) {
        this.nodes = nodes;
        this.memory = memory;
        grow(capacity);
    }

    public void add(int source, int target, double weight) {
        if (size == sources.length) {
            grow(16L + size + size / 2);
        }
        sources[size] = source;
        targets[size] = target;
        weights[size++] = weight;
    }

    private void grow(long capacity) {
        memory.reserve(EDGE_BYTES * (capacity - size));
        sources = Arrays.copyOf(sources, Math.toIntExact(capacity));
        targets = Arrays.copyOf(targets, sources.length);
        weights = Arrays.copyOf(weights, sources.length);
    }

    int[] ints(int length) {
        memory.reserve((long) Integer.BYTES * length);
        return new int[length];
    }

    long[] longs(int length) {
        memory.reserve((long) Long.BYTES * length);
        return new long[length];
    }

    double[] doubles(int length) {
        memory.reserve((long) Double.BYTES * length);
        return new double[length];
    }

    /** Each node in a group of its own. */
    int[] singletons() {
        int[] groups = ints(nodes);
        Arrays.setAll(groups, node -> node);
        return groups;
    }

    /** Numbers the groups from 0 in the order of their first nodes, and returns their count. */
    int renumber(int[] groups) {
        int[] numbers = ints(nodes);
        Arrays.fill(numbers, -1);
        int count = 0;
        for (int node = 0; node < nodes; node++) {
            if (numbers[groups[node]] < 0) {
                numbers[groups[node]] = count++;
            }
            groups[node] = numbers[groups[node]];
        }
        return count;
    }

    void step() {
        memory.budget().step();
    }
}
