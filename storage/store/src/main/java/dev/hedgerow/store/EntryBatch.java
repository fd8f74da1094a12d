package dev.hedgerow.store;

import dev.hedgerow.disk.Storage;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.store.log.StorageFormat;
import java.util.Arrays;
import java.util.List;

/**
 * A batch of scanned entries in one array, for readers of millions of entries. It stores where the
 * key and the value of each entry begin and end, and creates no object for an entry.
 */
public final class EntryBatch {
    /** The copy methods return this value if the entry does not fit into the batch. */
    public static final int NO_ROOM = -1;

    /** The size of the subspace number, which precedes the tuple of a key. */
    private static final int HEAD = 4;

    private static final int SOME = 256;

    private byte[] bytes;

    /** The offsets of each entry: the start of its key and the start of its value. */
    private int[] places = new int[2 * SOME];

    private int size;

    /** The offset of the next entry. The three fields below describe it until {@link #keep}. */
    private int begin;

    private int key;
    private int value;
    private int end;

    public EntryBatch(int bytes) {
        this.bytes = new byte[bytes];
    }

    public static EntryBatch of(List<Reader.Entry> entries) {
        int bytes = 0;
        for (Reader.Entry entry : entries) {
            bytes += StorageFormat.KEY + entry.key().bytes().length + 1 + entry.value().length;
        }
        var entryBatch = new EntryBatch(bytes);
        for (Reader.Entry entry : entries) {
            byte[] key = entry.key().bytes();
            byte[] payload = entry.value();
            System.arraycopy(
                    key, 0, entryBatch.bytes, entryBatch.begin + StorageFormat.KEY, key.length);
            entryBatch.keyEndsAt(entryBatch.begin + StorageFormat.KEY + key.length);
            System.arraycopy(payload, 0, entryBatch.bytes, entryBatch.value, payload.length);
            entryBatch.end = entryBatch.value + payload.length;
            entryBatch.keep();
        }
        return entryBatch;
    }

    /** Records the end of the key, which is followed by one byte for the kind of the value. */
    private void keyEndsAt(int place) {
        key = begin + StorageFormat.KEY;
        value = place + 1;
    }

    private void room(int needed) {
        if (needed > bytes.length) {
            bytes = Arrays.copyOf(bytes, needed);
        }
    }

    /** Removes all entries and reuses their space. */
    public void clear() {
        size = 0;
        begin = 0;
    }

    /** The offset to which the next entry is copied. */
    public int begin() {
        return begin;
    }

    /**
     * Copies the current key of the cursor in its stored form, after the last entry.
     *
     * @return the length of the key, or {@link #NO_ROOM} if it does not fit behind other entries
     */
    public int copyKey(Storage.Cursor at) {
        int length = at.key(bytes, begin);
        if (length > bytes.length - begin) {
            if (size > 0) {
                return NO_ROOM;
            }
            room(length);
            length = at.key(bytes, begin);
        }
        return length;
    }

    /**
     * Copies the current value of the cursor after its key. {@link #keep} adds both to the batch.
     *
     * @param keyEnd the start of the version in the copied key, which is overwritten
     * @return the kind of the value, or {@link #NO_ROOM} if it does not fit behind other entries
     */
    public int copyValue(Storage.Cursor at, int keyEnd) {
        keyEndsAt(keyEnd);
        int length = at.value(bytes, keyEnd);
        if (length > bytes.length - keyEnd) {
            if (size > 0) {
                return NO_ROOM;
            }
            room(keyEnd + length);
            length = at.value(bytes, keyEnd);
        }
        end = keyEnd + length;
        return bytes[keyEnd];
    }

    /** Copies a stored value from an array, like {@link #copyValue(Storage.Cursor, int)}. */
    public int copyValue(byte[] stored, int keyEnd) {
        if (stored.length > bytes.length - keyEnd && size > 0) {
            return NO_ROOM;
        }
        room(keyEnd + stored.length);
        System.arraycopy(stored, 0, bytes, keyEnd, stored.length);
        keyEndsAt(keyEnd);
        end = keyEnd + stored.length;
        return stored[0];
    }

    /** Removes the timestamp of its bulk load from the copied, imported value, and returns it. */
    public CommitTimestamp removeLoad() {
        end -= Long.BYTES;
        return StorageFormat.importedBy(bytes, end + Long.BYTES);
    }

    public void keep() {
        if (2 * size == places.length) {
            places = Arrays.copyOf(places, 2 * places.length);
        }
        places[2 * size] = key;
        places[2 * size + 1] = value;
        size++;
        begin = end;
    }

    public int size() {
        return size;
    }

    /** The array with keys and values, which the caller must not modify. */
    public byte[] bytes() {
        return bytes;
    }

    /** The start of the tuple in the entry's key. */
    public int key(int entry) {
        return places[2 * entry] + HEAD;
    }

    public int keyEnd(int entry) {
        return value(entry) - 1;
    }

    public int value(int entry) {
        return places[2 * entry + 1];
    }

    public int valueEnd(int entry) {
        return entry + 1 == size ? begin : places[2 * entry + 2] - StorageFormat.KEY;
    }

    /** The rest of the range after the last entry of the batch. */
    public KeyRange rest(KeyRange range) {
        return range.after(
                Key.wrap(Arrays.copyOfRange(bytes, places[2 * size - 2], keyEnd(size - 1))));
    }
}
