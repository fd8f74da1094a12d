package dev.hedgerow.search;

import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.search.index.Indexes;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The search indexes of all graphs of a server. An index costs nothing before its first search, and
 * a small one never has a file or a thread. Thread-safe.
 */
public final class SearchIndexes implements AutoCloseable {
    private final Indexes indexes;

    /**
     * What all indexes may use.
     *
     * @param bytes of the heap; the least recently used indexes are closed beyond that
     * @param folder for large indexes; without it, they are in the heap
     * @param segmentBytes the most content of one segment. It is in memory while it is built, and
     *     up to three are built at a time.
     */
    public record Settings(long bytes, Optional<Path> folder, long segmentBytes) {
        private static final long SEGMENT_MIN = 16 << 10;
        private static final long SEGMENT_MAX = 256 << 20;

        public Settings {
            segmentBytes = Math.clamp(segmentBytes, SEGMENT_MIN, SEGMENT_MAX);
        }
    }

    /** Runs the background work. */
    @FunctionalInterface
    public interface Workers {
        /** Does the work at once, on the thread of the search that needs it. */
        Workers CALLER = (_, work) -> work.accept(ResourceAccount.UNLIMITED);

        /** Must call the work exactly once, which does not throw. */
        void start(String graph, Consumer<ResourceAccount> work);
    }

    public SearchIndexes(Settings settings, Clock clock, Workers workers) {
        indexes = new Indexes(settings, clock, workers);
    }

    /** Indexes without files and without background threads. */
    public static SearchIndexes inMemory(long bytes, Clock clock) {
        return new SearchIndexes(
                new Settings(bytes, Optional.empty(), Settings.SEGMENT_MAX), clock, Workers.CALLER);
    }

    /** The indexes of a graph in one epoch. */
    @FunctionalInterface
    public interface OfGraph {
        /** For tables that belong to no graph. */
        OfGraph NONE =
                (_, _, _) -> {
                    throw new IllegalStateException("These tables cannot be searched");
                };

        /**
         * @param account pays for the work, and its checkpoints end it
         */
        Searcher searcher(IndexDefinition definition, Documents documents, ResourceAccount account);
    }

    /**
     * @param graph its id, which is a valid file name
     * @param epoch grows with each erasure. Epochs share nothing.
     */
    public OfGraph of(String graph, long epoch) {
        return (definition, documents, account) ->
                new Searcher(
                        indexes, new Indexes.Key(graph, epoch, definition), documents, account);
    }

    /** Frees the memory and deletes the files of a graph. */
    public void drop(String graph) {
        var _ = indexes.drop(graph, 0);
    }

    /**
     * The same after an erasure. Searches that still read an older epoch write no more files.
     *
     * @param epoch the current one
     * @return false while files of older epochs are left
     */
    public boolean purge(String graph, long epoch) {
        return indexes.drop(graph, epoch);
    }

    /**
     * Lets a graph have files again, from this epoch on, after a purge with {@code Long.MAX_VALUE}.
     */
    public void readmit(String graph, long epoch) {
        indexes.readmit(graph, epoch);
    }

    /**
     * Deletes the files of graphs that are gone, and of indexes that nobody has used for a week.
     */
    public void sweep(Predicate<String> exists) {
        indexes.sweep(exists);
    }

    /** Approximate bytes in the heap. Files are mapped, and do not count. */
    public long bytes() {
        return indexes.bytes();
    }

    /**
     * @param open indexes in memory
     * @param pending background jobs that run or wait
     * @param indexed documents that were written to segments, since the start of the process
     */
    public record Statistics(int open, int pending, long indexed) {}

    public Statistics statistics() {
        return indexes.statistics();
    }

    /** Ends the background work, and closes the files. */
    @Override
    public void close() {
        indexes.close();
    }
}
