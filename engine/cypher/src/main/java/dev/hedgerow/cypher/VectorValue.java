package dev.hedgerow.cypher;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** An embedding: numbers of single precision. */
public final class VectorValue {
    private final float[] elements;

    public VectorValue(float[] elements) {
        this.elements = elements.clone();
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
}
