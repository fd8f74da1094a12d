package dev.hedgerow.store.storage;

import dev.hedgerow.disk.Batch;
import dev.hedgerow.kernel.DurableFiles;
import dev.hedgerow.store.log.StorageFormat;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.DBOptions;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.Options;

/**
 * The files of RocksDB that can still contain deleted keys after a compaction: its input files
 * while an iterator holds them, write-ahead logs and copies of their torn tails, and the manifest,
 * which has the first and last key of every file that was ever added to it.
 */
final class ObsoleteFiles {
    private final RocksStorage storage;
    private final Path folder;
    private final Set<String> names = new HashSet<>();

    /** Makes RocksDB replace its write-ahead log and its manifest. */
    ObsoleteFiles(RocksStorage storage, Path folder) {
        this.storage = storage;
        this.folder = folder;
        for (String name : DurableFiles.names(folder)) {
            Path file = folder.resolve(name);
            if (name.contains(WalTailCheck.CUT)) {
                DurableFiles.delete(file);
            } else if (name.endsWith(".sst")
                    || name.startsWith("MANIFEST-")
                    || (name.endsWith(WalTailCheck.SUFFIX) && file.toFile().length() > 0)) {
                names.add(name);
            }
        }
        // an empty memtable is not flushed
        var probe = new Batch();
        probe.put(StorageFormat.PROBE, new byte[0]);
        storage.write(probe);
        storage.flush();
    }

    /** The options that this class depends on, with those of the family, which it closes. */
    static Options options(ColumnFamilyOptions family) {
        // each flush and compaction starts a new manifest; Java cannot change this at run time
        var manifest = new Properties();

        manifest.setProperty("max_manifest_file_size", "1");
        manifest.setProperty("max_manifest_space_amp_pct", "0");
        try (DBOptions database =
                        Objects.requireNonNull(DBOptions.getDBOptionsFromProps(manifest));
                family) {
            // at the level INFO, a manual compaction logs keys
            return new Options(database, family)
                    .setInfoLogLevel(InfoLogLevel.WARN_LEVEL)
                    .setManifestPreallocationSize(0);
        }
    }

    boolean areGone() {
        names.removeAll(storage.liveTables());
        names.retainAll(DurableFiles.names(folder));
        return names.isEmpty();
    }
}
