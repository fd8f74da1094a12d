package dev.hedgerow.store.storage;

import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.nio.file.Path;
import java.util.Optional;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WALRecoveryMode;

/** A database that is read without changing its files. */
public final class ReadOnlyRocksDb implements AutoCloseable {
    private final Path folder;

    /** Without a limit of open files, RocksDB reads the index of every table at the start. */
    private final Options options =
            new Options()
                    .setWalRecoveryMode(WALRecoveryMode.TolerateCorruptedTailRecords)
                    .setMaxOpenFiles(20)
                    .setSkipStatsUpdateOnDbOpen(true);

    private final RocksDB rocks;

    public ReadOnlyRocksDb(Path folder) {
        this.folder = folder;
        try {
            rocks = RocksDB.openReadOnly(options, NativePaths.of(folder));
        } catch (RocksDBException e) {
            options.close();
            throw failed(e);
        }
    }

    public Optional<byte[]> read(byte[] key) {
        try {
            return Optional.ofNullable(rocks.get(key));
        } catch (RocksDBException e) {
            throw failed(e);
        }
    }

    private HedgerowException failed(RocksDBException e) {
        return HedgerowException.causedBy(
                e,
                Failure.INPUT_OUTPUT,
                "The copy in %s cannot be read: %s".formatted(folder, e.getMessage()));
    }

    @Override
    public void close() {
        rocks.close();
        options.close();
    }
}
