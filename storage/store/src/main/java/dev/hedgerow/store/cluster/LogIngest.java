package dev.hedgerow.store.cluster;

import dev.hedgerow.disk.BulkIngest;
import dev.hedgerow.disk.KeyedBytes;
import dev.hedgerow.disk.SortBuffer;
import dev.hedgerow.disk.SortedRun;
import dev.hedgerow.store.log.EntryLog.Versioned;
import dev.hedgerow.store.log.StorageFormat;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;

/**
 * Sorts the rows of a bulk load in files of this server, and sends them to all servers through the
 * log.
 */
final class LogIngest implements BulkIngest {
    /** Small, because other transactions wait for each entry. */
    private static final int ENTRY_BYTES = 256 << 10;

    private final BulkIngest files;
    private final Consumer<List<Versioned>> log;

    /**
     * @param log returns when an entry with the rows is committed
     */
    LogIngest(BulkIngest files, Consumer<List<Versioned>> log) {
        this.files = files;
        this.log = log;
    }

    @Override
    public SortedRun write(SortBuffer sorted) {
        return files.write(sorted);
    }

    @Override
    public SortedRun write(Iterator<KeyedBytes> sorted) {
        return files.write(sorted);
    }

    @Override
    public void ingest(Iterator<KeyedBytes> ascending) {
        var rows = new ArrayList<Versioned>();
        int bytes = 0;
        while (ascending.hasNext()) {
            KeyedBytes row = ascending.next();
            rows.add(
                    new Versioned(
                            StorageFormat.key(row.key()),
                            StorageFormat.stamp(row.key()),
                            row.value()));
            bytes += row.key().length + row.value().length;
            if (bytes >= ENTRY_BYTES || !ascending.hasNext()) {
                log.accept(List.copyOf(rows));
                rows.clear();
                bytes = 0;
            }
        }
    }

    @Override
    public Lane lane() {
        return new FileLane();
    }

    @Override
    public void close() {
        files.close();
    }

    /** A lane as sorted runs that follow each other. */
    private final class FileLane implements Lane {
        private final List<SortedRun> runs = new ArrayList<>();

        @Override
        public void add(List<KeyedBytes> ascending) {
            if (!ascending.isEmpty()) {
                runs.add(files.write(ascending.iterator()));
            }
        }

        @Override
        public void ingest() {
            runs.forEach(LogIngest.this::ingest);
        }

        @Override
        public void close() {
            runs.forEach(SortedRun::close);
        }
    }
}
