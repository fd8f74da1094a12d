package dev.hedgerow.store.storage;

import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Collectors;
import org.rocksdb.CompactRangeOptions;
import org.rocksdb.CompactRangeOptions.BottommostLevelCompaction;
import org.rocksdb.MutableColumnFamilyOptions;
import org.rocksdb.MutableColumnFamilyOptions.MutableColumnFamilyOptionsBuilder;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/**
 * Removes the obsolete data of an interval of keys, and rewrites as few files as it can. Only one
 * may run at a time, because it changes options of the database.
 */
final class IntervalCompaction {
    /** Small enough to start a level above the data, and to end a file at each lower one. */
    private static final long TINY_BYTES = 1 << 20;

    /** A larger interval would keep other compactions waiting for too long. */
    private static final long ISOLATED_BYTES_MAX = 64 << 20;

    /**
     * If fewer bytes lie outside the interval, rewriting them costs no more than changing options.
     */
    private static final long SPARED_BYTES_MIN = 8 << 20;

    private final RocksDB rocks;
    private final byte[] from;
    private final byte[] to;

    IntervalCompaction(RocksDB rocks, byte[] from, byte[] to) {
        this.rocks = rocks;
        this.from = from;
        this.to = to;
    }

    /**
     * @param bytes the size of the interval
     * @param allBytes the size of the database
     */
    void run(long bytes, long allBytes) throws RocksDBException {
        if (bytes > ISOLATED_BYTES_MAX || allBytes - bytes < SPARED_BYTES_MIN) {
            merge();
            return;
        }
        MutableColumnFamilyOptionsBuilder usual = rocks.getOptions();
        // A flushed file has keys from everywhere, so merging it would rewrite all files below it.
        // These options first cut it into an empty level, and only the interval's pieces go on.
        try {
            setOptions(TINY_BYTES, TINY_BYTES, true);
            merge();
        } finally {
            setOptions(usual.maxBytesForLevelBase(), usual.maxCompactionBytes(), false);
        }
    }

    private void setOptions(long firstLevelBytes, long compactionBytes, boolean pausesOthers)
            throws RocksDBException {
        rocks.setOptions(
                MutableColumnFamilyOptions.builder()
                        .setMaxBytesForLevelBase(firstLevelBytes)
                        .setMaxCompactionBytes(compactionBytes)
                        .setDisableAutoCompactions(pausesOthers)
                        .build());
    }

    /**
     * Once all levels are merged, each key has one entry, because the storage takes no snapshots of
     * RocksDB. But a file that was only moved down still has its tombstones, which contain keys.
     */
    private void merge() throws RocksDBException {
        compact(BottommostLevelCompaction.kSkip);
        if (hasTombstones()) {
            compact(BottommostLevelCompaction.kForce);
        }
    }

    private void compact(BottommostLevelCompaction lastLevel) throws RocksDBException {
        try (var how = new CompactRangeOptions().setBottommostLevelCompaction(lastLevel)) {
            rocks.compactRange(rocks.getDefaultColumnFamily(), from, to, how);
        }
    }

    /**
     * Reads the properties of all tables, because RocksJava's {@code getPropertiesOfTablesInRange}
     * returns no map, and the counts in the metadata of files can be missing.
     */
    private boolean hasTombstones() throws RocksDBException {
        Set<String> overlapping =
                rocks.getLiveFilesMetaData().stream()
                        .filter(file -> Arrays.compareUnsigned(file.largestKey(), from) >= 0)
                        .filter(file -> Arrays.compareUnsigned(file.smallestKey(), to) <= 0)
                        .map(file -> name(file.fileName()))
                        .collect(Collectors.toCollection(HashSet::new));
        if (!overlapping.isEmpty()) {
            rocks.getPropertiesOfAllTables()
                    .forEach((path, table) -> {
                        if (table.getNumDeletions() + table.getNumRangeDeletions() == 0) {
                            overlapping.remove(name(path));
                        }
                    });
        }
        return !overlapping.isEmpty();
    }

    private static String name(String path) {
        return path.substring(path.lastIndexOf('/') + 1);
    }
}
