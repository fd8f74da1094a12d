package dev.hedgerow.cypher.operator;

import dev.hedgerow.cypher.Direction;
import dev.hedgerow.cypher.GraphData;
import dev.hedgerow.cypher.GraphData.NeighbourCursor;
import dev.hedgerow.cypher.GraphData.RelationshipSet;
import dev.hedgerow.cypher.ast.ExpressionText;
import dev.hedgerow.cypher.ast.LabelExpression;
import dev.hedgerow.cypher.execution.Slot;
import dev.hedgerow.cypher.execution.SlotBits;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/**
 * The relationships that a step follows from a node.
 *
 * @param labels a condition on the node at the other end
 * @param used relationships of the same pattern, which cannot be used twice
 */
public record Hop(
        Slot from,
        Slot relationship,
        @Nullable LabelExpression types,
        Direction direction,
        @Nullable LabelExpression labels,
        UsedRelationships used) {
    public BitSet reads() {
        return SlotBits.union(SlotBits.of(from), used.reads());
    }

    public NeighbourCursor cursor(GraphData graph) {
        RelationshipSet set = graph.relationships(Labels.predicate(types));
        return labels == null
                ? set.neighbours(direction)
                : set.neighbours(direction, graph.nodes(Labels.predicate(labels)));
    }

    public String text() {
        return direction + ExpressionText.of(types);
    }
}
