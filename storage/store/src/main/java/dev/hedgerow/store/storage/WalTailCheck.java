package dev.hedgerow.store.storage;

import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.List;

/**
 * Verification of RocksDB's write-ahead logs and manifest before RocksDB opens them. RocksDB itself
 * skips some damaged records silently, reads others forever, and opens without files that are
 * missing.
 *
 * <p>Every record is synced before the next one is written. Therefore only the last record can be
 * incomplete after a crash. The verification cuts such a tail off and keeps a copy of it. Damage
 * with a complete record after it means that acknowledged writes are lost: the store is not opened.
 *
 * <p>RocksDB has an option for a part of this, {@code track_and_verify_wals}. With it, writes
 * cannot resume after a full disk.
 */
final class WalTailCheck {
    private static final System.Logger LOG = System.getLogger(WalTailCheck.class.getName());
    static final String SUFFIX = ".log";
    static final String CUT = ".cut-";

    /** Copies of cut tails that are kept; the oldest copies are deleted. */
    private static final int COPIES_MAX = 8;

    private WalTailCheck() {}

    /**
     * Verifies the logs of a database that no process has open.
     *
     * @param complete whether there must be a log; a copy of a database needs none
     * @throws HedgerowException CORRUPT if acknowledged writes are missing; the message names the
     *     file
     */
    static void verify(Path folder, boolean complete) throws IOException {
        List<Path> logs = logs(folder);
        var sequences = new Sequences();
        long oldest = 0;
        if (Files.exists(folder.resolve("CURRENT"))) {
            var manifest = Manifest.read(folder);
            if (manifest.damage().isPresent()) {
                repair(manifest, logs);
            }
            sequences.next = manifest.sequence() + 1;
            oldest = manifest.log();
            if (complete && (logs.isEmpty() || number(logs.getLast()) < oldest)) {
                throw lost("The newest log of %s is missing".formatted(folder));
            }
        }
        for (Path file : logs) {
            verify(file, number(file) < oldest ? new Sequences() : sequences);
        }
    }

    /**
     * Removes a change of the manifest that a crash interrupted. RocksDB deletes a log after the
     * change that makes it unnecessary, so without the log, the change was complete.
     */
    private static void repair(Manifest manifest, List<Path> logs) throws IOException {
        Path file = manifest.file();
        var damage = manifest.damage().orElseThrow();
        boolean hasLog =
                manifest.log() == 0 || logs.stream().anyMatch(log -> number(log) == manifest.log());
        if (!damage.isUnfinished()
                || !hasLog
                || new LogFile(file).hasRecordFrom(damage.offset() + 1)) {
            throw lost("The manifest %s at byte %d is damaged".formatted(file, damage.offset()));
        }
        cut(file, damage.offset());
    }

    /**
     * Sequence numbers of writes. The first batch of a log begins not after the end of the tables
     * and the older logs. Later batches can skip numbers, which ingested files use.
     */
    private static final class Sequences {
        private long next = Long.MAX_VALUE;
        private boolean begun;
        private boolean hole;

        /** Takes a batch, which begins with its first sequence number and its size. */
        private void take(ByteBuffer batch) {
            long sequence = batch.getLong(0);
            hole |= !begun && sequence > next;
            begun = true;
            next = sequence + Integer.toUnsignedLong(batch.getInt(Long.BYTES));
        }
    }

    private static void verify(Path file, Sequences sequences) throws IOException {
        sequences.begun = false;
        var damage = new LogFile(file).read(sequences::take);
        if (sequences.hole) {
            throw lost("Writes before the log %s are missing".formatted(file));
        }
        if (damage.isPresent()) {
            long offset = damage.get().offset();
            if (new LogFile(file).hasRecordFrom(offset + 1)) {
                throw lost("The log %s at byte %d is damaged".formatted(file, offset));
            }
            cut(file, offset);
        }
    }

    private static HedgerowException lost(String what) {
        return HedgerowException.of(
                Failure.CORRUPT,
                what + ", and acknowledged writes would be lost; restore a backup");
    }

    private static List<Path> logs(Path folder) throws IOException {
        try (var files = Files.list(folder)) {
            return files.filter(file -> file.getFileName().toString().matches("\\d+\\" + SUFFIX))
                    .sorted(Comparator.comparingLong(WalTailCheck::number))
                    .toList();
        }
    }

    /** The number in the name of a log, a manifest, or a copy of one. */
    private static long number(Path file) {
        return Long.parseLong(file.getFileName().toString().replaceFirst("\\D*(\\d+).*", "$1"));
    }

    /** Removes the end of a file, from the offset on, and keeps a copy. */
    private static void cut(Path file, long offset) throws IOException {
        long size = Files.size(file);
        Path copy = file.resolveSibling(file.getFileName() + CUT + offset);
        try (var channel =
                        FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE);
                var kept =
                        FileChannel.open(
                                copy,
                                StandardOpenOption.CREATE,
                                StandardOpenOption.WRITE,
                                StandardOpenOption.TRUNCATE_EXISTING)) {
            for (long at = offset; at < size; ) {
                at += channel.transferTo(at, size - at, kept);
            }
            kept.force(true);
            channel.truncate(offset);
            channel.force(true);
        }
        LOG.log(
                System.Logger.Level.WARNING,
                "The file {0} ended with an incomplete record, as after a crash: {1} bytes from byte {2} on were moved to {3}",
                file,
                Long.toString(size - offset),
                Long.toString(offset),
                copy);
        deleteOldCopies(file.resolveSibling("."));
    }

    private static void deleteOldCopies(Path folder) throws IOException {
        List<Path> copies;
        try (var files = Files.list(folder)) {
            copies =
                    files.filter(file -> file.getFileName().toString().contains(CUT))
                            .sorted(Comparator.comparingLong(WalTailCheck::number))
                            .toList();
        }
        for (Path old : copies.subList(0, Math.max(0, copies.size() - COPIES_MAX))) {
            Files.delete(old);
        }
    }
}
