package dev.hedgerow.cypher.algorithm;

import dev.hedgerow.cypher.value.Reservation;
import java.util.Arrays;
import java.util.Map;

/**
 * PageRank, optionally personalized (Page et al., 1999), in the two conventions that are in use.
 * Both push rank along the edges step by step, and skip the nodes that have none. At convergence,
 * they differ by a factor.
 */
public final class PageRank {
    private final CsrGraph graph;
    private final Settings settings;
    private final CountedArrays arrays;
    private final double[] degrees;
    private final double[] restart;

    /**
     * @param damping the probability that the walk goes on
     */
    public record Settings(double damping, long iterations, double tolerance) {}

    /** How an iteration has ended. */
    public record Outcome(long iterations, boolean hasConverged) {}

    /**
     * @param restarts by node, the weight with which the walk restarts there; if empty, all have 1
     */
    public PageRank(
            CsrGraph graph, Map<Integer, Double> restarts, Settings settings, Reservation memory) {
        this.graph = graph;
        this.settings = settings;
        arrays = new CountedArrays(graph.nodes(), memory);
        degrees = graph.degrees(arrays);
        restart = arrays.doubles();
        Arrays.fill(restart, restarts.isEmpty() ? 1 : 0);
        restarts.forEach((node, weight) -> restart[node] = weight);
    }

    /**
     * Ranks that sum to 1, as those of NetworkX: a node without outgoing weight passes its rank to
     * where the walk restarts. It stops once the L1 norm of a step's change is below the tolerance.
     *
     * @param ranks receives them
     */
    public void normalized(double[] ranks) {
        double sum = Arrays.stream(restart).sum();
        double[] received = arrays.doubles();
        Arrays.setAll(ranks, node -> restart[node] / sum);
        double change = Double.POSITIVE_INFINITY;
        for (long step = 0;
                step < settings.iterations() && change >= settings.tolerance();
                step++) {
            double restarted = 1 - settings.damping() + push(ranks, 0, received);
            change = 0;
            for (int node = 0; node < ranks.length; node++) {
                double rank = restarted * (restart[node] / sum) + received[node];
                change += Math.abs(rank - ranks[node]);
                ranks[node] = rank;
            }
        }
    }

    /**
     * Ranks as in Pregel (Malewicz et al., SIGMOD 2010), with only the increments as messages. The
     * first iteration gives each node {@code 1 - damping} of its restart weight. After the second,
     * a node passes on no increment up to the tolerance.
     *
     * @param ranks receives them
     */
    public Outcome accumulated(double[] ranks) {
        double[] increments = arrays.doubles();
        double[] received = arrays.doubles();
        Arrays.setAll(ranks, node -> (1 - settings.damping()) * restart[node]);
        System.arraycopy(ranks, 0, increments, 0, ranks.length);
        for (long step = 1; step < settings.iterations(); step++) {
            push(increments, step == 1 ? 0 : settings.tolerance(), received);
            boolean isActive = false;
            for (int node = 0; node < ranks.length; node++) {
                increments[node] = received[node];
                ranks[node] += received[node];
                isActive |= received[node] > settings.tolerance();
            }
            if (!isActive) {
                return new Outcome(step, true);
            }
        }
        return new Outcome(settings.iterations(), false);
    }

    /**
     * One damped step of the walk, from the nodes that have more than a threshold.
     *
     * @return what the nodes without outgoing weight would have passed on
     */
    private double push(double[] from, double threshold, double[] to) {
        arrays.step(1L + to.length);
        Arrays.fill(to, 0);
        double dangling = 0;
        for (int node = 0; node < from.length; node++) {
            if (from[node] <= threshold) {
                continue;
            }
            double sent = settings.damping() * from[node];
            double degree = degrees[node];
            if (degree == 0) {
                dangling += sent;
                continue;
            }
            int end = graph.offsets[node + 1];
            arrays.step(end - graph.offsets[node]);
            double[] weights = graph.weights;
            if (weights == null) {
                double share = sent / degree;
                for (int at = graph.offsets[node]; at < end; at++) {
                    to[graph.targets[at]] += share;
                }
            } else {
                // The quotient of the weights cannot overflow, unlike that of rank and degree.
                for (int at = graph.offsets[node]; at < end; at++) {
                    to[graph.targets[at]] += sent * (weights[at] / degree);
                }
            }
        }
        return dangling;
    }
}
