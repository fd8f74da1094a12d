package dev.hedgerow.store.replica;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.hedgerow.consensus.LogPosition;
import dev.hedgerow.consensus.RaftGroups;
import dev.hedgerow.disk.Batch;
import dev.hedgerow.disk.BulkIngest;
import dev.hedgerow.disk.Storage;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.load.BulkLoadRegistry;
import dev.hedgerow.store.load.LoadRecord;
import dev.hedgerow.store.log.EntryLog.Entry;
import dev.hedgerow.store.log.EntryLog.Position;
import dev.hedgerow.store.log.EntryLog.Versioned;
import dev.hedgerow.store.log.StorageFormat;
import dev.hedgerow.store.range.RangeCatalog;
import dev.hedgerow.store.range.SystemKeys;
import dev.hedgerow.store.version.DeltaWriter;
import dev.hedgerow.store.version.Horizon;
import dev.hedgerow.store.version.ProtectedTimestamps;
import dev.hedgerow.store.version.RowCache;
import dev.hedgerow.store.version.Scopes;
import dev.hedgerow.store.version.StoreReaders;
import dev.hedgerow.store.version.TombstoneRangeCache;
import dev.hedgerow.store.version.VersionEdit;
import dev.hedgerow.store.version.WriteTail;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;

/**
 * The replicated state machine on this server. It applies the entries of each Raft group in log
 * order: it writes an entry's rows atomically with the applied index, updates the caches, and then
 * makes the entry visible. One thread at a time applies entries; any thread reads.
 */
public final class Replica implements AutoCloseable {
    /** The tail of writes has this fraction of the size of the row cache. */
    private static final int ROWS_PER_TAIL = 16;

    private final Storage storage;
    private final RowCache rows;
    private final WriteTail tail;
    private final TombstoneRangeCache tombstoneRanges;
    private final BulkLoadRegistry loads = new BulkLoadRegistry();
    private final Horizon horizon = new Horizon();
    private final WatchRegistry watches;
    private final StoreReaders readers;
    private final DeltaWriter versions;

    private final ReplicaProgress progress;

    /** Held while an entry is applied. */
    private final ReentrantLock lock = new ReentrantLock();

    /**
     * @param rowBytes the approximate size of the cache for rows
     */
    public Replica(Storage storage, Clock clock, long rowBytes) {
        this.storage = storage;
        versions = new DeltaWriter(storage, loads);
        StoredPosition.checkFormat(storage);
        progress =
                new ReplicaProgress(
                        new ReplicaState(
                                StoredGroups.read(storage),
                                RangeCatalog.FIRST,
                                CommitTimestamp.ZERO),
                        clock);
        CommitTimestamp newest = state().newest();
        rows = new RowCache(newest, rowBytes);
        tail = new WriteTail(newest, rowBytes / ROWS_PER_TAIL);
        tombstoneRanges = new TombstoneRangeCache(storage, newest);
        watches = new WatchRegistry(clock);
        watches.committingAnything(newest);
        readers =
                new StoreReaders(
                        storage, rows, tail, tombstoneRanges, loads, horizon, this::visible);
        load();
        if (!state().hasOneGroup()) {
            RangeCatalog catalog = storedCatalog();
            progress.update(now -> now.withGlobalChange(catalog, newest));
        }
    }

    private RangeCatalog storedCatalog() {
        try (var now = readers.newest()) {
            return RangeCatalog.read(now);
        }
    }

    /** Loads what the stored rows say about bulk loads and the horizon. */
    private void load() {
        try (var now = readers.newest()) {
            loads.learn(now);
        }
        // the horizon must not pass a group that has applied less than the system group
        try (var now = state().hasOneGroup() ? readers.newest() : readers.now()) {
            horizon.moveTo(ProtectedTimestamps.oldest(now));
            Scopes.intersecting(now, KeyRange.ALL)
                    .forEach(scope -> horizon.scopeMovedTo(scope.horizon()));
        }
    }

    public ReplicaState state() {
        return progress.state();
    }

    public ReplicaProgress progress() {
        return progress;
    }

    /** Where the entries of a group go on. */
    public Position applied(int group) {
        return state().group(group).applied();
    }

