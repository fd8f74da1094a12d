package dev.hedgerow.columns.table;

import dev.hedgerow.columns.chunk.Chunk;
import dev.hedgerow.columns.chunk.ChunkFile;
import dev.hedgerow.columns.chunk.ChunkFormat;
import dev.hedgerow.columns.chunk.Footprint;
import dev.hedgerow.columns.chunk.Paged;
import dev.hedgerow.kernel.HashKey;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Objects;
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

    /**
     * Buckets are in groups, as a third level of the list. There is one for every few rows, so with
     * two levels each change would copy a root of thousands of pages.
     */
    private static final int GROUP = 32;

    private static final Footprint<long[][]> GROUPS =
            new Footprint<>() {
                @Override
                public long bytes(long[][] group) {
                    return 16 + 4L * group.length;
                }

                @Override
                public void children(long[][] group, Visitor visitor) {
                    for (long[] bucket : group) {
                        visitor.visit(bucket, LONGS);
                    }
                }
            };

    /** The buckets in one block of a file. */
    private static final int BLOCK = 1_024;

    private final HashKey secret;
    private final Paged<long[][]> groups;
    private final int mask;
    private final int size;

    private KeyIndex(HashKey secret, Paged<long[][]> groups, int mask, int size) {
        this.secret = secret;
        this.groups = groups;
        this.mask = mask;
        this.size = size;
    }

    private static KeyIndex of(HashKey secret, long[][] buckets, int size) {
        Paged.Editor<long[][]> groups = Paged.<long[][]>empty().edit();
        for (int first = 0; first < buckets.length; first += GROUP) {
            groups.set(
                    groups.size(),
                    Arrays.copyOfRange(buckets, first, Math.min(buckets.length, first + GROUP)));
        }
        return new KeyIndex(secret, groups.build(), buckets.length - 1, size);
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
        Arrays.setAll(filled, i -> ends[i] == 0 ? NONE : new long[ends[i]]);
        Arrays.fill(ends, 0);
        for (int chunk = 0; chunk < chunks; chunk++) {
            int row = chunk << Chunk.SHIFT;
            for (int hash : hashes.apply(chunk)) {
                int bucket = hash & count - 1;
                filled[bucket][ends[bucket]++] = entry(hash, row++);
            }
        }
        return of(secret, filled, rows);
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
        int number = hash & mask;
        return Objects.requireNonNull(groups.get(number / GROUP))[number % GROUP];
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
        private KeyIndex old;
        private Paged.Editor<long[][]> groups;
        private int size;

        private Editor(KeyIndex old) {
            this.old = old;
            this.groups = old.groups.edit();
            this.size = old.size;
        }

        public void add(int hash, int row) {
            int number = hash & old.mask;
            long[][] group = ownGroup(number / GROUP);
            long[] bucket = group[number % GROUP];
            long[] longer = Arrays.copyOf(bucket, bucket.length + 1);
            longer[bucket.length] = entry(hash, row);
            group[number % GROUP] = longer;
            size++;
            if (size > ENTRIES_MAX * (old.mask + 1L)) {
                // many new keys would otherwise copy ever longer buckets
                old = build().larger();
                groups = old.groups.edit();
            }
        }

        public void remove(int hash, int row) {
            int number = hash & old.mask;
            long[][] group = ownGroup(number / GROUP);
            long[] bucket = group[number % GROUP];
            var kept = new long[bucket.length];
            int count = 0;
            for (long entry : bucket) {
                if (entry != entry(hash, row)) {
                    kept[count++] = entry;
                }
            }
            group[number % GROUP] = Arrays.copyOf(kept, count);
            size--;
        }

        /** The copy of a group that only this editor has. */
        @SuppressWarnings("ReferenceEquality")
        private long[][] ownGroup(int number) {
            long[][] group = Objects.requireNonNull(groups.get(number));
            if (group == old.groups.get(number)) {
                group = group.clone();
                groups.set(number, group);
            }
            return group;
        }

        public KeyIndex build() {
            return new KeyIndex(old.secret, groups.build(), old.mask, size);
        }
    }

    private KeyIndex larger() {
        int count = Integer.highestOneBit(2 * size / ENTRIES);
        var lists = new long[count][];
        var lengths = new int[count];
        for (int i = 0; i <= mask; i++) {
            for (long entry : candidates(i)) {
                int place = (int) (entry >> 32) & count - 1;
                long[] list = lists[place] == null ? new long[ENTRIES] : lists[place];
                if (lengths[place] == list.length) {
                    list = Arrays.copyOf(list, 2 * list.length);
                }
                list[lengths[place]++] = entry;
                lists[place] = list;
            }
        }
        Arrays.setAll(lists, i -> lists[i] == null ? NONE : Arrays.copyOf(lists[i], lengths[i]));
        return of(secret, lists, size);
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
        var buckets = new ArrayList<long[]>();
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
                buckets.add(bucket);
            }
            size += entries;
        }
        return of(secret, buckets.toArray(long[][]::new), size);
    }

    public void measure(Footprint.Visitor visitor) {
        groups.measure(visitor, GROUPS);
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
