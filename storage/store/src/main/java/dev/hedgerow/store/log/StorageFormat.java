package dev.hedgerow.store.log;

import dev.hedgerow.consensus.RaftGroups;
import dev.hedgerow.disk.Batch;
import dev.hedgerow.disk.Storage;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;

/** The stored format: keys, values and version suffixes. */
@SuppressWarnings("MutablePublicArray") // keys and values, which the store never modifies
public final class StorageFormat {
    public static final byte[] APPLIED = meta("applied");
    public static final byte[] FORMAT = meta("format");

    /** The key of a test write after a full disk. Its value has no meaning. */
    public static final byte[] PROBE = meta("probe");

    /** The key of the progress of garbage collection. */
    public static final byte[] SWEPT = meta("swept");

    /** The key of the stored tombstone ranges. */
    public static final byte[] STRETCHES = meta("stretches");

    /**
     * The key of a timestamp up to which the storage has all commits. Only a store with several
     * groups has it.
     */
    public static final byte[] RESOLVED = meta("resolved");

    /** The last long gap at a start; see {@code StartGap}. */
    public static final byte[] GAP = meta("gap");

    public static final byte[] DELETED = {0};
    public static final byte[] LOADED_DELETED = {3};
    private static final byte VALUE = 1;
    private static final byte LOADED = 2;

    /** Only in log entries: changes of older versions, which is no version itself. */
    public static final byte EDIT = 4;

    /** Rows of a load that have their own timestamp. The last bytes of the value name the load. */
    private static final byte IMPORTED = 5;

    private static final byte IMPORTED_DELETED = 6;

    /** Only in the storage: a value as its difference from an older version. */
    private static final byte DELTA = 7;

    private static final byte LOADED_DELTA = 8;

    private static final byte DATA = 1;
    public static final int SUFFIX = 10;

    /** The store reads its own subspaces, below this number, from the log and from raw cursors. */
    public static final int FIRST_SUBSPACE = 16;

    /** The offset of the key in stored bytes. */
    public static final int KEY = 1;

    private static final VarHandle LONGS =
            MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

    /** In place of {@link #keptUpTo}, marks a range tombstone. No commit is that old. */
    public static final CommitTimestamp RANGE_TOMBSTONE = new CommitTimestamp(1);

    private StorageFormat() {}

    private static byte[] meta(String name) {
        return ("\0" + name).getBytes(StandardCharsets.UTF_8);
    }

    /** The key of a group's position. */
    public static byte[] applied(int group) {
        return group == RaftGroups.SYSTEM ? APPLIED : meta("group/" + group + "/applied");
    }

    /** The prefix of the keys of a group's intents. */
    public static byte[] intents(int group) {
        return meta("group/" + group + "/intent/");
    }

    /** The key of an intent, which has no versions. */
    public static byte[] intent(int group, Key record) {
        byte[] prefix = intents(group);
        return ByteBuffer.allocate(prefix.length + record.bytes().length)
                .put(prefix)
                .put(record.bytes())
                .array();
    }

    public static byte[] value(byte[] payload) {
        return stored(VALUE, payload);
    }

    /** A tombstone. Unless it keeps all older versions, the timestamp follows its first byte. */
    public static byte[] deleted(CommitTimestamp keptUpTo) {
        return keptUpTo.equals(CommitTimestamp.MAX)
                ? DELETED
                : ByteBuffer.allocate(1 + Long.BYTES)
                        .put(DELETED)
                        .putLong(keptUpTo.value())
                        .array();
    }

    /** The timestamp after which a tombstone discards older versions; otherwise MAX. */
    public static CommitTimestamp keptUpTo(byte[] stored) {
        return stored[0] == DELETED[0] && stored.length > 1
                ? new CommitTimestamp((long) LONGS.get(stored, 1))
                : CommitTimestamp.MAX;
    }

    /** A value that becomes visible with its load. */
    public static byte[] loaded(byte[] payload) {
        return stored(LOADED, payload);
    }

    /**
     * A version that has its own timestamp once its load is published; a tombstone if it is empty.
     */
    public static byte[] imported(Optional<byte[]> payload, CommitTimestamp load) {
        byte[] bytes = payload.orElse(new byte[0]);
        return ByteBuffer.allocate(1 + bytes.length + Long.BYTES)
                .put(payload.isPresent() ? IMPORTED : IMPORTED_DELETED)
                .put(bytes)
                .putLong(load.value())
                .array();
    }

    /** Whether the first byte of the value marks an {@link #imported} version. */
    public static boolean isImported(byte kind) {
        return kind == IMPORTED || kind == IMPORTED_DELETED;
    }

    /** The load of a version that {@link #isLoaded}. Only an imported one needs its value. */
    public static CommitTimestamp load(Storage.Cursor at) {
        if (!isImported(at.valueHead())) {
            return stamp(at.key());
        }
        byte[] stored = at.value();
        return importedBy(stored, stored.length);
    }

    /** The load of the imported value that ends before an offset. */
    public static CommitTimestamp importedBy(byte[] stored, int end) {
        return new CommitTimestamp((long) LONGS.get(stored, end - Long.BYTES));
    }

    private static byte[] stored(byte kind, byte[] payload) {
        var stored = new byte[payload.length + 1];
        stored[0] = kind;
        System.arraycopy(payload, 0, stored, 1, payload.length);
        return stored;
    }

    public static boolean isDeleted(byte[] stored) {
        return isDeleted(stored[0]);
    }

    /** Whether the first byte of the value marks a tombstone. */
    public static boolean isDeleted(byte kind) {
        return kind == DELETED[0] || kind == LOADED_DELETED[0] || kind == IMPORTED_DELETED;
    }

