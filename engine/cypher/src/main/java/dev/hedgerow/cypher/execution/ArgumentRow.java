package dev.hedgerow.cypher.execution;

import org.jspecify.annotations.Nullable;

/** The outer row with which a subquery starts. */
public final class ArgumentRow {
    private Batch batch;
    private int row;

    public ArgumentRow(Batch batch) {
        this.batch = batch;
    }

    /** Sets the row of the next run. */
    public void set(Batch next, int nextRow) {
        batch = next;
        row = nextRow;
    }

    /** Returns the row once, with the slots that the subquery reads. */
    Operator operator(SlotSet slots, Execution execution) {
        Batch single = execution.batch(1);
        return new Operator() {
            private boolean done;

            @Override
            public void open() {
                done = false;
            }

            @Override
            public @Nullable Batch next() {
                if (done) {
                    return null;
                }
                done = true;
                slots.copy(batch, row, single, 0);
                single.setSize(1);
                return single;
            }
        };
    }

    /** Copies some slots of the row into all rows of an operator. */
    Operator addedTo(Operator input, SlotSet slots) {
        return new Operator() {
            @Override
            public void open() {
                input.open();
            }

            @Override
            public @Nullable Batch next() {
                Batch rows = input.next();
                if (rows != null) {
                    slots.repeat(batch, row, rows, 0, rows.size());
                }
                return rows;
            }
        };
    }
}
