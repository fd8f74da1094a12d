package dev.hedgerow.schema;

import dev.hedgerow.kernel.HeapSize;
import dev.hedgerow.kernel.TableHash;

/**
 * A value of type Json in canonical text: members sorted by name, no spaces. So equal values are
 * equal records.
 */
public record Json(String text) implements HeapSize, TableHash.Hashable {
    @Override
    public String toString() {
        return text;
    }

    @Override
    public long heapBytes() {
        return 16 + HeapSize.of(text);
    }

    @Override
    public Object hashedContent() {
        return text;
    }
}
