package dev.hedgerow.cypher.update;

import dev.hedgerow.cypher.execution.Batch;
import dev.hedgerow.cypher.execution.CompiledExpression;
import dev.hedgerow.cypher.execution.Execution;
import dev.hedgerow.cypher.execution.Operator;
import dev.hedgerow.cypher.execution.QueryPlan;
import dev.hedgerow.cypher.execution.Slot;
import dev.hedgerow.cypher.execution.SlotBits;
import dev.hedgerow.cypher.execution.SlotSet;
import dev.hedgerow.cypher.execution.Step;
import dev.hedgerow.cypher.execution.SubqueryRun;
import dev.hedgerow.cypher.value.Lists;
import java.util.BitSet;
import java.util.List;

/** Runs clauses for each element of a list. */
public record Foreach(CompiledExpression list, Slot element, QueryPlan clauses) implements Step {
    @Override
    public BitSet reads() {
        BitSet reads = SlotBits.union(list.reads(), clauses.reads());
        reads.clear(element.index());
        return reads;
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
    public List<QueryPlan> subplans() {
        return List.of(clauses);
    }

    @Override
    public String description() {
        return "Foreach " + list.text();
    }

    @Override
    public Operator operator(Operator input, SlotSet carried, Execution execution) {
        var run = new SubqueryRun(clauses, execution);
        return new Changes(
                input,
                carried.plus(execution.slots(reads())),
                execution,
                Changes.each(execution, (batch, row) -> run(run, execution, batch, row)));
    }

    private void run(SubqueryRun run, Execution execution, Batch batch, int row) {
        Object value = list.evaluator().value(execution, batch, row);
        if (value == null) {
            return;
        }
        for (Object each : Lists.elements(value)) {
            batch.values(element.index())[row] = each;
            run.open(batch, row);
            while (run.next() != null) {
                execution.budget().check();
            }
        }
    }
}
