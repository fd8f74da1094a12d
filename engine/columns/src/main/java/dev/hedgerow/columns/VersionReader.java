package dev.hedgerow.columns;

import dev.hedgerow.columns.GraphVersion.Size;
import dev.hedgerow.columns.build.TableBuilder;
import dev.hedgerow.columns.chunk.ChunkCache;
import dev.hedgerow.columns.chunk.ChunkFile;
import dev.hedgerow.columns.chunk.ChunkTarget;
import dev.hedgerow.columns.open.OpenScan;
import dev.hedgerow.columns.snapshot.SnapshotFolder;
import dev.hedgerow.columns.snapshot.SnapshotFolder.Saved;
import dev.hedgerow.columns.snapshot.SnapshotFolder.Snapshot;
import dev.hedgerow.columns.table.Tables;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.Commit;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.GraphView;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HeapBudget;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.SchemaStep;
import dev.hedgerow.schema.Schemas;
import dev.hedgerow.search.SearchIndexes;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Builds graph versions, and decides whether their chunks are in memory or in a file. It caches no
 * version; {@link GraphVersions} chooses among its three sources: {@link #derive}, {@link
 * #fromNearestFile} and {@link #scan}. Thread-safe.
 *
 * <p>A version spills to a file if {@link BuildMemory} refuses its builder more memory, or if it
 * needs more than half of the budget. To measure a version takes time in proportion to the graph,
 * which a small commit must not cost. So a derived version has an estimate ({@link Size}), and is
 * measured again only if that has drifted by a sixteenth, or says that it must spill.
 *
 * <p>Versions that are derived from one in a file append to that file. A new one begins when most
 * of it is obsolete.
 */
final class VersionReader {
    private static final System.Logger LOG = System.getLogger(VersionReader.class.getName());

    /** A version with more changes than this share of its rows is built again, which is faster. */
    private static final int CHANGED_SHARE = 8;

    /**
     * The share for a branch. A scan merges its layers on one thread, and the result shares no
     * chunk with its relatives.
     */
    private static final int BRANCH_CHANGED_SHARE = 2;

    /** So many changes are always derived, however few rows the graph has. */
    static final int CHANGES_MIN = 10_000;

    /** The memory of a version is counted again when it may have grown by this share. */
    private static final int UNCOUNTED_SHARE = 16;

    /** The key of a change needs less than this share of the bytes while a version is derived. */
    private static final int BYTES_PER_KEY = 1_024;

    /** The changes that are applied at once have this share of the memory. */
    private static final int BATCH_SHARE = 16;

    /** A file is rewritten when it is so many times as large as the version that it holds. */
    private static final int SPACE_AMPLIFICATION_MAX = 3;

    /** About what a change adds to a version in memory, apart from its values. */
    private static final int CHANGE_BYTES = 128;

    /** The same for a version in a file, whose changed adjacency lists stay in memory. */
    private static final int CHANGED_CHUNK_BYTES = 16_384;

    /** A graph that took longer to read is also written to a file, for the next start. */
    private static final long SLOW_NANOS = Duration.ofSeconds(1).toNanos();

    /** Chunks of files have at least this share of the memory. */
    private static final int CACHE_SHARE = 8;

    /** With room for less than the chunks of a row, each row would decode all of them again. */
    private static final long CACHE_BYTES_MIN = 512 << 10;

    /** However small the budget is, the heap has room for so much of a version in a file. */
    private static final long RESIDENT_BYTES_MIN = 4 << 20;

    private final long budget;
    private final int changesMin;
    private final SearchIndexes search;
    private final BuildMemory memory;
    private final @Nullable FileStorage files;

    /** What versions in files need. */
    private record FileStorage(
            SnapshotFolder folder,
            ChunkCache cache,
            Environment environment,
            Checkpoints checkpoints) {}

    /**
     * @param disk empty if all versions stay in memory
     */
    VersionReader(
            long budget,
            int changesMin,
            SearchIndexes search,
            BuildMemory memory,
            Optional<Disk> disk) {
        this.search = search;
        this.budget = budget;
        this.changesMin = changesMin;
        this.memory = memory;
        this.files =
                disk.map(each -> files(budget, each.environment(), each.folder())).orElse(null);
    }

    /** The folder of snapshot files, and the threads and clock of their writers. */
    record Disk(Environment environment, Path folder) {}

    private static FileStorage files(long budget, Environment environment, Path folder) {
        var cache = new ChunkCache(budget);
        var snapshots = new SnapshotFolder(folder, cache);
        return new FileStorage(
                snapshots, cache, environment, new Checkpoints(snapshots, environment));
    }

    /**
     * The greatest {@linkplain Commit.Distance#cost cost} at which deriving a view beats scanning
     * it.
     */
    long costMax(GraphView view) {
        return costMax(
                view.count(),
                view.lineage().tip().name().equals(Branch.MAIN)
                        ? CHANGED_SHARE
                        : BRANCH_CHANGED_SHARE);
    }

    int changesMin() {
        return changesMin;
    }

    private long costMax(long rows, int share) {
        return Math.max(changesMin, Math.min(rows / share, budget / BYTES_PER_KEY));
    }

    /** The version of a view; empty if the base's branch was deleted, or its file is damaged. */
    Optional<GraphVersion> derive(Graph graph, GraphVersion base, GraphView view) {
        try {
            return applyChanges(graph, base, view);
        } catch (HedgerowException e) {
            if (dropIfDamaged(base)) {
                return Optional.empty();
            }
            throw e;
        }
    }

    private Optional<GraphVersion> applyChanges(Graph graph, GraphVersion base, GraphView view) {
        return withChunkTarget(
                () -> fileFor(graph, base.file(), base.tables()),
                chunks -> {
                    boolean isMigrated = base.schema().version() != view.schema().version();
                    var batches =
                            new ChangeBatches(
                                    () ->
                                            isMigrated
                                                    ? Layouts.migrated(
                                                            base.tables(), view.schema(), chunks)
                                                    : base.tables(),
                                    chunks,
                                    budget / BATCH_SHARE,
                                    base.file() == null ? 0 : CHANGED_CHUNK_BYTES);
                    if (!view.eachChangeFrom(base.lineage(), batches::add)) {
                        return Optional.empty();
                    }
                    Tables tables = batches.finish();
                    assert tables.schema().version() == view.schema().version()
                            : "derived tables have another schema than their commit";
                    if (chunks.hasFile()) {
                        return Optional.of(spill(graph, view.lineage(), tables, chunks.file()));
                    }
                    long count = batches.count();
                    return Optional.of(
                            isMigrated && !onlyAdds(base.schema(), view.schema())
                                    ? withMeasuredSize(graph, base, view.lineage(), tables, count)
                                    : afterChanges(
                                            graph,
                                            base,
                                            view.lineage(),
                                            tables,
                                            count,
                                            isMigrated ? chunks.held() : 0));
                });
    }

    /**
     * Such tables need what they did, and their new columns. To count all of them would cost more
     * than the change.
     */
    private static boolean onlyAdds(Schema before, Schema after) {
        return Schemas.compare(before, after).stream().allMatch(SchemaStep::isNewPart);
    }

    /**
     * Applies any number of changes to the tables of a private version. The result is in a file
     * without a name, which lasts as long as the tables.
     */
    Tables applyPrivately(
            Graph graph, Function<ChunkTarget, Tables> base, Consumer<ChangeBatches> changes) {
        return withChunkTarget(
                () -> Objects.requireNonNull(files).folder().create(graph.id()),
                chunks -> {
                    var batches =
                            new ChangeBatches(
                                    () -> base.apply(chunks), chunks, budget / BATCH_SHARE, 0);
                    changes.accept(batches);
                    if (files == null) {
                        return batches.finish();
                    }
                    Tables stored = batches.finish().in(chunks.file());
                    files.folder().delete(chunks.file());
                    return stored;
                });
    }

    /** Runs a builder. A file that it has begun is deleted if it fails. */
    private <T> T withChunkTarget(Supplier<ChunkFile> file, Function<ChunkTarget, T> builder) {
        ChunkTarget chunks =
                files == null ? ChunkTarget.memory() : new ChunkTarget(memory::take, file);
        try (chunks) {
            return builder.apply(chunks);
        } catch (RuntimeException | Error e) {
            if (files != null && chunks.hasFile()) {
                files.folder().abandon(chunks.file());
            }
            throw e;
        }
    }

    /**
     * A version with tables that were derived from those of the base.
     *
     * @param changes the number of changed rows
     * @param columnBytes of new columns
     */
    GraphVersion afterChanges(
            Graph graph,
            GraphVersion base,
            Commit.Lineage lineage,
            Tables tables,
            long changes,
            long columnBytes) {
        GraphVersion version =
                withEstimatedSize(graph, base, lineage, tables, changes, columnBytes);
        if (files != null) {
            files.checkpoints().changed(graph, version, changes);
        }
        return version;
    }

    private GraphVersion withEstimatedSize(
            Graph graph,
            GraphVersion base,
            Commit.Lineage lineage,
            Tables tables,
            long changes,
            long columnBytes) {
        Size old = base.size();
        long added =
                columnBytes + changes * (base.file() == null ? CHANGE_BYTES : CHANGED_CHUNK_BYTES);
        var size =
                new Size(
                        old.counted(),
                        old.growth(),
                        old.added() + added,
                        old.unsaved() + 1 + changes);
        // a restart derives the head of main from its file only up to some distance
        if (base.file() != null
                && lineage.tip().name().equals(Branch.MAIN)
                && size.unsaved() > costMax(tables.count(), CHANGED_SHARE) / 2) {
            return spill(graph, lineage, tables, fileFor(graph, base.file(), tables));
        }
        long bytes = size.bytes(tables);
        return (files != null && bytes > budget / 2)
                        || Math.abs(bytes - size.counted()) > size.counted() / UNCOUNTED_SHARE
                ? withMeasuredSize(graph, base, lineage, tables, changes)
                : new GraphVersion(lineage, tables, size, base.file(), indexes(graph, lineage));
    }

    private GraphVersion version(
            Graph graph, Commit.Lineage lineage, Tables tables, @Nullable ChunkFile file) {
        return new GraphVersion(lineage, tables, file, indexes(graph, lineage));
    }

    private SearchIndexes.OfGraph indexes(Graph graph, Commit.Lineage lineage) {
        return search.of(graph.id().value(), lineage.epoch());
    }

    /** A version of the same commit, with more values in its columns. */
    GraphVersion withGrownColumns(Graph graph, GraphVersion base, Tables tables) {
        return withEstimatedSize(graph, base, base.lineage(), tables, 0, 0);
    }

    private GraphVersion withMeasuredSize(
            Graph graph, GraphVersion base, Commit.Lineage lineage, Tables tables, long changes) {
        Size size = Size.of(tables, base.size().unsaved() + 1 + changes);
        return files == null || size.counted() <= budget / 2
                ? new GraphVersion(lineage, tables, size, base.file(), indexes(graph, lineage))
                : spill(graph, lineage, tables, fileFor(graph, base.file(), tables));
    }

    /** The file that tables spill to: their present one, unless most of it is obsolete. */
    private ChunkFile fileFor(Graph graph, @Nullable ChunkFile file, Tables tables) {
        return file != null && file.loadedBytes() <= SPACE_AMPLIFICATION_MAX * tables.loadedBytes()
                ? file
                : Objects.requireNonNull(files).folder().create(graph.id());
    }

    /** Whether {@link #fromNearestFile} would find a file. */
    boolean hasFileNear(Graph graph, GraphView view, long costMax) {
        return files != null
                && files.folder().list(graph).stream()
                        .anyMatch(each -> view.distanceFrom(each.lineage(), costMax).isPresent());
    }

    /**
     * The version in a file that is nearest to a view. It is read into memory if there is enough.
     *
     * @param costMax of deriving the view from it
     */
    Optional<GraphVersion> fromNearestFile(Graph graph, GraphView view, long costMax) {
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
            long bytes = stored.loadedBytes();
            if (memory.take(bytes)) {
                try {
                    return Optional.of(version(graph, nearest.lineage(), stored.inMemory(), null));
                } finally {
                    var _ = memory.take(-bytes);
                }
            }
            nearest.file().verify();
            return Optional.of(version(graph, nearest.lineage(), stored, nearest.file()));
        } catch (HedgerowException e) {
            LOG.log(
                    Level.WARNING,
                    "A snapshot file is damaged; reading the graph from the store instead",
                    e);
            files.folder().delete(nearest.file());
            return Optional.empty();
        }
    }

    /**
     * Reads all rows of a view from the store.
     *
     * @throws HedgerowException LIMIT_EXCEEDED for a graph that needs more memory than there is
     */
    GraphVersion scan(Graph graph, GraphView view) {
        Commit.Lineage lineage = view.lineage();
        requireReadable(graph, view);
        FileStorage target = files;
        if (target == null) {
            Tables tables = Layouts.build(view, ChunkTarget.memory(), _ -> {});
            return version(graph, lineage, tables, null);
        }

        long begun = target.environment().clock().nanos();
        GraphVersion version =
                withChunkTarget(
                        () -> target.folder().create(graph.id()),
                        chunks -> {
                            Tables tables =
                                    Layouts.build(
                                            view,
                                            chunks,
                                            bytes -> requireResidentWithinBudget(graph, bytes));
                            return chunks.hasFile()
                                    ? spill(graph, lineage, tables, chunks.file())
                                    : version(graph, lineage, tables, null);
                        });
        if (version.file() == null
                && (Checkpoints.covers(version)
                        || target.environment().clock().nanos() - begun > SLOW_NANOS)) {
            target.checkpoints().start(graph, version);
        }
        return version;
    }

    /** Rejects a view whose counters show that a {@link #scan} would fail. */
    void requireReadable(Graph graph, GraphView view) {
        if (files == null) {
            requireWithinBudget(graph, TableBuilder.estimate(view));
            return;
        }
        long indexes = view.schema().isOpen() ? OpenScan.minimum(view) : 0;
        requireWithinBudget(
                graph,
                Math.max(TableBuilder.minimum(view), indexes > RESIDENT_BYTES_MIN ? indexes : 0));
    }

    /** Keys, dictionaries and label sets cannot move to a file. */
    private void requireResidentWithinBudget(Graph graph, long bytes) {
        if (bytes > RESIDENT_BYTES_MIN) {
            requireWithinBudget(graph, bytes);
        }
    }

    private void requireWithinBudget(Graph graph, long needed) {
        if (needed > budget) {
            throw HedgerowException.of(
                    Failure.LIMIT_EXCEEDED,
                    ("Queries on the graph '%s' need at least %,d MiB of memory, but the setting "
                                    + "'graph-cache-memory' allows %,d MiB of the heap: %s")
                            .formatted(
                                    graph.entry().name(),
                                    Math.ceilDiv(needed, 1 << 20),
                                    budget >> 20,
                                    HeapBudget.advice(needed, budget)),
                    Map.of("bytes", needed));
        }
    }

    /** Moves all values to the file. */
    private GraphVersion spill(Graph graph, Commit.Lineage lineage, Tables tables, ChunkFile file) {
        SnapshotFolder folder = Objects.requireNonNull(files).folder();
        try {
            Tables stored = tables.in(file);
            requireResidentWithinBudget(graph, stored.bytes());
            folder.save(
                    graph,
                    lineage.tip().name(),
                    new Snapshot(lineage.commit(), lineage.epoch(), stored, file));
            return version(graph, lineage, stored, file);
        } catch (RuntimeException | Error e) {
            folder.abandon(file);
            throw e;
        }
    }

    /** Bounds the memory for chunks of files. */
    void resizeChunkCache(long bytes) {
        if (files != null) {
            files.cache().resize(Math.max(Math.max(CACHE_BYTES_MIN, budget / CACHE_SHARE), bytes));
        }
    }

    void clearChunkCache() {
        if (files != null) {
            files.cache().clear();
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
