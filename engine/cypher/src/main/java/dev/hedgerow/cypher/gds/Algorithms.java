package dev.hedgerow.cypher.gds;

import dev.hedgerow.cypher.NodeValue;
import dev.hedgerow.cypher.ValueSizes;
import dev.hedgerow.cypher.algorithm.Betweenness;
import dev.hedgerow.cypher.algorithm.Components;
import dev.hedgerow.cypher.algorithm.CountedArrays;
import dev.hedgerow.cypher.algorithm.CsrGraph;
import dev.hedgerow.cypher.algorithm.EdgeList;
import dev.hedgerow.cypher.algorithm.Hierarchy;
import dev.hedgerow.cypher.algorithm.Leiden;
import dev.hedgerow.cypher.algorithm.Louvain;
import dev.hedgerow.cypher.algorithm.PageRank;
import dev.hedgerow.cypher.algorithm.Partition;
import dev.hedgerow.cypher.procedure.Call;
import dev.hedgerow.cypher.value.ValueFormat;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The options and results of the algorithms. */
final class Algorithms {
    private static final String WEIGHT = "relationshipWeightProperty";
    private static final String COMMUNITY = "intermediateCommunityIds: LIST, communityId: INTEGER";
    private static final String HIERARCHY =
            "communityCount: INTEGER, communityDistribution: MAP, modularity: FLOAT, modularities: LIST";
    private static final String OF_COMMUNITIES =
            "`relationshipWeightProperty`, `includeIntermediateCommunities`, `maxLevels` (10), `tolerance` (1e-4), `minCommunitySize`, `consecutiveIds`";
    private static final long NUMBER_BOUND = 1_000_000;

    private Algorithms() {}

    static List<Mode.Algorithm> all() {
        return List.of(
                new Mode.Algorithm(
                        "pageRank",
                        "PageRank, not normalized. Options: `relationshipWeightProperty`, `dampingFactor` (0.85), `maxIterations` (20), `tolerance` (1e-7), and `sourceNodes` to personalize it: nodes or ids, or pairs of one and a weight.",
                        "score: FLOAT",
                        "ranIterations: INTEGER, didConverge: BOOLEAN, centralityDistribution: MAP",
                        (config, _) -> pageRank(config)),
                new Mode.Algorithm(
                        "betweenness",
                        "Betweenness centrality, not normalized. Options: `relationshipWeightProperty` (a length above 0), and `samplingSize` to count only the paths from so many sources, with `samplingSeed` (0).",
                        "score: FLOAT",
                        "centralityDistribution: MAP",
                        (config, _) -> betweenness(config)),
                new Mode.Algorithm(
                        "wcc",
                        "Weakly connected components. Options: `minComponentSize`, `consecutiveIds`.",
                        "componentId: INTEGER",
                        "componentCount: INTEGER, componentDistribution: MAP",
                        Algorithms::components),
                new Mode.Algorithm(
                        "leiden",
                        "Connected, nested communities of an undirected projection. Options: %s, `gamma` (1), `theta` (0.01), `randomSeed` (0)."
                                .formatted(OF_COMMUNITIES),
                        COMMUNITY,
                        "ranLevels: INTEGER, didConverge: BOOLEAN, nodeCount: INTEGER, "
                                + HIERARCHY,
                        Algorithms::leiden),
                new Mode.Algorithm(
                        "louvain",
                        "Nested communities, without direction. Options: %s, `maxIterations` (10)."
                                .formatted(OF_COMMUNITIES),
                        COMMUNITY,
                        "ranLevels: INTEGER, " + HIERARCHY,
                        Algorithms::louvain));
    }

