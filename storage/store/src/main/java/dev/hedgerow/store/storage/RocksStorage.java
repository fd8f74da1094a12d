package dev.hedgerow.store.storage;

import dev.hedgerow.disk.Batch;
import dev.hedgerow.disk.BulkIngest;
import dev.hedgerow.disk.Durability;
import dev.hedgerow.disk.KeyedBytes;
import dev.hedgerow.disk.Storage;
import dev.hedgerow.kernel.DiskBudget;
import dev.hedgerow.kernel.DurableFiles;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.FolderLock;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.log.StorageFormat;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.rocksdb.AbstractNativeReference;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.Checkpoint;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.CompressionType;
import org.rocksdb.FlushOptions;
import org.rocksdb.IngestExternalFileOptions;
import org.rocksdb.LRUCache;
import org.rocksdb.Options;
import org.rocksdb.Range;
import org.rocksdb.ReadOptions;
import org.rocksdb.ReadTier;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.SizeApproximationFlag;
import org.rocksdb.Slice;
import org.rocksdb.SstPartitionerFactory;
import org.rocksdb.SstPartitionerFixedPrefixFactory;
import org.rocksdb.Status;
import org.rocksdb.WALRecoveryMode;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteBufferManager;
import org.rocksdb.WriteOptions;

/**
 * The storage engine on RocksDB (Dong et al., "RocksDB: Evolution of Development Priorities",
 * 2021), with one column family and an fsync of the write-ahead log for every batch. One budget
 * bounds the native memory of block cache and memtables.
 *
 * <p>Every block has a checksum, and a mismatch stops the storage permanently. A full disk stops
 * writes, which RocksDB resumes some seconds after there is space again.
 */
public final class RocksStorage implements Storage {
    /** The name of a file that marks a folder in which a store was opened. */
    public static final String MARK = "FORMAT";

    /**
     * Where case is ignored, as on macOS, {@code lock} would be the same file as RocksDB's {@code
     * LOCK}.
     */
    private static final String LOCK = "hedgerow.lock";

    /** The number of full write buffers at a time. The block cache shrinks by their size. */
    private static final int BUFFERS = 2;

    /** So many steps of a cursor cost about as much as a new one. */
    private static final int SHORT_STEPS = 32;

    private static final int USUAL_FILE_LIMIT = 1024;

    /** The length of the prefix that the stored keys of a subspace share. */
    private static final int SUBSPACE_END = StorageFormat.KEY + Integer.BYTES;

    static {
        RocksDB.loadLibrary();
    }

    /** Compactions end a file with its subspace, so small ones share none with large ones. */
    private final SstPartitionerFactory bySubspace =
            new SstPartitionerFixedPrefixFactory(SUBSPACE_END);

    private final Options options;
    private final LRUCache cache;
    private final WriteBufferManager buffers;
    private final WriteOptions writing;
    private final boolean hasOwnLog;
    private final ReadOptions persisted = new ReadOptions().setReadTier(ReadTier.PERSISTED_TIER);
    private final ReadOptions usual = new ReadOptions();
    private final ReadOptions inMemory = new ReadOptions().setReadTier(ReadTier.BLOCK_CACHE_TIER);
    private final ReadOptions passing = new ReadOptions().setFillCache(false);
    private final ReadOptions near = new ReadOptions().setMaxSkippableInternalKeys(SHORT_STEPS);
    private final FolderLock lock;
    private final RocksDB rocks;
    private final Path folder;
    private final Path staged;
    private final FileStore files;
    private final DiskBudget budget;
    private volatile BooleanSupplier usesReserve = () -> false;
    private final NativeAccessGuard nativeAccessGuard = new NativeAccessGuard();

    /** A storage with a write-ahead log. */
    public RocksStorage(Path folder, long memoryBytes) {
        this(folder, memoryBytes, Durability.OWN_LOG);
    }

