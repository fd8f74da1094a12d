package dev.hedgerow.schema;

import dev.hedgerow.files.RawVector;
import dev.hedgerow.store.TupleWriter;
import java.util.BitSet;

/** The typed values of one column in a batch of rows, encoded as the elements of tuples. */
public final class ElementVector {
    private final TupleWriter elements = new TupleWriter();
    private final int[] offsets;

    /** Appends the element of a raw value; nothing for a null. */
    @FunctionalInterface
    interface Encoder {
        /** Returns false if the value is refused. */
        boolean write(RawVector raw, int row, TupleWriter out);
    }

    /**
     * @param refused gets the rows whose values are refused
     */
    ElementVector(RawVector raw, Encoder encoder, BitSet refused) {
        offsets = new int[raw.size() + 1];
        for (int row = 0; row < raw.size(); row++) {
            if (!encoder.write(raw, row, elements)) {
                refused.set(row);
            }
            offsets[row + 1] = elements.length();
        }
    }

    public boolean isNull(int row) {
        return offsets[row] == offsets[row + 1];
    }

    public void copy(int row, TupleWriter target) {
        target.encoded(elements, offsets[row], offsets[row + 1]);
    }
}
