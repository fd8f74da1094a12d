package dev.hedgerow.cypher.execution;

import org.jspecify.annotations.Nullable;

/**
 * An operator that extends each input row by any number of matches. Subclasses write the new slots,
 * and the carried ones are copied column by column afterwards.
 */
public abstract class JoinOperator extends Operator {
    protected final Execution execution;
    private final Operator input;
    private final SlotSet carried;
    private Batch out;
    private int[] origins = {};
    private @Nullable Batch in;
    private int row;
    private boolean isBegun;

    protected JoinOperator(Operator input, SlotSet carried, Execution execution) {
        this.input = input;
        this.carried = carried;
        this.execution = execution;
        this.out = execution.batch();
    }

    /** Prepares the matches of a row; false if it has none. */
    protected abstract boolean begin(Batch in, int row);

    /**
     * Writes the next matches of the row.
     *
     * @param from the first free row of {@code out}
     * @return the first free row afterwards, which is below the capacity only if no match is left
     */
    protected abstract int fill(Batch in, int row, Batch out, int from);

    @Override
    public void open() {
        input.open();
        in = null;
        isBegun = false;
    }

    @Override
    public final @Nullable Batch next() {
        out = execution.next(out);
        if (origins.length < out.capacity()) {
            origins = new int[out.capacity()];
        }
        int size = 0;
        while (out.hasRoom(size)) {
            if (in == null || row >= in.size()) {
                in = input.next();
                row = 0;
                if (in == null) {
                    break;
                }
            }
            size = join(in, size);
        }
        out.setSize(size);
        return size == 0 ? null : out;
    }

    private int join(Batch batch, int first) {
        int size = first;
        int firstRow = row;
        while (row < batch.size() && size < out.capacity()) {
            if (isBegun || begin(batch, row)) {
                int end = fill(batch, row, out, size);
                while (size < end) {
                    origins[size++] = row;
                }
            }
            isBegun = size == out.capacity();
            row += isBegun ? 0 : 1;
        }
        execution.budget().batch(row - firstRow + size - first);
        carried.gather(batch, origins, out, first, size);
        return size;
    }
}
