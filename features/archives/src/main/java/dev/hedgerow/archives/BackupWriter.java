package dev.hedgerow.archives;

import dev.hedgerow.archives.BackupSeries.Manifest;
import dev.hedgerow.archives.BackupSeries.Piece;
import dev.hedgerow.egress.ArchiveKeys;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/**
 * Adds one backup to a {@link BackupSeries}, and then thins the earlier ones of its owner. It
 * uploads the chunks that the archive lacks, and scrubs some of the others: it reads them, and
 * replaces damaged ones. One thread uses it.
 */
final class BackupWriter {
    /** A chunk whose content is at hand is scrubbed by one of so many backups, round-robin. */
    private static final int SCRUB_BACKUPS = 16;

    /** A remembered chunk is scrubbed once in this time, however frequent the backups are. */
    private static final long SCRUB_MILLIS = Duration.ofDays(7).toMillis();

    private final BackupSeries series;
    private final ArchiveKeys keys;
    private final ArchiveFiles chunks;
    private final String id;
    private final Instant at;
    private final LongConsumer progress;
    private final List<String> earlier;
    private final Instant previous;
    private final long number;
    private final Set<String> present;
    private final List<Piece> pieces = new ArrayList<>();
    private long bytes;
    private long uploaded;

    /**
     * @param progress receives the bytes so far
     * @throws HedgerowException as {@link ArchiveFiles#beginWrite}
     */
    BackupWriter(
            BackupSeries series,
            String owner,
            Instant at,
            boolean isManual,
            LongConsumer progress) {
        ArchiveFiles.beginWrite(series.archive(), owner);
        this.series = series;
        this.at = at;
        this.progress = progress;
        keys = series.archive().keys();
        chunks = series.chunks(owner);
        id = BackupSeries.id(owner, at, isManual);
        earlier =
                series.list().stream()
                        .filter(each -> each.startsWith(owner + "/") && !each.equals(id))
                        .toList();
        Optional<String> last = earlier.stream().findFirst();
        previous = last.map(BackupSeries::time).orElse(at);
        number = last.flatMap(this::intact).map(Manifest::number).orElse(0L);
        present = chunks.names();
    }

    String id() {
        return id;
    }

    /** Adds a piece, and returns its SHA-256. */
    String add(String label, byte[] content) {
        String sum = ArchiveFiles.sha256(content);
        boolean scrubs = Character.digit(sum.charAt(0), SCRUB_BACKUPS) == number % SCRUB_BACKUPS;
        add(new Piece(label, sum), content.length, scrubs, () -> content);
        return sum;
    }

    /** Adds a piece with a known sum. Its content is read only if the archive needs it. */
    void addRemembered(Piece piece, int length, Supplier<byte[]> content) {
        long phase = HexFormat.fromHexDigitsToLong(piece.sha256(), 0, 12);
        boolean scrubs =
                (previous.toEpochMilli() + phase) / SCRUB_MILLIS
                        != (at.toEpochMilli() + phase) / SCRUB_MILLIS;
        add(piece, length, scrubs, content);
    }

    private void add(Piece piece, int length, boolean scrubs, Supplier<byte[]> content) {
        bytes += length;
        progress.accept(bytes);
        String name = keys.name(keys.current(), piece.sha256());
        if (present.add(name) || (scrubs && isDamaged(name, piece.sha256()))) {
            chunks.write(name, content.get());
            uploaded += length;
        }
        pieces.add(piece);
    }

    private boolean isDamaged(String name, String sum) {
        try {
            var _ = chunks.read(name, sum);
            return false;
        } catch (HedgerowException _) {
            return true;
        }
    }

    /**
     * Writes the manifest, which completes the backup.
     *
     * @param thinned gets the ids of the owner's backups if nothing is left of any other
     */
    BackupSeries.Written finish(Consumer<Set<String>> thinned) {
        var manifest = new Manifest(BackupSeries.FORMAT, number + 1, keys.current(), pieces);
        Set<String> unused = chunks.names();
        Set<String> used = series.names(manifest);
        if (!unused.containsAll(used)) {
            throw HedgerowException.of(
                    Failure.UNAVAILABLE,
                    "Chunks have disappeared from %s during the backup"
                            .formatted(chunks.location()));
        }
        series.put(id, manifest);
        unused.removeAll(used);
        var retention = new BackupRetention(series.archive().kept(), at);
        if (retention.isDue(earlier)) {
            var retained = new HashSet<>(retention.retained(earlier));
            earlier.stream().filter(each -> !retained.contains(each)).forEach(series::delete);
            if (sweep(unused, retained)) {
                retained.add(id);
                thinned.accept(retained);
            }
        }
        return new BackupSeries.Written(id, bytes, uploaded);
    }

    /**
     * Deletes the chunks that no retained backup needs. Returns false if that is not known of all.
     */
    private boolean sweep(Set<String> unused, Set<String> retained) {
        boolean isExact = true;
        for (String each : retained) {
            if (unused.isEmpty()) {
                break;
            }
            try {
                unused.removeAll(series.names(series.manifest(each)));
            } catch (HedgerowException e) {
                requireUnreadable(e);
                if (e.failure() == Failure.CORRUPT) {
                    return false;
                }
                isExact = false;
                unused.removeIf(name -> !keys.reads(ArchiveKeys.keyOf(name)));
            }
        }
        unused.forEach(each -> {
            progress.accept(bytes);
            chunks.location().delete(each);
        });
        return isExact;
    }

    private Optional<Manifest> intact(String backup) {
        try {
            return Optional.of(series.manifest(backup));
        } catch (HedgerowException e) {
            requireUnreadable(e);
            return Optional.empty();
        }
    }

    /** A manifest that is damaged, or has a retired key, does not stop later backups. */
    private static void requireUnreadable(HedgerowException e) {
        if (e.failure() != Failure.CORRUPT && e.failure() != Failure.WRONG_STATE) {
            throw e;
        }
    }
}
