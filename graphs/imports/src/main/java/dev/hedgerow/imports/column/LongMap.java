package dev.hedgerow.imports.column;

import java.util.OptionalLong;

/** A map from 64-bit hashes to numbers without objects: 24 to 48 bytes for each. */
public final class LongMap {
    private static final int FIRST_SLOTS = 1 << 8;

    private long[] keys = new long[FIRST_SLOTS];
    private long[] values = new long[FIRST_SLOTS];
    private int size;

    /** Sets the number of a hash, and returns the one before. */
    public OptionalLong put(long hash, long value) {
        long key = hash == 0 ? 1 : hash;
        int slot = slot(keys, key);
        if (keys[slot] == key) {
            var before = OptionalLong.of(values[slot]);
            values[slot] = value;
            return before;
        }
        keys[slot] = key;
        values[slot] = value;
        size++;
        if (size * 3L > keys.length * 2L) {
            grow();
        }
        return OptionalLong.empty();
    }

    /** The number of a hash. */
    public OptionalLong get(long hash) {
        long key = hash == 0 ? 1 : hash;
        int slot = slot(keys, key);
        return keys[slot] == key ? OptionalLong.of(values[slot]) : OptionalLong.empty();
    }

    private static int slot(long[] keys, long key) {
        int slot = (int) key & (keys.length - 1);
        while (keys[slot] != 0 && keys[slot] != key) {
            slot = (slot + 1) & (keys.length - 1);
        }
        return slot;
    }

    private void grow() {
        ImportResources.account().reserve(2L * Long.BYTES * keys.length);
        long[] moreKeys = new long[keys.length * 2];
        long[] moreValues = new long[keys.length * 2];
        for (int i = 0; i < keys.length; i++) {
            if (keys[i] != 0) {
                int slot = slot(moreKeys, keys[i]);
                moreKeys[slot] = keys[i];
                moreValues[slot] = values[i];
            }
        }
        keys = moreKeys;
        values = moreValues;
    }
}
