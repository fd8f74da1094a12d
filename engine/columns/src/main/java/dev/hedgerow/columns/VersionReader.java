package dev.hedgerow.columns;

import dev.hedgerow.columns.build.TableBuilder;
import dev.hedgerow.columns.chunk.ChunkCache;
import dev.hedgerow.columns.chunk.ChunkFile;
import dev.hedgerow.columns.chunk.ChunkTarget;
import dev.hedgerow.columns.snapshot.SnapshotFolder;
import dev.hedgerow.columns.snapshot.SnapshotFolder.Snapshot;
import dev.hedgerow.columns.table.GraphTables;
import dev.hedgerow.columns.table.TableEditor;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.GraphView;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Builds graph versions: incrementally from an earlier version and the commits since then, from a
 * snapshot file, or by a full scan of the store. A version that needs more than half of the memory
 * budget spills its chunks to a file.
 */
final class VersionReader {
    private static final System.Logger LOG = System.getLogger(VersionReader.class.getName());

    /** A version with more changes than this share of its rows is built again, which is faster. */
    private static final int CHANGED_SHARE = 8;

    private static final int CHANGES_MIN = 10_000;

    /** About what a change adds to a version in memory. */
    private static final int CHANGE_BYTES = 128;

    /** About what a change adds to a version in a file: the changed chunks stay in memory. */
    private static final int CHANGED_CHUNK_BYTES = 16_384;

    /** A graph that took longer to read is also written to a file, for the next start. */
    private static final long SLOW_NANOS = Duration.ofSeconds(1).toNanos();

    /** Chunks of files have at least this share of the memory. */
    private static final int CACHE_SHARE = 8;

    private final long budget;
    private final @Nullable Files files;

    /** What versions in files need. */
    private record Files(
            SnapshotFolder folder,
            ChunkCache cache,
            Environment environment,
            ReentrantLock writes) {}

    VersionReader(long budget) {
        this.budget = budget;
        this.files = null;
    }

    VersionReader(long budget, Environment environment, Path folder) {
        this.budget = budget;
        var cache = new ChunkCache(budget);
        this.files =
                new Files(
                        new SnapshotFolder(folder, cache), cache, environment, new ReentrantLock());
    }

    /**
     * The newest version of a branch, if it can be derived faster than it is read.
     *
     * @param base an earlier version, or null to look for one in a file
     */
    Optional<GraphVersion> derive(Graph graph, Branch branch, @Nullable GraphVersion base) {
        GraphVersion from = base == null ? find(graph, branch.name(), _ -> true) : base;
        if (from == null || from.schema().version() != branch.schemaVersion()) {
            return Optional.empty();
        }
        long max = Math.max(CHANGES_MIN, from.count() / CHANGED_SHARE);
        return ChangeLog.read(graph, branch.name(), from.commit(), from.schema().version(), max)
                .map(log -> changed(graph, branch.name(), from, log));
    }

    private GraphVersion changed(Graph graph, String branch, GraphVersion from, ChangeLog log) {
        ChunkFile file = from.file();
        int each = file == null ? CHANGE_BYTES : CHANGED_CHUNK_BYTES;
        long bytes = from.bytes() + (long) each * log.changes().size();
        GraphTables tables = TableEditor.apply(from.tables(), log.changes());
        if (files == null || bytes <= budget / 2) {
            return new GraphVersion(log.commit(), tables, bytes, file);
        }
        long counted = tables.bytes();
        if (file == null && counted <= budget / 2) {
            return new GraphVersion(log.commit(), tables, counted);
        }
        ChunkFile into =
                file == null || file.isMostlyObsolete() ? files.folder().create(graph.id()) : file;
        return inFile(graph, branch, log.commit(), tables, into);
    }

