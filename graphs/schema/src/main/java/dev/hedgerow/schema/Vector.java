package dev.hedgerow.schema;

import dev.hedgerow.kernel.HeapSize;
import dev.hedgerow.kernel.TableHash;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A value of finite floats. Two vectors are equal if their floats are. The array must not be
 * modified.
 */
public record Vector(float[] components) implements HeapSize, TableHash.Hashable {
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Vector vector && Arrays.equals(components, vector.components);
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
        return 40 + (long) Float.BYTES * components.length;
    }

    @Override
    public Object hashedContent() {
        return components;
    }
}
