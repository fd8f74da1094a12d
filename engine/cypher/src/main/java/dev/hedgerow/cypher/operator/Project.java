package dev.hedgerow.cypher.operator;

import dev.hedgerow.cypher.PathValue;
import dev.hedgerow.cypher.ValueSizes;
import dev.hedgerow.cypher.execution.Batch;
import dev.hedgerow.cypher.execution.CompiledExpression;
import dev.hedgerow.cypher.execution.Evaluator;
import dev.hedgerow.cypher.execution.Execution;
import dev.hedgerow.cypher.execution.Operator;
import dev.hedgerow.cypher.execution.Slot;
import dev.hedgerow.cypher.execution.SlotBits;
import dev.hedgerow.cypher.execution.SlotSet;
import dev.hedgerow.cypher.execution.Step;
import dev.hedgerow.cypher.value.Reservation;
import java.util.BitSet;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Computes the expressions of {@code WITH} and {@code RETURN} for each row. */
public record Project(List<SlotAssignment> assignments) implements Step {
    /** A batch of shorter texts needs no account. */
    private static final int SMALL_TEXT = 64;

    public Project {
        assignments = List.copyOf(assignments);
    }

    @Override
    public BitSet reads() {
        return SlotBits.reads(assignments.stream().map(SlotAssignment::expression).toList());
    }

    @Override
    public BitSet writes() {
        return SlotBits.of(assignments.stream().map(SlotAssignment::slot).toList());
    }

    @Override
    public String description() {
        return assignments.stream()
                .map(each -> each.expression().text())
                .collect(Collectors.joining(", ", "Project ", ""));
    }

    @Override
    public Operator operator(Operator input, SlotSet carried, Execution execution) {
        var memory = new Reservation(execution.budget());
        return new Operator() {
            @Override
            public void open() {
                memory.clear();
                input.open();
            }

            @Override
            public @Nullable Batch next() {
                memory.clear();
                Batch batch = input.next();
                if (batch == null) {
                    return null;
                }
                execution.budget().check();
                for (SlotAssignment assignment : assignments) {
                    compute(assignment.expression(), assignment.slot(), batch, execution, memory);
                }
                return batch;
            }
        };
    }

    /** Computes an expression for all rows of a batch. */
    static void compute(
            CompiledExpression expression,
            Slot slot,
            Batch batch,
            Execution execution,
            Reservation memory) {
        Evaluator evaluator = expression.evaluator();
        @Nullable Object[] column = batch.values(slot.index());
        for (int row = 0; row < batch.size(); row++) {
            Object value = evaluator.value(execution, batch, row);
            column[row] = value;
            // the values of a batch can be large, although each of them fits
            if (isLarge(value)) {
                long size = ValueSizes.of(value);
                memory.reserve(size);
                execution.budget().step(size >>> 6);
            }
        }
    }

    private static boolean isLarge(@Nullable Object value) {
        return (value instanceof String text && text.length() > SMALL_TEXT)
                || value instanceof Collection<?>
                || value instanceof Map<?, ?>
                || value instanceof PathValue;
    }
}
