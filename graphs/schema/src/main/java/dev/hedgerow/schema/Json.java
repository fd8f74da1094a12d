package dev.hedgerow.schema;

import dev.hedgerow.kernel.HeapSize;

/**
 * A value of type Json in canonical text: members sorted by name, no spaces. So equal values are
 * equal records.
 */
public record Json(String text) implements HeapSize {
    @Override
    public String toString() {
        return text;
    }

    @Override
    public long heapBytes() {
        return 16 + HeapSize.of(text);
    }
}
