package dev.hedgerow.cypher.procedure;

import dev.hedgerow.cypher.Direction;
import dev.hedgerow.cypher.NodeValue;
import dev.hedgerow.cypher.PathValue;
import dev.hedgerow.cypher.RelationshipValue;
import dev.hedgerow.cypher.algorithm.Components;
import dev.hedgerow.cypher.algorithm.Dijkstra;
import dev.hedgerow.cypher.algorithm.EdgeList;
import dev.hedgerow.cypher.algorithm.LabelPropagation;
import dev.hedgerow.cypher.algorithm.Louvain;
import dev.hedgerow.cypher.algorithm.PageRank;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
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
                        "PageRank; the scores sum to 1. Options: `labels`, `types`, `weight`, `damping` (0.85), `iterations` (200), `tolerance` (1e-9).",
                        AlgorithmProcedures::pageRank),
                Procedure.reading(
                        "hedgerow.algo.components(options?: MAP) YIELD node: NODE, component: INTEGER",
                        "Weakly connected components. Options: `labels`, `types`.",
                        AlgorithmProcedures::components),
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
                call.options(0, "labels", "types", "weight", "damping", "iterations", "tolerance");
        double damping = number(options, "damping", 0.85, 1);
        double tolerance = number(options, "tolerance", 1e-9, 1);
        long iterations = iterations(options, 200);
        var subgraph = new Subgraph(options);
        long[] nodes = subgraph.nodes();
        double[] ranks = PageRank.of(subgraph.edges(nodes), damping, iterations, tolerance);
        call.stream(
                IntStream.range(0, nodes.length)
                        .mapToObj(i -> row(call, nodes[i], ranks[i]))
                        .iterator());
    }

    private static void components(Call call) {
        partition(call.options(0, "labels", "types"), Components::of);
    }

    private static void louvain(Call call) {
        Call.Options options = call.options(0, "labels", "types", "weight", "resolution");
        double resolution = number(options, "resolution", 1, 1_000_000);
        partition(options, edges -> Louvain.of(edges, resolution));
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
        String word = options.get(String.class, "direction", "OUTGOING");
        Direction direction =
                Stream.of(Direction.values())
                        .filter(each -> each.name().equalsIgnoreCase(word))
                        .findFirst()
                        .orElseThrow(() ->
                                call.failure(
                                        "'direction' is OUTGOING, INCOMING or BOTH, not '%.100s'."
                                                .formatted(word)));
        return new Subgraph(options).routes(call.node(0).number(), direction);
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
