package dev.hedgerow.store.version;

import dev.hedgerow.disk.Batch;
import dev.hedgerow.disk.BulkIngest;
import dev.hedgerow.disk.KeyedBytes;
import dev.hedgerow.disk.SortBuffer;
import dev.hedgerow.disk.SortedRun;
import dev.hedgerow.disk.Storage;
import dev.hedgerow.store.log.StorageFormat;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Takes the rows that can become deltas out of a bulk load on a single server. Their base must not
 * be collected before they are stored, which only the {@link DeltaWriter} can ensure. In a cluster,
 * all rows reach it through the log.
 */
record DeltaIngest(BulkIngest files, Storage storage, DeltaWriter writer) implements BulkIngest {
    private static final long PART_BYTES = 4 << 20;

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
        try (var updates = new Updates()) {
            files.ingest(
                    Stream.iterate(ascending, Iterator::hasNext, rest -> rest)
                            .map(Iterator::next)
                            .filter(row -> !updates.take(row))
                            .iterator());
            updates.write();
        }
    }

    @Override
    public Lane lane() {
        Lane lane = files.lane();
        return new Lane() {
            @Override
            public void add(List<KeyedBytes> ascending) {
                try (var updates = new Updates()) {
                    lane.add(ascending.stream().filter(row -> !updates.take(row)).toList());
                    updates.write();
                }
            }

            @Override
            public void ingest() {
                lane.ingest();
            }

            @Override
            public void close() {
                lane.close();
            }
        };
    }

    @Override
    public void close() {
        files.close();
    }

    private final class Updates implements AutoCloseable {
        private final Storage.Cursor at = storage.cursor();
        private Batch batch = new Batch();
        private long bytes;

        boolean take(KeyedBytes row) {
            if (!DeltaWriter.canBeDelta(row.value())) {
                return false;
            }
            at.seek(row.key());
            if (!at.valid() || !StorageFormat.sameKey(at.key(), row.key())) {
                return false;
            }
            batch.put(row.key(), row.value());
            bytes += row.value().length;
            if (bytes >= PART_BYTES) {
                write();
            }
            return true;
        }

        void write() {
            if (bytes > 0) {
                writer.append(batch);
            }
            batch = new Batch();
            bytes = 0;
        }

        @Override
        public void close() {
            at.close();
        }
    }
}
