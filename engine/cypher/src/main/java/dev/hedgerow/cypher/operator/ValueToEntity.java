package dev.hedgerow.cypher.operator;

import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.GraphData;
import dev.hedgerow.cypher.NodeValue;
import dev.hedgerow.cypher.RelationshipValue;
import dev.hedgerow.cypher.execution.Batch;
import dev.hedgerow.cypher.execution.Execution;
import dev.hedgerow.cypher.execution.Operator;
import dev.hedgerow.cypher.execution.Slot;
import dev.hedgerow.cypher.execution.SlotBits;
import dev.hedgerow.cypher.execution.SlotSet;
import dev.hedgerow.cypher.execution.Step;
import dev.hedgerow.cypher.value.ValueFormat;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/** Takes the number of a node or relationship from a value, so that a pattern can begin at it. */
public record ValueToEntity(Slot value, Slot entity) implements Step {
    @Override
    public BitSet reads() {
        return SlotBits.of(value);
    }

    @Override
    public BitSet writes() {
        return SlotBits.of(entity);
    }

    @Override
    public String description() {
        return "ValueToEntity";
    }

    @Override
    public Operator operator(Operator input, SlotSet carried, Execution execution) {
        return new Operator() {
            @Override
            public void open() {
                input.open();
            }

            @Override
            public @Nullable Batch next() {
                Batch batch = input.next();
                if (batch != null) {
                    @Nullable Object[] values = batch.values(value.index());
                    long[] numbers = batch.entities(entity.index());
                    for (int row = 0; row < batch.size(); row++) {
                        numbers[row] = number(values[row]);
                    }
                }
                return batch;
            }
        };
    }

    private long number(@Nullable Object found) {
        return switch (found) {
            case null -> GraphData.NONE;
            case NodeValue node when entity.kind() == Slot.Kind.NODE ->
                    node.isVirtual() ? GraphData.NONE : node.number();
            case RelationshipValue relationship when entity.kind() == Slot.Kind.RELATIONSHIP ->
                    relationship.isVirtual() ? GraphData.NONE : relationship.number();
            default ->
                    throw CypherError.VARIABLE_TYPE_CONFLICT.of(
                            "%s is not a %s."
                                    .formatted(
                                            ValueFormat.described(found),
                                            entity.kind() == Slot.Kind.NODE
                                                    ? "node"
                                                    : "relationship"));
        };
    }
}
