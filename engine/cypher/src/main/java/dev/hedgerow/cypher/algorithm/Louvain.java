package dev.hedgerow.cypher.algorithm;

import dev.hedgerow.cypher.value.Reservation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.function.IntToDoubleFunction;

/**
 * Modularity optimization (Blondel et al., "Fast unfolding of communities in large networks",
 * 2008). Each level moves nodes to the adjacent community that gains most, and then contracts the
 * communities. Nodes are visited in order, without randomness.
 */
public final class Louvain {
    private Louvain() {}

    /**
     * @param resolution above 1 for smaller communities
     * @param sweeps over all nodes of a level, at most
     * @param tolerance a level ends with the sweep that gains no more modularity than this
     */
    public record Settings(double resolution, long sweeps, double tolerance) {}

    /**
     * @param graph undirected
     */
    public static Hierarchy of(CsrGraph graph, Settings settings, Reservation memory) {
        int[] result = new CountedArrays(graph.nodes(), memory).singletons();
        var levels = new ArrayList<Hierarchy.Scored>();
        Level level = Level.of(graph, memory.budget());
        boolean hasConverged = true;
        while (true) {
            int[] communities = level.arrays.singletons();
            hasConverged &= move(level, communities, settings);
            int count = level.arrays.renumber(communities);
            if (count == level.nodes() && !levels.isEmpty()) {
                level.free();
                return new Hierarchy(levels, hasConverged);
            }
            Arrays.setAll(result, node -> communities[result[node]]);
            level = level.contracted(communities, count);
            levels.add(
                    new Hierarchy.Scored(
                            new Partition(result, memory),
                            level.modularity(settings.resolution())));
        }
    }

    /** Returns whether the sweeps were enough. */
    private static boolean move(Level level, int[] communities, Settings settings) {
        NeighbourGroups adjacent = level.adjacent;
        double[] totals = level.totals(communities);
        for (long sweep = 0; sweep < settings.sweeps() && level.total > 0; sweep++) {
            double gained = 0;
            for (int node = 0; node < level.nodes(); node++) {
                int own = communities[node];
                double degree = level.degrees[node];
                totals[own] -= degree;
                adjacent.collect(node, communities);
                double share = settings.resolution() * degree / level.total;
                IntToDoubleFunction gain =
                        community -> adjacent.weight(community) - share * totals[community];
                int best = adjacent.best(gain, own);
                double more = gain.applyAsDouble(best) - gain.applyAsDouble(own);
                if (more > Level.GAIN_MIN * degree) {
                    communities[node] = best;
                    gained += 2 * more / level.total;
                }
                totals[communities[node]] += degree;
            }
            if (gained <= settings.tolerance()) {
                return true;
            }
        }
        return level.total == 0;
    }
}
