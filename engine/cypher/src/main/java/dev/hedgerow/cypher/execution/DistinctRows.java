package dev.hedgerow.cypher.execution;

import java.util.Iterator;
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
    private boolean isFull;
    private final SlotSet keys;
    private @Nullable Spilled spilled;

    /** The rows with keys that came after the table was full. */
    private final class Spilled {
        final SlotSet slots = keys.plus(carried);
        final Overflow overflow = new Overflow(execution, keys.size());
        Batch out = execution.batch();
        @Nullable Iterator<@Nullable Object[]> rest;

        @Nullable Batch next() {
            if (rest == null) {
                table.clear();
                rest = overflow.distinct();
            }
            out = execution.next(out);
            return slots.fill(rest, Overflow.HEAD, out);
        }
    }

    public DistinctRows(Operator input, List<Slot> slots, SlotSet carried, Execution execution) {
        this.input = input;
        this.carried = carried;
        this.keys = SlotSet.NONE.plus(slots);
        this.execution = execution;
        this.table =
                new GroupTable(
                        slots.stream().map(each -> new GroupTable.Key(each, null)).toList(),
                        execution);
    }

    @Override
    public void open() {
        seen = 0;
        isFull = false;
        if (spilled != null) {
            spilled.overflow.clear();
            spilled.rest = null;
        }
        table.clear();
        input.open();
    }

    @Override
    public @Nullable Batch next() {
        if (spilled != null && spilled.rest != null) {
            return spilled.next();
        }
        for (Batch batch = input.next(); batch != null; batch = input.next()) {
            execution.budget().batch(batch.size());
            if (rows.length < batch.size()) {
                rows = new int[batch.capacity()];
            }
            if (!isFull && execution.budget().shouldSpill(table.bytes())) {
                isFull = true;
                table.setFull();
                spilled = spilled == null ? new Spilled() : spilled;
            }
            int[] groups = table.groups(batch);
            int count = 0;
            for (int row = 0; row < batch.size(); row++) {
                if (groups[row] == seen) {
                    seen++;
                    rows[count++] = row;
                } else if (groups[row] < 0 && spilled != null) {
                    spilled.overflow.add(spilled.slots.toArray(batch, row, Overflow.HEAD));
                }
            }
            if (count > 0) {
                carried.keep(batch, rows, count);
                return batch;
            }
        }
        return isFull && spilled != null ? spilled.next() : null;
    }
}
