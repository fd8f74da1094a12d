package dev.hedgerow.cypher.update;

import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.GraphData;
import dev.hedgerow.cypher.GraphWriter;
import dev.hedgerow.cypher.execution.Batch;
import dev.hedgerow.cypher.execution.CompiledExpression;
import dev.hedgerow.cypher.execution.Execution;
import dev.hedgerow.cypher.execution.Slot;
import dev.hedgerow.cypher.execution.SlotBits;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The nodes and relationships that one clause creates for a row.
 *
 * @param existing nodes of the pattern that the row has already
 */
public record Creation(List<Node> nodes, List<Relationship> relationships, List<Slot> existing) {
    public Creation {
        nodes = List.copyOf(nodes);
        relationships = List.copyOf(relationships);
        existing = List.copyOf(existing);
    }

    /** A node to create. */
    public record Node(Slot slot, WrittenLabels labels, WrittenProperties properties) {}

    /** A relationship to create. */
    public record Relationship(
            Slot slot,
            WrittenLabels type,
            Slot source,
            Slot target,
            WrittenProperties properties) {}

    BitSet reads() {
        var expressions = new ArrayList<CompiledExpression>();
        for (Node node : nodes) {
            expressions.addAll(node.labels().dynamic());
            expressions.addAll(node.properties().expressions());
        }
        for (Relationship relationship : relationships) {
            expressions.addAll(relationship.type().dynamic());
            expressions.addAll(relationship.properties().expressions());
        }
        var reads = SlotBits.union(SlotBits.reads(expressions), SlotBits.of(existing));
        reads.andNot(writes());
        return reads;
    }

    BitSet writes() {
        var slots = new ArrayList<Slot>();
        nodes.forEach(each -> slots.add(each.slot()));
        relationships.forEach(each -> slots.add(each.slot()));
        return SlotBits.of(slots);
    }

    /**
     * @param isMerge whether a {@code MERGE} has not found the pattern
     */
    void apply(Execution execution, Batch batch, int row, boolean isMerge) {
        GraphWriter writer = execution.writer();
        for (Node node : nodes) {
            Map<String, Object> properties =
                    PropertyMaps.stored(execution, node.properties().values(execution, batch, row));
            Set<String> labels = node.labels().all(execution, batch, row);
            batch.entities(node.slot().index())[row] =
                    isMerge && relationships.isEmpty()
                            ? writer.mergeNode(labels, properties)
                            : writer.createNode(labels, properties);
        }
        for (Relationship relationship : relationships) {
            String type = relationship.type().single(execution, batch, row);
            long source = batch.entities(relationship.source().index())[row];
            long target = batch.entities(relationship.target().index())[row];
            if (source == GraphData.NONE || target == GraphData.NONE) {
                throw CypherError.INVALID_ARGUMENT_VALUE.of(
                        CypherError.Type.ARGUMENT,
                        "A relationship of the type %s needs two nodes, but one is null."
                                .formatted(type));
            }
            Map<String, Object> properties =
                    PropertyMaps.stored(
                            execution, relationship.properties().values(execution, batch, row));
            batch.entities(relationship.slot().index())[row] =
                    isMerge
                            ? writer.mergeRelationship(type, source, target, properties)
                            : writer.createRelationship(type, source, target, properties);
        }
    }
}
