package dev.hedgerow.store.version;

import dev.hedgerow.disk.Batch;
import dev.hedgerow.disk.BulkIngest;
import dev.hedgerow.disk.Storage;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.store.load.BulkLoadRegistry;
import dev.hedgerow.store.log.StorageFormat;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Writes batches of versions, and stores a large value that resembles its predecessor as a {@link
 * Delta}. Each replica decides that for itself; logs, transfers and readers have whole values.
 *
 * <p>A base is always stored whole, and never is an unpublished row of a load. Newer deltas have
 * the same base or a newer one, and no delta refers past a large value of a transaction that is
 * stored whole. So the deltas of a base follow it closely, and a batch that removes or changes it
 * encodes them again: nothing of a collected or erased version remains.
 */
public final class DeltaWriter {
    /** For smaller values, the search for the predecessor costs more than a delta saves. */
    private static final int LARGE_BYTES = 1_024;

    private static final int DELTAS_MAX = 255;

    /** Garbage collection lets commits go on after it has encoded values of this size. */
    private static final long GARBAGE_PART_BYTES = 8 << 20;

    private static final byte[] NO_ROOM = {};

    private final Storage storage;
    private final BulkLoadRegistry loads;

    /** Held from the first look at stored versions until the batch is written. */
    private final ReentrantLock lock = new ReentrantLock(true);

    public DeltaWriter(Storage storage, BulkLoadRegistry loads) {
        this.storage = storage;
        this.loads = loads;
    }

    /** Atomically writes a batch whose versions are all new. */
    public void append(Batch batch) {
        Predicate<Batch.Write> isLarge = write -> isLargeValue(write) && isVersion(write);
        for (Batch.Write write : batch.writes()) {
            if (isLarge.test(write)) {
                write(batch, isLarge, Long.MAX_VALUE);
                return;
            }
        }
        storage.write(batch);
    }

    /**
     * Atomically writes a batch that also changes stored versions.
     *
     * @param edits adds these changes, from a view that garbage collection does not change
     */
    public void edit(Batch batch, Consumer<Batch> edits) {
        lock.lock();
        try {
            edits.accept(batch);
            write(batch, DeltaWriter::isVersion, Long.MAX_VALUE);
        } finally {
            lock.unlock();
        }
    }

    /** The same files, but large rows of keys that have a version are written like commits. */
    public BulkIngest beside(BulkIngest files) {
        return new DeltaIngest(files, storage, this);
    }

    /** Writes a batch of garbage collection, atomically for each key. */
    public void collect(Batch garbage) {
        write(garbage, DeltaWriter::isVersion, GARBAGE_PART_BYTES);
    }

    private static boolean isVersion(Batch.Write write) {
        return !(write instanceof Batch.DeleteRange)
                && StorageFormat.isData(write.key())
                && StorageFormat.subspace(write.key()) >= StorageFormat.FIRST_SUBSPACE;
    }

    private static boolean isLargeValue(Batch.Write write) {
        return write instanceof Batch.Put(_, byte[] value) && canBeDelta(value);
    }

    /** An imported version is identified by its last bytes. */
    static boolean canBeDelta(byte[] stored) {
        return stored.length >= LARGE_BYTES && !StorageFormat.isImported(stored[0]);
    }

    private void write(Batch batch, Predicate<Batch.Write> matters, long partBytes) {
        var left = new TreeMap<byte[], Batch.Write>(Arrays::compareUnsigned);
        batch.writes().stream().filter(matters).forEach(each -> left.put(each.key(), each));
        do {
            lock.lock();
            try {
                var out = new Batch();
                try (var keys = new AscendingKeys(out)) {
                    for (long bytes = 0; bytes < partBytes && !left.isEmpty(); ) {
                        bytes += keys.write(takeKey(left));
                    }
                }
                if (left.isEmpty()) {
                    batch.writes().stream().filter(matters.negate()).forEach(out::add);
                }
                storage.write(out);
            } finally {
                lock.unlock();
            }
        } while (!left.isEmpty());
    }

    /**
     * A cursor that ends with the versions of a stored key. An unbounded one would make writes into
     * a deleted range quadratic: each seek steps over all deletion markers of that range.
     */
    static Storage.Cursor versionsOf(Storage storage, byte[] stored) {
        return storage.cursorBefore(StorageFormat.afterVersions(stored));
    }

    /** Removes the writes of the first key, and returns them, the oldest first. */
    private static Deque<Batch.Write> takeKey(NavigableMap<byte[], Batch.Write> writes) {
        var ofKey = new ArrayDeque<Batch.Write>();
        do {
            ofKey.push(writes.pollFirstEntry().getValue());
        } while (!writes.isEmpty()
                && StorageFormat.sameKey(writes.firstKey(), ofKey.getFirst().key()));
        return ofKey;
    }

    /**
     * Writes key after key. Those whose writes are newer than all their versions share one cursor,
     * because a new one costs as much as a seek, and the next key is often in the blocks that it
     * has open.
     */
    private final class AscendingKeys implements AutoCloseable {
        private final Storage.Cursor shared = storage.shortCursor();
        private final Batch out;

        /** Whether the cursor is on the next stored key after one that has no version. */
        private boolean isAhead;

        AscendingKeys(Batch out) {
            this.out = out;
        }

        /** Returns the bytes of the values that it has encoded. */
        long write(Deque<Batch.Write> ofKey) {
            byte[] first = ofKey.getFirst().key();
            if (ofKey.getFirst() instanceof Batch.Put && seeksPredecessor(first)) {
                return new History(shared, ofKey, out).append();
            }
            try (var at = versionsOf(storage, first)) {
                return new History(at, ofKey, out).write();
            }
        }

