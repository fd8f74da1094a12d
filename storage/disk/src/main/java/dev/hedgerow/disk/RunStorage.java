package dev.hedgerow.disk;

import java.util.Iterator;

/** Temporary storage for sorted runs. */
public interface RunStorage {
    /** Writes the records of a sorted buffer. */
    SortedRun write(SortBuffer sorted);

    /** Writes sorted records. */
    SortedRun write(Iterator<KeyedBytes> sorted);
}
