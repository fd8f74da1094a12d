package dev.hedgerow.cypher.procedure;

import dev.hedgerow.cypher.Direction;
import dev.hedgerow.cypher.NodeValue;
import dev.hedgerow.cypher.PathValue;
import dev.hedgerow.cypher.RelationshipValue;
import dev.hedgerow.cypher.ValueSizes;
import dev.hedgerow.cypher.algorithm.Components;
import dev.hedgerow.cypher.algorithm.Dijkstra;
import dev.hedgerow.cypher.algorithm.EdgeList;
import dev.hedgerow.cypher.algorithm.LabelPropagation;
import dev.hedgerow.cypher.algorithm.Leiden;
import dev.hedgerow.cypher.algorithm.Louvain;
import dev.hedgerow.cypher.algorithm.PageRank;
import dev.hedgerow.cypher.value.ValueFormat;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The procedures {@code hedgerow.algo.*}. */
final class AlgorithmProcedures {
    private AlgorithmProcedures() {}

    static List<Procedure> all() {
        return List.of(
                Procedure.reading(
                        "hedgerow.algo.pageRank(options?: MAP) YIELD node: NODE, score: FLOAT",
                        "PageRank; the scores sum to 1. Options: `labels`, `types`, `weight`, `damping` (0.85), `iterations` (200), `tolerance` (1e-9), `direction` (OUTGOING), and `sources` to personalize it: nodes, or pairs of a node and a weight.",
                        AlgorithmProcedures::pageRank),
                Procedure.reading(
                        "hedgerow.algo.components(options?: MAP) YIELD node: NODE, component: INTEGER",
                        "Weakly connected components. Options: `labels`, `types`.",
                        AlgorithmProcedures::components),
                Procedure.reading(
                        "hedgerow.algo.leiden(options?: MAP) YIELD node: NODE, community: INTEGER, levels: LIST",
                        "Connected communities of high modularity. `levels` has the nested communities of a node, from the finest to `community`. Options: `labels`, `types`, `weight`, `resolution` (1), `iterations` (4), `seed` (0).",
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
        double damping = number(options, "damping", 0.85, 1);
        double tolerance = number(options, "tolerance", 1e-9, 1);
        long iterations = iterations(options, 200);
        var subgraph = new Subgraph(options);
        long[] nodes = subgraph.nodes();
        double[] ranks =
                PageRank.of(
                        subgraph.edges(nodes, direction(options)),
                        sources(options, nodes),
                        damping,
                        iterations,
                        tolerance);
        call.stream(
                IntStream.range(0, nodes.length)
                        .mapToObj(i -> row(call, nodes[i], ranks[i]))
                        .iterator());
    }

    /** The weights of the sources, by their indexes among the nodes. */
    private static Map<Integer, Double> sources(Call.Options options, long[] nodes) {
        Call call = options.call();
        if (options.values().get("sources") == null) {
            return Map.of();
        }
        var weights = new HashMap<Long, Double>();
        for (Object each : options.get(List.class, "sources", List.of())) {
            List<?> pair = each instanceof List<?> list ? list : Arrays.asList(each, 1L);
            if (pair.size() != 2
                    || pair.getFirst() == null
                    || pair.getFirst() instanceof List
                    || !(pair.getLast() instanceof Number weight)
                    || !(weight.doubleValue() >= 0
                            && weight.doubleValue() <= Subgraph.WEIGHT_MAX)) {
                throw call.failure(
                        "Each of 'sources' is a node, or a pair of a node and a weight from 0 to 1e100, not %s."
                                .formatted(ValueFormat.described(each)));
            }
            call.reserve(2 * ValueSizes.ENTRY);
            weights.merge(
                    call.nodes(pair.getFirst()).getFirst().number(),
                    weight.doubleValue(),
                    Double::sum);
        }
        var byIndex = new HashMap<Integer, Double>();
        for (int index = 0; index < nodes.length; index++) {
            Double weight = weights.remove(nodes[index]);
            if (weight != null && weight > 0) {
                byIndex.put(index, weight);
            }
        }
        if (!weights.isEmpty() || byIndex.isEmpty()) {
            throw call.failure(
                    "'sources' needs a node with a weight above 0, and 'labels' must include each of its nodes.");
        }
        return byIndex;
    }

    private static void leiden(Call call) {
        Call.Options options =
                call.options(0, "labels", "types", "weight", "resolution", "iterations", "seed");
        var settings =
                new Leiden.Settings(
                        number(options, "resolution", 1, 1_000_000),
                        iterations(options, 4),
                        options.get(Long.class, "seed", 0L));
        var subgraph = new Subgraph(options);
        long[] nodes = subgraph.sortedNodes();
        long[] ids = ids(call, nodes);
        List<IntToLongFunction> levels =
                Leiden.of(subgraph.edges(nodes), ids, settings).stream()
                        .map(level -> named(call, level, ids))
                        .toList();
        call.stream(
                IntStream.range(0, nodes.length)
                        .mapToObj(i -> {
                            List<Long> own =
                                    levels.stream().map(level -> level.applyAsLong(i)).toList();
                            return Arrays.<@Nullable Object>asList(
                                    new NodeValue(call.graph(), nodes[i]), own.getLast(), own);
                        })
                        .iterator());
    }

    private static long[] ids(Call call, long[] nodes) {
        call.reserve((long) Long.BYTES * nodes.length);
        return Arrays.stream(nodes).map(call.graph()::numericNodeId).toArray();
    }

    /**
     * Names each community by the {@code id()} of its first node. Dense numbers would shift when
     * another community appears or ends.
     */
    private static IntToLongFunction named(Call call, int[] communities, long[] ids) {
        call.reserve((long) Integer.BYTES * ids.length);
        var first = new int[ids.length];
        for (int node = ids.length - 1; node >= 0; node--) {
            first[communities[node]] = node;
        }
        return node -> ids[first[communities[node]]];
    }

    private static void components(Call call) {
        partition(call.options(0, "labels", "types"), Components::of);
    }

    private static void louvain(Call call) {
        Call.Options options = call.options(0, "labels", "types", "weight", "resolution");
        double resolution = number(options, "resolution", 1, 1_000_000);
        var subgraph = new Subgraph(options);
        long[] nodes = subgraph.sortedNodes();
        IntToLongFunction community =
                named(call, Louvain.of(subgraph.edges(nodes), resolution), ids(call, nodes));
        call.stream(
                IntStream.range(0, nodes.length)
                        .mapToObj(i -> row(call, nodes[i], community.applyAsLong(i)))
                        .iterator());
    }

    private static void labelPropagation(Call call) {
        Call.Options options = call.options(0, "labels", "types", "weight", "iterations");
        long iterations = iterations(options, 10);
        partition(options, edges -> LabelPropagation.of(edges, iterations));
    }

    private static void partition(Call.Options options, Function<EdgeList, int[]> algorithm) {
        Call call = options.call();
        var subgraph = new Subgraph(options);
        long[] nodes = subgraph.sortedNodes();
        int[] groups = algorithm.apply(subgraph.edges(nodes));
        call.stream(
                IntStream.range(0, nodes.length)
                        .mapToObj(i -> row(call, nodes[i], (long) groups[i]))
                        .iterator());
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
                                        "'direction' is OUTGOING, INCOMING or BOTH, not '%.100s'."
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

    private static List<@Nullable Object> row(Call call, long node, Object value) {
        return Arrays.<@Nullable Object>asList(new NodeValue(call.graph(), node), value);
    }

    private static double number(Call.Options options, String name, double otherwise, int max) {
        double value = options.get(Number.class, name, otherwise).doubleValue();
        if (value >= 0 && value <= max) {
            return value;
        }
        throw options.call()
                .failure("'%s' is between 0 and %d, not %s.".formatted(name, max, value));
    }

    private static long iterations(Call.Options options, long otherwise) {
        long iterations = options.get(Long.class, "iterations", otherwise);
        if (iterations < 1) {
            throw options.call()
                    .failure("'iterations' is at least 1, not %d.".formatted(iterations));
        }
        return iterations;
    }
}
