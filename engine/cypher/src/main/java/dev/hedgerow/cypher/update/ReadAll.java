package dev.hedgerow.cypher.update;

import dev.hedgerow.cypher.execution.Execution;
import dev.hedgerow.cypher.execution.Operator;
import dev.hedgerow.cypher.execution.SlotBits;
import dev.hedgerow.cypher.execution.SlotSet;
import dev.hedgerow.cypher.execution.Step;
import java.util.BitSet;

/** Reads all rows before a subquery changes the graph for the first of them. */
public record ReadAll() implements Step {
    @Override
    public BitSet reads() {
        return SlotBits.NONE;
    }

    @Override
    public BitSet writes() {
        return SlotBits.NONE;
    }

    @Override
    public String description() {
        return "ReadAll";
    }

    @Override
    public Operator operator(Operator input, SlotSet carried, Execution execution) {
        return new Changes(input, carried, execution, _ -> {});
    }
}
