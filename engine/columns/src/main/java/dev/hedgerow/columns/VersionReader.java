package dev.hedgerow.columns;

import dev.hedgerow.columns.build.TableBuilder;
import dev.hedgerow.columns.chunk.ChunkCache;
import dev.hedgerow.columns.chunk.ChunkFile;
import dev.hedgerow.columns.chunk.ChunkTarget;
import dev.hedgerow.columns.snapshot.SnapshotFolder;
import dev.hedgerow.columns.snapshot.SnapshotFolder.Saved;
import dev.hedgerow.columns.snapshot.SnapshotFolder.Snapshot;
import dev.hedgerow.columns.table.Tables;
import dev.hedgerow.graph.Commit;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.GraphView;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.search.SearchIndexes;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Builds graph versions: incrementally from another version and the commits between them, from a
 * snapshot file, or by a full scan of the store. A version that needs more than half of the memory
 * budget spills its chunks to a file.
 */
final class VersionReader {
    private static final System.Logger LOG = System.getLogger(VersionReader.class.getName());

    /** A version with more changes than this share of its rows is built again, which is faster. */
    private static final int CHANGED_SHARE = 8;

    private static final int CHANGES_MIN = 10_000;

    /** The memory of a version is counted again when it may have grown by this share. */
    private static final int UNCOUNTED_SHARE = 16;

    /** About what a change adds to a version in memory. */
    private static final int CHANGE_BYTES = 128;

    /** About what a change adds to a version in a file: the changed chunks stay in memory. */
    private static final int CHANGED_CHUNK_BYTES = 16_384;

    /** A graph that took longer to read is also written to a file, for the next start. */
    private static final long SLOW_NANOS = Duration.ofSeconds(1).toNanos();

    /** Chunks of files have at least this share of the memory. */
    private static final int CACHE_SHARE = 8;

    /** With room for less than the chunks of a row, each row would decode all of them again. */
    private static final long CACHE_BYTES_MIN = 512 << 10;

    private final long budget;
    private final SearchIndexes search;
    private final @Nullable Files files;

    /** What versions in files need. */
    private record Files(
            SnapshotFolder folder,
            ChunkCache cache,
            Environment environment,
            Checkpoints checkpoints) {}

    VersionReader(long budget, SearchIndexes search) {
        this.search = search;
        this.budget = budget;
        this.files = null;
    }

    VersionReader(long budget, SearchIndexes search, Environment environment, Path folder) {
        this.search = search;
        this.budget = budget;
        var cache = new ChunkCache(budget);
        var snapshots = new SnapshotFolder(folder, cache);
        this.files =
                new Files(
                        snapshots,
                        cache,
                        environment,
                        new Checkpoints(snapshots, environment.threads()));
    }

    /**
     * The greatest {@linkplain Commit.Distance#cost cost} at which deriving a view beats scanning
     * it.
     */
    static long costMax(GraphView view) {
        Schema schema = view.schema();
        long rows =
                Stream.<EntityType>concat(schema.nodes().stream(), schema.edges().stream())
                        .mapToLong(view::count)
                        .sum();
        return Math.max(CHANGES_MIN, rows / CHANGED_SHARE);
    }

    /** The version of a view; empty if the branch of the base was deleted. */
    Optional<GraphVersion> derive(Graph graph, GraphVersion base, GraphView view) {
        return view.changesFrom(base.lineage())
                .map(changes -> {
                    if (base.schema().version() == view.schema().version()) {
                        Tables tables = base.tables().with(changes, () -> {});
                        return changed(graph, base, view.lineage(), tables, changes.size());
                    }
                    Tables migrated = Layouts.migrated(base.tables(), view.schema());
                    return counted(graph, base, view.lineage(), migrated.with(changes, () -> {}));
                });
    }

    /**
     * A version with tables that were derived from those of the base.
     *
     * @param changes the number of changed rows
     */
    GraphVersion changed(
            Graph graph, GraphVersion base, Commit.Lineage lineage, Tables tables, long changes) {
        GraphVersion version = resized(graph, base, lineage, tables, changes);
        if (files != null) {
            files.checkpoints().changed(graph, version, changes);
        }
        return version;
    }

    private GraphVersion resized(
            Graph graph, GraphVersion base, Commit.Lineage lineage, Tables tables, long changes) {
        ChunkFile file = base.file();
        long added = changes * (file == null ? CHANGE_BYTES : CHANGED_CHUNK_BYTES);
        var size = new GraphVersion.Size(base.size().counted(), base.size().added() + added);
        if (files != null && base.bytes() + added > budget / 2) {
            return file == null
                    ? counted(graph, base, lineage, tables)
                    : spilled(graph, base, lineage, tables, files);
        }
        return size.added() > size.counted() / UNCOUNTED_SHARE
                ? counted(graph, base, lineage, tables)
                : new GraphVersion(lineage, tables, size, file, indexes(graph, lineage));
    }

