package dev.hedgerow.cypher.algorithm;

import dev.hedgerow.cypher.value.Reservation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;

/**
 * Hierarchical, connected communities of high modularity (Traag, Waltman and van Eck, "From Louvain
 * to Leiden", 2019).
 *
 * <p>Each level moves nodes between communities, refines each community into well-connected parts,
 * and contracts these parts. The refinement is greedy. Chance only orders the nodes, by a hash of
 * their keys, so a node without edges changes nothing for the others.
 */
public final class Leiden {
    /** A smaller gain, relative to the node's degree, is rounding noise. */
    private static final double GAIN_MIN = 1e-12;

    private final EdgeList graph;
    private final Level finest;

    /** The resolution, divided by the sum of all degrees. */
    private final double scale;

    /**
     * @param resolution above 1 for smaller communities
     * @param iterations each begins with the communities of the one before
     */
    public record Settings(double resolution, long iterations, long seed) {}

    /**
     * A graph whose nodes are groups of the original ones. The degrees include the edges within a
     * group.
     */
    private static final class Level {
        private final NeighbourGroups adjacent;
        private final double[] degrees;
        private final long[] keys;

        Level(NeighbourGroups adjacent, double[] degrees, long[] keys) {
            this.adjacent = adjacent;
            this.degrees = degrees;
            this.keys = keys;
        }
    }

    private Leiden(EdgeList graph, long[] keys, double resolution) {
        this.graph = graph;
        double[] degrees = graph.doubles(graph.nodes);
        for (int edge = 0; edge < graph.size; edge++) {
            graph.step();
            degrees[graph.sources[edge]] += graph.weights[edge];
            degrees[graph.targets[edge]] += graph.weights[edge];
        }
        double sum = Arrays.stream(degrees).sum();
        this.scale = sum > 0 ? resolution / sum : 0;
        this.finest = new Level(new NeighbourGroups(graph), degrees, keys);
    }

    /**
     * The community of each node at each level, finest first. There is at least one level, and each
     * community lies within one of the next level.
     *
     * @param keys identify the nodes, independently of the other nodes
     */
    public static List<int[]> of(EdgeList graph, long[] keys, Settings settings) {
        var leiden = new Leiden(graph, keys, settings.resolution());
        int[] communities = graph.singletons();
        for (long iteration = 1; iteration < settings.iterations(); iteration++) {
            leiden.iterate(communities, mix(settings.seed()) + iteration, _ -> {});
        }
        var levels = new ArrayList<int[]>();
        leiden.iterate(
                communities,
                mix(settings.seed()),
                level -> {
                    levels.add(graph.ints(graph.nodes));
                    System.arraycopy(level, 0, levels.getLast(), 0, graph.nodes);
                });
        return levels.isEmpty() ? List.of(communities) : levels;
    }

    /** Improves the communities in place, and reports the groups of each contraction. */
    private void iterate(int[] result, long seed, Consumer<int[]> levels) {
        var memory = new Reservation(graph.memory.budget());
        try {
            Level level = finest;
            var scratch = new EdgeList(graph.nodes, 0, memory);
            int[] communities = scratch.ints(graph.nodes);
            System.arraycopy(result, 0, communities, 0, graph.nodes);
            Arrays.setAll(result, node -> node);
            while (true) {
                int[] order = order(scratch, level, seed);
                move(scratch, level, communities, order);
                int[] parts = refine(scratch, level, communities, order);
                int count = scratch.renumber(parts);
                if (count == scratch.nodes) {
                    parts = connectedParts(scratch, level, communities);
                    count = scratch.renumber(parts);
                }
                if (count == scratch.nodes) {
                    return;
                }
                int[] groups = parts;
                Arrays.setAll(result, node -> groups[result[node]]);
                levels.accept(result);
                // A level stays in memory until the next one is complete.
                Reservation previous = memory;
                memory = new Reservation(previous.budget());
                try {
                    scratch.renumber(communities);
                    scratch = new EdgeList(count, 0, memory);
                    communities = inherited(scratch, communities, groups);
                    level = contracted(new EdgeList(count, 0, memory), level, groups);
                } finally {
                    previous.clear();
                }
            }
        } finally {
            memory.clear();
        }
    }

    private static int[] inherited(EdgeList next, int[] communities, int[] groups) {
        int[] inherited = next.ints(next.nodes);
        for (int node = 0; node < groups.length; node++) {
            inherited[groups[node]] = communities[node];
        }
        return inherited;
    }

    private static int[] order(EdgeList scratch, Level level, long seed) {
        long[] sorted = scratch.longs(scratch.nodes);
        Arrays.setAll(sorted, node -> (mix(level.keys[node] ^ mix(seed)) << Integer.SIZE) | node);
        Arrays.sort(sorted);
        int[] order = scratch.ints(scratch.nodes);
        Arrays.setAll(order, position -> (int) sorted[position]);
        return order;
    }

    /** The finalizer of SplitMix64 (Steele, Lea and Flood, OOPSLA 2014). */
    private static long mix(long value) {
        long mixed = (value ^ (value >>> 30)) * 0xBF58476D1CE4E5B9L;
        mixed = (mixed ^ (mixed >>> 27)) * 0x94D049BB133111EBL;
        return mixed ^ (mixed >>> 31);
    }

    private static double[] totals(EdgeList scratch, Level level, int[] groups) {
        double[] totals = scratch.doubles(scratch.nodes);
        for (int node = 0; node < scratch.nodes; node++) {
            totals[groups[node]] += level.degrees[node];
        }
        return totals;
    }

