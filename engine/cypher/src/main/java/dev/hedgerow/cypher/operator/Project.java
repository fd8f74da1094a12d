package dev.hedgerow.cypher.operator;

import dev.hedgerow.cypher.execution.Batch;
import dev.hedgerow.cypher.execution.Execution;
import dev.hedgerow.cypher.execution.Operator;
import dev.hedgerow.cypher.execution.SlotBits;
import dev.hedgerow.cypher.execution.SlotSet;
import dev.hedgerow.cypher.execution.Step;
import dev.hedgerow.cypher.value.Reservation;
import java.util.BitSet;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Computes the expressions of {@code WITH} and {@code RETURN} for each row. */
public record Project(List<SlotAssignment> assignments) implements Step {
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
                execution.budget().batch(batch.size());
                for (SlotAssignment assignment : assignments) {
                    assignment.expression().compute(assignment.slot(), batch, execution, memory);
                }
                return batch;
            }
        };
    }
}
