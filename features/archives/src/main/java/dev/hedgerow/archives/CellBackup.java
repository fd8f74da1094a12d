package dev.hedgerow.archives;

import dev.hedgerow.cells.CellLink;
import dev.hedgerow.core.Core;
import dev.hedgerow.database.host.Copies;
import dev.hedgerow.egress.Egress;
import dev.hedgerow.kernel.DurableFiles;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Platform;
import dev.hedgerow.operations.OperationType;
import dev.hedgerow.operations.Origin;
import dev.hedgerow.operations.Schedule;
import dev.hedgerow.operations.Schedules;
import dev.hedgerow.operations.Steps;
import dev.hedgerow.operations.Target;
import dev.hedgerow.store.Backups;
import dev.hedgerow.store.Store;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Operation that adds a checkpoint of the store to the cell's {@link BackupSeries}. RocksDB's
 * tables never change, so only new ones are read and uploaded.
 */
public final class CellBackup implements OperationType<CellBackup.Request> {
    private static final String KIND = "back-up-cell";
    static final String CELL = "cell";
    private static final int CHUNK_BYTES = 16 << 20;
    private static final CellLink.Method<Instant, Boolean> COVERS =
            new CellLink.Method<>("backup.covers", Instant.class, Boolean.class);

    /** Twice what a move allows between the clocks of its cells. */
    private static final Duration SKEW = Duration.ofSeconds(20);

    private final Core core;
    private final Egress.Archive archive;

    /** The id of the cluster, or of a server that runs alone. */
    private final String owner;

    /**
     * The sums of the chunks of each file in this process's last backup. The key is the file's own
     * sum, so a name that a restored store uses again cannot mislead.
     */
    private volatile Map<String, List<String>> remembered = Map.of();

