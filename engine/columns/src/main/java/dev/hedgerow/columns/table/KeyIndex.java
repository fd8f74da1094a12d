package dev.hedgerow.columns.table;

import dev.hedgerow.columns.chunk.Footprint;
import dev.hedgerow.columns.chunk.Paged;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * A persistent hash index from primary key to row. A bucket has about 16 entries, each a 32-bit
 * hash and a row. Keys are not stored, so the caller must compare them. Immutable.
 */
public final class KeyIndex {
    private static final int ENTRIES = 16;
    private static final int ENTRIES_MAX = 64;
    private static final long[] NONE = {};

    private final Paged<long[]> buckets;
    private final int mask;
    private final int size;

    private KeyIndex(Paged<long[]> buckets, int size) {
        this.buckets = buckets;
        this.mask = buckets.size() - 1;
        this.size = size;
    }

    /**
     * An index of rows from 0.
     *
     * @param hashes of the keys, by row
     */
    public static KeyIndex of(int[] hashes, int rows) {
        int count = Integer.highestOneBit(Math.max(1, 2 * rows / ENTRIES - 1));
        var ends = new int[count + 1];
        for (int row = 0; row < rows; row++) {
            ends[(hashes[row] & count - 1) + 1]++;
        }
        var filled = new long[count][];
        for (int i = 0; i < count; i++) {
            filled[i] = new long[ends[i + 1]];
        }
        Arrays.fill(ends, 0);
        for (int row = 0; row < rows; row++) {
            int bucket = hashes[row] & count - 1;
            filled[bucket][ends[bucket]++] = entry(hashes[row], row);
        }
        Paged.Editor<long[]> buckets = Paged.<long[]>empty().edit();
        for (int i = 0; i < count; i++) {
            buckets.set(i, filled[i].length == 0 ? NONE : filled[i]);
        }
        return new KeyIndex(buckets.build(), rows);
    }

    private static long entry(int hash, int row) {
        return (long) hash << 32 | row;
    }

    /** The entries that can have the hash; {@link #row} tells whether one has it. */
    public long[] candidates(int hash) {
        long[] bucket = buckets.get(hash & mask);
        return bucket == null ? NONE : bucket;
    }

    /** The row of an entry if it has the hash, or -1. */
    public static int row(long entry, int hash) {
        return (int) (entry >> 32) == hash ? (int) entry : -1;
    }

    public Editor edit() {
        return new Editor(this);
    }

    /** Collects changes. */
    public static final class Editor {
        private Paged.Editor<long[]> buckets;
        private int mask;
        private int size;

        private Editor(KeyIndex old) {
            this.buckets = old.buckets.edit();
            this.mask = old.mask;
            this.size = old.size;
        }

        public long[] candidates(int hash) {
            long[] bucket = buckets.get(hash & mask);
            return bucket == null ? NONE : bucket;
        }

        public void add(int hash, int row) {
            long[] bucket = candidates(hash);
            long[] longer = Arrays.copyOf(bucket, bucket.length + 1);
            longer[bucket.length] = entry(hash, row);
            buckets.set(hash & mask, longer);
            size++;
            if (isCrowded()) {
                // many new keys would otherwise copy ever longer buckets
                KeyIndex larger = new KeyIndex(buckets.build(), size).larger();
                buckets = larger.buckets.edit();
                mask = larger.mask;
            }
        }

        private boolean isCrowded() {
            return size > ENTRIES_MAX * (mask + 1L);
        }

        public void remove(int hash, int row) {
            long removed = entry(hash, row);
            buckets.set(
                    hash & mask,
                    Arrays.stream(candidates(hash)).filter(each -> each != removed).toArray());
            size--;
        }

        public KeyIndex build() {
            return new KeyIndex(buckets.build(), size);
        }
    }

    private KeyIndex larger() {
        int count = Integer.highestOneBit(2 * size / ENTRIES);
        var lists = new long[count][];
        var lengths = new int[count];
        for (int i = 0; i <= mask; i++) {
            long[] bucket = buckets.get(i);
            for (long entry : bucket == null ? NONE : bucket) {
                int place = (int) (entry >> 32) & count - 1;
                long[] list = lists[place] == null ? new long[ENTRIES] : lists[place];
                if (lengths[place] == list.length) {
                    list = Arrays.copyOf(list, 2 * list.length);
                }
                list[lengths[place]++] = entry;
                lists[place] = list;
            }
        }
        Paged.Editor<long[]> larger = Paged.<long[]>empty().edit();
        for (int i = 0; i < count; i++) {
            larger.set(i, lists[i] == null ? NONE : Arrays.copyOf(lists[i], lengths[i]));
        }
        return new KeyIndex(larger.build(), size);
    }

    /** The length and the entries of each bucket. */
    public ByteBuffer write() {
        long words = buckets.size() + 2L * size;
        ByteBuffer out = ByteBuffer.allocate(Math.toIntExact(Integer.BYTES * words));
        for (int i = 0; i <= mask; i++) {
            long[] bucket = candidates(i);
            out.putInt(bucket.length);
            out.asLongBuffer().put(bucket);
            out.position(out.position() + Long.BYTES * bucket.length);
        }
        return out.flip();
    }

    /** The index with the result of {@link #write}. */
    public static KeyIndex read(ByteBuffer in) {
        Paged.Editor<long[]> buckets = Paged.<long[]>empty().edit();
        int size = 0;
        while (in.hasRemaining()) {
            int length = in.getInt();
            long[] bucket = length == 0 ? NONE : new long[length];
            in.asLongBuffer().get(bucket);
            in.position(in.position() + Long.BYTES * length);
            buckets.set(buckets.size(), bucket);
            size += length;
        }
        return new KeyIndex(buckets.build(), size);
    }

    public void measure(Footprint.Visitor visitor) {
        buckets.measure(visitor, Footprint.LONGS);
    }

    /** Whether a text or number fits to a row, for {@link NodeTable#find}. */
    @FunctionalInterface
    interface Match {
        boolean test(int row);
    }

    static int find(long[] candidates, int hash, Match match) {
        for (long entry : candidates) {
            int row = row(entry, hash);
            if (row >= 0 && match.test(row)) {
                return row;
            }
        }
        return -1;
    }
}
