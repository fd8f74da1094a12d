package dev.hedgerow.disk;

import java.util.Iterator;

/** A sorted run, which can be read once. Closing it releases its space. */
public interface SortedRun extends Iterator<KeyedBytes>, AutoCloseable {
    @Override
    void close();
}
