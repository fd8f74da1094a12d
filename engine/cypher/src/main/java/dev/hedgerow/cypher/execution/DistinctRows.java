package dev.hedgerow.cypher.execution;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** Returns the first of the rows that have the same values in some slots. */
public final class DistinctRows extends Operator {
    private final Operator input;
    private final SlotSet carried;
    private final Execution execution;
    private final GroupTable table;
    private int[] rows = {};
    private int seen;

    public DistinctRows(Operator input, List<Slot> slots, SlotSet carried, Execution execution) {
        this.input = input;
        this.carried = carried;
        this.execution = execution;
        this.table =
                new GroupTable(
                        slots.stream().map(each -> new GroupTable.Key(each, null)).toList(),
                        execution);
    }

    @Override
    public void open() {
        seen = 0;
        table.clear();
        input.open();
    }

    @Override
    public @Nullable Batch next() {
        for (Batch batch = input.next(); batch != null; batch = input.next()) {
            execution.budget().batch(batch.size());
            if (rows.length < batch.size()) {
                rows = new int[batch.capacity()];
            }
            int[] groups = table.groups(batch);
            int count = 0;
            for (int row = 0; row < batch.size(); row++) {
                if (groups[row] == seen) {
                    seen++;
                    rows[count++] = row;
                }
            }
            if (count > 0) {
                carried.keep(batch, rows, count);
                return batch;
            }
        }
        return null;
    }
}
