package dev.hedgerow.files;

import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.util.AbstractList;
import java.util.RandomAccess;
import java.util.zip.Checksum;

/**
 * A raw list of floating-point numbers in an array, so that an embedding needs no object for each
 * component. Its elements are the shortest decimals that identify the numbers. Immutable.
 */
public final class RealList extends AbstractList<Object> implements RandomAccess {
    private final double[] values;
    private final boolean isSingle;

    /**
     * Takes over the array.
     *
     * @param isSingle whether the numbers had 32 bits in the file
     */
    public RealList(double[] values, boolean isSingle) {
        this.values = values;
        this.isSingle = isSingle;
    }

    /** A {@code BigDecimal}; only negative zero, NaN and the infinities stay a {@code Double}. */
    public static Object raw(double number) {
        return Double.isFinite(number) && Double.compare(number, -0.0) != 0
                ? BigDecimal.valueOf(number)
                : (Object) number;
    }

    /** The double with the same shortest decimal: 0.1, not the float's 0.100000001490116. */
    public static double widened(float number) {
        return Utf8Literals.parseDouble(Float.toString(number));
    }

    /** The nearest floats. */
    public float[] toFloats() {
        var floats = new float[values.length];
        for (int i = 0; i < floats.length; i++) {
            floats[i] = (float) values[i];
        }
        return floats;
    }

    /** The elements as doubles. */
    public double[] toDoubles() {
        double[] doubles = values.clone();
        for (int i = 0; isSingle && i < doubles.length; i++) {
            doubles[i] = widened((float) doubles[i]);
        }
        return doubles;
    }

    @Override
    public Object get(int index) {
        return raw(isSingle ? widened((float) values[index]) : values[index]);
    }

    @Override
    public int size() {
        return values.length;
    }

    void sum(Checksum sum) {
        var bytes = ByteBuffer.allocate(Double.BYTES * (values.length + 1));
        bytes.asDoubleBuffer().put(values.length).put(values);
        sum.update(bytes);
    }

    /** Whether the numbers had 32 bits in the file. */
    public boolean isSingle() {
        return isSingle;
    }

    /** Whether no element is NaN or an infinity. */
    public boolean isFinite() {
        for (double value : values) {
            if (!Double.isFinite(value)) {
                return false;
            }
        }
        return true;
    }

    /** Whether {@link #toFloats} rounds no element. */
    public boolean fitsFloats() {
        for (double value : values) {
            if ((float) value != value) {
                return false;
            }
        }
        return true;
    }
}
