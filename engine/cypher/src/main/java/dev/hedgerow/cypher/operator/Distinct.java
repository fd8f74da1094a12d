package dev.hedgerow.cypher.operator;

import dev.hedgerow.cypher.execution.DistinctRows;
import dev.hedgerow.cypher.execution.Execution;
import dev.hedgerow.cypher.execution.Operator;
import dev.hedgerow.cypher.execution.Slot;
import dev.hedgerow.cypher.execution.SlotBits;
import dev.hedgerow.cypher.execution.SlotSet;
import dev.hedgerow.cypher.execution.Step;
import java.util.BitSet;
import java.util.List;

/** Keeps the first of the rows that have the same values in some slots. */
public record Distinct(List<Slot> slots) implements Step {
    public Distinct {
        slots = List.copyOf(slots);
    }

    @Override
    public BitSet reads() {
        return SlotBits.of(slots);
    }

    @Override
    public BitSet writes() {
        return SlotBits.NONE;
    }

    @Override
    public String description() {
        return "Distinct";
    }

    @Override
    public Operator operator(Operator input, SlotSet carried, Execution execution) {
        return new DistinctRows(input, slots, carried, execution);
    }
}
