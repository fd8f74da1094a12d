package dev.hedgerow.cypher.operator;

import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.execution.Batch;
import dev.hedgerow.cypher.execution.CompiledExpression;
import dev.hedgerow.cypher.execution.Conditions;
import dev.hedgerow.cypher.execution.Evaluator;
import dev.hedgerow.cypher.execution.Execution;
import dev.hedgerow.cypher.execution.Operator;
import dev.hedgerow.cypher.execution.Slot;
import dev.hedgerow.cypher.execution.SlotBits;
import dev.hedgerow.cypher.execution.SlotSet;
import dev.hedgerow.cypher.execution.Step;
import dev.hedgerow.kernel.HedgerowException;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the rows for which a condition is true.
 *
 * @param error null if an error of the condition ends the query. Otherwise the row is kept, with
 *     the error in this slot: the rest of its pattern may still exclude it. See {@link #raising}.
 */
public record Filter(CompiledExpression condition, @Nullable Slot error) implements Step {
    private static final int STEPS_OF_ERROR = 256;

    public Filter(CompiledExpression condition) {
        this(condition, null);
    }

    /** Ends the query at the first row that has an error in one of some slots. */
    public static Filter raising(List<Slot> errors) {
        int[] slots = errors.stream().mapToInt(Slot::index).toArray();
        Evaluator check =
                (_, batch, row) -> {
                    for (int slot : slots) {
                        if (batch.values(slot)[row] instanceof List<?> error) {
                            throw CypherError.ofValue(error);
                        }
                    }
                    return true;
                };
        return new Filter(new CompiledExpression(check, SlotBits.of(errors), "no deferred error"));
    }

    @Override
    public BitSet reads() {
        return condition.reads();
    }

    @Override
    public BitSet writes() {
        return error == null ? SlotBits.NONE : SlotBits.of(error);
    }

    @Override
    public String description() {
        return "Filter " + condition.text();
    }

    @Override
    public Operator operator(Operator input, SlotSet carried, Execution execution) {
        SlotSet kept = error == null ? carried : carried.plus(List.of(error));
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
                    int count = select(execution, batch, rows);
                    if (count > 0) {
                        if (count < batch.size()) {
                            kept.keep(batch, rows, count);
                        }
                        return batch;
                    }
                }
            }
        };
    }

    private int select(Execution execution, Batch batch, int[] rows) {
        if (error == null) {
            return condition.evaluator().select(execution, batch, rows);
        }
        @Nullable Object[] errors = batch.values(error.index());
        Arrays.fill(errors, 0, batch.size(), null);
        try {
            return condition.evaluator().select(execution, batch, rows);
        } catch (HedgerowException e) {
            Conditions.requireOfValue(e);
        }
        int count = 0;
        for (int row = 0; row < batch.size(); row++) {
            try {
                if (Conditions.isTrue(condition.evaluator().value(execution, batch, row))) {
                    rows[count++] = row;
                }
            } catch (HedgerowException e) {
                Conditions.requireOfValue(e);
                execution.budget().step(STEPS_OF_ERROR);
                errors[row] = CypherError.toValue(e);
                rows[count++] = row;
            }
        }
        return count;
    }
}
