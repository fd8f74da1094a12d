package dev.hedgerow.kernel;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * An embedding: numbers of single precision.
 *
 * @param components not copied, and must not be modified
 * @param computedBy a fingerprint of the model, if a graph has computed this vector and no row
 *     stores it; else 0. Queries and {@link #equals} ignore it.
 */
@SuppressWarnings("ArrayRecordComponent")
public record VectorValue(float[] components, long computedBy)
        implements HeapSize, TableHash.Hashable {
    public VectorValue(float[] components) {
        this(components, 0);
    }

    /** The same numbers as a value that a row stores. */
    public VectorValue stored() {
        return computedBy == 0 ? this : new VectorValue(components);
    }

    public int dimensions() {
        return components.length;
    }

    public float get(int index) {
        return components[index];
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof VectorValue vector && Arrays.equals(vector.components, components);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(components);
    }

    @Override
    public String toString() {
        return Arrays.toString(components);
    }

    @Override
    public long heapBytes() {
        return 40 + (long) Float.BYTES * dimensions();
    }

    @Override
    public Object hashedContent() {
        return components;
    }
}
