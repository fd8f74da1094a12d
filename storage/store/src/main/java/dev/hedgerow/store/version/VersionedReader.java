package dev.hedgerow.store.version;

import dev.hedgerow.disk.Storage;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.InlineThread;
import dev.hedgerow.store.EntryBatches;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.WouldBlockException;
import dev.hedgerow.store.load.BulkLoadRegistry;
import dev.hedgerow.store.log.EntryLog.Versioned;
import dev.hedgerow.store.log.StorageFormat;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * An MVCC snapshot read: returns the newest version of each key at or before a timestamp. Its
 * storage cursor stays open until the reader is closed.
 */
public final class VersionedReader implements Reader, AutoCloseable {
    /** The number of older versions that are skipped one by one. After that, a seek is cheaper. */
    private static final int STEPS_BEFORE_SEEK = 2;

    /**
     * The cost of a step in the {@link Source#allowance}, in bytes. It takes as long as copying
     * this many bytes.
     */
    private static final int STEP = 64;

    private static final int SLICE_BYTES = 1 << 20;

    /** After all stored keys. */
    private static final byte[] END = {-1};

    private final Storage storage;
    private final Supplier<Storage.Cursor> cursors;
    private final RowCache recent;
    private final WriteTail tail;
    private final BulkLoadRegistry bulkLoadRegistry;
    private final @Nullable TombstoneRangeCache tombstoneRanges;
    private final CommitTimestamp commitTimestamp;
    private final KeyRange keys;
    private final Runnable release;
    private final GroupBarrier barrier;
    private Storage.@Nullable Cursor cursor;
    private int cursorVersion;

    /**
     * The cursor has no entry in the range of stored keys {@code [gapFrom, gapTo)}. New keys are
     * often neighbours, so a transaction that checks thousands of them needs few seeks.
     */
    private byte[] gapFrom = END;

    private byte[] gapTo = END;

    private long allowance;
    private boolean closed;

    /**
     * @param tombstoneRanges null for a reader that also sees invisible writes
     * @param release called once when the reader is closed
     */
    VersionedReader(
            Source source,
            BulkLoadRegistry bulkLoadRegistry,
            @Nullable TombstoneRangeCache tombstoneRanges,
            RangeAt read,
            Runnable release) {
        this.storage = source.storage();
        this.cursors = source.cursors();
        this.recent = source.recent();
        this.tail = source.tail();
        this.allowance = source.allowance();
        this.bulkLoadRegistry = bulkLoadRegistry;
        this.tombstoneRanges = tombstoneRanges;
        this.commitTimestamp = read.at();
        this.keys = read.keys();
        this.release = release;
        this.barrier = source.barrier();
    }

    /**
     * The source of a reader.
     *
     * @param cursors of the storage; one is created when it is needed
     * @param allowance the maximum number of bytes to read, including skipped versions
     */
    record Source(
            Storage storage,
            Supplier<Storage.Cursor> cursors,
            RowCache recent,
            WriteTail tail,
            long allowance,
            GroupBarrier barrier) {
        Source with(GroupBarrier other) {
            return new Source(storage, cursors, recent, tail, allowance, other);
        }
    }

    @Override
    public CommitTimestamp stamp() {
        return commitTimestamp;
    }

    private void checkOpen() {
        if (closed) {
            throw new IllegalStateException("the reader is closed");
        }
    }

    private Storage.Cursor cursor() {
        checkOpen();
        if (cursor == null) {
            InlineThread.offload();
            cursor = cursors.get();
        }
        return cursor;
    }

    /** Drops a cursor that was opened before the {@link GroupBarrier} had this number. */
    private void require(int version) {
        if (version != cursorVersion && cursor != null) {
            cursor.close();
            cursor = null;
            gapFrom = END;
            gapTo = END;
        }
        cursorVersion = version;
    }

    private int await(KeyRange range) {
        if (!keys.contains(range) && !range.isEmpty()) {
            throw outside(range);
        }
        return barrier.await(range);
    }

    private IllegalArgumentException outside(Object read) {
        return new IllegalArgumentException(
                "%s is outside of the snapshot of %s".formatted(read, keys));
    }

    private boolean isOnEntry(Storage.Cursor at) {
        if (at.valid()) {
            spend(STEP);
            return true;
        }
        if (at.missed()) {
            throw new WouldBlockException();
        }
        return false;
    }

    private byte[] value(Storage.Cursor at) {
        byte[] stored = Delta.resolve(at);
        spend(stored.length);
        return stored;
    }

