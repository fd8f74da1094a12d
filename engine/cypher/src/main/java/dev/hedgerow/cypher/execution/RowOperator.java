package dev.hedgerow.cypher.execution;

import org.jspecify.annotations.Nullable;

/** An operator that returns any number of rows for each row of its input. */
public abstract class RowOperator extends Operator {
    protected final Operator input;
    protected final Execution execution;

    /** The batch with the current input row; null before the first row and after the last one. */
    protected @Nullable Batch in;

    protected int row;

    protected RowOperator(Operator input, Execution execution) {
        this.input = input;
        this.execution = execution;
    }

    @Override
    public void open() {
        input.open();
        in = null;
    }

    /** Moves to the next input row, and returns its batch; null at the end. */
    protected final @Nullable Batch nextRow() {
        Batch batch = in;
        if (batch == null || ++row >= batch.size()) {
            execution.budget().batch(batch == null ? 0 : batch.size());
            batch = input.next();
            in = batch;
            row = 0;
        }
        return batch;
    }
}
