package dev.hedgerow.store;

import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Builds an encoded tuple element by element, or from parts that are already encoded. */
public final class TupleWriter {
    private final TupleEncoder out = new TupleEncoder();

    public int length() {
        return out.length();
    }

    /** Starts a nested tuple for the next elements, until {@link #endNested}. */
    public void beginNested() {
        out.beginNested();
    }

    public void endNested() {
        out.endNested();
    }

    public void elements(Tuple tuple) {
        out.tuple(tuple);
    }

    public void encoded(byte[] elements, int from, int to) {
        out.raw(elements, from, to);
    }

    public void integer(long number) {
        out.integer(number);
    }

    public void real(double number) {
        out.real(number);
    }

    public void uuid(UUID id) {
        out.uuid(id);
    }

    /** Appends a string from its UTF-8. */
    public void text(byte[] utf8, int from, int to) {
        out.text(utf8, from, to);
    }

    /** Appends an element of one of the types that a {@link Tuple} holds. */
    public void element(@Nullable Object element) {
        out.element(Tuple.normal(element));
    }

    /** Appends a range of what another writer has encoded. */
    public void encoded(TupleWriter other, int from, int to) {
        out.raw(other.out.buffer(), from, to);
    }

    /** Starts the next tuple. */
    public void clear() {
        out.clear();
    }

    public byte[] bytes() {
        return out.bytes();
    }
}
