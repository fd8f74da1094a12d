package dev.hedgerow.cypher.operator;

import dev.hedgerow.cypher.execution.Batch;
import dev.hedgerow.cypher.execution.CompiledExpression;
import dev.hedgerow.cypher.execution.Execution;
import dev.hedgerow.cypher.execution.Operator;
import dev.hedgerow.cypher.execution.SlotBits;
import dev.hedgerow.cypher.execution.SlotSet;
import dev.hedgerow.cypher.execution.Step;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/** Keeps the rows for which a condition is true. */
public record Filter(CompiledExpression condition) implements Step {
    @Override
    public BitSet reads() {
        return condition.reads();
    }

    @Override
    public BitSet writes() {
        return SlotBits.NONE;
    }

    @Override
    public String description() {
        return "Filter " + condition.text();
    }

    @Override
    public Operator operator(Operator input, SlotSet carried, Execution execution) {
        return new Operator() {
            private int[] rows = {};

            @Override
            public void open() {
                input.open();
            }

            @Override
            public @Nullable Batch next() {
                while (true) {
                    Batch batch = input.next();
                    if (batch == null) {
                        return null;
                    }
                    execution.budget().batch(batch.size());
                    if (rows.length < batch.size()) {
                        rows = new int[batch.capacity()];
                    }
                    int count = condition.evaluator().select(execution, batch, rows);
                    if (count > 0) {
                        if (count < batch.size()) {
                            carried.keep(batch, rows, count);
                        }
                        return batch;
                    }
                }
            }
        };
    }
}
