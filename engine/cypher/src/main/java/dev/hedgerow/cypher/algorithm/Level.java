package dev.hedgerow.cypher.algorithm;

import dev.hedgerow.cypher.value.Budget;
import dev.hedgerow.cypher.value.Reservation;
import java.util.Arrays;
import java.util.List;

/** An undirected graph whose nodes are groups of the original ones, with its own memory. */
final class Level {
    /** A smaller gain of modularity, relative to a node's degree, is rounding noise. */
    static final double GAIN_MIN = 1e-12;

    final CsrGraph graph;
    final CountedArrays arrays;
    final NeighbourGroups adjacent;

    /** They include the edges within a node's group. */
    final double[] degrees;

    /** The sum of the degrees. */
    final double total;

    private Level(CsrGraph graph, double[] degrees, CountedArrays arrays) {
        this.graph = graph;
        this.degrees = degrees;
        this.arrays = arrays;
        this.adjacent = new NeighbourGroups(graph, arrays);
        this.total = Arrays.stream(degrees).sum();
    }

    static Level of(CsrGraph graph, Budget budget) {
        var arrays = new CountedArrays(graph.nodes(), new Reservation(budget));
        return new Level(graph, graph.degrees(arrays), arrays);
    }

    int nodes() {
        return graph.nodes();
    }

    /** The sum of the degrees in each group. */
    double[] totals(int[] groups) {
        double[] totals = arrays.doubles();
        for (int node = 0; node < nodes(); node++) {
            totals[groups[node]] += degrees[node];
        }
        return totals;
    }

    /** Of the partition in which each node is a community (Reichardt and Bornholdt, 2006). */
    double modularity(double resolution) {
        double cut = 0;
        double squares = 0;
        for (int node = 0; node < nodes(); node++) {
            arrays.step(1L + graph.offsets[node + 1] - graph.offsets[node]);
            for (int at = graph.offsets[node]; at < graph.offsets[node + 1]; at++) {
                cut += graph.targets[at] == node ? 0 : graph.weight(at);
            }
            squares += (degrees[node] / total) * (degrees[node] / total);
        }
        return total > 0 ? 1 - cut / total - resolution * squares : 0;
    }

    /**
     * The next level, with one edge for each pair of adjacent groups. It frees this one.
     *
     * @param groups numbered from 0 to before {@code count}
     */
    Level contracted(int[] groups, int count) {
        var memory = new Reservation(arrays.memory().budget());
        var next = new CountedArrays(count, memory);
        double[] sums = next.doubles();
        int[] first = next.ints();
        int[] following = arrays.ints();
        int[] edges = next.ints();
        Arrays.fill(first, -1);
        for (int node = nodes() - 1; node >= 0; node--) {
            following[node] = first[groups[node]];
            first[groups[node]] = node;
            sums[groups[node]] += degrees[node];
            edges[groups[node]] += graph.offsets[node + 1] - graph.offsets[node];
        }
        int[] offsets = new CountedArrays(count + 1, memory).ints();
        int[] targets = {};
        double[] weights = {};
        int size = 0;
        for (int group = 0; group < count; group++) {
            adjacent.clear(edges[group]);
            for (int member = first[group]; member >= 0; member = following[member]) {
                adjacent.add(member, groups);
            }
            if (adjacent.count() > targets.length - size) {
                // A level has no more edges than the one before.
                int capacity = (int) Math.min(2L * size + adjacent.count(), graph.offset(nodes()));
                memory.reserve((long) (Integer.BYTES + Double.BYTES) * (capacity - targets.length));
                targets = Arrays.copyOf(targets, capacity);
                weights = Arrays.copyOf(weights, capacity);
            }
            for (int i = 0; i < adjacent.count(); i++) {
                if (adjacent.group(i) != group) {
                    targets[size] = adjacent.group(i);
                    weights[size++] = adjacent.sum(i);
                }
            }
            offsets[group + 1] = size;
        }
        free();
        return new Level(new CsrGraph(offsets, targets, List.of(weights)), sums, next);
    }

    void free() {
        arrays.memory().clear();
    }
}