    /** The newest timestamp at which every key can be read without a wait. */
    public CommitTimestamp visible() {
        return state().resolved();
    }

    /** Stores {@link #visible} as the timestamp to which a copy of the storage is restored. */
    public void storeVisible() {
        if (state().hasOneGroup()) {
            return;
        }
        lock.lock();
        try {
            var batch = new Batch();
            StoredGroups.putResolved(batch, visible());
            storage.write(batch);
        } finally {
            lock.unlock();
        }
    }

    /**
     * See {@link Store#lastModified}. A range counts as changed while a commit to it can be
     * missing.
     */
    public Store.LastModified lastModified(KeyRange range) {
        Store.LastModified applied = watches.lastChange(range);
        return () -> {
            ReplicaState now = state();
            // no reader has a later timestamp
            CommitTimestamp read = now.group(RaftGroups.SYSTEM).closed();
            return now.has(range, read) ? applied.stamp() : read.max(applied.stamp());
        };
    }

    public boolean hasRoom() {
        return storage.hasRoom();
    }

    public StoreReaders readers() {
        return readers;
    }

    public WatchRegistry watches() {
        return watches;
    }

    public BulkLoadRegistry loads() {
        return loads;
    }

    public Horizon horizon() {
        return horizon;
    }

    public TombstoneRangeCache tombstoneRanges() {
        return tombstoneRanges;
    }

    /** The newest value of a key, for the leader of its group. */
    public Optional<byte[]> latest(int group, Key key) {
        try (var newest = readers.unchecked(applied(group).stamp())) {
            return newest.get(key).map(Reader.Entry::value);
        }
    }

    /**
     * Applies the next entry.
     *
     * @param position of the entry in a replicated log
     * @param visible called when the entry is visible, before watches fire
     */
    public void apply(int group, Entry entry, LogPosition position, Runnable visible) {
        lock.lock();
        try {
            write(group, entry, position, visible);
        } finally {
            lock.unlock();
        }
    }

    @GuardedBy("lock")
    private void write(int group, Entry entry, LogPosition position, Runnable visible) {
        Position before = applied(group);
        if (entry.previous() != before.index()) {
            throw new IllegalStateException(
                    "entry after %d applied at %d".formatted(entry.previous(), before.index()));
        }
        CommitTimestamp stamp = entry.stamp();
        // rows of bulk loads are invisible before the load is published
        List<Versioned> changes = withoutLoaded(entry.writes());
        // a pass over a large entry is slow, and most passes need only the store's own rows
        List<Versioned> own = inStoreSubspaces(changes);
        List<LoadRecord> records = group == RaftGroups.SYSTEM ? records(own) : List.of();
        List<KeyRange> loaded =
                records.stream()
                        .filter(load -> load.published().isPresent())
                        .flatMap(load -> load.ranges().stream())
                        .toList();
        tombstoneRanges.beforeWrite(changes, !loaded.isEmpty(), stamp);
        var next = new Position(before.index() + 1, stamp);
        Batch batch = batch(group, entry, new StoredPosition(next, position));
        Optional<Position> added = addGroup(own, batch);
        store(batch, changes);
        loads.apply(records);
        List<KeyRange> signalled = loads.fences().apply(own);
        signalled.addAll(loaded);
        Scopes.announce(own, horizon);
        if (loaded.isEmpty()) {
            tail.add(changes);
            rows.onCommit(changes);
        } else {
            invalidateCaches(stamp);
        }
        List<Key> keys = sortedKeys(changes);
        watches.onCommit(changes, keys, loaded, stamp);
        publish(group, entry, added);
        visible.run();
        watches.committed(keys, signalled);
    }

    private void invalidateCaches(CommitTimestamp upTo) {
        // first, because readers fill the row cache from it
        tail.forget(upTo);
        rows.invalidateAll(upTo);
    }

    @GuardedBy("lock")
    private void store(Batch batch, List<Versioned> changes) {
        List<Versioned> edits =
                changes.stream().filter(each -> StorageFormat.isEdit(each.value())).toList();
        if (edits.isEmpty()) {
            versions.append(batch);
        } else {
            versions.edit(
                    batch,
                    all -> edits.forEach(edit -> VersionEdit.apply(edit, storage, loads, all)));
        }
    }

