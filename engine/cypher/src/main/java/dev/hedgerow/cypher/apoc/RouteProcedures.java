package dev.hedgerow.cypher.apoc;

import dev.hedgerow.cypher.Direction;
import dev.hedgerow.cypher.NodeValue;
import dev.hedgerow.cypher.RelationshipValue;
import dev.hedgerow.cypher.function.Adjacency;
import dev.hedgerow.cypher.procedure.Call;
import dev.hedgerow.cypher.procedure.Procedure;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;

/** {@code apoc.algo} and {@code apoc.neighbors}. */
final class RouteProcedures {
    private static final int BRANCH_BYTES = 200;
    private static final String ENDS =
            "(startNode: NODE, endNode: NODE, relTypesAndDirections: STRING, ";

    private RouteProcedures() {}

    static List<Procedure> all() {
        return List.of(
                Procedure.reading(
                        "apoc.algo.dijkstra"
                                + ENDS
                                + "weightPropertyName: STRING, defaultWeight?: FLOAT, numberOfWantedPaths?: INTEGER) YIELD path: PATH, weight: FLOAT",
                        "The lightest paths that repeat no node, by default one. Without a default, a relationship that has no weight is not used.",
                        RouteProcedures::lightest),
                Procedure.reading(
                        "apoc.algo.allSimplePaths" + ENDS + "maxNodes: INTEGER) YIELD path: PATH",
                        "The paths of at most so many relationships that repeat no node.",
                        RouteProcedures::simplePaths),
                Procedure.reading(
                        "apoc.neighbors.tohop(node: NODE, relTypes?: STRING, distance?: INTEGER) YIELD node: NODE",
                        "The other nodes within some hops, by default one. An empty filter finds none.",
                        RouteProcedures::neighbours));
    }

    private record Route(Traversal.Branch branch, double weight) {}

    /**
     * Dijkstra's algorithm (1959). For several paths, it is a best-first search of all simple
     * paths, which the memory of the query limits.
     */
    private static void lightest(Call call) {
        NodeValue target = call.node(1);
        Adjacency adjacency =
                Adjacency.parse(
                        call.get(String.class, 2), Direction.BOTH, call.execution().context());
        long wanted = call.value(5) == null ? 1 : call.get(Long.class, 5);
        var settled = new HashSet<NodeValue>();
        var frontier = new PriorityQueue<>(Comparator.comparingDouble(Route::weight));
        frontier.add(new Route(new Traversal.Branch(call.node(0), null, null, 0), 0));
        for (long found = 0; found < wanted && !frontier.isEmpty(); ) {
            Route route = frontier.remove();
            Traversal.Branch branch = route.branch();
            if (branch.node().equals(target)) {
                call.emit(branch.path(call), route.weight());
                found++;
            } else if (wanted > 1 ? !branch.repeatsNode(call) : settled.add(branch.node())) {
                for (Adjacency.Hop hop : adjacency.of(branch.node())) {
                    double weight = weight(call, hop.relationship());
                    if (!Double.isNaN(weight) && !settled.contains(hop.node())) {
                        call.reserve(BRANCH_BYTES);
                        frontier.add(new Route(branch.after(hop), route.weight() + weight));
                    }
                }
            }
        }
    }

    private static double weight(Call call, RelationshipValue relationship) {
        Object own = relationship.property(call.get(String.class, 3));
        Object given = own == null ? call.value(4) : own;
        double weight =
                given == null
                        ? Double.NaN
                        : call.typed(Number.class, "weight", given).doubleValue();
        if (weight < 0) {
            throw call.failure(
                    "Relationship weights must not be negative, got %s.".formatted(weight));
        }
        return weight;
    }

    private static void simplePaths(Call call) {
        NodeValue start = call.node(0);
        long length = call.get(Long.class, 3);
        var options =
                new Call.Options(
                        call,
                        Map.of(
                                "relationshipFilter",
                                call.get(String.class, 2),
                                "maxLevel",
                                Math.max(0, length),
                                "terminatorNodes",
                                List.of(call.node(1)),
                                "filterStartNode",
                                true,
                                "uniqueness",
                                "NODE_PATH",
                                "bfs",
                                false));
        new Traversal(call, options, false)
                .from(List.of(start))
                .forEach(each -> call.emit(each.path(call)));
    }

    private static void neighbours(Call call) {
        String filter = call.value(1) == null ? "" : call.get(String.class, 1);
        long distance = call.value(2) == null ? 1 : call.get(Long.class, 2);
        var options =
                new Call.Options(
                        call,
                        Map.of(
                                "relationshipFilter",
                                filter,
                                "minLevel",
                                1L,
                                "maxLevel",
                                filter.isEmpty() ? 0 : Math.max(0, distance)));
        new Traversal(call, options, true)
                .from(List.of(call.node(0)))
                .forEach(each -> call.emit(each.node()));
    }
}
