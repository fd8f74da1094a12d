package dev.hedgerow.cypher.algorithm;

import dev.hedgerow.cypher.value.Reservation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Hierarchical, connected communities of high modularity (Traag, Waltman and van Eck, "From Louvain
 * to Leiden", 2019).
 *
 * <p>Each level moves nodes between communities, refines each community into well-connected parts,
 * and contracts these parts. All chance is a hash of the seed and of the nodes' keys, so a node
 * without edges changes nothing for the others.
 */
public final class Leiden {
    /** The iterations after which six public graphs were within 0.01 of igraph's modularity. */
    public static final long ITERATIONS = 4;

    /** The paper's value of {@link Settings#randomness}. */
    public static final double RANDOMNESS = 0.01;

    public static final double TOLERANCE = 1e-4;

    private static final double LN_2 = StrictMath.log(2);

    private final Level level;
    private final long[] keys;
    private final int[] communities;
    private final int[] order;
    private final double randomness;
    private final long seed;

    private final double resolution;

    /**
     * @param resolution above 1 for smaller communities
     * @param randomness the temperature of the refinement, in units of weight; 0 makes it greedy
     * @param iterations at most; each begins with the communities of the one before
     * @param tolerance the least modularity that an iteration or a level must add
     */
    public record Settings(
            double resolution, double randomness, long iterations, double tolerance, long seed) {}

    private Leiden(Level level, long[] keys, int[] communities, Settings settings, long seed) {
        this.level = level;
        this.keys = keys;
        this.communities = communities;
        this.seed = seed;
        randomness = settings.randomness();
        resolution = settings.resolution();
        order = level.arrays.ints();
        order(0, order.length, 0);
    }

    /**
     * @param graph undirected
     * @param keys identify the nodes, independently of the other nodes; ascending from 0
     */
    public static Hierarchy of(CsrGraph graph, long[] keys, Settings settings, Reservation memory) {
        int[] communities = new CountedArrays(graph.nodes(), memory).singletons();
        double before = Double.NEGATIVE_INFINITY;
        for (long iteration = 1; ; iteration++) {
            var own = new Reservation(memory.budget());
            var first =
                    new Leiden(
                            Level.of(graph, memory.budget()),
                            keys,
                            communities.clone(),
                            settings,
                            mix(mix(settings.seed()) + iteration));
            List<Hierarchy.Scored> levels = iterate(first, communities, settings, own);
            long bytes = own.bytes();
            own.clear();
            boolean hasConverged = levels.getLast().modularity() - before < settings.tolerance();
            if (hasConverged || iteration >= settings.iterations()) {
                memory.reserve(bytes);
                return new Hierarchy(levels, hasConverged).distinct(settings.tolerance());
            }
            before = levels.getLast().modularity();
        }
    }

    /**
     * Returns the groups of each contraction.
     *
     * @param result receives the last of them
     */
    private static List<Hierarchy.Scored> iterate(
            Leiden first, int[] result, Settings settings, Reservation memory) {
        var levels = new ArrayList<Hierarchy.Scored>();
        Arrays.setAll(result, node -> node);
        for (Leiden step = first; ; ) {
            Level level = step.level;
            step.move();
            int[] refined = step.refine();
            int[] parts =
                    level.arrays.renumber(refined) < level.nodes()
                            ? refined
                            : step.connectedParts();
            int count = level.arrays.renumber(parts);
            if (count == level.nodes() && !levels.isEmpty()) {
                level.free();
                return levels;
            }
            Arrays.setAll(result, node -> parts[result[node]]);
            step = step.contracted(parts, count, settings);
            levels.add(
                    new Hierarchy.Scored(
                            new Partition(result, memory),
                            step.level.modularity(settings.resolution())));
        }
    }

    /**
     * Orders some nodes by their keys XOR the seed, into {@link #order} from a position. Keys are
     * hashes, so this order is random, but it reads the rows in runs.
     */
    private void order(int from, int to, int position) {
        if (to - from <= 1) {
            Arrays.fill(order, position, position + to - from, from);
            return;
        }
        long bit = Long.highestOneBit(keys[from] ^ keys[to - 1]);
        int found = Arrays.binarySearch(keys, from, to, keys[to - 1] & -bit);
        int middle = found < 0 ? ~found : found;
        boolean swaps = (seed & bit) != 0;
        order(from, middle, swaps ? position + to - middle : position);
        order(middle, to, swaps ? position : position + middle - from);
    }

    /** A group inherits the community of its nodes, and the key of its first one. */
    private Leiden contracted(int[] groups, int count, Settings settings) {
        level.arrays.renumber(communities);
        Level next = level.contracted(groups, count);
        int[] inherited = next.arrays.ints();
        long[] firstKeys = next.arrays.longs();
        for (int node = groups.length - 1; node >= 0; node--) {
            inherited[groups[node]] = communities[node];
            firstKeys[groups[node]] = keys[node];
        }
        return new Leiden(next, firstKeys, inherited, settings, seed);
    }

    /** The finalizer of SplitMix64 (Steele, Lea and Flood, OOPSLA 2014). */
    static long mix(long value) {
        long mixed = (value ^ (value >>> 30)) * 0xBF58476D1CE4E5B9L;
        mixed = (mixed ^ (mixed >>> 27)) * 0x94D049BB133111EBL;
        return mixed ^ (mixed >>> 31);
    }

    /**
     * Moves each node to the adjacent or empty community that gains most, and then visits again the
     * neighbours that it has left.
     */
    private void move() {
        NeighbourGroups adjacent = level.adjacent;
        double[] totals = level.totals(communities);
        int[] sizes = level.arrays.ints();
        Arrays.stream(communities).forEach(community -> sizes[community]++);
        var empty = new DistinctQueue(level.arrays);
        IntStream.range(0, sizes.length)
                .filter(community -> sizes[community] == 0)
                .forEach(empty::add);
        var waiting = new DistinctQueue(level.arrays);
        Arrays.stream(order).forEach(waiting::add);
        while (waiting.size > 0) {
            int node = waiting.remove();
            int own = communities[node];
            double degree = level.degrees[node];
            double share = share(degree);
            totals[own] -= degree;
            adjacent.collect(node, communities);
            int best = own;
            double highest = adjacent.weight(own) - share * totals[own] + Level.GAIN_MIN * degree;
            for (int i = 0; i < adjacent.count(); i++) {
                int other = adjacent.group(i);
                double gain = adjacent.sum(i) - share * totals[other];
                if (gain > highest) {
                    best = other;
                    highest = gain;
                }
            }
            best = highest < 0 && sizes[own] > 1 ? empty.remove() : best;
            totals[best] += degree;
            if (best != own) {
                communities[node] = best;
                sizes[best]++;
                if (--sizes[own] == 0) {
                    empty.add(own);
                }
                CsrGraph graph = level.graph;
                for (int at = graph.offsets[node]; at < graph.offsets[node + 1]; at++) {
                    if (communities[graph.targets[at]] != best) {
                        waiting.add(graph.targets[at]);
                    }
                }
            }
        }
    }

    /**
     * Lets each node that is still alone join an adjacent part of its community without a loss, if
     * both are well connected to the rest of it.
     */
    private int[] refine() {
        NeighbourGroups adjacent = level.adjacent;
        double[] whole = level.totals(communities);
        int[] parts = level.arrays.singletons();
        double[] totals = level.totals(parts);
        double[] cuts = cuts();
        boolean[] isJoined = level.arrays.booleans();
        // A part has the number of its first node, which never leaves it.
        IntPredicate isWellConnected =
                part ->
                        cuts[part]
                                >= share(totals[part]) * (whole[communities[part]] - totals[part]);
        for (int node : order) {
            if (isJoined[node] || !isWellConnected.test(node)) {
                continue;
            }
            double degree = level.degrees[node];
            double share = share(degree);
            adjacent.collect(node, parts);
            long chance = mix(keys[node] + seed);
            int best = node;
            double highest = Double.NEGATIVE_INFINITY;
            for (int i = 0; i < adjacent.count(); i++) {
                int part = adjacent.group(i);
                double gain = adjacent.sum(i) - share * totals[part];
                double score =
                        communities[part] == communities[node] && gain >= 0
                                ? score(chance + i, gain, highest)
                                : Double.NEGATIVE_INFINITY;
                if (score > highest && isWellConnected.test(part)) {
                    best = part;
                    highest = score;
                }
            }
            if (best != node) {
                parts[node] = best;
                isJoined[best] = true;
                totals[best] += degree;
                cuts[best] += cuts[node] - 2 * adjacent.weight(best);
            }
        }
        return parts;
    }

    /**
     * The weight that chance would put between a degree and each unit of another, times the
     * resolution.
     */
    private double share(double degree) {
        return degree > 0 ? resolution * (degree / level.total) : 0;
    }

    /** The weight from each node to the rest of its community. */
    private double[] cuts() {
        CsrGraph graph = level.graph;
        double[] cuts = level.arrays.doubles();
        for (int node = 0; node < cuts.length; node++) {
            level.arrays.step(1L + graph.offsets[node + 1] - graph.offsets[node]);
            double sum = 0;
            for (int at = graph.offsets[node]; at < graph.offsets[node + 1]; at++) {
                int other = graph.targets[at];
                sum +=
                        other != node && communities[other] == communities[node]
                                ? graph.weight(at)
                                : 0;
            }
            cuts[node] = sum;
        }
        return cuts;
    }

    /**
     * Adds noise to a gain, so that the part of the highest score is drawn in proportion to {@code
     * exp(gain / randomness)}: the Gumbel-max trick (Gumbel, 1954).
     *
     * @param highest a score below it need not be exact, which spares most logarithms
     */
    private double score(long chance, double gain, double highest) {
        long bits = mix(chance);
        if (gain + randomness * LN_2 * (Long.numberOfLeadingZeros(~bits) + 1) < highest) {
            return Double.NEGATIVE_INFINITY;
        }
        return gain - randomness * StrictMath.log(-StrictMath.log(((bits >>> 12) + 0.5) * 0x1p-52));
    }

    /** When no node joins a part, the connected parts of the communities are contracted. */
    private int[] connectedParts() {
        CsrGraph graph = level.graph;
        return Components.roots(
                graph,
                (node, at) ->
                        graph.weight(at) > 0 && communities[node] == communities[graph.targets[at]],
                level.arrays);
    }

    /** A queue of nodes or communities that has each at most once. */
    private static final class DistinctQueue {
        private final int[] ring;
        private final boolean[] contained;
        private int head;
        private int size;

        DistinctQueue(CountedArrays arrays) {
            ring = arrays.ints();
            contained = arrays.booleans();
        }

        void add(int element) {
            if (!contained[element]) {
                contained[element] = true;
                int tail = head - ring.length + size++;
                ring[tail < 0 ? tail + ring.length : tail] = element;
            }
        }

        int remove() {
            int element = ring[head];
            head = head + 1 == ring.length ? 0 : head + 1;
            size--;
            contained[element] = false;
            return element;
        }
    }
}