    private void spend(int bytes) {
        allowance -= bytes;
        if (allowance < 0) {
            throw new WouldBlockException();
        }
    }

    @Override
    public Optional<Entry> get(Key key) {
        checkOpen();
        if (!keys.contains(key)) {
            throw outside(key);
        }
        require(barrier.await(key));
        Optional<Entry> found = find(key);
        bulkLoadRegistry.fences().checkRead(key);
        return found;
    }

    private Optional<Entry> find(Key key) {
        RowCache.Row known = recent.find(key, commitTimestamp);
        if (known != null) {
            storage.check();
            byte[] value = known.value();
            if (value == null) {
                return Optional.empty();
            }
            spend(value.length);
            return Optional.of(new Entry(key, value, known.since()));
        }
        // an entry with an unknown outcome is only in the storage
        Versioned last =
                commitTimestamp.equals(CommitTimestamp.MAX)
                        ? null
                        : tail.find(key, commitTimestamp);
        Optional<Entry> found;
        if (last == null) {
            byte[] target = StorageFormat.versioned(key, commitTimestamp);
            if (isInGap(target)) {
                return Optional.empty();
            }
            found = stored(key, target);
        } else {
            found = entry(last);
        }
        recent.populate(key, commitTimestamp, found);
        return found;
    }

    /** Whether a seek for a version would end at another key. */
    private boolean isInGap(byte[] target) {
        return Arrays.compareUnsigned(gapFrom, target) <= 0
                && Arrays.compareUnsigned(target, gapTo) < 0
                && !isVersionOf(gapTo, target);
    }

    private static boolean isVersionOf(byte[] found, byte[] target) {
        return found.length == target.length && StorageFormat.sameKey(found, target);
    }

    private Optional<Entry> entry(Versioned write) {
        storage.check();
        spend(write.value().length);
        return entry(write.key(), write.stamp(), write.value());
    }

    private Optional<Entry> stored(Key key, byte[] target) {
        Storage.Cursor at = cursor();
        at.seek(target);
        byte[] found = currentKey(at);
        gapFrom = target;
        gapTo = found;
        while (isVersionOf(found, target)) {
            byte[] stored = value(at);
            CommitTimestamp written = written(at, stored);
            if (written != null) {
                return entry(key, written, stored);
            }
            at.next();
            found = currentKey(at);
        }
        return Optional.empty();
    }

    private byte[] currentKey(Storage.Cursor at) {
        return isOnEntry(at) ? at.key() : END;
    }

    /**
     * The commit that wrote the version; null if the version is not visible at the timestamp of the
     * reader.
     */
    private @Nullable CommitTimestamp written(Storage.Cursor at, byte[] stored) {
        if (!StorageFormat.isLoaded(stored)) {
            return StorageFormat.stamp(at.key());
        }
        CommitTimestamp published = bulkLoadRegistry.commit(at);
        return published == null || published.isAfter(commitTimestamp) ? null : published;
    }

    private static Optional<Entry> entry(Key key, CommitTimestamp written, byte[] stored) {
        return StorageFormat.isDeleted(stored)
                ? Optional.empty()
                : Optional.of(new Entry(key, StorageFormat.payload(stored), written));
    }

    @Override
    public List<Entry> scan(KeyRange range, int limit, Direction direction) {
        var found = new ArrayList<Entry>(Math.min(limit, PAGE));
        if (limit > 0 && !range.isEmpty()) {
            require(await(range));
            try (var tombstoneRun =
                    new TombstoneRunDetector(tombstoneRanges, direction, commitTimestamp)) {
                switch (direction) {
                    case ASCENDING -> {
                        var _ = ascend(range, limit, Long.MAX_VALUE, found, tombstoneRun);
                    }
                    case DESCENDING -> descend(range, limit, found, tombstoneRun);
                }
            }
            bulkLoadRegistry.fences().checkRead(range);
        }
        return found;
    }

    @Override
    public Slice slice(KeyRange range, int limit) {
        if (range.isEmpty()) {
            return new Slice(List.of(), true);
        }
        require(await(range));
        var found = new ArrayList<Entry>(Math.min(limit, PAGE));
        try (var tombstoneRun =
                new TombstoneRunDetector(tombstoneRanges, Direction.ASCENDING, commitTimestamp)) {
            boolean isLast = ascend(range, limit, SLICE_BYTES, found, tombstoneRun);
            bulkLoadRegistry.fences().checkRead(range);
            return new Slice(found, isLast);
        }
    }

