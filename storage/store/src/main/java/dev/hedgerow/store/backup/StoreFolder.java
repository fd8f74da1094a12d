package dev.hedgerow.store.backup;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.hedgerow.disk.Storage;
import dev.hedgerow.kernel.DurableFiles;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Platform;
import dev.hedgerow.store.DataFormat;
import dev.hedgerow.store.log.StorageFormat;
import dev.hedgerow.store.storage.RocksStorage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * Files that describe the folder of a store before it is opened: {@code FORMAT} contains the line
 * {@code hedgerow store N}, and {@code RESTORING} exists while a backup is copied into the folder.
 * {@code REPLICA} marks the store of a cluster member. Backups do not contain it.
 */
public final class StoreFolder {

    private static final String FORMAT_FILE = RocksStorage.MARK;
    private static final String RESTORING_FILE = "RESTORING";
    private static final String REPLICA_FILE = "REPLICA";
    private static final String LINE = "hedgerow store ";

    private StoreFolder() {}

    /** Refuses a folder that this release cannot open. */
    public static void check(Path folder) {
        if (Files.exists(folder.resolve(RESTORING_FILE))) {
            throw HedgerowException.of(
                    Failure.WRONG_STATE,
                    "A restore into %s was not completed; empty the directory and restore again"
                            .formatted(folder));
        }
        checkFormat(folder);
        if (Files.exists(folder.resolve(FORMAT_FILE)) && !Files.exists(folder.resolve("CURRENT"))) {
            throw missing(folder);
        }
    }

    /** Rejects a directory that is marked with another format. */
    public static void checkFormat(Path folder) {
        Path file = folder.resolve(FORMAT_FILE);
        if (Files.exists(file)) {
            DataFormat.check(format(file), "The data in " + folder);
        }
    }

    /**
     * Refuses an empty storage in a folder that had a store. The format row is written and synced
     * before the folder is marked, so a marked folder without it has lost files.
     */
    public static void checkContent(Path folder, Storage storage) {
        if (Files.exists(folder.resolve(FORMAT_FILE))
                && storage.read(StorageFormat.FORMAT).isEmpty()) {
            throw missing(folder);
        }
    }

    private static HedgerowException missing(Path folder) {
        return HedgerowException.of(
                Failure.CORRUPT,
                "Data files are missing from the directory %s; restore a backup".formatted(folder));
    }

    private static int format(Path file) {
        try {
            String text = Files.readString(file, US_ASCII).strip();
            if (text.startsWith(LINE)) {
                return Integer.parseInt(text.substring(LINE.length()));
            }
        } catch (IOException | NumberFormatException e) {
            throw HedgerowException.corrupt(
                    e, "The store's format file %s is unreadable or corrupt".formatted(file));
        }
        throw HedgerowException.corrupt(
                "The store's format file %s is unreadable or corrupt".formatted(file));
    }

    /** Writes the format file, unless it exists. */
    public static void mark(Path folder) {
        Path file = folder.resolve(FORMAT_FILE);
        if (!Files.exists(file)) {
            write(folder, FORMAT_FILE, LINE + DataFormat.CURRENT + "\n");
        }
    }

    /** Called once the log of the member exists. */
    public static void markReplica(Path folder) {
        if (!Files.exists(folder.resolve(REPLICA_FILE))) {
            write(folder, REPLICA_FILE, "");
        }
    }

    /** Refuses the store of a member: its newest writes are only in the Raft log. */
    public static void requireNoReplica(Path folder) {
        if (Files.exists(folder.resolve(REPLICA_FILE))) {
            throw HedgerowException.of(
                    Failure.WRONG_STATE,
                    "%s is the store of a cluster member, and lacks the newest writes without the directory 'cluster' beside it. Put that back; to use the data without the other members, run 'hedgerow cluster recover'"
                            .formatted(folder));
        }
    }

    public static void beginRestore(Path folder) {
        write(folder, RESTORING_FILE, "");
    }

    public static void endRestore(Path folder) throws IOException {
        Files.delete(folder.resolve(RESTORING_FILE));
        Platform.sync(folder);
    }

    /** Writes a small file atomically and durably. */
    static void write(Path folder, String name, String text) {
        DurableFiles.write(folder.resolve(name), text.getBytes(US_ASCII));
    }

    /** Creates the folder, or checks that it is empty. */
    public static void makeEmpty(Path folder) {
        try {
            Files.createDirectories(folder);
            try (Stream<Path> files = Files.list(folder)) {
                if (files.findAny().isPresent()) {
                    throw HedgerowException.of(
                            Failure.ALREADY_EXISTS,
                            "The directory %s is not empty".formatted(folder));
                }
            }
        } catch (IOException e) {
            throw HedgerowException.causedBy(
                    e,
                    Failure.INPUT_OUTPUT,
                    "The directory %s cannot be created".formatted(folder));
        }
    }
}
