package dev.hedgerow.store;

/** Builds an encoded tuple from parts that are already encoded. */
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

    public byte[] bytes() {
        return out.bytes();
    }
}
