package dev.hedgerow.store;

import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.Backups.Backup;
import dev.hedgerow.store.Store.AsyncOutcome;
import dev.hedgerow.store.Store.Outcome;
import dev.hedgerow.store.Store.Range;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.zip.Checksum;
import org.jspecify.annotations.Nullable;

/** Forwards all calls to another store. Subclasses observe or change some of them. */
public abstract class ForwardingStore implements Store {
    private final Store store;

    protected ForwardingStore(Store store) {
        this.store = store;
    }

    @Override
    public <T extends @Nullable Object> Outcome<T> transact(
            TransactionOptions options, Function<Transaction, T> function) {
        return store.transact(options, function);
    }

    @Override
    public <T extends @Nullable Object> void transactAsync(
            Function<Transaction, T> function, Consumer<AsyncOutcome<T>> callback) {
        store.transactAsync(function, callback);
    }

    @Override
    public BulkLoad bulkLoad(List<KeyRange> ranges) {
        return store.bulkLoad(ranges);
    }

    @Override
    public Snapshot snapshot() {
        return store.snapshot();
    }

    @Override
    public Snapshot snapshotNonBlocking() {
        return store.snapshotNonBlocking();
    }

    @Override
    public Snapshot snapshot(KeyRange keys, CommitTimestamp at) {
        return store.snapshot(keys, at);
    }

    @Override
    public CommitTimestamp lastCommitted() {
        return store.lastCommitted();
    }

    @Override
    public Instant time() {
        return store.time();
    }

    @Override
    public Instant expiryTime() {
        return store.expiryTime();
    }

    @Override
    public Optional<HedgerowException> writeFailure() {
        return store.writeFailure();
    }

    @Override
    public CommitTimestamp oldestReadable() {
        return store.oldestReadable();
    }

    @Override
    public long collect() {
        return store.collect();
    }

    @Override
    public void compact() {
        store.compact();
    }

    @Override
    public Backup backup(Path folder) {
        return store.backup(folder);
    }

    @Override
    public long bytes() {
        return store.bytes();
    }

    @Override
    public Versions versions() {
        return store.versions();
    }

    @Override
    public Transfers transfers() {
        return store.transfers();
    }

    @Override
    public boolean hasRoom() {
        return store.hasRoom();
    }

    @Override
    public Checksum checksum(CommitTimestamp at) {
        return store.checksum(at);
    }

    @Override
    public Watch watch(List<KeyRange> ranges) {
        return store.watch(ranges);
    }

    @Override
    public LastModified lastModified(KeyRange range) {
        return store.lastModified(range);
    }

    @Override
    public long readCacheBytes() {
        return store.readCacheBytes();
    }

    @Override
    public List<Range> ranges() {
        return store.ranges();
    }

    @Override
    public void move(List<KeyRange> keys, int group) {
        store.move(keys, group);
    }

    @Override
    public void catchUp() {
        store.catchUp();
    }

    @Override
    public boolean isLocal() {
        return store.isLocal();
    }

    @Override
    public Leadership leadership() {
        return store.leadership();
    }

    @Override
    public void close() {
        store.close();
    }
}