    /** The stored request; {@code manual} is absent in that of the schedule. */
    public record Request(Optional<Boolean> manual) {
        static final Request SCHEDULED = new Request(Optional.empty());
    }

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
     * Creates or removes the schedule, as the settings of this server say. A server without any
     * archive location has probably lost its settings, so there the schedule stays, and fails
     * visibly.
     */
    public void schedule(Origin origin) {
        ArchiveSettings.record(core.store(), owner, archive);
        var schedules = new Schedules(core.operations());
        if (archive.backupInterval().isPresent()) {
            var _ =
                    schedules.put(
                            KIND,
                            this,
                            Request.SCHEDULED,
                            new Schedule.Plan(
                                    archive.backupInterval().get(), Schedule.Overlap.SKIP, 1_000),
                            origin);
            if (last(core.store()).isEmpty()
                    && !core.operations().inFlight(targets(Request.SCHEDULED).getFirst())) {
                var _ = core.operations().enqueue(this, Request.SCHEDULED, origin);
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
        BackupSeries.Written written =
                steps.run("upload", BackupSeries.Written.class, () -> upload(request, steps));
        steps.commit(
                "record",
                tx -> GraphBackup.LAST.put(tx, CELL, BackupSeries.time(written.backup())));
        steps.output(written);
    }

    private BackupSeries.Written upload(Request request, Steps steps) {
        Store store = core.store();
        var series = BackupSeries.ofCell(archive, name(core));
        var writer =
                new BackupWriter(
                        series,
                        owner,
                        store.time(),
                        request.manual().orElse(false),
                        BackupCheck.hasFailed(store, CELL),
                        bytes -> steps.progress().at(bytes, "bytes"));
        try {
            checkpoint(series, writer);
        } catch (IOException e) {
            throw HedgerowException.ofFile(
                    e,
                    "Cannot back up the cell: failed to read the snapshot of its data from the server's disk");
        }
        return writer.finish(
                store.expiryTime(),
                retained ->
                        Copies.forgetBackups(
                                store,
                                place(series),
                                id ->
                                        id.startsWith(owner + "/")
                                                && !retained.contains(id)
                                                && BackupSeries.time(id)
                                                        .isBefore(BackupSeries.time(writer.id()))));
    }

    private static String place(BackupSeries series) {
        return series.directory() + " in the archive location";
    }

    private void checkpoint(BackupSeries series, BackupWriter writer) throws IOException {
        Store store = core.store();
        Path folder =
                Files.createTempDirectory(
                        Files.createDirectories(core.graphs().temporaryFolder()), "backup");
        try {
            store.catchUp();
            Backups.Backup backup = store.backup(folder);
            store.transact(tx -> {
                Copies.recordBackup(tx, backup.stamp(), place(series), writer.id());
                return backup;
            });
            var sums = new HashMap<Path, String>();
            backup.files()
                    .forEach(file ->
                            sums.put(Backups.files(folder).resolve(file.name()), file.sha256()));
            var next = new HashMap<String, List<String>>();
            for (Path file : tree(folder).stream().filter(Files::isRegularFile).toList()) {
                Optional<String> sum = Optional.ofNullable(sums.get(file));
                List<String> chunks =
                        add(writer, Platform.withSlashes(folder.relativize(file)), file, sum);
                sum.ifPresent(each -> next.put(each, chunks));
            }
            remembered = next;
        } finally {
            DurableFiles.discard(folder);
        }
    }

    /** Returns the sums of the file's chunks. */
    private List<String> add(BackupWriter writer, String label, Path file, Optional<String> sum)
            throws IOException {
        long size = Files.size(file);
        List<String> known = sum.map(remembered::get).orElse(List.of());
        var chunks = new ArrayList<>(known);
        for (int i = 0; i <= size / CHUNK_BYTES; i++) {
            long from = (long) i * CHUNK_BYTES;
            int length = (int) Math.min(CHUNK_BYTES, size - from);
            if (known.isEmpty()) {
                chunks.add(writer.add(label, read(file, from, length)));
            } else {
                String chunk = known.get(i);
                writer.addRemembered(
                        label,
                        chunk,
                        length,
                        () -> verified(label, chunk, read(file, from, length)));
            }
        }
        return chunks;
    }

    private static byte[] verified(String label, String sum, byte[] content) {
        if (!ArchiveFiles.sha256(content).equals(sum)) {
            throw HedgerowException.of(
                    Failure.CORRUPT,
                    "The file %s is corrupt on this server's disk: replace the member, or restore a backup"
                            .formatted(label));
        }
        return content;
    }

    private static byte[] read(Path file, long from, int length) {
        try (InputStream in = Files.newInputStream(file)) {
            in.skipNBytes(from);
            return in.readNBytes(length);
        } catch (IOException e) {
            throw HedgerowException.ofFile(e, "Cannot back up the cell: failed to read " + file);
        }
    }

    private static List<Path> tree(Path folder) throws IOException {
        try (Stream<Path> all = Files.walk(folder)) {
            return all.sorted().toList();
        }
    }

    /**
     * Downloads a backup into an empty directory, in the form that {@link Store#backup} writes. A
     * failure leaves it empty.
     */
    public static void fetch(BackupSeries series, String backup, Path folder) {
        var created = new HashSet<Path>();
        try {
            download(series, backup, folder, created);
        } catch (HedgerowException e) {
            created.forEach(DurableFiles::delete);
            throw e;
        }
    }

    private static void download(
            BackupSeries series, String backup, Path folder, Set<Path> created) {
        BackupSeries.Manifest manifest = series.manifest(backup);
        ArchiveFiles chunks = series.chunks(backup);
        for (BackupSeries.Piece piece : manifest.pieces()) {
            if (!piece.label().matches("(\\w+/)?\\w[\\w.-]*")) {
                throw chunks.damaged(backup);
            }
            Path file = folder.resolve(piece.label());
            created.add(folder.resolve(Path.of(piece.label()).getName(0)));
            try {
                Files.createDirectories(Objects.requireNonNull(file.getParent()));
                Files.write(
                        file,
                        series.read(chunks, manifest, piece),
                        StandardOpenOption.CREATE,
                        StandardOpenOption.APPEND);
            } catch (IOException e) {
                throw HedgerowException.ofFile(e, "Cannot write the downloaded backup to " + file);
            }
        }
    }

    /** The name of this cell. */
    public static String name(Core core) {
        CellLink link = core.cells().link();
        return link.topology().peer(link.self()).orElseGet(() -> link.peer(link.self())).name();
    }
}