    private GraphVersion version(
            Graph graph, Commit.Lineage lineage, Tables tables, @Nullable ChunkFile file) {
        return new GraphVersion(lineage, tables, file, indexes(graph, lineage));
    }

    private SearchIndexes.OfGraph indexes(Graph graph, Commit.Lineage lineage) {
        return search.of(graph.id().value(), lineage.epoch());
    }

    /** A version of the same commit, with tables that need so many more bytes. */
    GraphVersion grown(Graph graph, GraphVersion base, Tables tables, long bytes) {
        return resized(graph, base, base.lineage(), tables, bytes / CHANGE_BYTES);
    }

    private GraphVersion counted(
            Graph graph, GraphVersion base, Commit.Lineage lineage, Tables tables) {
        var version = version(graph, lineage, tables, base.file());
        return files == null || version.bytes() <= budget / 2
                ? version
                : spilled(graph, base, lineage, tables, files);
    }

    private GraphVersion spilled(
            Graph graph, GraphVersion base, Commit.Lineage lineage, Tables tables, Files target) {
        ChunkFile file = base.file();
        ChunkFile into =
                file != null && file.takesMoreChunks() ? file : target.folder().create(graph.id());
        return inFile(graph, lineage, tables, into);
    }

    /**
     * The version in a file that is nearest to a view. It is read into memory if there is enough.
     *
     * @param costMax of deriving the view from it
     */
    Optional<GraphVersion> saved(Graph graph, GraphView view, long costMax) {
        if (files == null) {
            return Optional.empty();
        }
        Saved nearest = null;
        long max = costMax;
        for (Saved each : files.folder().list(graph)) {
            Optional<Commit.Distance> distance = view.distanceFrom(each.lineage(), max);
            if (distance.isPresent()) {
                nearest = each;
                max = distance.get().cost() - 1;
            }
        }
        if (nearest == null) {
            return Optional.empty();
        }
        try {
            Tables stored = nearest.tables(graph);
            return Optional.of(
                    nearest.file().size() > budget / 2
                            ? version(graph, nearest.lineage(), stored, nearest.file())
                            : version(graph, nearest.lineage(), stored.inMemory(), null));
        } catch (HedgerowException e) {
            LOG.log(Level.WARNING, "A graph is read from the store, since its file is damaged", e);
            files.folder().delete(nearest.file());
            return Optional.empty();
        }
    }

    /**
     * Reads a graph.
     *
     * @throws HedgerowException LIMIT_EXCEEDED for a graph that needs more memory than there is
     */
    GraphVersion build(Graph graph, GraphView view) {
        Commit.Lineage lineage = view.lineage();
        Files target = files;
        if (target == null) {
            refuseAbove(graph, TableBuilder.estimate(view));
            Tables tables = Layouts.build(view, ChunkTarget.memory());
            return version(graph, lineage, tables, null);
        }
        refuseAbove(graph, TableBuilder.minimum(view));
        long begun = target.environment().clock().nanos();
        var chunks = new ChunkTarget(budget / 2, () -> target.folder().create(graph.id()));
        Tables tables = Layouts.build(view, chunks);
        if (chunks.file() != null) {
            return inFile(graph, lineage, tables, chunks.file());
        }
        GraphVersion version = version(graph, lineage, tables, null);
        if (target.environment().clock().nanos() - begun > SLOW_NANOS) {
            target.checkpoints().start(graph, version);
        }
        return version;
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
            Graph graph, Commit.Lineage lineage, Tables tables, ChunkFile file) {
        Tables stored = tables.in(file);
        if (files != null) {
            files.folder()
                    .save(
                            graph,
                            lineage.tip().name(),
                            new Snapshot(lineage.commit(), lineage.epoch(), stored, file));
        }
        return version(graph, lineage, stored, file);
    }

    /** Bounds the memory for chunks of files. */
    void keepChunks(long bytes) {
        if (files != null) {
            files.cache().resize(Math.max(Math.max(CACHE_BYTES_MIN, budget / CACHE_SHARE), bytes));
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

    /** Returns whether the files are gone, and none is being written in the background. */
    boolean delete(GraphId graph) {
        boolean isIdle = files == null || files.checkpoints().forget(graph);
        return (files == null || files.folder().delete(graph)) && isIdle;
    }

    void close() {
        if (files != null) {
            files.checkpoints().close();
        }
    }

    void deleteAllBut(Predicate<GraphId> existing) {
        if (files != null) {
            files.folder().deleteAllBut(existing);
        }
    }
}
