package dev.hedgerow.cypher.update;

import dev.hedgerow.cypher.execution.Execution;
import dev.hedgerow.cypher.execution.Operator;
import dev.hedgerow.cypher.execution.SlotBits;
import dev.hedgerow.cypher.execution.SlotSet;
import dev.hedgerow.cypher.execution.Step;
import java.util.BitSet;
import java.util.List;

/** Changes properties and labels. */
public record SetProperties(List<PropertyChange> changes) implements Step {
    public SetProperties {
        changes = List.copyOf(changes);
    }

    @Override
    public BitSet reads() {
        return SlotBits.reads(
                changes.stream().flatMap(each -> each.expressions().stream()).toList());
    }

    @Override
    public BitSet writes() {
        return SlotBits.NONE;
    }

    @Override
    public boolean isUpdate() {
        return true;
    }

    @Override
    public String description() {
        return "SetProperties";
    }

    @Override
    public Operator operator(Operator input, SlotSet carried, Execution execution) {
        return new Changes(
                input,
                carried.plus(execution.slots(reads())),
                execution,
                Changes.each(
                        execution,
                        (batch, row) ->
                                changes.forEach(each -> each.apply(execution, batch, row))));
    }
}
