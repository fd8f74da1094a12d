package dev.hedgerow.bench.cluster;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteOptions;

/** The state of a baseline: a RocksDB without a write-ahead log, with one row for each entry. */
final class BaselineRows implements AutoCloseable {
    private final RocksDB rows;
    private final WriteOptions options;

    BaselineRows(Path folder) throws RocksDBException {
        RocksDB.loadLibrary();
        options = new WriteOptions().setDisableWAL(true);
        rows = RocksDB.open(new Options().setCreateIfMissing(true), folder.toString());
    }

    static byte[] entry(long row) {
        return ByteBuffer.allocate(Long.BYTES + WriteTarget.VALUE_BYTES).putLong(row).array();
    }

    void apply(ByteBuffer entry) {
        var key = new byte[Long.BYTES];
        var value = new byte[entry.remaining() - key.length];
        entry.get(key).get(value);
        try {
            rows.put(options, key, value);
        } catch (RocksDBException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void close() {
        options.close();
        rows.close();
    }
}
