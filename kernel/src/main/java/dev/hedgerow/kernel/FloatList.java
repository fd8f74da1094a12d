package dev.hedgerow.kernel;

import java.nio.ByteBuffer;
import java.util.AbstractList;
import java.util.Arrays;
import java.util.RandomAccess;
import org.jspecify.annotations.Nullable;

/**
 * A list of floats in an array, of 32 bits if that is exact: most such lists are embeddings.
 * Readers of requests, queries and the store all use it, so a vector is never boxed on its way.
 * Immutable.
 */
public final class FloatList extends AbstractList<Double> implements RandomAccess {
    private static final float[] NO_FLOATS = {};
    private static final double[] NO_DOUBLES = {};

    private final float[] narrow;
    private final double[] wide;

    /** Takes over the array. */
    public FloatList(float[] values) {
        narrow = values;
        wide = NO_DOUBLES;
    }

    /** Takes over the array. */
    public FloatList(double[] values) {
        var floats = new float[values.length];
        boolean fits = true;
        for (int i = 0; i < values.length && fits; i++) {
            floats[i] = (float) values[i];
            fits = Double.compare(floats[i], values[i]) == 0;
        }
        narrow = fits ? floats : NO_FLOATS;
        wide = fits ? NO_DOUBLES : values;
    }

    /** The inverse of {@link #writeTo}, for the remaining bytes. */
    public static FloatList of(ByteBuffer bytes, int width) {
        if (width == Float.BYTES) {
            var values = new float[bytes.remaining() / width];
            bytes.asFloatBuffer().get(values);
            return new FloatList(values);
        }
        var values = new double[bytes.remaining() / width];
        bytes.asDoubleBuffer().get(values);
        return new FloatList(values);
    }

    /** Appends the {@link #bytes} of the elements. */
    public void writeTo(ByteBuffer out) {
        out.asFloatBuffer().put(narrow);
        out.asDoubleBuffer().put(wide);
        out.position(out.position() + (int) bytes());
    }

    /** A copy of the elements in single precision. */
    public float[] toFloats() {
        float[] floats = Arrays.copyOf(narrow, size());
        for (int i = 0; i < wide.length; i++) {
            floats[i] = (float) wide[i];
        }
        return floats;
    }

    /** The bytes of each element. */
    public int width() {
        return wide.length == 0 ? Float.BYTES : Double.BYTES;
    }

    /** The bytes of all elements. */
    public long bytes() {
        return (long) width() * size();
    }

    /** An element, without an object. */
    public double at(int index) {
        return wide.length == 0 ? narrow[index] : wide[index];
    }

    @Override
    public Double get(int index) {
        return at(index);
    }

    @Override
    public int size() {
        return narrow.length + wide.length;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof FloatList list
                ? Arrays.equals(narrow, list.narrow) && Arrays.equals(wide, list.wide)
                : super.equals(other);
    }

    @Override
    public int hashCode() {
        int hash = 1;
        for (int i = 0; i < size(); i++) {
            hash = 31 * hash + Double.hashCode(at(i));
        }
        return hash;
    }
}
