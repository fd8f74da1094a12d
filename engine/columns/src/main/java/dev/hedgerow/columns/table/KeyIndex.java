package dev.hedgerow.columns.table;

import dev.hedgerow.columns.chunk.Chunk;
import dev.hedgerow.columns.chunk.ChunkFile;
import dev.hedgerow.columns.chunk.ChunkFormat;
import dev.hedgerow.columns.chunk.Footprint;
import dev.hedgerow.columns.chunk.Paged;
import dev.hedgerow.kernel.HashKey;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * A persistent hash index from primary key to row. A bucket has about 16 entries, each a 32-bit
 * hash and a row. Keys are not stored, so the caller must compare them. A hash is the lower half of
 * that under the {@link #secret}. Immutable.
 */
public final class KeyIndex {
    private static final int ENTRIES = 16;
    private static final int ENTRIES_MAX = 64;
    private static final long[] NONE = {};

    /** The buckets in one block of a file. */
    private static final int BLOCK = 1_024;

    private final HashKey secret;
    private final Paged<long[]> buckets;
    private final int mask;
    private final int size;

    private KeyIndex(HashKey secret, Paged<long[]> buckets, int size) {
        this.secret = secret;
        this.buckets = buckets;
        this.mask = buckets.size() - 1;
        this.size = size;
    }

    /**
     * An index of rows from 0.
     *
     * @param hashes of the keys, by row
     */
    public static KeyIndex of(HashKey secret, int[] hashes, int rows) {
        return of(
                secret,
                rows,
                Math.ceilDiv(rows, Chunk.ROWS),
                chunk ->
                        Arrays.copyOfRange(
                                hashes,
                                chunk << Chunk.SHIFT,
                                Math.min(rows, (chunk + 1) << Chunk.SHIFT)));
    }

    /**
     * An index of rows in chunks that can end early.
     *
     * @param hashes gives those of a chunk, twice
     */
    public static KeyIndex of(HashKey secret, int rows, int chunks, IntFunction<int[]> hashes) {
        int count = Integer.highestOneBit(Math.max(1, 2 * rows / ENTRIES - 1));
        var ends = new int[count];
        for (int chunk = 0; chunk < chunks; chunk++) {
            for (int hash : hashes.apply(chunk)) {
                ends[hash & count - 1]++;
            }
        }
        var filled = new long[count][];
        Arrays.setAll(filled, i -> new long[ends[i]]);
        Arrays.fill(ends, 0);
        for (int chunk = 0; chunk < chunks; chunk++) {
            int row = chunk << Chunk.SHIFT;
            for (int hash : hashes.apply(chunk)) {
                int bucket = hash & count - 1;
                filled[bucket][ends[bucket]++] = entry(hash, row++);
            }
        }
        Paged.Editor<long[]> buckets = Paged.<long[]>empty().edit();
        for (int i = 0; i < count; i++) {
            buckets.set(i, filled[i].length == 0 ? NONE : filled[i]);
        }
        return new KeyIndex(secret, buckets.build(), rows);
    }

    /** The key of the hashes, which the graph's key gives for the number of the table's type. */
    public HashKey secret() {
        return secret;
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

    /**
     * The row of a key that is known to exist, if no other key has its hash; else -1. It saves the
     * comparison, which is a random read of a column that can be in a file.
     */
    public int onlyRow(int hash) {
        int found = -1;
        for (long entry : candidates(hash)) {
            int row = row(entry, hash);
            if (row >= 0 && found >= 0) {
                return -1;
            }
            found = Math.max(found, row);
        }
        return found;
    }

    public Editor edit() {
        return new Editor(this);
    }

    /** Collects changes. */
    public static final class Editor {
        private final HashKey secret;
        private Paged.Editor<long[]> buckets;
        private int mask;
        private int size;

        private Editor(KeyIndex old) {
            this.secret = old.secret;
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
                KeyIndex larger = new KeyIndex(secret, buckets.build(), size).larger();
                buckets = larger.buckets.edit();
                mask = larger.mask;
            }
        }

        private boolean isCrowded() {
            return size > ENTRIES_MAX * (mask + 1L);
        }

        public void remove(int hash, int row) {
            long[] bucket = candidates(hash);
            var kept = new long[bucket.length];
            int count = 0;
            for (long entry : bucket) {
                if (entry != entry(hash, row)) {
                    kept[count++] = entry;
                }
            }
            buckets.set(hash & mask, Arrays.copyOf(kept, count));
            size--;
        }

        public KeyIndex build() {
            return new KeyIndex(secret, buckets.build(), size);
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
        return new KeyIndex(secret, larger.build(), size);
    }

    /**
     * Appends the index to a file, in blocks, and returns their places. A block has the number of
     * the bits that choose a bucket, the lengths of its buckets, the other bits of their hashes,
     * and their rows.
     */
    public ByteBuffer write(ChunkFile file) {
        Paged.Editor<int[]> blocks = Paged.<int[]>empty().edit();
        int bits = Integer.bitCount(mask);
        int count = Math.min(BLOCK, mask + 1);
        for (int first = 0; first <= mask; first += count) {
            int entries =
                    IntStream.range(first, first + count).map(i -> candidates(i).length).sum();
            var block = new int[1 + count + 2 * entries];
            block[0] = bits;
            for (int i = 0, at = 1 + count; i < count; i++) {
                long[] bucket = candidates(first + i);
                block[1 + i] = bucket.length;
                for (long entry : bucket) {
                    block[at] = (int) (entry >>> (Integer.SIZE + bits));
                    block[entries + at++] = (int) entry;
                }
            }
            blocks.add(block, ChunkFormat.INTEGERS, file);
        }
        return blocks.build().places();
    }

    /** The index with the result of {@link #write}. */
    public static KeyIndex read(HashKey secret, ByteBuffer places, ChunkFile file) {
        Paged<int[]> blocks = Paged.at(places, file, ChunkFormat.INTEGERS);
        Paged.Editor<long[]> buckets = Paged.<long[]>empty().edit();
        int size = 0;
        for (int number = 0; number < blocks.size(); number++) {
            int[] block = blocks.uncached(number);
            int bits = block[0];
            int count = Math.min(BLOCK, 1 << bits);
            int entries = (block.length - 1 - count) / 2;
            for (int i = 0, at = 1 + count; i < count; i++) {
                long[] bucket = block[1 + i] == 0 ? NONE : new long[block[1 + i]];
                for (int place = 0; place < bucket.length; place++, at++) {
                    bucket[place] =
                            entry((block[at] << bits) | buckets.size(), block[entries + at]);
                }
                buckets.set(buckets.size(), bucket);
            }
            size += entries;
        }
        return new KeyIndex(secret, buckets.build(), size);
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
