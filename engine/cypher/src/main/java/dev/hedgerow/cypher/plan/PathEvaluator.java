package dev.hedgerow.cypher.plan;

import dev.hedgerow.cypher.GraphData;
import dev.hedgerow.cypher.NodeValue;
import dev.hedgerow.cypher.PathValue;
import dev.hedgerow.cypher.RelationshipValue;
import dev.hedgerow.cypher.execution.Batch;
import dev.hedgerow.cypher.execution.Evaluator;
import dev.hedgerow.cypher.execution.Execution;
import dev.hedgerow.cypher.execution.Slot;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Builds a path from its first node and its relationships.
 *
 * @param relationships single relationships or lists of them, in the order of the pattern
 */
record PathEvaluator(Slot first, List<Slot> relationships) implements Evaluator {
    PathEvaluator {
        relationships = List.copyOf(relationships);
    }

    @Override
    public @Nullable Object value(Execution execution, Batch batch, int row) {
        long start = batch.entities(first.index())[row];
        if (start == GraphData.NONE) {
            return null;
        }
        GraphData graph = execution.graph();
        var nodes = new ArrayList<NodeValue>();
        var path = new ArrayList<RelationshipValue>();
        nodes.add(new NodeValue(graph, start));
        for (Slot slot : relationships) {
            if (slot.isEntity()) {
                long number = batch.entities(slot.index())[row];
                if (number == GraphData.NONE) {
                    return null;
                }
                add(graph, new RelationshipValue(graph, number), nodes, path);
            } else if (batch.values(slot.index())[row] instanceof List<?> list) {
                for (Object each : list) {
                    add(graph, (RelationshipValue) each, nodes, path);
                }
            } else {
                return null;
            }
        }
        return new PathValue(nodes, path);
    }

    private static void add(
            GraphData graph,
            RelationshipValue next,
            List<NodeValue> nodes,
            List<RelationshipValue> path) {
        long source = graph.source(next.number());
        long at = nodes.getLast().number();
        nodes.add(new NodeValue(graph, source == at ? graph.target(next.number()) : source));
        path.add(next);
    }
}
