package dev.hedgerow.imports.column;

import java.util.OptionalLong;

/**
 * A map from 64-bit hashes to numbers without objects: 24 to 48 bytes for each, in {@link Slots}.
 */
public final class LongMap {
    private static final int FIRST_SLOTS = 1 << 8;

    private Slots keys = new Slots(FIRST_SLOTS);
    private Slots values = new Slots(FIRST_SLOTS);
    private long size;

    /** Sets the number of a hash, and returns the one before. */
    public OptionalLong put(long hash, long value) {
        long key = hash == 0 ? 1 : hash;
        long slot = keys.find(key);
        OptionalLong before =
                keys.get(slot) == key ? OptionalLong.of(values.get(slot)) : OptionalLong.empty();
        keys.set(slot, key);
        values.set(slot, value);
        if (before.isEmpty() && ++size * 3 > keys.length() * 2) {
            grow();
        }
        return before;
    }

    /** The number of a hash. */
    public OptionalLong get(long hash) {
        long key = hash == 0 ? 1 : hash;
        long slot = keys.find(key);
        return keys.get(slot) == key ? OptionalLong.of(values.get(slot)) : OptionalLong.empty();
    }

    private void grow() {
        var moreKeys = new Slots(keys.length() * 2);
        var moreValues = new Slots(keys.length() * 2);
        for (long i = 0; i < keys.length(); i++) {
            long key = keys.get(i);
            if (key != 0) {
                long slot = moreKeys.find(key);
                moreKeys.set(slot, key);
                moreValues.set(slot, values.get(i));
            }
        }
        discard();
        keys = moreKeys;
        values = moreValues;
    }

    /** Frees the memory. The map must not be used afterwards. */
    public void discard() {
        keys.discard();
        values.discard();
    }
}
