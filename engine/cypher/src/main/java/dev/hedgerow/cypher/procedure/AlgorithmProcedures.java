package dev.hedgerow.cypher.procedure;

import dev.hedgerow.cypher.Direction;
import dev.hedgerow.cypher.NodeValue;
import dev.hedgerow.cypher.PathValue;
import dev.hedgerow.cypher.RelationshipValue;
import dev.hedgerow.cypher.ValueSizes;
import dev.hedgerow.cypher.algorithm.Betweenness;
import dev.hedgerow.cypher.algorithm.Components;
import dev.hedgerow.cypher.algorithm.CountedArrays;
import dev.hedgerow.cypher.algorithm.Dijkstra;
import dev.hedgerow.cypher.algorithm.EdgeList;
import dev.hedgerow.cypher.algorithm.Hierarchy;
import dev.hedgerow.cypher.algorithm.LabelPropagation;
import dev.hedgerow.cypher.algorithm.Leiden;
import dev.hedgerow.cypher.algorithm.Louvain;
import dev.hedgerow.cypher.algorithm.PageRank;
import dev.hedgerow.cypher.algorithm.Partition;
import dev.hedgerow.cypher.value.ValueFormat;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The procedures {@code hedgerow.algo.*}. */
final class AlgorithmProcedures {
    private static final int LOUVAIN_SWEEPS = 20;

    private AlgorithmProcedures() {}

    static List<Procedure> all() {
        return List.of(
                Procedure.reading(
                        "hedgerow.algo.pageRank(options?: MAP) YIELD node: NODE, score: FLOAT",
                        "PageRank; the scores sum to 1. Options: `labels`, `types`, `weight`, `damping` (0.85), `iterations` (200), `tolerance` (1e-9), `direction` (OUTGOING), and `sources` to personalize it: nodes, or pairs of a node and a weight.",
                        AlgorithmProcedures::pageRank),
                Procedure.reading(
                        "hedgerow.algo.betweenness(options?: MAP) YIELD node: NODE, score: FLOAT",
                        "Betweenness centrality: the share of shortest paths through a node. Options: `labels`, `types`, `weight` (a length above 0), `direction` (OUTGOING), `normalized` (true), and `samples` to estimate it from so many sources, with `seed` (0).",
                        AlgorithmProcedures::betweenness),
                Procedure.reading(
                        "hedgerow.algo.components(options?: MAP) YIELD node: NODE, component: INTEGER",
                        "Weakly connected components. Options: `labels`, `types`.",
                        AlgorithmProcedures::components),
                Procedure.reading(
                        "hedgerow.algo.leiden(options?: MAP) YIELD node: NODE, community: INTEGER, levels: LIST",
                        "Connected communities of high modularity. `levels` has the nested communities of a node, from the finest to `community`. Options: `labels`, `types`, `weight`, `resolution` (1), `iterations` (at most 4), `seed` (0).",
                        AlgorithmProcedures::leiden),
                Procedure.reading(
                        "hedgerow.algo.louvain(options?: MAP) YIELD node: NODE, community: INTEGER",
                        "Communities of high modularity. Options: `labels`, `types`, `weight`, `resolution` (1).",
                        AlgorithmProcedures::louvain),
                Procedure.reading(
                        "hedgerow.algo.labelPropagation(options?: MAP) YIELD node: NODE, community: INTEGER",
                        "Communities by synchronous label propagation. Options: `labels`, `types`, `weight`, `iterations` (10).",
                        AlgorithmProcedures::labelPropagation),
                Procedure.reading(
                        "hedgerow.algo.shortestPath(source: NODE, target: NODE, options?: MAP) YIELD path: PATH, cost: FLOAT",
                        "A path of the least total weight, if there is one. Options: `labels`, `types`, `weight`, `direction` (OUTGOING).",
                        AlgorithmProcedures::shortestPath),
                Procedure.reading(
                        "hedgerow.algo.distances(source: NODE, options?: MAP) YIELD node: NODE, cost: FLOAT",
                        "The reachable nodes, by ascending total weight. Options: `labels`, `types`, `weight`, `direction` (OUTGOING).",
                        AlgorithmProcedures::distances));
    }

