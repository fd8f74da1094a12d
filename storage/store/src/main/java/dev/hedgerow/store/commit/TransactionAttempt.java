package dev.hedgerow.store.commit;

import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.BulkLoad;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Subspace;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Tuple;
import dev.hedgerow.store.TupleEncoder;
import dev.hedgerow.store.commit.Proposal.StampedPut;
import dev.hedgerow.store.load.ActiveBulkLoad;
import dev.hedgerow.store.version.ProtectedTimestamps;
import dev.hedgerow.store.version.RangeAt;
import dev.hedgerow.store.version.StoreReaders;
import dev.hedgerow.store.version.VersionEdit;
import dev.hedgerow.store.version.VersionedReader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One attempt of a transaction: its reads and its buffered writes. */
public final class TransactionAttempt implements Transaction, AutoCloseable {
    public static final int VALUE_BYTES_MAX = 1 << 20;
    static final long BYTES_MAX = 16L << 20;
    static final int READS_MAX = 100_000;

    private final VersionedReader base;
    private final StoreReaders readers;
    private final boolean isCurrent;
    private final Deadline deadline;
    private final TreeMap<Key, Change> changes = new TreeMap<>();
    private final List<StampedPut> stamped = new ArrayList<>();
    private final Set<Key> writeConflicts = new HashSet<>();
    private final Set<Key> keysRead = new HashSet<>();
    private final List<KeyRange> rangesRead = new ArrayList<>();
    private final Map<RangeAt, VersionedReader> past = new HashMap<>();
    private final ReadYourWritesReader checked = new ReadYourWritesReader(true);
    private final ReadYourWritesReader unchecked = new ReadYourWritesReader(false);
    private byte @Nullable [] receipt;
    private long bytes;

    /**
     * @param base is closed with the attempt
     */
    TransactionAttempt(
            StoreReaders readers, VersionedReader base, boolean isCurrent, Deadline deadline) {
        this.isCurrent = isCurrent;
        this.readers = readers;
        this.base = base;
        this.deadline = deadline;
    }

    @Override
    public CommitTimestamp stamp() {
        return base.stamp();
    }

    @Override
    public Deadline deadline() {
        return deadline;
    }

    @Override
    public boolean isCurrent() {
        return isCurrent;
    }

    @Override
    public Optional<Entry> get(Key key) {
        return checked.get(key);
    }

    @Override
    public List<Entry> scan(KeyRange range, int limit, Direction direction) {
        return checked.scan(range, limit, direction);
    }

    @Override
    public Slice slice(KeyRange range, int limit) {
        return checked.slice(range, limit);
    }