    /** Whether the visibility depends on the load, and not on the timestamp in the key. */
    public static boolean isLoaded(byte[] stored) {
        return isLoaded(stored[0]);
    }

    /** Whether the first byte of the value marks a row of a load. */
    public static boolean isLoaded(byte kind) {
        return kind == LOADED
                || kind == LOADED_DELTA
                || kind == LOADED_DELETED[0]
                || isImported(kind);
    }

    /** Whether the first byte of the value marks a difference from an older version. */
    public static boolean isDelta(byte kind) {
        return kind == DELTA || kind == LOADED_DELTA;
    }

    /** The first byte of a delta that stands for a value with this one. */
    public static byte deltaKind(byte kind) {
        return kind == LOADED ? LOADED_DELTA : DELTA;
    }

    public static boolean isEdit(byte[] stored) {
        return stored[0] == EDIT;
    }

    public static byte[] payload(byte[] stored) {
        return Arrays.copyOfRange(
                stored, 1, stored.length - (isImported(stored[0]) ? Long.BYTES : 0));
    }

    /** The stored key of a version. */
    public static byte[] versioned(Key key, CommitTimestamp commitTimestamp) {
        return versioned(key.bytes(), 0, key.bytes().length, commitTimestamp);
    }

    public static byte[] versioned(byte[] key, int from, int to, CommitTimestamp commitTimestamp) {
        var stored = new byte[1 + to - from + SUFFIX];
        stored[0] = DATA;
        System.arraycopy(key, from, stored, 1, to - from);
        int at = 1 + to - from;
        stored[at++] = 0;
        stored[at++] = 1;
        long inverse = ~commitTimestamp.value();
        for (int shift = 56; shift >= 0; shift -= 8) {
            stored[at++] = (byte) (inverse >>> shift);
        }
        return stored;
    }

    /** The stored key of another version of a stored key. */
    public static byte[] otherVersion(byte[] stored, CommitTimestamp commitTimestamp) {
        return versioned(stored, KEY, keyEnd(stored), commitTimestamp);
    }

    /** A position before every version of the key. */
    public static byte[] beforeVersions(byte[] key) {
        return ByteBuffer.allocate(1 + key.length).put(DATA).put(key).array();
    }

    /** The same position, in the form of {@link #beforeOwnVersions}. */
    public static byte[] beforeKey(Key key) {
        byte[] bytes = key.bytes();
        return ByteBuffer.allocate(KEY + bytes.length + 2)
                .put(DATA)
                .put(bytes)
                .put((byte) 0)
                .put((byte) 1)
                .array();
    }

    /** A position before every version of a stored key. */
    public static byte[] beforeOwnVersions(byte[] stored) {
        return Arrays.copyOf(stored, stored.length - 8);
    }

    /** A position after every version of a stored key. */
    public static byte[] afterVersions(byte[] stored) {
        byte[] after = Arrays.copyOf(stored, stored.length - 8);
        after[after.length - 1] = 2;
        return after;
    }

    /** A position after every version of every key below the bound. */
    public static byte[] atBound(byte[] bound) {
        // the versions of K follow its successor K 00: K 00 01 …
        int kept = bound[bound.length - 1] == 0 ? bound.length - 1 : bound.length;
        return ByteBuffer.allocate(1 + kept + 2)
                .put(DATA)
                .put(bound, 0, kept)
                .put((byte) 0)
                .put((byte) 2)
                .array();
    }

    public static boolean isData(byte[] stored) {
        return isData(stored[0]);
    }

    /** Whether the first byte marks data. */
    public static boolean isData(byte first) {
        return first == DATA;
    }

    public static int subspace(byte[] stored) {
        return ByteBuffer.wrap(stored).getInt(1);
    }

    public static int keyEnd(byte[] stored) {
        return stored.length - SUFFIX;
    }

    public static CommitTimestamp stamp(byte[] stored) {
        return new CommitTimestamp(~ByteBuffer.wrap(stored).getLong(stored.length - 8));
    }

    /** A bound between keys for a position between stored keys. It can be in the middle of one. */
    public static Key bound(byte[] place) {
        return Key.wrap(Arrays.copyOfRange(place, KEY, place.length));
    }

    /** The timestamp at the end of stored bytes. */
    public static long version(byte[] stored, int to) {
        return ~(long) LONGS.get(stored, to - Long.BYTES);
    }

    public static Key key(byte[] stored) {
        return Key.wrap(Arrays.copyOfRange(stored, 1, keyEnd(stored)));
    }

    public static int compareKey(byte[] stored, Key key) {
        return compareKey(stored, 0, keyEnd(stored), key);
    }

    /** Compares the key that begins at an offset of stored bytes and ends before another one. */
    public static int compareKey(byte[] stored, int from, int end, Key key) {
        return Arrays.compareUnsigned(stored, from + KEY, end, key.bytes(), 0, key.bytes().length);
    }

    public static boolean sameKey(byte[] stored, byte[] other) {
        return Arrays.equals(stored, 0, keyEnd(stored), other, 0, keyEnd(other));
    }

    /** Whether the version at the cursor discards the keys that extend its key. */
    public static boolean isRangeTombstone(Storage.Cursor at) {
        return isDeleted(at.valueHead()) && keptUpTo(at.value()).equals(RANGE_TOMBSTONE);
    }

    /** Removes a range tombstone, which must never go without the keys that it covers. */
    public static Batch.DeleteRange coveredBy(byte[] tombstone) {
        return new Batch.DeleteRange(
                beforeOwnVersions(tombstone), atBound(KeyRange.below(key(tombstone)).to().bytes()));
    }
}