    /**
     * @param memoryBytes of cached blocks and write buffers together
     * @param durability who repeats the newest writes after a crash
     */
    public RocksStorage(Path folder, long memoryBytes, Durability durability) {
        this.folder = folder;
        budget = DiskBudget.of(folder);
        hasOwnLog = durability == Durability.OWN_LOG;
        writing =
                hasOwnLog
                        ? new WriteOptions().setSync(true)
                        : new WriteOptions().setDisableWAL(true);
        long buffer = memoryBytes / (BUFFERS + 1);
        // with the default of 64 shards, small caches are many times slower
        cache = new LRUCache(memoryBytes, 2);
        buffers = new WriteBufferManager(BUFFERS * buffer, cache);
        // Files have no Bloom filter, because a read of a versioned key is a seek, which uses none.
        var table = new BlockBasedTableConfig().setBlockCache(cache).setFormatVersion(5);
        options =
                ObsoleteFiles.options(withInsertHints())
                        .setCreateIfMissing(true)
                        .setWalRecoveryMode(WALRecoveryMode.AbsoluteConsistency)
                        .setTableFormatConfig(table)
                        .setCompressionType(CompressionType.LZ4_COMPRESSION)
                        .setWriteBufferManager(buffers)
                        .setWriteBufferSize(buffer)
                        .setMaxWriteBufferNumber(BUFFERS)
                        .setMaxBackgroundJobs(2)
                        .setMaxOpenFiles(openFilesMax())
                        .setKeepLogFileNum(3)
                        .setSstPartitionerFactory(bySubspace)
                        .setMaxTotalWalSize(BUFFERS * buffer);
        FolderLock taken = null;
        try {
            taken = FolderLock.take(folder, LOCK);
            lock = taken;

            files = Files.getFileStore(folder);
            staged = folder.resolve("staged");
            DurableFiles.discard(staged);
            WalTailCheck.verify(folder, Files.exists(folder.resolve(MARK)));
            if (!hasReserve()) {
                // recovery would write the whole log as an SST file, and preallocate the next log
                options.setAvoidFlushDuringRecovery(true).setAllowFAllocate(false);
            }
            rocks = RocksDB.open(options, NativePaths.of(folder));
        } catch (RocksDBException e) {
            closeOptions(taken);
            throw opening(e, folder);
        } catch (IOException e) {
            closeOptions(taken);
            throw HedgerowException.ofFile(e, "The directory %s cannot be used".formatted(folder));
        } catch (HedgerowException e) {
            closeOptions(taken);
            throw e;
        }
    }

    /**
     * The keys of a transaction ascend, so the memtable searches from the last insert of the same
     * subspace, and not from its top. Java has no setter for that.
     */
    private static ColumnFamilyOptions withInsertHints() {
        var hints = new Properties();
        hints.setProperty(
                "memtable_insert_with_hint_prefix_extractor",
                "rocksdb.CappedPrefix." + SUBSPACE_END);
        return Objects.requireNonNull(ColumnFamilyOptions.getColumnFamilyOptionsFromProps(hints));
    }

    private static HedgerowException opening(RocksDBException e, Path folder) {
        if (failure(e.getStatus()) == Failure.DISK_FULL) {
            return HedgerowException.causedBy(
                    e,
                    Failure.DISK_FULL,
                    "The data in %s cannot be opened because the disk is full: free a few MB"
                            .formatted(folder));
        }
        boolean locked = String.valueOf(e.getMessage()).contains("lock file");
        // permissions and limits of the process are no damage, but a missing file is
        boolean isRefused =
                e.getStatus() != null
                        && e.getStatus().getCode() == Status.Code.IOError
                        && !String.valueOf(e.getMessage()).contains("No such file");
        return HedgerowException.causedBy(
                e,
                locked ? Failure.LOCKED : isRefused ? Failure.INPUT_OUTPUT : Failure.CORRUPT,
                locked
                        ? "The data in %s is in use by another server; stop that one first"
                                .formatted(folder)
                        : "The data in %s cannot be opened: %s".formatted(folder, e.getMessage()));
    }

    @Override
    public Optional<byte[]> read(byte[] key) {
        begin();
        try {
            return Optional.ofNullable(rocks.get(key));
        } catch (RocksDBException e) {
            throw failed(e, "read");
        } finally {
            end();
        }
    }

    @Override
    public Optional<byte[]> readDurable(byte[] key) {
        begin();
        try {
            return Optional.ofNullable(rocks.get(persisted, key));
        } catch (RocksDBException e) {
            throw failed(e, "read");
        } finally {
            end();
        }
    }

