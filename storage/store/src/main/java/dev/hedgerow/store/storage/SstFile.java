package dev.hedgerow.store.storage;

import dev.hedgerow.disk.KeyedBytes;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.rocksdb.EnvOptions;
import org.rocksdb.Options;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileReader;
import org.rocksdb.SstFileWriter;

/** Writes an SST file that RocksDB ingests. */
final class SstFile implements AutoCloseable {
    private final Options options;
    private final Path file;
    private final EnvOptions environment = new EnvOptions();
    private final SstFileWriter writer;
    private final ByteBuffer key = ByteBuffer.allocateDirect(256);
    private final ByteBuffer value = ByteBuffer.allocateDirect(4096);
    private long rows;
    private long bytes;

    SstFile(Options options, Path file) throws RocksDBException {
        this.options = options;
        this.file = file;
        writer = new SstFileWriter(environment, options);
        try {
            writer.open(NativePaths.of(file));
        } catch (RocksDBException e) {
            close();
            throw e;
        }
    }

    /** Appends a row. */
    void add(KeyedBytes row) throws RocksDBException {
        // For an array, JNI allocates a copy on each call.
        if (row.key().length <= key.capacity() && row.value().length <= value.capacity()) {
            writer.put(key.clear().put(row.key()).flip(), value.clear().put(row.value()).flip());
        } else {
            writer.put(row.key(), row.value());
        }
        rows++;
        bytes += row.key().length + row.value().length;
    }

    /** The size of the rows, before compression. */
    long bytes() {
        return bytes;
    }

    /** Syncs and verifies the file. Nothing can be added afterwards. */
    void finish() throws RocksDBException {
        writer.finish();
        try (var reader = new SstFileReader(options)) {
            reader.open(NativePaths.of(file));
            reader.verifyChecksum();
            long found = reader.getTableProperties().getNumEntries();
            if (found != rows) {
                throw HedgerowException.of(
                        Failure.CORRUPT,
                        "%s is corrupt: found %d rows, expected %d; check the disk"
                                .formatted(file, found, rows));
            }
        }
    }

    @Override
    public void close() {
        writer.close();
        environment.close();
    }
}
