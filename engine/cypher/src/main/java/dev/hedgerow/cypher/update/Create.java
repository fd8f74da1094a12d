package dev.hedgerow.cypher.update;

import dev.hedgerow.cypher.execution.Execution;
import dev.hedgerow.cypher.execution.Operator;
import dev.hedgerow.cypher.execution.SlotSet;
import dev.hedgerow.cypher.execution.Step;
import java.util.BitSet;

/** Creates nodes and relationships. */
public record Create(Creation creation) implements Step {
    public Create {}

    @Override
    public BitSet reads() {
        return creation.reads();
    }

    @Override
    public BitSet writes() {
        return creation.writes();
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
        return "Create";
    }

    @Override
    public Operator operator(Operator input, SlotSet carried, Execution execution) {
        return new Changes(
                input,
                carried.plus(execution.slots(reads())),
                execution,
                Changes.each(
                        execution, (batch, row) -> creation.apply(execution, batch, row, false)));
    }
}