    private static void pageRank(Call call) {
        Call.Options options =
                call.options(
                        0,
                        "labels",
                        "types",
                        "weight",
                        "damping",
                        "iterations",
                        "tolerance",
                        "direction",
                        "sources");
        var settings =
                new PageRank.Settings(
                        number(options, "damping", 0.85, 1),
                        positive(options, "iterations", 200),
                        number(options, "tolerance", 1e-9, 1));
        var subgraph = new Subgraph(options);
        DenseNodes nodes = DenseNodes.scanned(call, subgraph.nodes());
        double[] ranks = new CountedArrays(nodes.size(), call.memory()).doubles();
        new PageRank(
                        subgraph.directed(nodes, direction(options)),
                        sources(options, nodes),
                        settings,
                        call.memory())
                .normalized(ranks);
        stream(call, nodes, i -> ranks[i]);
    }

    /** The weights of the sources, by their indexes among the nodes. */
    private static Map<Integer, Double> sources(Call.Options options, DenseNodes nodes) {
        Call call = options.call();
        if (options.values().get("sources") == null) {
            return Map.of();
        }
        var weights = new HashMap<Integer, Double>();
        for (Object each : options.get(List.class, "sources", List.of())) {
            List<?> pair = each instanceof List<?> list ? list : Arrays.asList(each, 1L);
            if (pair.size() != 2
                    || pair.getFirst() == null
                    || pair.getFirst() instanceof List
                    || !(pair.getLast() instanceof Number weight)
                    || !(weight.doubleValue() >= 0
                            && weight.doubleValue() <= EdgeList.WEIGHT_MAX)) {
                throw call.failure(
                        "Each element of 'sources' must be a node, or a [node, weight] pair with a weight from 0 to 1e100, got %s."
                                .formatted(ValueFormat.described(each)));
            }
            call.reserve(2 * ValueSizes.ENTRY);
            weights.merge(
                    nodes.number(call.nodes(pair.getFirst()).getFirst().number()),
                    weight.doubleValue(),
                    Double::sum);
        }
        if (weights.containsKey(-1) || weights.values().stream().allMatch(weight -> weight == 0)) {
            throw call.failure(
                    "'sources' needs a node with a weight above 0, and every source node must have a label listed in 'labels', if that option is set.");
        }
        return weights;
    }

    private static void betweenness(Call call) {
        Call.Options options =
                call.options(
                        0,
                        "labels",
                        "types",
                        "weight",
                        "direction",
                        "normalized",
                        "samples",
                        "seed");
        Direction direction = direction(options);
        boolean isNormalized = options.get(Boolean.class, "normalized", true);
        long samples = positive(options, "samples", Long.MAX_VALUE);
        long seed = options.get(Long.class, "seed", 0L);
        var subgraph = new Subgraph(options);
        DenseNodes nodes = DenseNodes.byId(call, subgraph.nodes()).nodes();
        double count = nodes.size();
        // Without a direction, each pair is found from both of its ends.
        double divisor =
                isNormalized
                        ? Math.max(1, (count - 1) * (count - 2))
                        : direction == Direction.BOTH ? 2 : 1;
        double[] scores =
                Betweenness.of(
                        subgraph.directed(nodes, direction),
                        samples,
                        seed,
                        Math.max(1, count / samples) / divisor,
                        call.memory());
        stream(call, nodes, i -> scores[i]);
    }

    private static void leiden(Call call) {
        Call.Options options =
                call.options(0, "labels", "types", "weight", "resolution", "iterations", "seed");
        var settings =
                new Leiden.Settings(
                        number(options, "resolution", 1, 1_000_000),
                        Leiden.RANDOMNESS,
                        positive(options, "iterations", Leiden.ITERATIONS),
                        Leiden.TOLERANCE,
                        options.get(Long.class, "seed", 0L));
        var subgraph = new Subgraph(options);
        DenseNodes.Identified sorted = DenseNodes.byId(call, subgraph.nodes());
        Hierarchy hierarchy =
                Leiden.of(
                        subgraph.undirected(sorted.nodes()), sorted.ids(), settings, call.memory());
        call.stream(
                IntStream.range(0, sorted.ids().length)
                        .mapToObj(i -> {
                            List<Long> own = hierarchy.path(i, sorted.ids());
                            return Arrays.<@Nullable Object>asList(
                                    sorted.nodes().node(i), own.getLast(), own);
                        })
                        .iterator());
    }

