package dev.hedgerow.imports.column;

import java.util.Arrays;

/** A set of 64-bit hashes without objects: 8 to 24 bytes for each. */
public final class LongSet {
    private static final int FIRST_SLOTS = 1 << 8;

    private long[] slots = allocate(FIRST_SLOTS);
    private boolean hasZero;
    private int size;

    /** Adds a hash; false if the set has it. */
    public boolean add(long hash) {
        if (hash == 0) {
            boolean added = !hasZero;
            hasZero = true;
            return added;
        }
        int slot = slot(slots, hash);
        if (slots[slot] == hash) {
            return false;
        }
        slots[slot] = hash;
        size++;
        if (size * 3L > slots.length * 2L) {
            grow();
        }
        return true;
    }

    public boolean contains(long hash) {
        return hash == 0 ? hasZero : slots[slot(slots, hash)] == hash;
    }

    public int size() {
        return size + (hasZero ? 1 : 0);
    }

    private static int slot(long[] slots, long hash) {
        int slot = (int) hash & (slots.length - 1);
        while (slots[slot] != 0 && slots[slot] != hash) {
            slot = (slot + 1) & (slots.length - 1);
        }
        return slot;
    }

    private void grow() {
        long[] more = allocate(slots.length * 2);
        Arrays.stream(slots).filter(hash -> hash != 0).forEach(h -> more[slot(more, h)] = h);
        discard();
        slots = more;
    }

    private static long[] allocate(int slots) {
        ImportResources.account().reserve((long) Long.BYTES * slots);
        return new long[slots];
    }

    /** Releases the memory of a set that is no longer used. */
    public void discard() {
        ImportResources.account().release((long) Long.BYTES * slots.length);
    }
}