    /**
     * Moves each node to the adjacent or empty community that gains most, and then visits again the
     * neighbours that it has left.
     */
    private void move(EdgeList scratch, Level level, int[] communities, int[] order) {
        int nodes = scratch.nodes;
        double[] totals = totals(scratch, level, communities);
        int[] sizes = scratch.ints(nodes);
        Arrays.stream(communities).forEach(community -> sizes[community]++);
        var empty = new DistinctQueue(scratch);
        IntStream.range(0, nodes).filter(community -> sizes[community] == 0).forEach(empty::add);
        var waiting = new DistinctQueue(scratch);
        Arrays.stream(order).forEach(waiting::add);
        while (waiting.size > 0) {
            int node = waiting.remove();
            int own = communities[node];
            double degree = level.degrees[node];
            totals[own] -= degree;
            level.adjacent.collect(node, communities);
            IntToDoubleFunction gain =
                    community ->
                            level.adjacent.weight(community) - scale * degree * totals[community];
            int best = level.adjacent.best(gain, own);
            double least = gain.applyAsDouble(own) + GAIN_MIN * degree;
            if (gain.applyAsDouble(best) < 0 && least < 0 && sizes[own] > 1) {
                best = empty.remove();
            } else if (gain.applyAsDouble(best) <= least) {
                best = own;
            }
            totals[best] += degree;
            if (best != own) {
                communities[node] = best;
                sizes[best]++;
                if (--sizes[own] == 0) {
                    empty.add(own);
                }
                level.adjacent.eachNeighbour(
                        node,
                        other -> {
                            if (communities[other] != communities[node]) {
                                waiting.add(other);
                            }
                        });
            }
        }
    }

    /**
     * Lets each node that is still alone join the best adjacent part of its community, if both are
     * well connected to the rest of it.
     */
    private int[] refine(EdgeList scratch, Level level, int[] communities, int[] order) {
        NeighbourGroups adjacent = level.adjacent;
        double[] whole = totals(scratch, level, communities);
        int[] parts = scratch.singletons();
        double[] totals = totals(scratch, level, parts);
        double[] cuts = scratch.doubles(scratch.nodes);
        for (int node = 0; node < scratch.nodes; node++) {
            adjacent.collect(node, communities);
            cuts[node] = adjacent.weight(communities[node]);
        }
        // A part has the number of its first node, which never leaves it.
        IntPredicate isWellConnected =
                part ->
                        cuts[part]
                                >= scale * totals[part] * (whole[communities[part]] - totals[part]);
        for (int node : order) {
            double degree = level.degrees[node];
            if (totals[node] != degree || !isWellConnected.test(node)) {
                continue;
            }
            adjacent.collect(node, parts);
            IntToDoubleFunction gain =
                    part ->
                            communities[part] == communities[node] && isWellConnected.test(part)
                                    ? adjacent.weight(part) - scale * degree * totals[part]
                                    : -1;
            int best = adjacent.best(gain, node);
            if (best != node && gain.applyAsDouble(best) >= 0) {
                parts[node] = best;
                totals[best] = Math.max(totals[best] + degree, Math.nextUp(totals[best]));
                cuts[best] += cuts[node] - 2 * adjacent.weight(best);
            }
        }
        return parts;
    }

    /** When no node joins a part, the connected parts of the communities are contracted. */
    private static int[] connectedParts(EdgeList scratch, Level level, int[] communities) {
        var inner = new EdgeList(scratch.nodes, 0, scratch.memory);
        IntStream.range(0, scratch.nodes)
                .forEach(node ->
                        level.adjacent.eachNeighbour(
                                node,
                                other -> {
                                    if (node < other && communities[node] == communities[other]) {
                                        inner.add(node, other, 1);
                                    }
                                }));
        return Components.of(inner);
    }

    /**
     * @param edges receives one edge for each pair of adjacent groups
     */
    private static Level contracted(EdgeList edges, Level level, int[] groups) {
        double[] degrees = edges.doubles(edges.nodes);
        long[] keys = edges.longs(edges.nodes);
        int[] first = edges.ints(edges.nodes);
        int[] next = edges.ints(groups.length);
        Arrays.fill(first, -1);
        for (int node = groups.length - 1; node >= 0; node--) {
            next[node] = first[groups[node]];
            first[groups[node]] = node;
            degrees[groups[node]] += level.degrees[node];
            keys[groups[node]] = level.keys[node];
        }
        IntStream.range(0, edges.nodes)
                .forEach(group -> {
                    level.adjacent.collect(first[group], groups);
                    for (int member = next[first[group]]; member >= 0; member = next[member]) {
                        level.adjacent.add(member, groups);
                    }
                    level.adjacent.eachGroup(other -> {
                        if (group < other) {
                            edges.add(group, other, level.adjacent.weight(other));
                        }
                    });
                });
        return new Level(new NeighbourGroups(edges), degrees, keys);
    }

    /** A queue of nodes or communities that has each at most once. */
    private static final class DistinctQueue {
        private final int[] ring;
        private final boolean[] contained;
        private int head;
        private int size;

        DistinctQueue(EdgeList scratch) {
            ring = scratch.ints(scratch.nodes);
            scratch.memory.reserve(scratch.nodes);
            contained = new boolean[scratch.nodes];
        }

        void add(int element) {
            if (!contained[element]) {
                contained[element] = true;
                ring[(int) (((long) head + size++) % ring.length)] = element;
            }
        }

        int remove() {
            int element = ring[head];
            head = (head + 1) % ring.length;
            size--;
            contained[element] = false;
            return element;
        }
    }
}