    private static void components(Call call) {
        var subgraph = new Subgraph(call.options(0, "labels", "types"));
        DenseNodes nodes = DenseNodes.byElementId(call, subgraph.nodes());
        Partition components =
                Components.of(subgraph.directed(nodes, Direction.OUTGOING), call.memory());
        stream(call, nodes, i -> (long) components.group(i));
    }

    private static void louvain(Call call) {
        Call.Options options = call.options(0, "labels", "types", "weight", "resolution");
        var settings =
                new Louvain.Settings(
                        number(options, "resolution", 1, 1_000_000), LOUVAIN_SWEEPS, 0);
        var subgraph = new Subgraph(options);
        DenseNodes.Identified sorted = DenseNodes.byId(call, subgraph.nodes());
        Partition communities =
                Louvain.of(subgraph.undirected(sorted.nodes()), settings, call.memory())
                        .coarsest()
                        .partition();
        stream(call, sorted.nodes(), i -> sorted.ids()[communities.representative(i)]);
    }

    private static void labelPropagation(Call call) {
        Call.Options options = call.options(0, "labels", "types", "weight", "iterations");
        long iterations = positive(options, "iterations", 10);
        var subgraph = new Subgraph(options);
        DenseNodes nodes = DenseNodes.byElementId(call, subgraph.nodes());
        Partition groups =
                LabelPropagation.of(subgraph.undirected(nodes), iterations, call.memory());
        stream(call, nodes, i -> (long) groups.group(i));
    }

    private static void shortestPath(Call call) {
        long target = call.node(1).number();
        routes(call, 2)
                .filter(route -> route.node() == target)
                .findFirst()
                .ifPresent(route -> call.emit(path(call, route), route.cost()));
    }

    private static void distances(Call call) {
        routes(call, 1)
                .forEach(route ->
                        call.emit(new NodeValue(call.graph(), route.node()), route.cost()));
    }

    private static Stream<Dijkstra.Route> routes(Call call, int optionsIndex) {
        Call.Options options = call.options(optionsIndex, "labels", "types", "weight", "direction");
        Direction direction = direction(options);
        return new Subgraph(options).routes(call.node(0).number(), direction);
    }

    private static Direction direction(Call.Options options) {
        String word = options.get(String.class, "direction", "OUTGOING");
        return Stream.of(Direction.values())
                .filter(each -> each.name().equalsIgnoreCase(word))
                .findFirst()
                .orElseThrow(() ->
                        options.call()
                                .failure(
                                        "'direction' must be OUTGOING, INCOMING or BOTH, got '%.100s'."
                                                .formatted(word)));
    }

    private static PathValue path(Call call, Dijkstra.Route last) {
        var nodes = new ArrayList<NodeValue>();
        var relationships = new ArrayList<RelationshipValue>();
        for (Dijkstra.Route route = last; route != null; route = route.previous()) {
            nodes.add(new NodeValue(call.graph(), route.node()));
            if (route.previous() != null) {
                relationships.add(new RelationshipValue(call.graph(), route.relationship()));
            }
        }
        return new PathValue(nodes.reversed(), relationships.reversed());
    }

    private static void stream(Call call, DenseNodes nodes, IntFunction<Object> value) {
        call.stream(
                IntStream.range(0, nodes.size())
                        .mapToObj(
                                i -> Arrays.<@Nullable Object>asList(nodes.node(i), value.apply(i)))
                        .iterator());
    }

    private static double number(Call.Options options, String name, double otherwise, int max) {
        double value = options.get(Number.class, name, otherwise).doubleValue();
        if (value >= 0 && value <= max) {
            return value;
        }
        throw options.call()
                .failure("'%s' must be between 0 and %d, got %s.".formatted(name, max, value));
    }

    private static long positive(Call.Options options, String name, long otherwise) {
        long value = options.get(Long.class, name, otherwise);
        if (value < 1) {
            throw options.call().failure("'%s' must be at least 1, got %d.".formatted(name, value));
        }
        return value;
    }
}
