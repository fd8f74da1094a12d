package dev.hedgerow.cypher;

import java.util.Arrays;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Values of one expression for a batch of rows. Numbers are stored without an object for each. */
public final class ValueVector {
    /** Rows of a batch. */
    public static final int CAPACITY = 1024;

    /** The array that has the values. */
    public enum Kind {
        INTEGERS,
        FLOATS,
        OBJECTS
    }

    private static final long[] NO_INTEGERS = {};
    private static final double[] NO_FLOATS = {};
    private static final @Nullable Object[] NO_OBJECTS = {};

    private Kind kind = Kind.OBJECTS;
    private long[] integers = NO_INTEGERS;
    private double[] floats = NO_FLOATS;
    private @Nullable Object[] objects = NO_OBJECTS;
    private boolean[] nulls = {};
    private boolean hasNulls;

    /** Starts a batch of so many rows without nulls. */
    public void begin(Kind next, int rows) {
        kind = next;
        if (hasNulls) {
            Arrays.fill(nulls, false);
            hasNulls = false;
        }
        switch (next) {
            case INTEGERS -> integers = integers.length < rows ? new long[rows] : integers;
            case FLOATS -> floats = floats.length < rows ? new double[rows] : floats;
            case OBJECTS -> objects = objects.length < rows ? new Object[rows] : objects;
        }
    }

    public Kind kind() {
        return kind;
    }

    /** The values of a vector of integers; those of null rows have no meaning. */
    public long[] integers() {
        return integers;
    }

    /** The values of a vector of floating-point numbers. */
    public double[] floats() {
        return floats;
    }

    public boolean hasNulls() {
        return hasNulls;
    }

    public boolean isNull(int row) {
        return kind == Kind.OBJECTS ? objects[row] == null : hasNulls && nulls[row];
    }

    public void setNull(int row) {
        if (kind == Kind.OBJECTS) {
            objects[row] = null;
        } else {
            if (nulls.length <= row) {
                nulls = Arrays.copyOf(nulls, CAPACITY);
            }
            nulls[row] = true;
            hasNulls = true;
        }
    }

    /** Sets a value of a vector of objects. */
    public void set(int row, @Nullable Object value) {
        objects[row] = value;
    }

    /** Sets a value that is not null and can be large, so that it is read only when it is used. */
    public void defer(int row, Supplier<@Nullable Object> value) {
        objects[row] = new Deferred(value);
    }

    private record Deferred(Supplier<@Nullable Object> value) {}

    public @Nullable Object get(int row) {
        return switch (kind) {
            case OBJECTS ->
                    objects[row] instanceof Deferred deferred
                            ? deferred.value().get()
                            : objects[row];
            case INTEGERS -> hasNulls && nulls[row] ? null : (Object) integers[row];
            case FLOATS -> hasNulls && nulls[row] ? null : (Object) floats[row];
        };
    }
}
