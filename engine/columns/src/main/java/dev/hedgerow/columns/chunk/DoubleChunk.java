package dev.hedgerow.columns.chunk;

import org.jspecify.annotations.Nullable;

/** Floating-point numbers. */
public final class DoubleChunk extends Chunk {
    private final double[] values;

    DoubleChunk(double[] values, long @Nullable [] nulls) {
        super(nulls);
        this.values = values;
    }

    double[] values() {
        return values;
    }

    @Override
    public int rows() {
        return values.length;
    }

    @Override
    Object value(int row) {
        return values[row];
    }

    /** The number of a row that is not null. */
    public double number(int row) {
        return values[row];
    }

    @Override
    long arrayBytes() {
        return 8L * values.length;
    }
}
