package dev.hedgerow.columns.chunk;

import java.util.Arrays;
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
    @Nullable Chunk with(ChunkPatch changes) {
        double[] next = Arrays.copyOf(values, rowsWith(changes));
        for (int i = 0; i < changes.size(); i++) {
            if (!(changes.valueOr(i, 0.0) instanceof Double number)) {
                return null;
            }
            next[changes.place(i)] = number;
        }
        return new DoubleChunk(next, nullsWith(changes));
    }

    @Override
    long arrayBytes() {
        return 8L * values.length;
    }
}
