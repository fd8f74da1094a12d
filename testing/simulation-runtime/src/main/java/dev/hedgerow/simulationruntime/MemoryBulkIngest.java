package dev.hedgerow.simulationruntime;

import dev.hedgerow.disk.Batch;
import dev.hedgerow.disk.BulkIngest;
import dev.hedgerow.disk.KeyedBytes;
import dev.hedgerow.disk.SortBuffer;
import dev.hedgerow.disk.SortedRun;
import dev.hedgerow.disk.Storage;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/**
 * Sorts rows in memory. They are written to the map in several batches, so that a simulated crash
 * can separate them.
 */
final class MemoryBulkIngest implements BulkIngest {
    private static final int WRITE_ROWS = 50;

    private final Storage storage;

    MemoryBulkIngest(Storage storage) {
        this.storage = storage;
    }

    @Override
    public SortedRun write(SortBuffer sorted) {
        return write(sorted.iterator());
    }

    @Override
    public SortedRun write(Iterator<KeyedBytes> sorted) {
        var rows = new ArrayList<KeyedBytes>();
        sorted.forEachRemaining(rows::add);
        return new MemoryRun(rows.iterator());
    }

    @Override
    public void ingest(Iterator<KeyedBytes> ascending) {
        while (ascending.hasNext()) {
            var batch = new Batch();
            while (batch.size() < WRITE_ROWS && ascending.hasNext()) {
                var row = ascending.next();
                batch.put(row.key(), row.value());
            }
            storage.write(batch);
        }
    }

    @Override
    public Lane lane() {
        return new MemoryLane();
    }

    @Override
    public void close() {}

    private final class MemoryLane implements Lane {
        private final List<KeyedBytes> rows = new ArrayList<>();

        @Override
        public void add(List<KeyedBytes> ascending) {
            rows.addAll(ascending);
        }

        @Override
        public void ingest() {
            MemoryBulkIngest.this.ingest(rows.iterator());
            rows.clear();
        }

        @Override
        public void close() {}
    }

    private record MemoryRun(Iterator<KeyedBytes> rows) implements SortedRun {
        @Override
        public boolean hasNext() {
            return rows.hasNext();
        }

        @Override
        public KeyedBytes next() {
            return rows.next();
        }

        @Override
        public void close() {}
    }
}