    @Override
    public void check() {
        begin();
        end();
    }

    @Override
    public Cursor cursor() {
        return cursor(usual);
    }

    @Override
    public Cursor cursorBefore(byte[] end) {
        var bound = new Slice(end);
        var how = new ReadOptions().setIterateUpperBound(bound);
        return cursor(how, List.of(how, bound));
    }

    @Override
    public Cursor shortCursor() {
        return cursor(near);
    }

    @Override
    public Cursor cursorInMemory() {
        return cursor(inMemory);
    }

    @Override
    public Cursor sequentialCursor() {
        return cursor(passing);
    }

    @Override
    public Optional<byte[]> middle(byte[] from, byte[] to, long bytesMin) {
        begin();
        try {
            return new RangeSplitter(rocks).middle(from, to, bytesMin);
        } finally {
            end();
        }
    }

    private Cursor cursor(ReadOptions how) {
        return cursor(how, List.of());
    }

    private Cursor cursor(ReadOptions how, List<AbstractNativeReference> owned) {
        begin();
        try {
            return new RocksCursor(this, rocks.newIterator(how), owned);
        } catch (RuntimeException | Error e) {
            end();
            throw e;
        }
    }

    @Override
    public void write(Batch batch) {
        begin();
        try (var writes = new WriteBatch()) {
            for (var write : batch.writes()) {
                switch (write) {
                    case Batch.Put(byte[] key, byte[] value) -> writes.put(key, value);
                    case Batch.Delete(byte[] key) -> writes.delete(key);
                    case Batch.DeleteRange(byte[] key, byte[] end) -> writes.deleteRange(key, end);
                }
            }
            rocks.write(writing, writes);
        } catch (RocksDBException e) {
            throw failed(e, "written");
        } finally {
            end();
        }
    }

    /** Lets small writes use the reserved space while the condition holds. */
    public void useReserveWhile(BooleanSupplier condition) {
        usesReserve = condition;
    }

    @Override
    public boolean hasRoom() {
        return usesReserve.getAsBoolean() || hasReserve();
    }

    private boolean hasReserve() {
        return budget.admitsStore(this::free);
    }

    private long free() {
        try {
            return files.getUsableSpace();
        } catch (IOException e) {
            throw HedgerowException.causedBy(
                    e, Failure.INPUT_OUTPUT, "Cannot determine the free disk space");
        }
    }

    /** Refuses writes that would use the space reserved for the log. */
    void checkRoom() {
        if (!hasReserve()) {
            throw HedgerowException.of(Failure.DISK_FULL);
        }
    }

    @Override
    public BulkIngest stage(String name) {
        return new RocksBulkIngest(this, staged.resolve(name));
    }

    /** Writes rows that no other log repeats after a crash. */
    void writeDurably(List<KeyedBytes> rows) {
        var batch = new Batch();
        rows.forEach(row -> batch.put(row.key(), row.value()));
        write(batch);
        if (!hasOwnLog) {
            flush();
        }
    }

    /**
     * A quarter of the process's limit, or of the usual one. JMX knows it too, but would delay the
     * start.
     */
    private static int openFilesMax() {
        try {
            return Pattern.compile("Max open files +(\\d{1,9})")
                            .matcher(Files.readString(Path.of("/proc/self/limits")))
                            .results()
                            .findFirst()
                            .map(limit -> Integer.parseInt(limit.group(1)))
                            .orElse(USUAL_FILE_LIMIT)
                    / 4;
        } catch (IOException _) {
            return USUAL_FILE_LIMIT / 4;
        }
    }

    /** Creates an SST file. */
    SstFile sortedFile(Path file) {
        begin();
        try {
            return new SstFile(options, file);
        } catch (RocksDBException e) {
            throw failed(e, "written");
        } finally {
            end();
        }
    }

    /** Adds rows to the file until there are no more, or the file has this size. */
    void add(SstFile file, Iterator<KeyedBytes> ascending, long bytesMax) {
        begin();
        try {
            while (file.bytes() < bytesMax && ascending.hasNext()) {
                file.add(ascending.next());
            }
        } catch (RocksDBException e) {
            throw failed(e, "written");
        } finally {
            end();
        }
    }

