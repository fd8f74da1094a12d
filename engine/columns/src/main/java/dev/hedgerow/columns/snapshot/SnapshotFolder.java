package dev.hedgerow.columns.snapshot;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.hedgerow.columns.chunk.ChunkCache;
import dev.hedgerow.columns.chunk.ChunkFile;
import dev.hedgerow.columns.chunk.Hashes;
import dev.hedgerow.columns.open.OpenTables;
import dev.hedgerow.columns.table.Tables;
import dev.hedgerow.columns.table.TablesDirectory;
import dev.hedgerow.graph.Commit;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.DiskBudget;
import dev.hedgerow.kernel.DurableFiles;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.schema.Schema;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.LongStream;

/**
 * Files with versions of graphs, in a folder for each graph. The directory of a file begins with
 * {@code [4 B format][8 B commit][4 B keyed hash of the commit's log entry and the epoch]}.
 *
 * <p>A file is only used while a branch has the commit in its log. The hash is necessary because a
 * store that lost the end of its log can use a commit timestamp again. It has the graph's key, so a
 * file whose indexes were built with another key is not used.
 */
public final class SnapshotFolder {
    private static final System.Logger LOG = System.getLogger(SnapshotFolder.class.getName());

    private static final Pattern NUMBER = Pattern.compile("[0-9]{1,18}");

    /** Changes with the form of any chunk. A file in another format is not used. */
    private static final int FORMAT = 6;

    /** The newest files of a graph that are kept. */
    private static final int FILES_MAX = 3;

    private final Path folder;
    private final ChunkCache cache;

    /** The files that versions use. Each has one object, since two could not both append. */
    private final Cache<Path, ChunkFile> open =
            Caffeine.newBuilder().weakValues().executor(Runnable::run).build();

    /**
     * The deleted files that versions may still read, so that they keep their space. Needs {@link
     * #names}.
     */
    @GuardedBy("names")
    private final Set<ChunkFile> unlinked = Collections.newSetFromMap(new WeakHashMap<>());

    /** Held while a path is created, opened or deleted, because names are used again. */
    private final ReentrantLock names = new ReentrantLock();

    /**
     * @param folder is created when it is needed
     * @param cache for the chunks of all files
     */
    public SnapshotFolder(Path folder, ChunkCache cache) {
        this.folder = folder;
        this.cache = cache;
        try {
            for (Path file : all()) {
                if (!ChunkFile.isFinished(file)) {
                    Files.delete(file);
                }
            }
        } catch (IOException | HedgerowException e) {
            LOG.log(Level.WARNING, "Unfinished files may be left in " + folder, e);
        }
        DiskBudget.of(folder).add(this::shrink);
    }

    /** The files of all graphs, the least recently written first. */
    private List<Path> all() throws IOException {
        var times = new HashMap<Path, Long>();
        for (String graph : DurableFiles.names(folder)) {
            for (Path file :
                    GraphId.matches(graph) ? numbered(folder.resolve(graph)) : List.<Path>of()) {
                try {
                    times.put(file, Files.getLastModifiedTime(file).toMillis());
                } catch (NoSuchFileException _) {
                    // another thread has deleted it
                }
            }
        }
        return times.entrySet().stream()
                .sorted(
                        Map.Entry.<Path, Long>comparingByValue()
                                .thenComparing(Map.Entry.comparingByKey()))
                .map(Map.Entry::getKey)
                .toList();
    }

    /**
     * A writer calls this with the lock of its file, so no file's lock is taken under {@link
     * #names}.
     */
    private void shrink(boolean alsoUsed, BooleanSupplier isEnough) {
        try {
            if (alsoUsed) {
                discardUnlinked(isEnough);
            }
            for (Path path : isEnough.getAsBoolean() ? List.<Path>of() : all()) {
                if (isEnough.getAsBoolean()) {
                    return;
                }
                remove(path, alsoUsed);
                if (alsoUsed) {
                    discardUnlinked(isEnough);
                }
            }
        } catch (IOException | HedgerowException e) {
            LOG.log(
                    Level.WARNING,
                    "Cannot delete snapshot files in %s to free disk space".formatted(folder),
                    e);
        }
    }

