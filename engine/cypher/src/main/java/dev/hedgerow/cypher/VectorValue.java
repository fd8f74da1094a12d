package dev.hedgerow.cypher;

import dev.hedgerow.cypher.value.Lists;
import dev.hedgerow.kernel.FloatList;
import dev.hedgerow.kernel.HeapSize;
import dev.hedgerow.kernel.TableHash;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An embedding: numbers of single precision. */
public final class VectorValue implements HeapSize, TableHash.Hashable {
    private final float[] elements;
    private final long computedBy;

    public VectorValue(float[] elements) {
        this(elements, 0);
    }

    public VectorValue(float[] elements, long computedBy) {
        this.elements = elements.clone();
        this.computedBy = computedBy;
    }

    /**
     * A fingerprint of the model, if a graph has computed this vector and no row stores it; else 0.
     * Queries and {@link #equals} ignore it.
     */
    public long computedBy() {
        return computedBy;
    }

    /** A copy of the coordinates of a vector or of a list of numbers; null for other values. */
    public static float @Nullable [] coordinates(@Nullable Object value) {
        if (value instanceof VectorValue vector) {
            return vector.elements.clone();
        }
        if (!(Lists.view(value) instanceof List<?> list) || list.isEmpty()) {
            return null;
        }
        if (list instanceof FloatList floats) {
            return floats.toFloats();
        }
        var coordinates = new float[list.size()];
        for (int i = 0; i < coordinates.length; i++) {
            if (!(list.get(i) instanceof Number number)) {
                return null;
            }
            coordinates[i] = number.floatValue();
        }
        return coordinates;
    }

    public int dimensions() {
        return elements.length;
    }

    public float get(int index) {
        return elements[index];
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof VectorValue vector && Arrays.equals(vector.elements, elements);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(elements);
    }

    @Override
    public String toString() {
        return Arrays.toString(elements);
    }

    @Override
    public long heapBytes() {
        return 40 + (long) Float.BYTES * dimensions();
    }

    @Override
    public Object hashedContent() {
        return elements;
    }
}
