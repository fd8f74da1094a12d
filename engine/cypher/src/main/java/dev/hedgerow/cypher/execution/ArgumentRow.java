package dev.hedgerow.cypher.execution;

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
            public @org.jspecify.annotations.Nullable Batch next() {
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
}
