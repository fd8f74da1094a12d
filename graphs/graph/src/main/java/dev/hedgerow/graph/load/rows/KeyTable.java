package dev.hedgerow.graph.load.rows;

/**
 * A hash table from the 64-bit fingerprints of keys to numbers, with linear probing (Knuth, TAOCP
 * volume 3, section 6.4). It refuses a fingerprint that it has, or that collides too often, and the
 * load then sorts externally. So keys that are made to collide cannot make it slow.
 */
public final class KeyTable {
    public static final int ABSENT = -1;

    /** Up to this length, a key is its own fingerprint. */
    public static final int EXACT_BYTES = 7;

    private static final int PROBES_MAX = 256;
    private static final long GOLDEN = 0x9e3779b97f4a7c15L;

    private final long[] fingerprints;

    /** One more than the numbers, so that 0 is a free slot. */
    private final int[] numbers;

    /**
     * @param size the most keys that it gets
     */
    public KeyTable(int size) {
        fingerprints = new long[slots(size)];
        numbers = new int[slots(size)];
    }

    private static int slots(long size) {
        return Math.toIntExact(2 * size + 1);
    }

    /** The memory of a table for so many keys. */
    public static long bytes(long size) {
        return (long) (Long.BYTES + Integer.BYTES) * (2 * size + 1);
    }

    public static long fingerprint(byte[] key, int from, int to) {
        long bits = 1;
        if (to - from <= EXACT_BYTES) {
            for (int i = from; i < to; i++) {
                bits = bits << Byte.SIZE | (key[i] & 0xff);
            }
            return bits;
        }
        for (int i = from; i < to; i++) {
            bits = (Long.rotateLeft(bits, 5) ^ (key[i] & 0xff)) * GOLDEN;
        }
        // No exact fingerprint is negative.
        return bits | Long.MIN_VALUE;
    }

    /** The slot of a fingerprint, or the free one for it; {@link #ABSENT} after too many probes. */
    private int slot(long fingerprint) {
        long mixed = fingerprint * GOLDEN;
        long high = ((mixed ^ (mixed >>> 32)) * GOLDEN) >>> 32;
        int slot = (int) ((high * numbers.length) >>> 32);
        for (int probes = 0; probes < PROBES_MAX; probes++) {
            if (numbers[slot] == 0 || fingerprints[slot] == fingerprint) {
                return slot;
            }
            slot = slot + 1 == numbers.length ? 0 : slot + 1;
        }
        return ABSENT;
    }

    /** Whether the fingerprint was added. */
    public boolean add(long fingerprint, int number) {
        int slot = slot(fingerprint);
        if (slot == ABSENT || numbers[slot] != 0) {
            return false;
        }
        fingerprints[slot] = fingerprint;
        numbers[slot] = number + 1;
        return true;
    }

    /** The number of a fingerprint, or {@link #ABSENT}. The caller compares a longer key. */
    public int get(long fingerprint) {
        int slot = slot(fingerprint);
        return slot == ABSENT ? ABSENT : numbers[slot] - 1;
    }
}
