package dev.hedgerow.cypher.update;

import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.Direction;
import dev.hedgerow.cypher.GraphData.NeighbourCursor;
import dev.hedgerow.cypher.NodeValue;
import dev.hedgerow.cypher.PathValue;
import dev.hedgerow.cypher.RelationshipValue;
import dev.hedgerow.cypher.ValueSizes;
import dev.hedgerow.cypher.execution.Batch;
import dev.hedgerow.cypher.execution.CompiledExpression;
import dev.hedgerow.cypher.execution.Execution;
import dev.hedgerow.cypher.execution.Operator;
import dev.hedgerow.cypher.execution.RowBuffer;
import dev.hedgerow.cypher.execution.SlotBits;
import dev.hedgerow.cypher.execution.SlotSet;
import dev.hedgerow.cypher.execution.Step;
import dev.hedgerow.cypher.value.ValueFormat;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Deletes nodes, relationships and paths, for all rows at once.
 *
 * @param detach whether relationships of the nodes are deleted too
 */
public record Delete(boolean detach, List<CompiledExpression> entities) implements Step {
    public Delete {
        entities = List.copyOf(entities);
    }

    @Override
    public BitSet reads() {
        return SlotBits.reads(entities);
    }

    @Override
    public BitSet writes() {
        return SlotBits.NONE;
    }

    @Override
    public boolean assigns() {
        return false;
    }

    @Override
    public boolean isUpdate() {
        return true;
    }

    @Override
    public String description() {
        return detach ? "DetachDelete" : "Delete";
    }

    @Override
    public Operator operator(Operator input, SlotSet carried, Execution execution) {
        return new Changes(
                input,
                carried.plus(execution.slots(reads())),
                execution,
                rows -> delete(rows, execution));
    }

    private void delete(RowBuffer rows, Execution execution) {
        Set<NodeValue> nodes = new LinkedHashSet<>();
        Set<RelationshipValue> relationships = new LinkedHashSet<>();
        for (Batch batch : rows.batches()) {
            execution.budget().check();
            for (int row = 0; row < batch.size(); row++) {
                for (CompiledExpression entity : entities) {
                    add(entity.evaluator().value(execution, batch, row), nodes, relationships);
                }
            }
        }
        relationships.removeIf(RelationshipValue::isVirtual);
        relationships.forEach(each -> execution.writer().deleteRelationship(each.number()));
        nodes.removeIf(NodeValue::isVirtual);
        List<NodeValue> connected = delete(nodes, execution);
        if (!connected.isEmpty()) { // a later clause can still delete their relationships
            execution.budget().reserve(ValueSizes.of(connected));
            execution.afterLastClause(() -> refuseConnected(delete(connected, execution)));
        }
    }

    /** Returns the nodes that stay, because they have relationships. */
    private List<NodeValue> delete(Collection<NodeValue> nodes, Execution execution) {
        NeighbourCursor cursor =
                execution.graph().relationships(_ -> true).neighbours(Direction.BOTH);
        var left = new ArrayList<NodeValue>();
        for (NodeValue node : nodes) {
            if (execution.writer().isDeleted(node.number())) {
                continue;
            }
            List<Long> connected = relationships(cursor, node.number());
            execution.budget().step(1L + connected.size());
            if (detach || connected.isEmpty()) {
                connected.forEach(each -> execution.writer().deleteRelationship(each));
                execution.writer().deleteNode(node.number());
            } else {
                left.add(node);
            }
        }
        return left;
    }

    private static void refuseConnected(List<NodeValue> nodes) {
        if (!nodes.isEmpty()) {
            throw CypherError.DELETE_CONNECTED_NODE.of(
                    "The node %s has relationships. Use DETACH DELETE to delete them too."
                            .formatted(nodes.getFirst().id()));
        }
    }

    private static void add(
            @Nullable Object entity, Set<NodeValue> nodes, Set<RelationshipValue> relationships) {
        switch (entity) {
            case null -> {}
            case NodeValue node -> nodes.add(node);
            case RelationshipValue relationship -> relationships.add(relationship);
            case PathValue path -> {
                nodes.addAll(path.nodes());
                relationships.addAll(path.relationships());
            }
            default ->
                    throw CypherError.INVALID_ARGUMENT_TYPE.of(
                            "%s cannot be deleted. DELETE accepts only nodes, relationships and paths."
                                    .formatted(ValueFormat.described(entity)));
        }
    }

    private static List<Long> relationships(NeighbourCursor cursor, long node) {
        var found = new ArrayList<Long>();
        var relationships = new long[64];
        var nodes = new long[64];
        cursor.open(node);
        for (int count = cursor.next(relationships, nodes, 0);
                count > 0;
                count = cursor.next(relationships, nodes, 0)) {
            for (int i = 0; i < count; i++) {
                found.add(relationships[i]);
            }
        }
        return found;
    }
}