    /** Makes the file durable. */
    void finish(SstFile file) {
        begin();
        try (file) {
            file.finish();
        } catch (RocksDBException e) {
            throw failed(e, "written");
        } finally {
            end();
        }
    }

    /** Adds finished files to the database. Keys ascend from file to file. */
    void ingest(List<Path> files) {
        begin();
        try (var how = new IngestExternalFileOptions().setMoveFiles(true)) {
            rocks.ingestExternalFile(files.stream().map(NativePaths::of).toList(), how);
        } catch (RocksDBException e) {
            throw failed(e, "written");
        } finally {
            end();
        }
    }

    @Override
    public void compact() {
        begin();
        try {
            rocks.compactRange();
        } catch (RocksDBException e) {
            throw failed(e, "compacted");
        } finally {
            end();
        }
    }

    @Override
    public void flush() {
        begin();
        try (var how = new FlushOptions().setWaitForFlush(true).setAllowWriteStall(true)) {
            rocks.flush(how);
        } catch (RocksDBException e) {
            throw failed(e, "written");
        } finally {
            end();
        }
    }

    @Override
    public synchronized void compact(byte[] from, byte[] to) {
        long bytes = bytes(from, to);
        long allBytes = bytes();
        begin();
        try {
            new IntervalCompaction(rocks, from, to).run(bytes, allBytes);
        } catch (RocksDBException e) {
            throw failed(e, "compacted");
        } finally {
            end();
        }
    }

    @Override
    public BooleanSupplier dropObsoleteFiles() {
        return new ObsoleteFiles(this, folder)::areGone;
    }

    /** The names of the SST files of the current state. */
    Set<String> liveTables() {
        begin();
        try {
            return rocks.getLiveFilesMetaData().stream()
                    .map(file -> Path.of(file.fileName()).getFileName().toString())
                    .collect(Collectors.toSet());
        } finally {
            end();
        }
    }

    @Override
    public void checkpoint(Path folder) {
        begin();
        try (var checkpoint = Checkpoint.create(rocks)) {
            checkpoint.createCheckpoint(NativePaths.of(folder));
        } catch (RocksDBException e) {
            throw failed(e, "copied");
        } finally {
            end();
        }
    }

    @Override
    public long bytes() {
        begin();
        try {
            return rocks.getLongProperty("rocksdb.total-sst-files-size")
                    + rocks.getLongProperty("rocksdb.cur-size-all-mem-tables");
        } catch (RocksDBException e) {
            throw failed(e, "measured");
        } finally {
            end();
        }
    }

    @Override
    public long bytes(byte[] from, byte[] to) {
        begin();
        try (var start = new Slice(from);
                var limit = new Slice(to)) {
            return rocks.getApproximateSizes(
                            List.of(new Range(start, limit)),
                            SizeApproximationFlag.INCLUDE_FILES,
                            SizeApproximationFlag.INCLUDE_MEMTABLES)[0];
        } finally {
            end();
        }
    }

    HedgerowException failed(RocksDBException e, String what) {
        Failure failure = failure(e.getStatus());
        var failed =
                HedgerowException.causedBy(
                        e,
                        failure,
                        "The store could not be %s: %s".formatted(what, e.getMessage()));
        if (failure == Failure.CORRUPT) {
            nativeAccessGuard.damaged(failed);
        }
        return failed;
    }

    private static Failure failure(@Nullable Status status) {
        if (status == null) {
            return Failure.INPUT_OUTPUT;
        }
        if (status.getCode() == Status.Code.Corruption) {
            return Failure.CORRUPT;
        }
        return status.getSubCode() == Status.SubCode.NoSpace
                ? Failure.DISK_FULL
                : Failure.INPUT_OUTPUT;
    }

    private void begin() {
        nativeAccessGuard.enter();
    }

    void end() {
        nativeAccessGuard.leave();
    }

    @Override
    public void close() {
        if (!nativeAccessGuard.close()) {
            return;
        }
        rocks.close();
        closeOptions(lock);
    }

    private void closeOptions(@Nullable FolderLock taken) {
        usual.close();
        inMemory.close();
        passing.close();
        near.close();
        writing.close();
        persisted.close();
        options.close();
        bySubspace.close();
        buffers.close();
        cache.close();
        if (taken != null) {
            taken.close();
        }
    }
}
