package dev.hedgerow.store.storage;

import dev.hedgerow.disk.BulkIngest;
import dev.hedgerow.disk.KeyedBytes;
import dev.hedgerow.disk.SortBuffer;
import dev.hedgerow.disk.SortedRun;
import dev.hedgerow.kernel.DurableFiles;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.sort.RunFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Sorts rows in temporary files and adds them to the database as SST files. */
final class RocksBulkIngest implements BulkIngest {
    /** The size of one SST file, before compression. */
    private static final long FILE_BYTES = 64L << 20;

    /**
     * The rows that all lanes hold in memory. If a lane ends there, it is written as a batch:
     * RocksDB never merges ingested files that do not overlap, so each small fork would keep one.
     */
    private static final long HELD_BYTES_MAX = 1L << 20;

    private final RocksStorage storage;
    private final Path folder;
    private final RunFiles runs;
    private int files;
    private long heldBytes;

    RocksBulkIngest(RocksStorage storage, Path folder) {
        this.storage = storage;
        this.folder = folder;
        runs = new RunFiles(folder);
        try {
            Files.createDirectories(folder);
        } catch (IOException e) {
            throw failed(e);
        }
    }

    @Override
    public SortedRun write(SortBuffer sorted) {
        return runs.write(sorted);
    }

    @Override
    public SortedRun write(Iterator<KeyedBytes> sorted) {
        return runs.write(sorted);
    }

    @Override
    public void ingest(Iterator<KeyedBytes> ascending) {
        try (var lane = new RocksLane()) {
            while (ascending.hasNext()) {
                lane.add(ascending);
                // one by one, so that the files of merged runs can be deleted while they are
                // read
                lane.ingest();
            }
        }
    }

    @Override
    public Lane lane() {
        return new RocksLane();
    }

    /** Rows in SST files, the last of which is being written. */
    private final class RocksLane implements Lane {
        private final List<Path> finished = new ArrayList<>();
        private final List<KeyedBytes> held = new ArrayList<>();
        private @Nullable SstFile writing;
        private Path path = folder;

        @Override
        public void add(List<KeyedBytes> ascending) {
            for (Iterator<KeyedBytes> rest = ascending.iterator(); rest.hasNext(); ) {
                add(rest);
            }
        }

        /** Adds rows until there are no more or the file is full. */
        private void add(Iterator<KeyedBytes> rest) {
            storage.checkRoom();
            while (writing == null && rest.hasNext() && heldBytes < HELD_BYTES_MAX) {
                held.add(rest.next());
                heldBytes += bytes(held.getLast());
            }
            if (!rest.hasNext()) {
                return;
            }
            SstFile file = writing;
            if (file == null) {
                path = folder.resolve("sorted-%d.sst".formatted(files++));
                file = storage.sortedFile(path);
                writing = file;
                storage.add(file, release().iterator(), Long.MAX_VALUE);
            }
            storage.add(file, rest, FILE_BYTES);
            if (file.bytes() >= FILE_BYTES) {
                finish(file);
            }
        }

        private List<KeyedBytes> release() {
            List<KeyedBytes> rows = List.copyOf(held);
            held.clear();
            heldBytes -= rows.stream().mapToLong(RocksBulkIngest::bytes).sum();
            return rows;
        }

        private void finish(SstFile file) {
            writing = null;
            storage.finish(file);
            finished.add(path);
        }

        @Override
        public void ingest() {
            SstFile last = writing;
            if (last != null) {
                finish(last);
            }
            if (!finished.isEmpty()) {
                storage.ingest(finished);
                finished.clear();
            }
            if (!held.isEmpty()) {
                storage.writeDurably(release());
            }
        }

        @Override
        public void close() {
            var _ = release();
            SstFile open = writing;
            writing = null;
            if (open != null) {
                open.close();
            }
        }
    }

    private static long bytes(KeyedBytes row) {
        return (long) row.key().length + row.value().length;
    }

    private static HedgerowException failed(IOException e) {
        return HedgerowException.ofFile(e, "The rows of a bulk load could not be sorted on disk");
    }

    @Override
    public void close() {
        DurableFiles.discard(folder);
    }
}