    /** Lets the updates of a bulk load become deltas. */
    public BulkIngest withDeltas(BulkIngest files) {
        return versions.beside(files);
    }

    /** Writes a batch of garbage collection. */
    public void deleteGarbage(Batch garbage) {
        versions.collect(garbage);
        // discarded versions can be recent ones
        tail.forget(CommitTimestamp.ZERO);
    }

    /** The first position of the group that the changes create, if they do. */
    @GuardedBy("lock")
    private Optional<Position> addGroup(List<Versioned> changes, Batch batch) {
        for (Versioned change : changes) {
            if (SystemKeys.ALL_GROUPS.contains(change.key())) {
                var first = new Position(0, change.stamp());
                new StoredPosition(first, LogPosition.START).put(batch, state().groups());
                StoredGroups.putResolved(batch, visible());
                return Optional.of(first);
            }
        }
        return Optional.empty();
    }

    /** Makes the entry visible in one step, together with a new group or catalog. */
    @GuardedBy("lock")
    private void publish(int group, Entry entry, Optional<Position> added) {
        Optional<CommitTimestamp> global =
                state().hasOneGroup()
                        ? Optional.empty()
                        : entry.writes().stream()
                                .filter(write -> SystemKeys.isGlobal(write.key()))
                                .map(Versioned::stamp)
                                .reduce(CommitTimestamp::max);
        RangeCatalog catalog = global.isPresent() ? storedCatalog() : state().catalog();
        progress.update(now -> {
            ReplicaState next = now.with(group, now.group(group).after(entry));
            if (added.isPresent()) {
                next = next.with(next.groups(), GroupState.at(added.get()));
            }
            return global.isPresent() ? next.withGlobalChange(catalog, global.get()) : next;
        });
    }

    private static List<Versioned> inStoreSubspaces(List<Versioned> writes) {
        var own = new ArrayList<Versioned>();
        for (Versioned write : writes) {
            if (write.key().subspace() < StorageFormat.FIRST_SUBSPACE) {
                own.add(write);
            }
        }
        return own;
    }

    private static List<Key> sortedKeys(List<Versioned> writes) {
        var keys = new ArrayList<Key>(writes.size());
        writes.forEach(write -> keys.add(write.key()));
        // the keys of a transaction are nearly sorted, so this takes linear time
        Collections.sort(keys);
        return keys;
    }

    private static List<LoadRecord> records(List<Versioned> writes) {
        var records = new ArrayList<LoadRecord>();
        for (Versioned write : writes) {
            LoadRecord.of(write.key(), write.value(), true).ifPresent(records::add);
        }
        return records;
    }

    private static List<Versioned> withoutLoaded(List<Versioned> writes) {
        for (Versioned write : writes) {
            if (StorageFormat.isLoaded(write.value())) {
                return writes.stream()
                        .filter(each -> !StorageFormat.isLoaded(each.value()))
                        .toList();
            }
        }
        return writes;
    }

    private static Batch batch(int group, Entry entry, StoredPosition position) {
        var batch = new Batch();
        for (Versioned write : entry.writes()) {
            if (!StorageFormat.isEdit(write.value())) {
                batch.put(StorageFormat.versioned(write.key(), write.stamp()), write.value());
            }
        }
        entry.prepared()
                .forEach(intent ->
                        batch.put(StorageFormat.intent(group, intent.record()), intent.encode()));
        entry.resolved().forEach(record -> batch.delete(StorageFormat.intent(group, record)));
        position.put(batch, group);
        return batch;
    }

    /**
     * Learns the outcome of an entry that the storage may have or may not have written. After a
     * successful write, everything readable is durable.
     */
    public void resolve() {
        var probe = new Batch();
        probe.put(StorageFormat.PROBE, new byte[0]);
        storage.write(probe);
        Position stored = StoredPosition.newest(storage::read, RaftGroups.SYSTEM).entry();
        if (stored.index() > applied(RaftGroups.SYSTEM).index()) {
            load();
            invalidateCaches(stored.stamp());
            watches.committingAnything(stored.stamp());
            progress.update(now -> now.with(RaftGroups.SYSTEM, GroupState.at(stored)));
            watches.signalAll();
        }
    }

    @Override
    public void close() {
        storage.close();
    }
}
