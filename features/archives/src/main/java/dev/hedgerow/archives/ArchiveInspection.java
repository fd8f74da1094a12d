package dev.hedgerow.archives;

import dev.hedgerow.api.ServerStatus;
import dev.hedgerow.core.Core;
import dev.hedgerow.egress.Egress;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Checks that this server can read and continue the archives of its cell. It changes nothing. */
public final class ArchiveInspection {
    private static final Duration TIME_MAX = Duration.ofSeconds(10);
    private static final int PROBLEMS_MAX = 10;

    private final Core core;
    private final Egress.Archive archive;
    private final Clock clock;
    private final Deadline deadline;
    private final Set<Optional<String>> needed = new HashSet<>();
    private final Set<String> problems = new LinkedHashSet<>();
    private int checked;
    private int skipped;

    private ArchiveInspection(Core core) {
        this.core = core;
        archive = core.egress().archive();
        clock = core.environment().clock();
        deadline = clock.deadline(TIME_MAX);
    }

    /**
     * Reads the index of each hibernated graph, and the newest manifest of the cell and of each
     * graph, and looks for their objects in a listing.
     */
    static ServerStatus.Archive of(Core core) {
        return new ArchiveInspection(core).inspect();
    }

    private ServerStatus.Archive inspect() {
        BackupCheck.failures(core).entrySet().stream()
                .limit(PROBLEMS_MAX / 2)
                .forEach(each ->
                        problems.add(
                                "A 'backup check' of %s has failed, and the newest backup has not passed a check since: %s"
                                        .formatted(
                                                each.getKey().equals(CellBackup.CELL)
                                                        ? "the cell"
                                                        : each.getKey(),
                                                each.getValue())));
        if (archive.address().isPresent()) {
            attempt("New archives", () -> ArchiveFiles.requireKey(archive));
            series("The backups of the cell", BackupSeries.ofCell(archive, CellBackup.name(core)));
        }
        Hibernation.SLEEPERS
                .all(core.store())
                .forEach((graph, row) -> {
                    needed.add(row.key());
                    attempt("The hibernated graph " + graph, () -> pages(row));
                });
        if (archive.address().isPresent()) {
            GraphBackup.LAST.all(core.store()).keySet().stream()
                    .filter(GraphId::matches)
                    .flatMap(graph -> core.graphs().find(new GraphId(graph)).stream())
                    .forEach(graph ->
                            series(
                                    "The backups of " + graph.id(),
                                    BackupSeries.ofGraph(archive, graph.tenant(), graph.name())));
        }
        return new ServerStatus.Archive(
                archive.address(),
                archive.keys().ids(),
                ids(needed),
                needed.contains(Optional.<String>empty()),
                checked,
                skipped,
                List.copyOf(problems));
    }

    private void series(String what, BackupSeries series) {
        attempt(
                what,
                () -> {
                    needed.addAll(series.keys());
                    series.list().stream()
                            .findFirst()
                            .ifPresent(newest ->
                                    series.requireChunks(newest, series.manifest(newest)));
                });
    }

    private void pages(Hibernation.Sleeper row) {
        int pages = Hibernation.index(archive, row).size();
        var files = new ArchiveFiles(archive, row.directory());
        Map<String, Long> sizes = files.sizes();
        for (int page = 0; page < pages; page++) {
            if (sizes.getOrDefault(String.valueOf(page), 0L) == 0) {
                throw files.damaged(String.valueOf(page));
            }
        }
    }

    private void attempt(String what, Runnable check) {
        if (problems.size() >= PROBLEMS_MAX || deadline.passed(clock)) {
            skipped++;
            return;
        }
        checked++;
        try {
            check.run();
        } catch (HedgerowException e) {
            problems.add(what + ": " + e.getMessage());
        }
    }

    private static List<String> ids(Set<Optional<String>> keys) {
        return keys.stream().flatMap(Optional::stream).sorted().toList();
    }

    /**
     * The settings that this server lacks for the hibernated graphs and the backups of its cell, as
     * flags.
     *
     * @throws HedgerowException if it cannot list the archive, or may not write to it
     */
    public static List<String> missingKeys(Core core) {
        Egress.Archive archive = core.egress().archive();
        if (archive.address().isEmpty()) {
            return List.of();
        }
        var needed = new HashSet<>(BackupSeries.ofCell(archive, CellBackup.name(core)).keys());
        Hibernation.SLEEPERS.all(core.store()).values().forEach(row -> needed.add(row.key()));
        needed.removeIf(archive.keys()::reads);
        var flags = new ArrayList<String>();
        if (needed.remove(Optional.<String>empty())) {
            flags.add("--archive-plaintext");
        }
        if (needed.isEmpty()) {
            ArchiveFiles.requireKey(archive);
        } else {
            flags.add(
                    "--archive-key-file FILE (with the keys %s)"
                            .formatted(String.join(", ", ids(needed))));
        }
        return flags;
    }
}
