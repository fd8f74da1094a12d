package dev.hedgerow.cypher.update;

import dev.hedgerow.cypher.execution.Batch;
import dev.hedgerow.cypher.execution.Execution;
import dev.hedgerow.cypher.execution.Operator;
import dev.hedgerow.cypher.execution.RowBuffer;
import dev.hedgerow.cypher.execution.SlotSet;
import org.jspecify.annotations.Nullable;

/** Reads all rows, changes the graph for each of them, and returns them. */
final class Changes extends Operator {
    /** Changes the graph for a row, and sets the slots of what was created. */
    interface RowChange {
        void apply(Batch batch, int row);
    }

    /** Changes the graph once for all rows. */
    interface TableChange {
        void apply(RowBuffer rows);
    }

    private final Operator input;
    private final RowBuffer rows;
    private final TableChange change;
    private int returned;
    private boolean done;

    /**
     * @param kept the slots that the change and later steps need
     */
    Changes(Operator input, SlotSet kept, Execution execution, TableChange change) {
        this.input = input;
        this.rows = new RowBuffer(execution, kept);
        this.change = change;
    }

    /** A change of one row after the other. */
    static TableChange each(Execution execution, RowChange change) {
        return rows -> {
            for (Batch batch : rows.batches()) {
                execution.budget().check();
                for (int row = 0; row < batch.size(); row++) {
                    change.apply(batch, row);
                }
            }
        };
    }

    @Override
    public void open() {
        input.open();
        rows.clear();
        returned = 0;
        done = false;
    }

    @Override
    public @Nullable Batch next() {
        if (!done) {
            done = true;
            rows.addAll(input);
            change.apply(rows);
        }
        return returned < rows.batches().size() ? rows.batches().get(returned++) : null;
    }
}
