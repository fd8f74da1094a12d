package dev.hedgerow.imports.column;

/** A set of 64-bit hashes without objects: 12 to 24 bytes for each, in {@link Slots}. */
public final class LongSet {
    private static final int FIRST_SLOTS = 1 << 8;

    private Slots slots;
    private boolean hasZero;
    private long size;

    public LongSet() {
        this(0);
    }

    /**
     * @param expected the number of hashes that it holds without growing
     */
    public LongSet(long expected) {
        slots = new Slots(Math.max(FIRST_SLOTS, 2 * Long.highestOneBit(expected + expected / 2)));
    }

    /** Adds a hash; false if the set has it. */
    public boolean add(long hash) {
        if (hash == 0) {
            boolean added = !hasZero;
            hasZero = true;
            return added;
        }
        long slot = slots.find(hash);
        if (slots.get(slot) == hash) {
            return false;
        }
        slots.set(slot, hash);
        if (++size * 3 > slots.length() * 2) {
            grow();
        }
        return true;
    }

    public boolean contains(long hash) {
        return hash == 0 ? hasZero : slots.get(slots.find(hash)) == hash;
    }

    /**
     * Speeds up the next calls with the hashes of a batch: group prefetching (Chen et al.,
     * "Improving Hash Join Performance through Prefetching", ICDE 2004).
     */
    public void prefetch(long[] hashes) {
        slots.prefetch(hashes);
    }

    public long size() {
        return size + (hasZero ? 1 : 0);
    }

    private void grow() {
        var more = new Slots(slots.length() * 2);
        for (long slot = 0; slot < slots.length(); slot++) {
            long hash = slots.get(slot);
            if (hash != 0) {
                more.set(more.find(hash), hash);
            }
        }
        slots.discard();
        slots = more;
    }

    /** Frees the memory. The set must not be used afterwards. */
    public void discard() {
        slots.discard();
    }
}
