package dev.hedgerow.database;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** A Cypher {@code VECTOR} of single-precision coordinates. Immutable, and compared by content. */
public final class FloatVector {
    private final float[] coordinates;

    private FloatVector(float[] coordinates) {
        this.coordinates = coordinates;
    }

    /** Returns a vector with a copy of the coordinates. */
    public static FloatVector of(float... coordinates) {
        return new FloatVector(coordinates.clone());
    }

    /** Returns a copy of the coordinates. */
    public float[] toArray() {
        return coordinates.clone();
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof FloatVector vector
                && Arrays.equals(coordinates, vector.coordinates);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(coordinates);
    }

    @Override
    public String toString() {
        return Arrays.toString(coordinates);
    }
}
