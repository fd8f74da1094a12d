package dev.hedgerow.store.sort;

import dev.hedgerow.store.ExternalSorter.KeyedBytes;
import java.util.Iterator;

/** A sorted run, which can be read once. Closing it releases its space. */
public interface SortedRun extends Iterator<KeyedBytes>, AutoCloseable {
    @Override
    void close();
}
