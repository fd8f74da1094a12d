package dev.hedgerow.archives;

import dev.hedgerow.cells.CellLink;
import dev.hedgerow.core.Core;
import dev.hedgerow.database.host.Copies;
import dev.hedgerow.egress.Egress;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.operations.OperationType;
import dev.hedgerow.operations.Origin;
import dev.hedgerow.operations.Schedule;
import dev.hedgerow.operations.Schedules;
import dev.hedgerow.operations.Steps;
import dev.hedgerow.operations.Target;
import dev.hedgerow.store.Store;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/**
 * Operation that adds a checkpoint of the store to the cell's {@link BackupSeries}. RocksDB's
 * tables never change, so only new ones are uploaded.
 */
public final class CellBackup implements OperationType<CellBackup.Request> {
    private static final String KIND = "back-up-cell";
    private static final String CELL = "cell";
    private static final int CHUNK_BYTES = 16 << 20;
    private static final CellLink.Method<Instant, Boolean> COVERS =
            new CellLink.Method<>("backup.covers", Instant.class, Boolean.class);

    /** Twice what a move allows between the clocks of its cells. */
    private static final Duration SKEW = Duration.ofSeconds(20);

    private final Core core;
    private final Egress.Archive archive;

    /** The id of the cluster, or of a node that runs alone. */
    private final String owner;

    /** The stored request. */
    public record Request() {}

    CellBackup(Core core, String owner) {
        this.owner = owner;
        this.core = core;
        archive = core.egress().archive();
        core.cells()
                .link()
                .serve(
                        COVERS,
                        time ->
                                archive.backupInterval().isEmpty()
                                        || last(core.store()).filter(time::isBefore).isPresent());
    }

    /** When the last backup began. */
    public static Optional<Instant> last(Store store) {
        return store.transact(tx -> GraphBackup.LAST.find(tx, CELL));
    }

    /** Whether a cell has begun a complete backup after this time, or schedules none. */
    public static boolean covers(CellLink link, int cell, Instant time) {
        return link.call(cell, COVERS, time.plus(SKEW));
    }

    /**
     * Creates or removes the schedule, as the settings of this node say. A node without any archive
     * location has probably lost its settings, so there the schedule stays, and fails visibly.
     */
    public void schedule(Origin origin) {
        ArchiveSettings.record(core.store(), owner, archive);
        var schedules = new Schedules(core.operations());
        if (archive.backupInterval().isPresent()) {
            var _ =
                    schedules.put(
                            KIND,
                            this,
                            new Request(),
                            new Schedule.Plan(
                                    archive.backupInterval().get(), Schedule.Overlap.SKIP, 1_000),
                            origin);
            if (last(core.store()).isEmpty()
                    && !core.operations().inFlight(targets(new Request()).getFirst())) {
                var _ = core.operations().enqueue(this, new Request(), origin);
            }
        } else if (archive.address().isPresent() && schedules.find(KIND).isPresent()) {
            schedules.remove(KIND);
        }
    }

    @Override
    public String kind() {
        return KIND;
    }

    @Override
    public Class<Request> request() {
        return Request.class;
    }

    @Override
    public List<Target> targets(Request request) {
        return List.of(Target.exclusive("backup", CELL));
    }

    @Override
    public void run(Request request, Steps steps) {
        var series = BackupSeries.ofCell(archive, name(core));
        BackupSeries.Written written =
                steps.run(
                        "upload",
                        BackupSeries.Written.class,
                        () ->
                                series.write(
                                        owner,
                                        core.store().time(),
                                        bytes -> steps.progress().at(bytes, "bytes"),
                                        pieces -> {
                                            try {
                                                checkpoint(series, pieces);
                                            } catch (IOException e) {
                                                throw HedgerowException.ofFile(
                                                        e,
                                                        "The checkpoint of the store cannot be read");
                                            }
                                        }));
        steps.commit(
                "record",
                tx -> GraphBackup.LAST.put(tx, CELL, BackupSeries.time(written.backup())));
        steps.output(written);
    }

    private void checkpoint(BackupSeries series, BiConsumer<String, byte[]> pieces)
            throws IOException {
        Store store = core.store();
        Path folder =
                Files.createTempDirectory(
                        Files.createDirectories(core.graphs().temporaryFolder()), "backup");
        try {
            store.catchUp();
            CommitTimestamp upTo = store.backup(folder).stamp();
            store.transact(tx -> {
                Copies.recordBackup(tx, upTo, series.directory() + " in the archive location");
                return upTo;
            });
            for (Path file : tree(folder).stream().filter(Files::isRegularFile).toList()) {
                try (InputStream in = Files.newInputStream(file)) {
                    byte[] chunk;
                    do {
                        chunk = in.readNBytes(CHUNK_BYTES);
                        pieces.accept(folder.relativize(file).toString(), chunk);
                    } while (chunk.length == CHUNK_BYTES);
                }
            }
        } finally {
            for (Path each : tree(folder).reversed()) {
                Files.delete(each);
            }
        }
    }

    private static List<Path> tree(Path folder) throws IOException {
        try (Stream<Path> all = Files.walk(folder)) {
            return all.sorted().toList();
        }
    }

    /** Downloads a backup into an empty directory, in the form that {@link Store#backup} writes. */
    public static void fetch(BackupSeries series, String backup, Path folder) {
        ArchiveFiles chunks = series.chunks(backup);
        for (BackupSeries.Piece piece : series.manifest(backup).pieces()) {
            if (!piece.label().matches("(\\w+/)?\\w[\\w.-]*")) {
                throw chunks.damaged(backup);
            }
            Path file = folder.resolve(piece.label());
            try {
                Files.createDirectories(Objects.requireNonNull(file.getParent()));
                Files.write(
                        file,
                        chunks.read(piece.sha256(), piece.sha256()),
                        StandardOpenOption.CREATE,
                        StandardOpenOption.APPEND);
            } catch (IOException e) {
                throw HedgerowException.ofFile(e, "Cannot write " + file);
            }
        }
    }

    /** The name of this cell. */
    public static String name(Core core) {
        CellLink link = core.cells().link();
        return link.topology().peer(link.self()).orElseGet(() -> link.peer(link.self())).name();
    }
}
