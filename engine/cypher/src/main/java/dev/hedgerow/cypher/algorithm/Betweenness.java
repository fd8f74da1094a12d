package dev.hedgerow.cypher.algorithm;

import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.value.Reservation;
import java.util.Arrays;

/**
 * Betweenness centrality (Brandes, "A faster algorithm for betweenness centrality", 2001), from all
 * sources or a uniform sample (Brandes and Pich, "Centrality estimation in large networks", 2007).
 *
 * <p>Each source takes one breadth-first search, or Dijkstra's with weights, which counts the
 * shortest paths. The dependencies are then summed in reverse order over the successors, so no
 * lists of predecessors are kept. As in NetworkX, a path is a sequence of nodes: of parallel edges
 * only the lightest counts, and loops do not.
 */
public final class Betweenness {
    private static final double UNSEEN = Double.POSITIVE_INFINITY;

    private final CsrGraph graph;
    private final CountedArrays arrays;
    private final double[] distances;
    private final double[] paths;

    /** For a node whose dependency is summed, 1 plus that, for each of its paths; else 0. */
    private final double[] shares;

    /** The reached nodes by ascending distance. */
    private final int[] order;

    /** A binary heap of nodes by distance, and the position of each in it. */
    private final int[] heap;

    private final int[] positions;
    private int waiting;

    private Betweenness(CsrGraph graph, Reservation memory) {
        this.graph = graph;
        arrays = new CountedArrays(graph.nodes(), memory);
        distances = arrays.doubles();
        paths = arrays.doubles();
        shares = arrays.doubles();
        order = arrays.ints();
        heap = graph.weights == null ? new int[0] : arrays.ints();
        positions = graph.weights == null ? heap : arrays.ints();
        Arrays.fill(distances, UNSEEN);
    }

    /**
     * For each node, its shares of the shortest paths from the sources to all other nodes.
     *
     * @param sources how many; all nodes if there are no more
     * @param factor multiplies each sum
     */
    public static double[] of(
            CsrGraph graph, long sources, long seed, double factor, Reservation memory) {
        var search = new Betweenness(graph, memory);
        double[] scores = search.arrays.doubles();
        long wanted = sources;
        // Selection sampling: Knuth, TAOCP volume 2, section 3.4.2, algorithm S.
        for (int node = 0; node < scores.length && wanted > 0; node++) {
            long chance = Leiden.mix(Leiden.mix(seed) + (node + 1L) * 0x9E3779B97F4A7C15L);
            if (Long.remainderUnsigned(chance, scores.length - node) < wanted) {
                wanted--;
                search.accumulate(search.from(node), factor, scores);
            }
        }
        return scores;
    }

    /** Counts the shortest paths, and returns how many nodes they reach. */
    private int from(int source) {
        boolean isWeighted = graph.weights != null;
        distances[source] = 0;
        paths[source] = 1;
        order[0] = source;
        int reached = 1;
        for (int next = 0; next < reached; next++) {
            int node = order[next];
            if (Double.isInfinite(paths[node])) {
                throw CypherError.PROCEDURE_CALL_FAILED.of(
                        "Betweenness cannot count more than 1e308 shortest paths between two nodes. Choose a part of the graph, or weights with fewer ties.");
            }
            int end = graph.offsets[node + 1];
            arrays.step(1L + end - graph.offsets[node]);
            for (int at = graph.offsets[node]; at < end; at = after(at, end)) {
                int target = graph.targets[at];
                double distance = distance(node, at, end);
                if (distance < distances[target]) {
                    boolean isNew = distances[target] == UNSEEN;
                    distances[target] = distance;
                    paths[target] = paths[node];
                    if (isWeighted) {
                        raise(target, isNew ? waiting++ : positions[target]);
                    } else {
                        order[reached++] = target;
                    }
                } else if (distance == distances[target] && target != node) {
                    paths[target] += paths[node];
                }
            }
            if (waiting > 0) {
                order[reached++] = poll();
            }
        }
        return reached;
    }

    private void accumulate(int reached, double factor, double[] scores) {
        for (int next = reached - 1; next > 0; next--) {
            int node = order[next];
            int end = graph.offsets[node + 1];
            arrays.step(1L + end - graph.offsets[node]);
            double sum = 0;
            for (int at = graph.offsets[node]; at < end; at = after(at, end)) {
                if (distance(node, at, end) == distances[graph.targets[at]]) {
                    sum += shares[graph.targets[at]];
                }
            }
            shares[node] = 1 / paths[node] + sum;
            scores[node] += factor * (paths[node] * sum);
        }
        for (int next = 0; next < reached; next++) {
            distances[order[next]] = UNSEEN;
            shares[order[next]] = 0;
        }
    }

    /** The position after an edge and its parallel ones, which are adjacent in their row. */
    private int after(int at, int end) {
        int next = at + 1;
        while (next < end && graph.targets[next] == graph.targets[at]) {
            next++;
        }
        return next;
    }

    /** The distance of an edge's target over the lightest of its parallel edges. */
    private double distance(int node, int at, int end) {
        double[] weights = graph.weights;
        if (weights == null) {
            return distances[node] + 1;
        }
        double weight = weights[at];
        for (int other = after(at, end) - 1; other > at; other--) {
            weight = Math.min(weight, weights[other]);
        }
        double distance = distances[node] + weight;
        if (distance == distances[node] && graph.targets[at] != node) {
            // The count of paths would depend on the order of the nodes.
            throw CypherError.PROCEDURE_CALL_FAILED.of(
                    "Betweenness needs weights that make a path longer, but the weight %s adds nothing to the distance %s. Give these relationships a larger weight, or leave them out."
                            .formatted(weight, distances[node]));
        }
        return distance;
    }

    /** Puts a node at a position of the heap, or above it. */
    private void raise(int node, int start) {
        int position = start;
        while (position > 0 && distances[heap[(position - 1) / 2]] > distances[node]) {
            place(heap[(position - 1) / 2], position);
            position = (position - 1) / 2;
        }
        place(node, position);
    }

    /** Moves the gap down to a leaf, and fills it with the last node (bottom-up heapsort). */
    private int poll() {
        int first = heap[0];
        int last = heap[--waiting];
        int gap = 0;
        while (gap < waiting / 2) {
            int child = 2 * gap + 1;
            if (child + 1 < waiting && distances[heap[child + 1]] < distances[heap[child]]) {
                child++;
            }
            place(heap[child], gap);
            gap = child;
        }
        raise(last, gap);
        return first;
    }

    private void place(int node, int position) {
        heap[position] = node;
        positions[node] = position;
    }
}