    private void remove(Path path, boolean alsoUsed) throws IOException {
        names.lock();
        try {
            if (open.getIfPresent(path) == null && Files.exists(path)) {
                // the channel of a file that no version uses can stay open until it is collected
                ChunkFile.open(path, cache).discard();
            } else if (!alsoUsed) {
                return;
            }
            unlink(path);
        } finally {
            names.unlock();
        }
    }

    private void discardUnlinked(BooleanSupplier isEnough) {
        List<ChunkFile> files;
        names.lock();
        try {
            files = List.copyOf(unlinked);
        } finally {
            names.unlock();
        }
        for (ChunkFile file : files) {
            if (!isEnough.getAsBoolean()) {
                file.discard();
            }
        }
    }

    /** Deletes a file whose writer has ended, unless a version in it is complete. */
    public void abandon(ChunkFile file) {
        if (!file.isComplete()) {
            delete(file);
            file.discard();
        }
    }

    /**
     * A version of a graph in a file.
     *
     * @param epoch of its lineage
     * @param tables have their chunks in the file
     */
    public record Snapshot(CommitTimestamp commit, long epoch, Tables tables, ChunkFile file) {}

    private Path folder(GraphId graph) {
        return folder.resolve(graph.value());
    }

    /** Creates an empty file for a version, and deletes the oldest ones of the graph. */
    public ChunkFile create(GraphId graph) {
        Path files = folder(graph);
        names.lock();
        try {
            Files.createDirectories(files);
            List<Path> present = numbered(files);
            for (Path old :
                    present.subList(Math.min(FILES_MAX - 1, present.size()), present.size())) {
                unlink(old);
            }
            // versions of several branches can spill at once
            long next = present.isEmpty() ? 1 : number(present.getFirst()) + 1;
            ChunkFile file =
                    LongStream.iterate(next, number -> number + 1)
                            .mapToObj(number ->
                                    ChunkFile.create(files.resolve(Long.toString(number)), cache))
                            .flatMap(Optional::stream)
                            .findFirst()
                            .orElseThrow();
            open.put(file.path(), file);
            return file;
        } catch (IOException e) {
            throw HedgerowException.ofFile(
                    e, "Cannot access the snapshot directory %s".formatted(files));
        } finally {
            names.unlock();
        }
    }

    private ChunkFile open(Path path) {
        names.lock();
        try {
            return open.get(path, _ -> ChunkFile.open(path, cache));
        } finally {
            names.unlock();
        }
    }

    private void unlink(Path path) throws IOException {
        names.lock();
        try {
            Files.deleteIfExists(path);
            Optional.ofNullable(open.asMap().remove(path)).ifPresent(unlinked::add);
        } finally {
            names.unlock();
        }
    }

    /** The files of a graph, the newest first. */
    private static List<Path> numbered(Path folder) throws IOException {
        var files = new ArrayList<Path>();
        if (Files.isDirectory(folder)) {
            try (DirectoryStream<Path> all = Files.newDirectoryStream(folder)) {
                for (Path each : all) {
                    // systems and people leave other files in folders
                    if (NUMBER.matcher(String.valueOf(each.getFileName())).matches()) {
                        files.add(each);
                    }
                }
            }
        }
        files.sort(Comparator.comparingLong(SnapshotFolder::number).reversed());
        return files;
    }

    private static long number(Path file) {
        return Long.parseLong(String.valueOf(file.getFileName()));
    }

    /** Writes the directory, so that the file can be used after a restart. */
    public void save(Graph graph, String branch, Snapshot snapshot) {
        Optional<Commit> commit = logged(graph, branch, snapshot.commit());
        if (commit.isEmpty()) {
            return;
        }
        var directory = new ByteArrayOutputStream();
        directory.writeBytes(
                ByteBuffer.allocate(Long.BYTES + 2 * Integer.BYTES)
                        .putInt(FORMAT)
                        .putLong(snapshot.commit().value())
                        .putInt(checksum(graph, commit.get(), snapshot.epoch()))
                        .array());
        snapshot.tables().write(directory, snapshot.file());
        snapshot.file().writeDirectory(directory.toByteArray());
    }

