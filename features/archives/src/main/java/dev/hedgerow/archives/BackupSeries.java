package dev.hedgerow.archives;

import dev.hedgerow.egress.Egress;
import dev.hedgerow.egress.Location;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * The backups of one name, as manifests and content-addressed chunks, like a repository of restic.
 * Each backup is complete, and uploads only the chunks that its predecessor lacks. Its id is {@code
 * OWNER/TIME}; only backups of one owner share chunks, and only one is written at a time.
 */
record BackupSeries(Egress.Archive archive, String directory) {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss.SSS'Z'", Locale.ROOT)
                    .withZone(ZoneOffset.UTC);
    private static final Pattern ID = Pattern.compile("[\\w-]{1,64}/\\d{8}T\\d{6}\\.\\d{3}Z");
    private static final String JSON = ".json";
    private static final int FORMAT = 1;

    /** Each backup reads one of so many shared chunks again, round-robin. */
    private static final int SCRUB = 16;

    /**
     * @param label what the chunk is a part of, or the text before it
     */
    record Piece(String label, String sha256) {}

    /**
     * @param number counts the backups of the owner
     */
    record Manifest(int format, long number, List<Piece> pieces) {}

    /**
     * The result of a backup, with the bytes of all chunks and of the uploaded ones before
     * compression.
     */
    public record Written(String backup, long bytes, long uploadedBytes) {}

    public static BackupSeries ofCell(Egress.Archive archive, String cell) {
        return new BackupSeries(archive, "cells/" + cell);
    }

    public static BackupSeries ofGraph(Egress.Archive archive, String tenant, String name) {
        if (!name.matches("[A-Za-z][A-Za-z0-9._/-]{0,99}")) {
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST, "'%.100s' is not the name of a graph".formatted(name));
        }
        return new BackupSeries(
                archive,
                "graphs/%s/%s".formatted(tenant.replace('/', '~'), name.replace('/', '~')));
    }

    private ArchiveFiles manifests() {
        return new ArchiveFiles(archive.open(directory + "/backups"));
    }

    /**
     * @param backup an id, or its owner
     */
    ArchiveFiles chunks(String backup) {
        return new ArchiveFiles(archive.open(directory + "/chunks/" + backup.split("/", -1)[0]));
    }

    public static Instant time(String backup) {
        return TIME.parse(backup.substring(backup.indexOf('/') + 1), Instant::from);
    }

    /** The ids, newest first. */
    public List<String> list() {
        return manifests().location().list().stream()
                .map(file -> file.name().replace(JSON, ""))
                .filter(ID.asMatchPredicate())
                .sorted(Comparator.comparing(BackupSeries::time).reversed())
                .toList();
    }

    /** The backup with an id, or the newest one. */
    public String require(Optional<String> backup) {
        return list().stream()
                .filter(each -> backup.map(each::equals).orElse(true))
                .findFirst()
                .orElseThrow(() ->
                        HedgerowException.of(
                                Failure.NOT_FOUND,
                                "The archive has no backup %.100s/%.100s; 'hedgerow backup list' shows those that exist"
                                        .formatted(directory, backup.orElse("…"))));
    }

    Manifest manifest(String backup) {
        try {
            Manifest manifest =
                    JsonMapper.shared()
                            .readValue(manifests().readPlain(backup + JSON), Manifest.class);
            if (manifest.format() == FORMAT) {
                return manifest;
            }
        } catch (JacksonException _) {
            // reported below
        }
        throw manifests().damaged(backup + JSON);
    }

    private Optional<Manifest> intact(String backup) {
        try {
            return Optional.of(manifest(backup));
        } catch (HedgerowException e) {
            if (e.failure() != Failure.CORRUPT) {
                throw e;
            }
            return Optional.empty();
        }
    }

    /**
     * Writes a backup, and then deletes the expired ones.
     *
     * @param content gives the label and the bytes of each piece to its argument
     */
    Written write(
            String owner,
            Instant at,
            LongConsumer progress,
            Consumer<BiConsumer<String, byte[]>> content) {
        ArchiveFiles chunks = chunks(owner);
        List<String> earlier =
                list().stream().filter(each -> each.startsWith(owner + "/")).toList();
        Manifest last =
                earlier.stream()
                        .findFirst()
                        .flatMap(this::intact)
                        .orElse(new Manifest(FORMAT, 0, List.of()));
        Set<String> shared = sums(last);
        shared.retainAll(names(chunks));
        var pieces = new ArrayList<Piece>();
        var bytes = new AtomicLong();
        var uploaded = new AtomicLong();
        content.accept((label, chunk) -> {
            progress.accept(bytes.addAndGet(chunk.length));
            String sum = ArchiveFiles.sha256(chunk);
            if (shared.add(sum)
                    || (Character.digit(sum.charAt(0), SCRUB) == last.number() % SCRUB
                            && isDamaged(chunks, sum))) {
                chunks.write(sum, chunk);
                uploaded.addAndGet(chunk.length);
            }
            pieces.add(new Piece(label, sum));
        });
        var manifest = new Manifest(FORMAT, last.number() + 1, pieces);
        Set<String> garbage = names(chunks);
        if (!garbage.containsAll(sums(manifest))) {
            throw HedgerowException.of(
                    Failure.UNAVAILABLE,
                    "Chunks have disappeared from %s during the backup"
                            .formatted(chunks.location()));
        }
        String id = owner + "/" + TIME.format(at);
        manifests().writePlain(id + JSON, JsonMapper.shared().writeValueAsBytes(manifest));
        garbage.removeAll(sums(manifest));
        for (String each : earlier) {
            if (time(each).plus(archive.kept()).isBefore(at)) {
                manifests().location().delete(each + JSON);
            } else if (!garbage.isEmpty()) {
                intact(each)
                        .map(BackupSeries::sums)
                        .ifPresentOrElse(garbage::removeAll, garbage::clear);
            }
        }
        garbage.forEach(each -> {
            progress.accept(bytes.get());
            chunks.location().delete(each);
        });
        return new Written(id, bytes.get(), uploaded.get());
    }

    private static boolean isDamaged(ArchiveFiles chunks, String sum) {
        try {
            var _ = chunks.read(sum, sum);
            return false;
        } catch (HedgerowException _) {
            return true;
        }
    }

    private static Set<String> sums(Manifest manifest) {
        return manifest.pieces().stream()
                .map(Piece::sha256)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static Set<String> names(ArchiveFiles files) {
        return files.location().list().stream()
                .map(Location.File::name)
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
