package dev.hedgerow.store;

import dev.hedgerow.consensus.RaftGroups;
import dev.hedgerow.disk.Durability;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Platform;
import dev.hedgerow.store.Backups.Backup.StoredFile;
import dev.hedgerow.store.backup.BackupManifest;
import dev.hedgerow.store.backup.Sha256;
import dev.hedgerow.store.backup.StoreFolder;
import dev.hedgerow.store.log.StorageFormat;
import dev.hedgerow.store.replica.StoredGroups;
import dev.hedgerow.store.replica.StoredPosition;
import dev.hedgerow.store.storage.ReadOnlyRocksDb;
import dev.hedgerow.store.storage.RocksStorage;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Verifies and restores backups. {@link Store#backup} creates them. */
public final class Backups {
    private static final String FILES = "store";

    private Backups() {}

    /**
     * Syncs a checkpoint of the storage and writes its manifest, which makes the directory a
     * backup.
     *
     * @param tables the SST files of earlier backups of this open store, by name. They never
     *     change, and RocksDB reuses no name while it is open, so they are not read again.
     */
    static Backup describe(Path folder, Map<String, StoredFile> tables) {
        Path files = files(folder);
        CommitTimestamp commitTimestamp;
        int format;
        try (var copy = new ReadOnlyRocksDb(files)) {
            commitTimestamp =
                    StoredGroups.resolved(copy::read)
                            .orElseGet(() ->
                                    StoredPosition.newest(copy::read, RaftGroups.SYSTEM)
                                            .entry()
                                            .stamp());
            format =
                    copy.read(StorageFormat.FORMAT)
                            .map(found -> ByteBuffer.wrap(found).getInt())
                            .orElseThrow();
        }
        try (var all = Files.list(files)) {
            var stored = new ArrayList<StoredFile>();
            for (Path file : all.sorted().toList()) {
                Platform.sync(file);
                StoredFile known = tables.get(file.getFileName().toString());
                stored.add(
                        known != null && known.size() == Files.size(file) ? known : stored(file));
            }
            tables.values().retainAll(new HashSet<>(stored));
            stored.stream()
                    .filter(file -> file.name().endsWith(".sst"))
                    .forEach(file -> tables.put(file.name(), file));
            Platform.sync(files);
            var backup = new Backup(format, commitTimestamp, stored);
            BackupManifest.write(folder, backup);
            return backup;
        } catch (IOException e) {
            throw HedgerowException.causedBy(
                    e,
                    Failure.INPUT_OUTPUT,
                    "The backup in %s failed with an I/O error; check the directory's permissions and free disk space"
                            .formatted(folder));
        }
    }

    /** The subdirectory of a backup with the files of the storage. */
    public static Path files(Path folder) {
        return folder.resolve(FILES);
    }

    private static StoredFile stored(Path file) throws IOException {
        try (var in = Files.newInputStream(file)) {
            String sum = Sha256.copying(in, OutputStream.nullOutputStream());
            return new StoredFile(file.getFileName().toString(), Files.size(file), sum);
        }
    }

    /**
     * Reads every byte of a backup and compares it with the manifest.
     *
     * @throws HedgerowException NOT_FOUND if there is no complete backup, CORRUPT if a file has
     *     changed, INVALID_CONFIGURATION if this release does not know the format
     */
    public static Backup verify(Path folder) {
        Backup backup = BackupManifest.read(folder);
        DataFormat.check(backup.format(), "The backup in " + folder);
        try {
            for (StoredFile expected : backup.files()) {
                Path file = files(folder).resolve(expected.name());
                if (!Files.exists(file) || !stored(file).equals(expected)) {
                    throw damaged(file);
                }
            }
        } catch (IOException e) {
            throw HedgerowException.causedBy(
                    e, Failure.INPUT_OUTPUT, "The backup in %s cannot be read".formatted(folder));
        }
        return backup;
    }

    private static HedgerowException damaged(Path file) {
        return HedgerowException.of(
                Failure.CORRUPT, "%s is missing or corrupt; use another backup".formatted(file));
    }

    /**
     * Restores a backup into a directory for {@link Stores#open}, which rejects the directory if
     * the restore was interrupted. The backup does not change.
     *
     * @param target an empty or new directory
     * @throws HedgerowException ALREADY_EXISTS if the target is not empty, or as {@link #verify}
     */
    public static Backup restore(Path folder, Path target) {
        return restore(folder, target, Backups::mergeGroups);
    }

    /**
     * Restores a backup for another member of the same cluster: each Raft group continues at its
     * position in the backup.
     */
    public static Backup restoreReplica(Path folder, Path target) {
        return restore(folder, target, _ -> {});
    }

    /** Returns the index of each Raft group's newest log entry in the backup of a replica. */
    public static List<Long> logIndexes(Path folder) {
        return logIndexesOfStore(files(folder));
    }

    /** Returns the {@link #logIndexes} of a closed store. */
    public static List<Long> logIndexesOfStore(Path folder) {
        try (var storage = new ReadOnlyRocksDb(folder)) {
            return IntStream.range(0, RaftGroups.GROUPS_MAX)
                    .mapToObj(group -> StoredPosition.newest(storage::read, group).log().index())
                    .toList();
        }
    }

    private static void mergeGroups(Path folder) {
        try (var copy = new ReadOnlyRocksDb(folder)) {
            if (StoredGroups.resolved(copy::read).isEmpty()) {
                return;
            }
        }
        try (var storage =
                new RocksStorage(folder, StoreOptions.Memory.STORAGE_MIN, Durability.OWN_LOG)) {
            StoredGroups.merge(storage);
        }
    }

    private static Backup restore(Path folder, Path target, Consumer<Path> conversion) {
        Backup backup = BackupManifest.read(folder);
        DataFormat.check(backup.format(), "The backup in " + folder);
        StoreFolder.makeEmpty(target);
        StoreFolder.beginRestore(target);
        try {
            for (StoredFile file : backup.files()) {
                copy(files(folder).resolve(file.name()), target.resolve(file.name()), file);
            }
            conversion.accept(target);
            StoreFolder.endRestore(target);
        } catch (IOException e) {
            throw HedgerowException.ofFile(
                    e, "The backup in %s could not be copied to %s".formatted(folder, target));
        }
        return backup;
    }

    private static void copy(Path from, Path to, StoredFile expected) throws IOException {
        if (!Files.exists(from)) {
            throw damaged(from);
        }
        try (var in = Files.newInputStream(from);
                var channel =
                        FileChannel.open(
                                to, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            String sum = Sha256.copying(in, Channels.newOutputStream(channel));
            if (!sum.equals(expected.sha256()) || channel.size() != expected.size()) {
                throw damaged(from);
            }
            channel.force(true);
        }
    }

    /**
     * A copy of a store in a separate directory, with all commits up to one timestamp.
     *
     * @param format the version of the stored format
     * @param stamp the timestamp of the newest commit in the backup
     * @param files sorted by name
     */
    public record Backup(int format, CommitTimestamp stamp, List<StoredFile> files) {
        /**
         * A file as the manifest of a backup lists it.
         *
         * @param size in bytes
         * @param sha256 in hexadecimal
         */
        public record StoredFile(String name, long size, String sha256) {}

        public Backup(int format, CommitTimestamp stamp, List<StoredFile> files) {
            this.format = format;
            this.stamp = stamp;
            this.files = List.copyOf(files);
        }

        /** The size of all files in bytes. */
        public long bytes() {
            return files.stream().mapToLong(StoredFile::size).sum();
        }
    }
}
