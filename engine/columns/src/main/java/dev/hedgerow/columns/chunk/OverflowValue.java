package dev.hedgerow.columns.chunk;

/**
 * A long value of an {@link ObjectChunk} that is in a file, on a page apart from its chunk, like
 * the overflow pages of a B-tree. A query reads it only if it needs this value or a neighbour.
 *
 * @param bytes of the value in memory
 */
record OverflowValue(StoredChunk<Object[]> page, int index, int bytes) {
    /** Approximate bytes of this reference. */
    static final int BYTES = 24;

    Object get() {
        return page.get()[index];
    }

    boolean hasPlaceOf(OverflowValue other) {
        return index == other.index && page.hasPlaceOf(other.page);
    }
}