    @Override
    public Reader asOf(KeyRange keys, CommitTimestamp at) {
        if (at.isAfter(stamp())) {
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST,
                    "Cannot read at the commit %s, which is newer than the transaction's snapshot %s; choose an earlier commit"
                            .formatted(at, stamp()));
        }
        return past.computeIfAbsent(new RangeAt(keys, at), readers::at);
    }

    @Override
    public Reader snapshot() {
        return unchecked;
    }

    @Override
    public void put(Key key, byte[] value) {
        change(key, new Change.Put(value), value.length);
    }

    @Override
    public void putVersionstamped(Subspace subspace, Tuple key, Tuple value) {
        var keyBytes = Key.encoded(subspace, key);
        var valueBytes = new TupleEncoder();
        valueBytes.tuple(value);
        var put = new Change.PutStamped(valueBytes.bytes(), offsets(valueBytes));
        if (keyBytes.stampOffsets().isEmpty()) {
            change(Key.wrap(keyBytes.bytes()), put, put.value().length);
        } else {
            count(keyBytes.bytes().length, put.value().length);
            stamped.add(new StampedPut(keyBytes.bytes(), offsets(keyBytes), put));
        }
    }

    private static int[] offsets(TupleEncoder encoder) {
        return encoder.stampOffsets().stream().mapToInt(Integer::intValue).toArray();
    }

    @Override
    public void delete(Key key) {
        change(key, new Change.Delete(), 0);
    }

    @Override
    public void discard(Key key, CommitTimestamp keptUpTo) {
        change(key, new Change.Delete(keptUpTo), Long.BYTES);
    }

    @Override
    public void deleteRange(KeyRange range) {
        for (Entry entry : stream(range)) {
            delete(entry.key());
        }
    }

    @Override
    public void erase(Key key, CommitTimestamp upTo) {
        edit(key, new VersionEdit.Erase(upTo));
    }

    @Override
    public void rewrite(Store.Version next) {
        edit(next.key(), new VersionEdit.Rewrite(next.stamp(), next.value()));
    }

    public void edit(Key key, VersionEdit edit) {
        if (!(changes.computeIfAbsent(key, _ -> new Change.Edit(new ArrayList<>()))
                instanceof Change.Edit(List<byte[]> edits))) {
            throw new IllegalStateException(
                    "a transaction cannot both write a key and edit its versions");
        }
        byte[] encoded = edit.encode();
        count(key.bytes().length, 0);
        bytes += encoded.length;
        edits.add(encoded);
    }

    @Override
    public void add(Key key, long delta) {
        add(key, delta, Change.InPlace.NO_LIMIT);
    }

    @Override
    public void add(Key key, long delta, long limit) {
        inPlace(key, new Change.InPlace(Change.Counter.ADD, delta, limit));
    }

    @Override
    public void max(Key key, long value) {
        inPlace(key, new Change.InPlace(Change.Counter.MAX, value, Change.InPlace.NO_LIMIT));
    }

    @Override
    public void min(Key key, long value) {
        inPlace(key, new Change.InPlace(Change.Counter.MIN, value, Change.InPlace.NO_LIMIT));
    }

    private void inPlace(Key key, Change.InPlace change) {
        Change before = changes.get(key);
        if (before instanceof Change.InPlace earlier && earlier.counter() == change.counter()) {
            change(key, earlier.then(change), 8);
        } else if (before == null) {
            change(key, change, 8);
        } else {
            // an earlier change of the key exists: its value is known, or must be read
            Long current =
                    get(key).map(entry -> EntryBuilder.counterValue(entry.value())).orElse(null);
            long result = change.counter().combine(current, change.operand());
            put(key, EntryBuilder.counterBytes(result));
        }
    }

    @Override
    public void addReadConflict(KeyRange range) {
        if (!range.isEmpty()) {
            rangesRead.add(range);
            checkReads();
        }
    }

    @Override
    public void addReadConflict(Key key) {
        keysRead.add(key);
        checkReads();
    }

    @Override
    public void addWriteConflict(Key key) {
        writeConflicts.add(key);
    }

    @Override
    public void protect(Key name, KeyRange keys, CommitTimestamp at) {
        ProtectedTimestamps.protect(this, name, new RangeAt(keys, at));
    }

    @Override
    public void unprotect(Key name) {
        ProtectedTimestamps.unprotect(this, name);
    }

    @Override
    public void unprotect(KeyRange names) {
        ProtectedTimestamps.unprotect(this, names);
    }

    @Override
    public void publish(BulkLoad load) {
        if (!(load instanceof ActiveBulkLoad open)) {
            throw new IllegalArgumentException(
                    "Internal error, please report it: not a load of this store: " + load);
        }
        open.publish(this);
    }

    @Override
    public void setIdempotentResult(byte[] bytes) {
        receipt = bytes;
    }

    byte[] setIdempotentResult() {
        return receipt == null ? new byte[0] : receipt;
    }

    boolean writesNothing() {
        return changes.isEmpty() && stamped.isEmpty() && writeConflicts.isEmpty();
    }

    /** Whether the attempt has read and changed the key. */
    boolean updates(Key key) {
        return keysRead.contains(key) && changes.containsKey(key);
    }

    Proposal proposal(Consumer<Proposal.Verdict> callback) {
        return new Proposal(
                new Proposal.Reads(stamp(), keysRead, rangesRead),
                new Proposal.Writes(changes, stamped, writeConflicts, List.of(), bytes),
                callback);
    }

    private void change(Key key, Change change, int valueBytes) {
        count(key.bytes().length, valueBytes);
        if (changes.put(key, change) instanceof Change.Edit) {
            throw new IllegalStateException(
                    "a transaction cannot both write a key and edit its versions");
        }
    }

    /** Refuses a key or value that is too long for the store. */
    public static void checkSize(int keyBytes, int valueBytes) {
        if (keyBytes > Key.BYTES_MAX) {
            throw limit("A key of %d bytes exceeds the limit of %d", keyBytes, Key.BYTES_MAX);
        }
        if (valueBytes > VALUE_BYTES_MAX) {
            throw limit("A value of %d bytes exceeds the limit of %d", valueBytes, VALUE_BYTES_MAX);
        }
    }

    private void count(int keyBytes, int valueBytes) {
        checkSize(keyBytes, valueBytes);
        bytes += keyBytes + valueBytes;
        if (bytes > BYTES_MAX) {
            throw limit(
                    "The transaction exceeds the write limit of %2$d bytes; split it, or load it in bulk",
                    bytes, BYTES_MAX);
        }
    }

    private void checkReads() {
        if (keysRead.size() + rangesRead.size() > READS_MAX) {
            throw limit(
                    "The transaction exceeds the limit of %2$d reads; split it",
                    keysRead.size(), READS_MAX);
        }
    }

    private static HedgerowException limit(String sentence, long found, long allowed) {
        return HedgerowException.of(
                Failure.LIMIT_EXCEEDED,
                sentence.formatted(found, allowed),
                Map.of("allowed", allowed));
    }

    @Override
    public void close() {
        base.close();
        past.values().forEach(VersionedReader::close);
    }

    /** Reads the snapshot with the buffered writes of the transaction applied. */
    private final class ReadYourWritesReader implements Reader {
        private final boolean conflicts;

        ReadYourWritesReader(boolean conflicts) {
            this.conflicts = conflicts;
        }

        @Override
        public CommitTimestamp stamp() {
            return base.stamp();
        }

        @Override
        public Optional<Entry> get(Key key) {
            Change own = changes.get(key);
            return switch (own) {
                case null -> read(key);
                case Change.Edit _ -> read(key);
                case Change.Put(byte[] value) ->
                        Optional.of(new Entry(key, value, CommitTimestamp.MAX));
                case Change.PutStamped(byte[] value, _) ->
                        Optional.of(new Entry(key, value, CommitTimestamp.MAX));
                case Change.Delete _ -> Optional.empty();
                case Change.InPlace(var counter, long operand, _) -> {
                    Long current =
                            read(key)
                                    .map(entry -> EntryBuilder.counterValue(entry.value()))
                                    .orElse(null);
                    byte[] value = EntryBuilder.counterBytes(counter.combine(current, operand));
                    yield Optional.of(new Entry(key, value, CommitTimestamp.MAX));
                }
            };
        }

        private Optional<Entry> read(Key key) {
            if (conflicts) {
                addReadConflict(key);
            }
            return base.get(key);
        }

        @Override
        public List<Entry> scan(KeyRange range, int limit, Direction direction) {
            List<Entry> found =
                    new ReadYourWritesScan(base, changes, this::get).scan(range, limit, direction);
            if (conflicts) {
                addReadConflict(seen(range, limit, direction, found));
            }
            return found;
        }

        @Override
        public Slice slice(KeyRange range, int limit) {
            Slice stored = base.slice(range, limit);
            KeyRange seen =
                    stored.isLast()
                            ? range
                            : range.before(stored.entries().getLast().key().successor());
            Key own = changes.ceilingKey(seen.from());
            if (own != null && seen.contains(own)) {
                // The stored entries show how many of this size fit.
                return Reader.super.slice(range, stored.isLast() ? limit : stored.entries().size());
            }
            if (conflicts) {
                addReadConflict(seen);
            }
            return stored;
        }

        /** The part of the range on which the result depends. */
        private static KeyRange seen(
                KeyRange range, int limit, Direction direction, List<Entry> found) {
            if (found.size() < limit || found.isEmpty()) {
                return range;
            }
            Key last = found.getLast().key();
            return switch (direction) {
                case ASCENDING -> range.before(last.successor());
                case DESCENDING -> range.startingAt(last);
            };
        }
    }
}
