package dev.hedgerow.graph.baseline;

import dev.hedgerow.disk.KeyedBytes;
import dev.hedgerow.files.RowOperation;
import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.graph.commit.PeekingCursor;
import dev.hedgerow.graph.commit.SortKeys;
import dev.hedgerow.graph.commit.SourceLocations;
import dev.hedgerow.graph.load.rows.LoadedRow;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.store.ExternalSorter;
import dev.hedgerow.store.SpillFile;
import java.util.Iterator;
import org.jspecify.annotations.Nullable;

/** The rows that an import writes. The last write of a key wins. They can be read repeatedly. */
public final class PlannedRows implements AutoCloseable {
    /** The source location of rows that no file has. */
    public static final byte[] NO_FILE = SourceLocations.encode("import");

    private static final byte[] CANCELLED = {};

    /** What a transaction needs for a row beside its key and value. */
    private static final int ROW_BYTES = 200;

    private final ExternalSorter sorter;
    private final SpillFile file;
    private SpillFile.@Nullable Section section;
    private long bytes;

    public PlannedRows(LoadRequest.Limits limits) {
        sorter = new ExternalSorter(limits.folder(), limits.partBytes());
        file = new SpillFile(limits.folder());
    }

    /**
     * @param row in its stored form; null to delete a row that exists
     */
    public void set(byte[] key, byte @Nullable [] row, byte[] location) {
        byte[] value =
                row == null
                        ? LoadedRow.deletion(location)
                        : LoadedRow.value(RowOperation.UPSERT, location, false, false, row);
        bytes += ROW_BYTES + key.length + value.length;
        sorter.add(key, value);
    }

    void put(Ref ref, byte[] row) {
        set(SortKeys.of(ref), row, NO_FILE);
    }

    void delete(Ref ref) {
        set(SortKeys.of(ref), null, NO_FILE);
    }

    /** Withdraws earlier writes of a row. */
    public void cancel(Ref ref) {
        sorter.add(SortKeys.of(ref), CANCELLED);
    }

    /** The approximate size of the writes in a transaction. */
    public long bytes() {
        return bytes;
    }

    /** The records of {@link LoadedRow} in key order. Nothing can be added afterwards. */
    public Iterator<KeyedBytes> sorted() {
        if (section == null) {
            var sorted = new PeekingCursor(sorter.sorted());
            for (KeyedBytes row = sorted.peek(); row != null; row = sorted.peek()) {
                sorted.next();
                if (!sorted.has(row.key()) && row.value().length > 0) {
                    file.add(row.key(), row.value());
                }
            }
            sorter.close();
            section = file.endSection();
        }
        return file.read(section);
    }

    @Override
    public void close() {
        try (file) {
            sorter.close();
        }
    }
}
