package dev.hedgerow.graph.dataset;

import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The values that a file has for one node or relationship. */
interface FileRow {
    /** See {@link SourceLocations}. */
    byte[] location();

    /** See {@link Baseline.Imported#table}. */
    String table();

    /** Whether it surely leaves a stored row as it is. This is cheaper than {@link #onto}. */
    boolean isStoredAs(byte[] row);

    /** A row with these values. Properties without a column stay. */
    Map<Integer, Object> onto(@Nullable Map<Integer, Object> row);

    /**
     * The properties that numbered the rows of an open graph's table until this import changed its
     * key.
     */
    default Set<String> retired() {
        return Set.of();
    }
}
