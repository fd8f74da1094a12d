package dev.hedgerow.simulation.graph;

import dev.hedgerow.graph.Edge;
import dev.hedgerow.graph.GraphView;
import dev.hedgerow.graph.Node;
import dev.hedgerow.schema.EdgeType;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.simulation.InvariantViolation;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Reads whole views through every method that they have. */
final class Snapshots {
    private Snapshots() {}

    /** Reads everything in the view. Indexes and counters must agree with the rows. */
    static BranchState read(GraphView view) {
        var rows = new TreeMap<ModelKey, BranchState.Row>();
        for (NodeType type : view.schema().nodes()) {
            long count = 0;
            for (Node node : view.nodes(type)) {
                rows.put(ModelKey.of(node.entity()), row(node.properties(), node));
                count++;
            }
            checkCount(view, type.name(), view.count(type), count);
        }
        for (EdgeType type : view.schema().edges()) {
            var edges = new TreeSet<ModelKey>();
            for (Edge edge : view.edges(type)) {
                var modelKey = ModelKey.of(edge.entity());
                edges.add(modelKey);
                rows.put(modelKey, new BranchState.Row(given(edge.properties()), edge.version()));
            }
            checkCount(view, type.name(), view.count(type), edges.size());
            checkEnds(view, type, edges);
        }
        var branchState = new BranchState(rows);
        branchState
                .broken()
                .ifPresent(problem -> {
                    throw new InvariantViolation(
                            "%s at %s:%n%s".formatted(problem, view.commit(), branchState));
                });
        return branchState;
    }

    private static BranchState.Row row(Map<String, @Nullable Object> properties, Node node) {
        return new BranchState.Row(given(properties), node.version());
    }

    private static void checkCount(GraphView view, String type, long count, long found) {
        InvariantViolation.unless(
                count == found,
                "%s is counted %d times and there %d times at %s",
                type,
                count,
                found,
                view.commit());
    }

    /** Checks that the same edges are found from both ends. */
    private static void checkEnds(GraphView view, EdgeType type, Set<ModelKey> edges) {
        var outgoing = new TreeSet<ModelKey>();
        var incoming = new TreeSet<ModelKey>();
        for (Node node : view.nodes(type.from())) {
            view.outgoing(node.entity(), type)
                    .forEach(edge -> outgoing.add(ModelKey.of(edge.entity())));
        }
        for (Node node : view.nodes(type.to())) {
            view.incoming(node.entity(), type)
                    .forEach(edge -> incoming.add(ModelKey.of(edge.entity())));
        }
        InvariantViolation.unless(
                outgoing.equals(edges) && incoming.equals(edges),
                "%s has %s, from the sources %s, from the targets %s",
                type.name(),
                edges,
                outgoing,
                incoming);
    }

    static Map<String, Object> given(Map<String, @Nullable Object> properties) {
        var given = new TreeMap<String, Object>();
        properties.forEach((name, value) -> {
            if (value != null) {
                given.put(name, value);
            }
        });
        return given;
    }
}