        /** Returns false if the key has later versions, or if that is unknown. */
        private boolean seeksPredecessor(byte[] version) {
            byte[] start = StorageFormat.beforeOwnVersions(version);
            if (!isAhead || Arrays.compareUnsigned(shared.key(), start) < 0) {
                shared.seek(start);
            }
            if (!shared.valid()) {
                isAhead = false;
                return !shared.missed();
            }
            isAhead = !StorageFormat.sameKey(shared.key(), version);
            return isAhead || Arrays.compareUnsigned(shared.key(), version) > 0;
        }

        @Override
        public void close() {
            shared.close();
        }
    }

    /**
     * What the next delta would refer to.
     *
     * @param written its value, if the batch writes it
     */
    private record Base(CommitTimestamp stamp, int deltas, byte @Nullable [] written) {}

    /** Merges the writes of one key with its stored versions, the oldest first. */
    private final class History {
        private final Storage.Cursor at;
        private final Deque<Batch.Write> writes;
        private final Batch out;
        private final byte[] first;
        private @Nullable Base base;

        /** The next stored version, on which the cursor is. */
        private byte @Nullable [] stored;

        private byte @Nullable [] newest;

        /** Whether stored deltas after this point can have the wrong base. */
        private boolean isBroken;

        private long bytes;

        History(Storage.Cursor at, Deque<Batch.Write> writes, Batch out) {
            this.at = at;
            this.writes = writes;
            this.out = out;
            first = writes.getFirst().key();
        }

        /**
         * {@link #write} if no stored version is later, and the cursor is on the predecessor if
         * there is one.
         */
        long append() {
            if (isOnKey()) {
                follow();
            }
            writes.forEach(this::add);
            return bytes;
        }

        /** Returns the bytes of the values that it has encoded. */
        long write() {
            begin();
            while (!writes.isEmpty() || (isBroken && stored != null)) {
                int order =
                        writes.isEmpty()
                                ? 1
                                : stored == null
                                        ? -1
                                        : Arrays.compareUnsigned(stored, writes.getFirst().key());
                if (order > 0) {
                    keep();
                } else if (order == 0 && isWhole()) {
                    base = null;
                    isBroken = true;
                }
                if (order >= 0) {
                    advance();
                }
                if (order <= 0) {
                    add(writes.removeFirst());
                }
            }
            return bytes;
        }

        /**
         * Goes to the next newer version. It never leaves the key: RocksDB would step over the
         * deletion markers of all garbage before it, for each key of a range that is collected.
         */
        private void advance() {
            if (Arrays.equals(stored, newest)) {
                stored = null;
            } else {
                at.previous();
                stored = at.key();
            }
        }

        /** Finds the predecessor, and the next stored version. */
        private void begin() {
            at.seek(StorageFormat.beforeOwnVersions(first));
            boolean hasLater = isOnKey() && Arrays.compareUnsigned(at.key(), first) <= 0;
            if (hasLater) {
                newest = at.key();
                at.seek(Arrays.copyOf(first, first.length + 1));
            }
            if (isOnKey()) {
                follow();
            }
            if (hasLater) {
                at.seekBack(first);
                stored = at.key();
            }
        }

        private boolean isOnKey() {
            return at.valid()
                    && StorageFormat.isData(at.key())
                    && StorageFormat.sameKey(at.key(), first);
        }

        private boolean isWhole() {
            return !StorageFormat.isDelta(at.valueHead()) && at.value(NO_ROOM, 0) >= LARGE_BYTES;
        }

        /** Takes the base that the version at the cursor is or has. */
        private void follow() {
            if (StorageFormat.isDelta(at.valueHead())) {
                byte[] delta = at.value();
                base = new Base(Delta.base(delta), Delta.ordinal(delta), null);
            } else if (isWhole() && loads.commit(at) != null) {
                base = new Base(StorageFormat.stamp(at.key()), 0, null);
            }
        }

        /** Keeps the value of the version at the cursor. */
        private void keep() {
            boolean isDelta = StorageFormat.isDelta(at.valueHead());
            boolean hasItsBase =
                    isDelta
                            && base != null
                            && base.written() == null
                            && base.stamp().equals(Delta.base(at.value()));
            if (isDelta && !hasItsBase) {
                put(at.key(), Delta.resolve(at));
                isBroken = true;
            } else {
                follow();
                isBroken &= !isDelta && !(isWhole() && !StorageFormat.isLoaded(at.valueHead()));
            }
        }

        private void add(Batch.Write write) {
            if (isLargeValue(write)) {
                put(write.key(), ((Batch.Put) write).value());
            } else {
                out.add(write);
            }
        }

        private void put(byte[] key, byte[] value) {
            Base from = base;
            byte[] delta = null;
            if (from != null && from.deltas() < DELTAS_MAX) {
                int ordinal = from.deltas() + 1;
                // Every later delta repeats the differences of this one. Beyond this size, a new
                // base costs less.
                int bytesMax = 2 * value.length / (ordinal + 3);
                delta = Delta.encode(value, value(from), from.stamp(), ordinal, bytesMax);
                base = new Base(from.stamp(), ordinal, from.written());
            }
            if (delta == null) {
                // the row of a load can still be taken back
                base =
                        StorageFormat.isLoaded(value)
                                ? null
                                : new Base(StorageFormat.stamp(key), 0, value);
                isBroken = true;
            }
            out.put(key, delta == null ? value : delta);
            bytes += value.length;
        }

        private byte[] value(Base of) {
            if (of.written() != null) {
                return of.written();
            }
            byte[] value = Delta.read(at, StorageFormat.otherVersion(first, of.stamp()));
            if (stored != null) {
                at.seek(stored);
            }
            return value;
        }
    }
}
