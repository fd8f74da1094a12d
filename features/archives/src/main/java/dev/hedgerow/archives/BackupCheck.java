package dev.hedgerow.archives;

import dev.hedgerow.core.Core;
import dev.hedgerow.core.route.JsonRecords;
import dev.hedgerow.egress.Egress;
import dev.hedgerow.graph.CatalogEntry;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.operations.OperationType;
import dev.hedgerow.operations.Origin;
import dev.hedgerow.operations.RetryPolicy;
import dev.hedgerow.operations.Schedule;
import dev.hedgerow.operations.Schedules;
import dev.hedgerow.operations.Steps;
import dev.hedgerow.operations.Target;
import dev.hedgerow.store.Store;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Operation that downloads every chunk of an archived backup and verifies it, like {@code restic
 * check --read-data}. A failure is recorded until a check of the newest backup of that graph or
 * cell succeeds. The record raises an alert, and makes backups verify every chunk that they share.
 * A backup relies unread only on chunks of its predecessor, so an intact newest backup ends the
 * spread of damage, and an intact older one proves nothing.
 *
 * <p>It does not exclude backups, which would then be late by the time of a download.
 */
record BackupCheck(Core core) implements OperationType<BackupCheck.Request> {
    static final String KIND = "check-backup";

    /** The message of the last check that has failed; by the id of the graph, or "cell". */
    static final JsonRecords<String> FAILED =
            new JsonRecords<>(Archives.SPACE, "failed-check", String.class);

    /**
     * The stored request.
     *
     * @param graph its id; absent for the cell
     * @param backup absent for the newest
     */
    record Request(Optional<String> graph, Optional<String> backup) {
        String subject() {
            return graph.orElse(CellBackup.CELL);
        }
    }

    /** The result, with the bytes before compression. */
    record Checked(String backup, int chunks, long bytes) {}

    /**
     * The result of the step.
     *
     * @param wasNewest at the start of the check, which frequent backups overtake
     */
    record Verified(Checked checked, boolean wasNewest) {}

    /** The failed checks of the cell, and of the graphs that are not deleted. */
    static Map<String, String> failures(Core core) {
        var failures = new TreeMap<>(FAILED.all(core.store()));
        failures.keySet()
                .removeIf(each ->
                        GraphId.matches(each) && core.graphs().find(new GraphId(each)).isEmpty());
        return failures;
    }

    static Target target(String subject) {
        return Target.exclusive("backup-check", subject);
    }

    static boolean hasFailed(Store store, String subject) {
        return store.transact(tx -> FAILED.find(tx, subject)).isPresent();
    }

    /** Creates or removes the schedule for the cell, like {@link CellBackup#schedule}. */
    void schedule(Origin origin) {
        Egress.Archive archive = core.egress().archive();
        var schedules = new Schedules(core.operations());
        if (archive.checkInterval().isPresent()) {
            var plan =
                    new Schedule.Plan(archive.checkInterval().get(), Schedule.Overlap.SKIP, 1_000);
            var _ =
                    schedules.put(
                            KIND,
                            this,
                            new Request(Optional.empty(), Optional.empty()),
                            plan,
                            origin);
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
        Target own = target(request.subject());
        return request.graph()
                .map(id -> List.of(Target.shared("graph", id), own))
                .orElse(List.of(own));
    }

    @Override
    public RetryPolicy retry() {
        RetryPolicy standard = RetryPolicy.STANDARD;
        return new RetryPolicy(
                standard.attempts(), standard.first(), standard.max(), Set.of(Failure.CORRUPT));
    }

    @Override
    public void run(Request request, Steps steps) {
        Verified verified =
                steps.run("verify", Verified.class, () -> recordingFailure(request, steps));
        if (verified.wasNewest()) {
            steps.commit("record", tx -> FAILED.delete(tx, request.subject()));
        }
        steps.output(verified.checked());
    }

    private Verified recordingFailure(Request request, Steps steps) {
        try {
            String newest = find(new Request(request.graph(), Optional.empty()));
            String backup = request.backup().isPresent() ? find(request) : newest;
            return new Verified(read(series(request), backup, steps), backup.equals(newest));
        } catch (HedgerowException e) {
            // a cancellation says nothing about the backup
            steps.progress().check();
            var _ =
                    core.store()
                            .transact(tx -> {
                                // nothing would remove the record of a graph that is gone
                                var _ =
                                        request.graph()
                                                .map(id ->
                                                        core.graphs().entry(tx, new GraphId(id)));
                                return FAILED.put(
                                        tx, request.subject(), String.valueOf(e.getMessage()));
                            });
            throw e;
        }
    }

    private BackupSeries series(Request request) {
        Egress.Archive archive = core.egress().archive();
        if (request.graph().isEmpty()) {
            return BackupSeries.ofCell(archive, CellBackup.name(core));
        }
        CatalogEntry graph = core.graphs().entry(new GraphId(request.graph().get()));
        return BackupSeries.ofGraph(archive, graph.tenant(), graph.name());
    }

    /** The id of the backup. Those of other graphs that have had the name do not count. */
    String find(Request request) {
        return series(request).require(request.backup(), request.graph());
    }

    private static Checked read(BackupSeries series, String backup, Steps steps) {
        ArchiveFiles chunks = series.chunks(backup);
        var seen = new HashSet<String>();
        long bytes = 0;
        try {
            BackupSeries.Manifest manifest = series.manifest(backup);
            series.requireChunks(backup, manifest);
            for (BackupSeries.Piece piece : manifest.pieces()) {
                if (seen.add(piece.sha256())) {
                    bytes += series.read(chunks, manifest, piece).length;
                    steps.progress().at(bytes, "bytes");
                }
            }
        } catch (HedgerowException e) {
            if (!series.list().contains(backup)) {
                throw HedgerowException.causedBy(
                        e,
                        Failure.NOT_FOUND,
                        ("The backup %s expired and was deleted during the check: check one made by 'hedgerow"
                                        + " backup create', which does not expire")
                                .formatted(backup));
            }
            if (e.failure() == Failure.CORRUPT) {
                throw HedgerowException.causedBy(
                        e,
                        Failure.CORRUPT,
                        ("The backup %s cannot be restored."
                                        + " Run 'hedgerow backup create' to rewrite the damaged chunks from the current data, then"
                                        + " check the new backup. %s")
                                .formatted(backup, e.getMessage()));
            }
            throw e;
        }
        return new Checked(backup, seen.size(), bytes);
    }
}