    @Override
    public Iterable<Entry> appended(Key last, CommitTimestamp written, Key to) {
        checkOpen();
        var range = new KeyRange(last.successor(), to);
        if (range.isEmpty() || commitTimestamp.equals(CommitTimestamp.MAX)) {
            return stream(range);
        }
        require(await(range));
        Optional<Collection<Versioned>> known = tail.appended(last, written, to, commitTimestamp);
        if (known.isEmpty()) {
            return stream(range);
        }
        var found = new ArrayList<Entry>();
        known.get().forEach(write -> entry(write).ifPresent(found::add));
        bulkLoadRegistry.fences().checkRead(range);
        return found;
    }

    @Override
    public EntryBatches blocks(KeyRange range, int bytes) {
        checkOpen();
        var _ = await(range);
        return new BatchScan(
                storage.sequentialCursor(), bulkLoadRegistry, commitTimestamp, range, bytes);
    }

    @Override
    public List<KeyRange> split(KeyRange range, long bytesMin) {
        checkOpen();
        if (range.isEmpty()) {
            return List.of(range);
        }
        byte[] from = StorageFormat.beforeVersions(range.from().bytes());
        byte[] to = StorageFormat.beforeVersions(range.to().bytes());
        return storage.middle(from, to, bytesMin)
                .map(StorageFormat::bound)
                .map(middle -> List.of(range.before(middle), range.startingAt(middle)))
                .orElse(List.of(range));
    }

    /** Returns whether the end of the range came before one of the limits. */
    private boolean ascend(
            KeyRange range,
            int limit,
            long bytes,
            List<Entry> found,
            TombstoneRunDetector tombstoneRun) {
        long bytesLeft = bytes;
        Storage.Cursor at = cursor();
        at.seek(StorageFormat.beforeVersions(range.from().bytes()));
        while (found.size() < limit && bytesLeft > 0) {
            if (!isOnEntry(at)) {
                return true;
            }
            byte[] here = at.key();
            if (!StorageFormat.isData(here) || StorageFormat.compareKey(here, range.to()) >= 0) {
                return true;
            }
            if (StorageFormat.compareKey(here, range.from()) < 0) {
                at.seek(StorageFormat.afterVersions(here));
            } else if (StorageFormat.stamp(here).isAfter(commitTimestamp)) {
                at.seek(StorageFormat.otherVersion(here, commitTimestamp));
            } else {
                int before = found.size();
                add(at, here, found, tombstoneRun);
                bytesLeft -= found.size() > before ? found.getLast().value().length : 0;
            }
        }
        return false;
    }

    private void add(
            Storage.Cursor at, byte[] here, List<Entry> found, TombstoneRunDetector tombstoneRun) {
        byte[] stored = value(at);
        CommitTimestamp written = written(at, stored);
        if (written == null) {
            at.next();
            return;
        }
        Optional<Entry> entry = entry(StorageFormat.key(here), written, stored);
        byte[] behindDead = null;
        if (entry.isPresent()) {
            found.add(entry.get());
            tombstoneRun.close();
        } else {
            behindDead = tombstoneRun.met(here);
        }
        if (behindDead == null) {
            skipVersions(at, here);
        } else {
            at.seek(behindDead);
        }
    }

    private void skipVersions(Storage.Cursor at, byte[] here) {
        for (int step = 0; step < STEPS_BEFORE_SEEK; step++) {
            at.next();
            if (!isOnEntry(at) || !StorageFormat.sameKey(at.key(), here)) {
                return;
            }
        }
        at.seek(StorageFormat.afterVersions(here));
    }

    private void descend(
            KeyRange range, int limit, List<Entry> found, TombstoneRunDetector tombstoneRun) {
        Storage.Cursor at = cursor();
        at.seekBack(StorageFormat.atBound(range.to().bytes()));
        while (found.size() < limit && isOnEntry(at)) {
            byte[] here = at.key();
            if (!StorageFormat.isData(here) || StorageFormat.compareKey(here, range.from()) < 0) {
                return;
            }
            byte[] before = null;
            if (StorageFormat.compareKey(here, range.to()) < 0) {
                Optional<Entry> entry = find(StorageFormat.key(here));
                if (entry.isPresent()) {
                    found.add(entry.get());
                    tombstoneRun.close();
                } else {
                    before = tombstoneRun.met(here);
                }
            }
            at.seekBack(before == null ? StorageFormat.beforeOwnVersions(here) : before);
        }
    }

    @Override
    public void close() {
        if (closed) {
            return;
        }
        closed = true;
        if (cursor != null) {
            cursor.close();
            cursor = null;
        }
        release.run();
    }
}
