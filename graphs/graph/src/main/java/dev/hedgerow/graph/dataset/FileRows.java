package dev.hedgerow.graph.dataset;

import dev.hedgerow.disk.KeyedBytes;
import dev.hedgerow.files.RowSource;
import dev.hedgerow.graph.Counts;
import dev.hedgerow.graph.baseline.PlannedRows;
import dev.hedgerow.graph.load.rows.LoadSorter;
import dev.hedgerow.graph.storage.Violations;
import java.util.Iterator;

/** The rows of an import's files, under the keys by which the graph stores them. */
interface FileRows extends AutoCloseable {
    /** Validates a row or batch, and keeps it in temporary files. */
    void add(RowSource.Part part);

    /** The problems of the rows so far. */
    Violations violations();

    /** All rows, ordered by {@link SortKeys#of}. They can be read once. */
    Iterator<KeyedBytes> sorted();

    /**
     * In place of {@link #sorted} for an empty graph, which needs no merge: the records of {@link
     * LoadedRow}.
     *
     * @param counts receives each row of an open graph's tables or graph files
     */
    LoadSorter inserted(PlannedRows hidden, Counts.Tally counts);

    /** Decodes a record of {@link #sorted}, for the row that has its key. */
    FileRow row(KeyedBytes record, MergedRow target);

    /** Whether the values of a relationship identify it, because it has no key. */
    boolean isKeyless(MergedRow relationship);

    @Override
    void close();
}
