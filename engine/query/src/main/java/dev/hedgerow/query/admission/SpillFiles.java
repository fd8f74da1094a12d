package dev.hedgerow.query.admission;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.hedgerow.cypher.SpillSpace;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.SpillFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/**
 * The spill files of all queries. They have no names, so they end with their process. Thread-safe.
 */
public final class SpillFiles {

    private static final byte[] NO_KEY = {};

    private final Optional<Path> folder;
    private final ToLongFunction<GraphId> epochs;
    private final ReentrantLock lock = new ReentrantLock();

    @GuardedBy("lock")
    private final Set<OpenFile> files = new HashSet<>();

    /**
     * @param folder without one, queries cannot spill
     * @param epochs the current erasure epoch of a graph
     */
    public SpillFiles(Optional<Path> folder, ToLongFunction<GraphId> epochs) {
        this.folder = folder;
        this.epochs = epochs;
    }

    /**
     * The space of a query.
     *
     * @param owner the token that it counts against
     * @param epoch the erasure epoch of the version that it reads
     */
    public SpillSpace of(String owner, GraphId graph, long epoch, long threshold) {
        return folder.isEmpty() ? SpillSpace.NONE : new Space(this, owner, graph, epoch, threshold);
    }

    private record Space(SpillFiles all, String owner, GraphId graph, long epoch, long threshold)
            implements SpillSpace {
        @Override
        public RunFile create() {
            return all.create(this);
        }
    }

    private OpenFile create(Space space) {
        OpenFile file;
        try {
            Path real = Files.createDirectories(folder.orElseThrow());
            file = new OpenFile(space, new SpillFile(real, space.owner()));
        } catch (IOException e) {
            throw HedgerowException.ofFile(e, "Cannot create a temporary file for the query");
        }
        lock.lock();
        try {
            files.add(file);
        } finally {
            lock.unlock();
        }
        try {
            // an erasure either finds the file, or has advanced the epoch before
            if (epochs.applyAsLong(space.graph()) > space.epoch()) {
                throw erased();
            }
            return file;
        } catch (RuntimeException e) {
            file.close();
            throw e;
        }
    }

    private static HedgerowException erased() {
        return HedgerowException.of(
                Failure.CANCELLED,
                "The query was cancelled, because its temporary files could hold data that was erased meanwhile. Run it again.");
    }

    /**
     * Deletes the files with rows of a graph from before its last erasure, whose queries then fail.
     * Returns its epoch.
     */
    public long purge(GraphId graph) {
        long epoch = epochs.applyAsLong(graph);
        List<OpenFile> open;
        lock.lock();
        try {
            open = List.copyOf(files);
        } finally {
            lock.unlock();
        }
        for (OpenFile file : open) {
            if (file.space.graph().equals(graph) && file.space.epoch() < epoch) {
                file.close();
            }
        }
        return epoch;
    }

    /** The bytes of all files, about. */
    public long bytes() {
        lock.lock();
        try {
            return files.stream().mapToLong(file -> file.written.getOpaque()).sum();
        } finally {
            lock.unlock();
        }
    }

    private final class OpenFile implements SpillSpace.RunFile {
        private final Space space;

        private final SpillFile file;
        private final AtomicLong written = new AtomicLong();
        private volatile boolean isClosed;

        OpenFile(Space space, SpillFile file) {
            this.space = space;

            this.file = file;
        }

        @Override
        public void add(byte[] record) {
            written.setOpaque(written.getPlain() + 2 * Integer.BYTES + record.length);
            var _ =
                    guarded(() -> {
                        file.add(NO_KEY, record);
                        return true;
                    });
        }

        @Override
        public Iterable<byte[]> endRun() {
            SpillFile.Section section = file.endSection();
            return () ->
                    new Iterator<>() {
                        private final Iterator<byte[]> records =
                                guarded(() -> file.readValues(section));

                        @Override
                        public boolean hasNext() {
                            return records.hasNext();
                        }

                        @Override
                        public byte[] next() {
                            return guarded(records::next);
                        }
                    };
        }

        private <T> T guarded(Supplier<T> access) {
            try {
                return access.get();
            } catch (HedgerowException e) {
                throw isClosed ? erased() : e;
            }
        }

        @Override
        public void close() {
            isClosed = true;
            lock.lock();
            try {
                files.remove(this);
            } finally {
                lock.unlock();
            }
            file.close();
        }
    }
}