    /** A version in a file, which is read into memory if there is enough. */
    private @Nullable GraphVersion find(
            Graph graph, String branch, Predicate<CommitTimestamp> wanted) {
        if (files == null) {
            return null;
        }
        Optional<Snapshot> found = files.folder().find(graph, branch, wanted);
        if (found.isEmpty()) {
            return null;
        }
        GraphTables stored = found.get().tables();
        CommitTimestamp commit = found.get().commit();
        if (found.get().file().size() > budget / 2) {
            return new GraphVersion(commit, stored, stored.bytes(), found.get().file());
        }
        try {
            GraphTables tables = stored.inMemory();
            return new GraphVersion(commit, tables, tables.bytes());
        } catch (HedgerowException e) {
            LOG.log(Level.WARNING, "A graph is read from the store, since its file is damaged", e);
            files.folder().delete(found.get().file());
            return null;
        }
    }

    /**
     * Reads a graph.
     *
     * @throws HedgerowException LIMIT_EXCEEDED for a graph that needs more memory than there is
     */
    GraphVersion build(Graph graph, GraphView view) {
        String branch = view.address().branch();
        GraphVersion saved = find(graph, branch, view.commit()::equals);
        if (saved != null) {
            return saved;
        }
        Files target = files;
        if (target == null) {
            refuseAbove(graph, TableBuilder.estimate(view));
            GraphTables tables = TableBuilder.build(view);
            return new GraphVersion(view.commit(), tables, tables.bytes());
        }
        refuseAbove(graph, TableBuilder.minimum(view));
        long begun = target.environment().clock().nanos();
        var chunks = new ChunkTarget(budget / 2, () -> target.folder().create(graph.id()));
        GraphTables tables = TableBuilder.build(view, chunks);
        if (chunks.file() != null) {
            return inFile(graph, branch, view.commit(), tables, chunks.file());
        }
        if (target.environment().clock().nanos() - begun > SLOW_NANOS) {
            CommitTimestamp commit = view.commit();
            var _ =
                    target.environment()
                            .threads()
                            .start("snapshot", () -> save(target, graph, branch, commit, tables));
        }
        return new GraphVersion(view.commit(), tables, tables.bytes());
    }

    private void refuseAbove(Graph graph, long needed) {
        if (needed > budget) {
            throw HedgerowException.of(
                    Failure.LIMIT_EXCEEDED,
                    ("Queries on the graph '%s' need about %,d MiB of memory, but the setting "
                                    + "'query-memory' allows %,d MiB")
                            .formatted(graph.entry().name(), needed >> 20, budget >> 20),
                    Map.of("bytes", needed));
        }
    }

    /** Moves all values to the file. */
    private GraphVersion inFile(
            Graph graph,
            String branch,
            CommitTimestamp commit,
            GraphTables tables,
            ChunkFile file) {
        GraphTables stored = tables.in(file);
        if (files != null) {
            files.folder().save(graph, branch, new Snapshot(commit, stored, file));
        }
        return new GraphVersion(commit, stored, stored.bytes(), file);
    }

    /** One file is written at a time. Without it, the next start is only slower. */
    private static void save(
            Files target, Graph graph, String branch, CommitTimestamp commit, GraphTables tables) {
        target.writes().lock();
        try {
            ChunkFile file = target.folder().create(graph.id());
            target.folder().save(graph, branch, new Snapshot(commit, tables.in(file), file));
        } catch (HedgerowException e) {
            LOG.log(Level.WARNING, "A graph was not written to a file for the next start", e);
        } finally {
            target.writes().unlock();
        }
    }

    /** Bounds the memory for chunks of files. */
    void keepChunks(long bytes) {
        if (files != null) {
            files.cache().resize(Math.max(budget / CACHE_SHARE, bytes));
        }
    }

    /** Whether a version cannot be used, because its file is damaged. */
    boolean dropIfDamaged(GraphVersion version) {
        ChunkFile file = version.file();
        if (files == null || file == null || !file.isDamaged()) {
            return false;
        }
        files.folder().delete(file);
        return true;
    }

    void delete(GraphId graph) {
        if (files != null) {
            files.folder().delete(graph);
        }
    }

    void deleteAllBut(Predicate<GraphId> existing) {
        if (files != null) {
            files.folder().deleteAllBut(existing);
        }
    }
}
