package dev.hedgerow.database.host;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.hedgerow.cells.Cells;
import dev.hedgerow.cells.Placements;
import dev.hedgerow.cypher.CsvSource;
import dev.hedgerow.database.DatabaseOptions;
import dev.hedgerow.embeddings.ModelSettings;
import dev.hedgerow.embeddings.Models;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.kernel.DiskBudget;
import dev.hedgerow.kernel.DurableFiles;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.FolderLock;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.PrivateFolders;
import dev.hedgerow.query.Queries;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Stores;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;

/**
 * Opens a data directory for a program. Its layout is that of a server, which can serve it later.
 */
final class DataDirectory {
    private static final Placements.Limits GRAPHS = new Placements.Limits(10_000, 10_000, 100);

    /**
     * The loggers are held, because the log manager forgets the level of a logger that nobody
     * refers to.
     */
    private static final List<Logger> LOGGERS =
            List.of(Logger.getLogger("dev.hedgerow"), Logger.getLogger("org.apache.lucene"));

    private static final ReentrantLock PREPARATION = new ReentrantLock();

    @GuardedBy("PREPARATION")
    private static boolean isPrepared;

    private DataDirectory() {}

    /** The parts that are open. The lock is released last. */
    record Opened(FolderLock lock, DiskBudget disk, Models models, Engine engine) {
        void release() {
            models.close();
            disk.close();
            lock.close();
        }
    }

    static Opened open(Path data, DatabaseOptions options, Environment environment) {
        List<ModelSettings> modelSettings = modelSettings(options);
        if (PrivateFolders.isUnused(data)) {
            var _ = PrivateFolders.make(data);
        } else if (Stream.of("lock", "store").map(data::resolve).noneMatch(Files::exists)) {
            throw refused(
                    data, "is not empty and contains no database: choose a new or empty directory");
        }
        FolderLock lock = FolderLock.take(data);
        Store store = null;
        DiskBudget disk = null;
        Models models = Models.NONE;
        try {
            requireStandalone(data);
            Stream.of("store", "volumes", "libraries")
                    .map(data::resolve)
                    .forEach(PrivateFolders::make);
            disk = Identity.openBudget(data);
            prepare(data);
            store = Stores.open(data.resolve("store"), environment);
            models =
                    Models.of(
                            modelSettings,
                            options.embeddingHub(),
                            data.resolve("models"),
                            environment);
            return new Opened(lock, disk, models, start(data, store, options, models, environment));
        } catch (RuntimeException | Error e) {
            models.close();
            if (store != null) {
                store.close();
            }
            if (disk != null) {
                disk.close();
            }
            lock.close();
            throw e;
        }
    }

    private static List<ModelSettings> modelSettings(DatabaseOptions options) {
        try {
            return ModelSettings.parse(options.embeddingModels());
        } catch (IllegalArgumentException e) {
            throw HedgerowException.of(
                    Failure.INVALID_CONFIGURATION,
                    "Invalid option embeddingModels: " + e.getMessage());
        }
    }

    private static void requireStandalone(Path data) {
        if (Files.exists(data.resolve("restored"))) {
            throw refused(data, "was restored from a backup: start 'hedgerow up' on it once");
        }
        if (Identity.hasLostStore(data)) {
            throw HedgerowException.of(
                    Failure.CORRUPT,
                    "The directory %s is empty, but the database had data: restore a backup"
                            .formatted(data.resolve("store")));
        }
    }

    /**
     * Loads the native library, and turns off logging that the program has not configured, once for
     * the process.
     */
    private static void prepare(Path data) {
        PREPARATION.lock();
        try {
            if (!isPrepared) {
                LOGGERS.stream()
                        .filter(each -> each.getLevel() == null)
                        .forEach(each -> each.setLevel(Level.OFF));
                Stores.loadLibrary(data.resolve("libraries"));
                isPrepared = true;
            }
        } finally {
            PREPARATION.unlock();
        }
    }

    private static Engine start(
            Path data,
            Store store,
            DatabaseOptions options,
            Models models,
            Environment environment) {

        Cells cells =
                Cells.open(
                        store,
                        (_, _, _, _, _) -> {
                            throw refused(
                                    data,
                                    "is open in embedded mode, which cannot reach the other cells of a fleet: connect to a server");
                        },
                        GRAPHS,
                        environment);
        if (cells.link().topology().isDistributed() || !cells.link().isControl()) {
            throw refused(data, "is a cell of a fleet: connect to its server");
        }
        // Without the record, an erasure would not know what a server has kept.
        if (store.transact(GraphParts::recorded).isEmpty()
                && Files.exists(data.resolve("identity"))
                && Files.exists(data.resolve("token"))) {
            throw refused(data, "is from an older server: start 'hedgerow up' on it once");
        }
        Identity identity = Identity.next(data, store, environment, _ -> false);
        // A server uses the same directory, so that an erasure by either reaches the files of both.
        Path files = identity.files(data);
        Path uploads = data.resolve("uploads");
        DurableFiles.delete(uploads);
        var _ = PrivateFolders.make(uploads);
        var settings =
                new Queries.Settings(
                        options.graphBytes(),
                        Optional.of(files.resolve("snapshots")),
                        // One account can use half of the pool.
                        2 * Math.min(options.workingBytes(), Long.MAX_VALUE / 4),
                        options.threads(),
                        Duration.ofSeconds(1),
                        CsvSource.NONE,
                        models,
                        LoadRequest.Limits.BULK_ROWS,
                        LoadRequest.Limits.TRANSACTION_BYTES);
        var engine = new Engine(store, cells, uploads, settings, environment);
        engine.graphs()
                .onUse(graph -> {
                    if (store.transfers().isHidden(Graphs.keys(graph))) {
                        throw HedgerowException.of(
                                Failure.WRONG_STATE,
                                "The graph %s is hibernated: start a server on this directory and run 'hedgerow graph wake'"
                                        .formatted(graph));
                    }
                });
        engine.parts().install(List.of());
        engine.start(identity, List.of(), 2);
        return engine;
    }

    private static HedgerowException refused(Path data, String reason) {
        return HedgerowException.of(
                Failure.WRONG_STATE, "The directory %s %s".formatted(data, reason));
    }
}