    private static Mode.Computation pageRank(Config config) {
        var settings =
                new PageRank.Settings(
                        config.number("dampingFactor", 0.85, 1),
                        config.positive("maxIterations", 20),
                        config.number("tolerance", 1e-7, NUMBER_BOUND));
        Optional<String> weight = config.text(WEIGHT);
        config.only("scaler", "NONE", "Scale the scores in Cypher.");
        Map<Long, Double> sources = sources(config);
        return (projection, call) -> {
            call.reserve(4L * ValueSizes.ENTRY * sources.size());
            var restarts = new HashMap<Integer, Double>();
            sources.forEach((id, share) -> {
                int node = Arrays.binarySearch(projection.ids(), id);
                if (node < 0) {
                    throw call.failure(
                            "The node with id() %d of 'sourceNodes' is not in the projection. Leave it out, or project again."
                                    .formatted(id));
                }
                restarts.put(node, share);
            });
            double[] ranks = new CountedArrays(projection.ids().length, call.memory()).doubles();
            PageRank.Outcome outcome =
                    new PageRank(projection.graph(weight, call), restarts, settings, call.memory())
                            .accumulated(ranks);
            return new Mode.Result(
                    node -> ranks[node],
                    (node, id) -> Arrays.<@Nullable Object>asList(id, ranks[node]),
                    () ->
                            Map.of(
                                    "ranIterations",
                                    outcome.iterations(),
                                    "didConverge",
                                    outcome.hasConverged(),
                                    "centralityDistribution",
                                    Distributions.ofScores(ranks, call.memory())));
        };
    }

    private static Mode.Computation betweenness(Config config) {
        long samples = config.positive("samplingSize", Long.MAX_VALUE);
        long seed = config.integer("samplingSeed", 0);
        Optional<String> weight = config.text(WEIGHT);
        return (projection, call) -> {
            if (projection.isMixed()) {
                throw call.failure(
                        "Betweenness cannot mix directed and undirected relationships. Project all types as 'UNDIRECTED', or none.");
            }
            double factor = projection.directedTypes().isEmpty() ? 0.5 : 1;
            double[] scores =
                    Betweenness.of(
                            projection.graph(weight, call), samples, seed, factor, call.memory());
            return new Mode.Result(
                    node -> scores[node],
                    (node, id) -> Arrays.<@Nullable Object>asList(id, scores[node]),
                    () ->
                            Map.of(
                                    "centralityDistribution",
                                    Distributions.ofScores(scores, call.memory())));
        };
    }

    /** The weights by {@code id()}. Of several for one node, the last counts. */
    private static Map<Long, Double> sources(Config config) {
        Object given = config.take("sourceNodes");
        List<?> all = given instanceof List<?> list ? list : Stream.ofNullable(given).toList();
        var sources = new HashMap<Long, Double>();
        for (Object each : config.show("sourceNodes", all)) {
            List<?> pair = each instanceof List<?> list ? list : Arrays.asList(each, 1L);
            Object id =
                    pair.size() != 2
                            ? null
                            : pair.getFirst() instanceof NodeValue node
                                    ? (Object) node.numericId()
                                    : pair.getFirst();
            if (!(id instanceof Long number
                    && pair.getLast() instanceof Number weight
                    && weight.doubleValue() >= 0
                    && weight.doubleValue() <= EdgeList.WEIGHT_MAX)) {
                throw config.failure(
                        "Each element of 'sourceNodes' must be a node, an id, or a [node, weight] pair with a weight from 0 to 1e100, got %s."
                                .formatted(ValueFormat.described(each)));
            }
            sources.put(number, weight.doubleValue());
        }
        return sources;
    }

    /**
     * How the groups of a partition appear in a result.
     *
     * @param sizeMin the nodes of a smaller group are left out
     */
    private record Names(boolean isConsecutive, long sizeMin) {
        static Names of(Config config, Mode mode, String sizeMin) {
            return new Names(
                    config.flag("consecutiveIds", false),
                    mode == Mode.STATS ? 1 : config.positive(sizeMin, 1));
        }

        /** Gives the id of a node's group, or null. */
        IntFunction<@Nullable Object> of(Partition partition, long[] ids, Call call) {
            long[] names = new CountedArrays(partition.count(), call.memory()).longs();
            for (int node = 0; node < ids.length; node++) {
                names[partition.group(node)] = ids[partition.representative(node)];
            }
            long next = 0;
            for (int group = 0; group < names.length; group++) {
                names[group] =
                        partition.size(group) < sizeMin
                                ? -1
                                : isConsecutive ? next++ : names[group];
            }
            return node ->
                    names[partition.group(node)] < 0 ? null : (Object) names[partition.group(node)];
        }
    }

