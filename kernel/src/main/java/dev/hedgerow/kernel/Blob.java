package dev.hedgerow.kernel;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A value of bytes. Two blobs are equal if their bytes are. The array is not copied and must not be
 * modified.
 */
public record Blob(byte[] bytes) implements HeapSize, TableHash.Hashable {
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Blob blob && Arrays.equals(bytes, blob.bytes);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(bytes);
    }

    @Override
    public String toString() {
        return bytes.length + " bytes";
    }

    @Override
    public long heapBytes() {
        return 40L + bytes.length;
    }

    @Override
    public Object hashedContent() {
        return bytes;
    }
}