    /**
     * The commit if the log of the branch has it. Forks and tags still read the commits of a
     * deleted branch.
     */
    private static Optional<Commit> logged(Graph graph, String branch, CommitTimestamp commit) {
        try {
            return graph.log(branch, Optional.of(commit.next()), 1).stream()
                    .filter(each -> each.id().equals(commit))
                    .findFirst();
        } catch (HedgerowException e) {
            if (e.failure() != Failure.BRANCH_NOT_FOUND) {
                throw e;
            }
            return Optional.empty();
        }
    }

    /** Another release may write a commit differently. Then the graph is read again. */
    private static int checksum(Graph graph, Commit commit, long epoch) {
        return (int) Hashes.value(graph.hashKey(), commit + " " + epoch);
    }

    /** A file whose commit is in the log of a branch. Its tables are not read yet. */
    public record Saved(Commit.Lineage lineage, ChunkFile file, ByteBuffer directory) {
        /** The tables, with their chunks in the file. */
        public Tables tables(Graph graph) {
            Schema schema = graph.schema(lineage.schemaVersion());
            return schema.isOpen()
                    ? OpenTables.read(schema, graph.hashKey(), directory.duplicate(), file)
                    : TablesDirectory.read(schema, graph.hashKey(), directory.duplicate(), file);
        }
    }

    /** The usable files of a graph, the newest first. */
    public List<Saved> list(Graph graph) {
        var saved = new ArrayList<Saved>();
        try {
            numbered(folder(graph.id())).forEach(file -> read(graph, file).ifPresent(saved::add));
        } catch (IOException e) {
            LOG.log(Level.WARNING, "Cannot use the snapshot files", e);
        }
        return saved;
    }

    /** A file that is not complete or does not fit is of no use, and the graph is read again. */
    private Optional<Saved> read(Graph graph, Path path) {
        try {
            ChunkFile file = open(path);
            if (!file.isComplete() || file.isDamaged()) {
                return Optional.empty();
            }
            ByteBuffer directory = file.readDirectory();
            if (directory.getInt() != FORMAT) {
                return Optional.empty();
            }
            Commit.Lineage lineage = graph.lineage(new CommitTimestamp(directory.getLong()));
            int checksum = directory.getInt();
            return logged(graph, lineage.tip().name(), lineage.commit())
                    .filter(each -> checksum(graph, each, lineage.epoch()) == checksum)
                    .map(_ -> new Saved(lineage, file, directory));
        } catch (HedgerowException e) {
            LOG.log(Level.DEBUG, "Ignoring an unusable snapshot file", e);
            return Optional.empty();
        }
    }

    /** Deletes a file that is damaged. Versions that use it can still read the rest. */
    public void delete(ChunkFile file) {
        names.lock();
        try {
            // a newer file can have its name
            if (file.equals(open.getIfPresent(file.path()))) {
                unlink(file.path());
            }
        } catch (IOException e) {
            LOG.log(Level.WARNING, "Cannot delete the damaged snapshot file " + file.path(), e);
        } finally {
            names.unlock();
        }
    }

    /** Deletes the files of a graph. Returns whether all are gone. */
    public boolean delete(GraphId graph) {
        delete(folder(graph));
        try {
            return numbered(folder(graph)).isEmpty();
        } catch (IOException _) {
            return false;
        }
    }

    private void delete(Path files) {
        try {
            for (Path file : numbered(files)) {
                unlink(file);
            }
            Files.deleteIfExists(files);
        } catch (IOException e) {
            LOG.log(
                    Level.WARNING,
                    "Cannot delete the snapshot files of a deleted graph in " + files,
                    e);
        }
    }

    /** Deletes the files of all graphs that do not exist any more. */
    public void deleteAllBut(Predicate<GraphId> existing) {
        if (!Files.isDirectory(folder)) {
            return;
        }
        try (DirectoryStream<Path> graphs = Files.newDirectoryStream(folder)) {
            for (Path files : graphs) {
                String name = String.valueOf(files.getFileName());
                if (GraphId.matches(name) && !existing.test(new GraphId(name))) {
                    delete(files);
                }
            }
        } catch (IOException e) {
            LOG.log(Level.WARNING, "Files of deleted graphs may be left in " + folder, e);
        }
    }
}