    private static Mode.Computation components(Config config, Mode mode) {
        Names names = Names.of(config, mode, "minComponentSize");
        config.only(
                "threshold",
                0.0,
                "Project only the relationships above the threshold, with the aggregate gds.graph.project.");
        return (projection, call) -> {
            Partition components =
                    Components.of(projection.graph(Optional.empty(), call), call.memory());
            IntFunction<@Nullable Object> named = names.of(components, projection.ids(), call);
            return new Mode.Result(
                    named,
                    (node, id) ->
                            named.apply(node) == null
                                    ? null
                                    : Arrays.<@Nullable Object>asList(id, named.apply(node)),
                    () ->
                            Map.of(
                                    "componentCount",
                                    (long) components.count(),
                                    "componentDistribution",
                                    Distributions.ofSizes(components, call.memory())));
        };
    }

    private static Mode.Computation leiden(Config config, Mode mode) {
        var settings =
                new Leiden.Settings(
                        config.number("gamma", 1, NUMBER_BOUND),
                        config.number("theta", Leiden.RANDOMNESS, NUMBER_BOUND),
                        Leiden.ITERATIONS,
                        config.number("tolerance", Leiden.TOLERANCE, NUMBER_BOUND),
                        config.integer("randomSeed", 0));
        Optional<String> weight = config.text(WEIGHT);
        return communities(
                config,
                mode,
                (projection, call) -> {
                    if (!projection.directedTypes().isEmpty()) {
                        throw call.failure(
                                "Leiden needs undirected relationships, and those of '%s' are directed. Project them with orientation: 'UNDIRECTED', or with undirectedRelationshipTypes: ['*']."
                                        .formatted(projection.directedTypes().getFirst()));
                    }
                    return Leiden.of(
                            projection.graph(weight, call),
                            projection.ids(),
                            settings,
                            call.memory());
                });
    }

    private static Mode.Computation louvain(Config config, Mode mode) {
        var settings =
                new Louvain.Settings(
                        1,
                        config.positive("maxIterations", 10),
                        config.number("tolerance", 1e-4, NUMBER_BOUND));
        Optional<String> weight = config.text(WEIGHT);
        return communities(
                config,
                mode,
                (projection, call) -> {
                    if (projection.isMixed()) {
                        throw call.failure(
                                "Louvain ignores directions, and would count the undirected types twice. Project all types as 'UNDIRECTED', or none.");
                    }
                    CsrGraph graph = projection.graph(weight, call);
                    return Louvain.of(
                            projection.directedTypes().isEmpty()
                                    ? graph
                                    : graph.undirected(call.memory()),
                            settings,
                            call.memory());
                });
    }

    private static Mode.Computation communities(
            Config config, Mode mode, BiFunction<Projection, Call, Hierarchy> algorithm) {
        long levelsMax = config.positive("maxLevels", 10);
        boolean hasAllLevels = config.flag("includeIntermediateCommunities", false);
        Names names = Names.of(config, mode, "minCommunitySize");
        if (hasAllLevels && names.isConsecutive()) {
            throw config.failure(
                    "Cannot combine 'includeIntermediateCommunities' with 'consecutiveIds'. Remove one.");
        }
        return (projection, call) -> {
            Hierarchy hierarchy = algorithm.apply(projection, call).thinned(levelsMax);
            Partition coarsest = hierarchy.coarsest().partition();
            long[] ids = projection.ids();
            IntFunction<@Nullable Object> named = names.of(coarsest, ids, call);
            IntFunction<@Nullable Object> levels =
                    node -> hasAllLevels ? hierarchy.path(node, ids) : null;
            // As in GDS, the lists of levels are written also for small communities.
            return new Mode.Result(
                    hasAllLevels ? levels : named,
                    (node, id) ->
                            named.apply(node) == null
                                    ? null
                                    : Arrays.<@Nullable Object>asList(
                                            id, levels.apply(node), named.apply(node)),
                    () ->
                            Map.of(
                                    "ranLevels",
                                    (long) hierarchy.levels().size(),
                                    "didConverge",
                                    hierarchy.hasConverged(),
                                    "nodeCount",
                                    (long) ids.length,
                                    "communityCount",
                                    (long) coarsest.count(),
                                    "communityDistribution",
                                    Distributions.ofSizes(coarsest, call.memory()),
                                    "modularity",
                                    hierarchy.coarsest().modularity(),
                                    "modularities",
                                    hierarchy.levels().stream()
                                            .map(Hierarchy.Scored::modularity)
                                            .toList()));
        };
    }
}
