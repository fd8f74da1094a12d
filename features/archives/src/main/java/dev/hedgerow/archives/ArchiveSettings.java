package dev.hedgerow.archives;

import dev.hedgerow.core.route.JsonRecords;
import dev.hedgerow.egress.Egress;
import dev.hedgerow.kernel.ShellWords;
import dev.hedgerow.store.Store;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The settings that the archives of a cell depend on. They are stored, so that an instance that
 * takes over its volume can tell which it lacks.
 *
 * @param owner the cluster, or the single server, that has started last
 */
public record ArchiveSettings(
        String owner, Optional<String> location, Optional<Duration> interval) {
    private static final JsonRecords<ArchiveSettings> ROWS =
            new JsonRecords<>(Archives.SPACE, "settings", ArchiveSettings.class);
    private static final String CELL = "cell";

    /** A new owner that lacks a setting inherits the stored ones. Its next start replaces them. */
    static void record(Store store, String owner, Egress.Archive archive) {
        var own = new ArchiveSettings(owner, archive.address(), archive.backupInterval());
        store.transact(tx -> {
            Optional<ArchiveSettings> stored = ROWS.find(tx, CELL);
            ArchiveSettings next =
                    stored.filter(row ->
                                    !row.owner.equals(owner) && !row.missingIn(archive).isEmpty())
                            .map(row -> new ArchiveSettings(owner, row.location, row.interval))
                            .orElse(own);
            return stored.map(next::equals).orElse(own.location.isEmpty())
                    ? next
                    : ROWS.put(tx, CELL, next);
        });
    }

    /** The settings of the previous instance that this one lacks, as flags. */
    public static List<String> missing(Store store, Egress.Archive archive) {
        return store.transact(tx -> ROWS.find(tx, CELL))
                .map(row -> row.missingIn(archive))
                .orElse(List.of());
    }

    private List<String> missingIn(Egress.Archive archive) {
        var flags = new ArrayList<String>();
        if (!location.equals(archive.address())) {
            location.ifPresent(each -> flags.add(ShellWords.of("--archive-location", each)));
        }
        if (archive.backupInterval().isEmpty()) {
            interval.ifPresent(
                    each -> flags.add("--backup-interval %ds".formatted(each.toSeconds())));
        }
        return flags;
    }
}
