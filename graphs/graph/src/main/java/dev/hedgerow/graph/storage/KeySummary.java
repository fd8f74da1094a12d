package dev.hedgerow.graph.storage;

import dev.hedgerow.graph.Segment;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader.Entry;
import dev.hedgerow.store.TupleCursor;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;

/**
 * Which layers of a {@linkplain Segment#RUN run} have a key or a prefix of one table, like the
 * prefix Bloom filters of an LSM tree. A table is the keys of one kind and type, such as the nodes
 * of a type. The summary has false positives, but no false negatives: an ancestor's layer never
 * gains a key.
 *
 * <p>Each entry is 48 bits of the hash of a tuple prefix, and one bit for each layer.
 */
final class KeySummary {
    /** The bits of all layers. */
    static final int ALL = (1 << Segment.RUN) - 1;

    /** A layer with more keys or bytes in a table is not summarized, and is always read. */
    static final int KEYS_MAX = 10_000;

    private static final long BYTES_MAX = 8L << 20;
    private static final int OVERHEAD_BYTES = 256;

    /** The kinds of keys whose second element is a type. */
    private static final String TYPED = "neiux";

    private static final byte AFTER_PREFIX = (byte) 0xff;

    private final long[] entries;
    private final int large;

    private KeySummary(long[] entries, int large) {
        this.entries = entries;
        this.large = large;
    }

    /**
     * A key or prefix to look up.
     *
     * @param table its prefix in the keys of main, which also names the graph
     */
    record Probe(Key table, long hash) {
        static Probe of(BranchKeys main, Key key) {
            return of(main, key, key.bytes().length).orElseThrow();
        }

        /** The longest tuple with which all keys of the range begin; empty across tables. */
        static Optional<Probe> of(BranchKeys main, KeyRange range) {
            byte[] to = range.to().bytes();
            int shared = Arrays.mismatch(range.from().bytes(), to);
            // A text goes on where its terminator is followed by this byte.
            boolean continues = shared >= 0 && shared < to.length - 1 && to[shared] == AFTER_PREFIX;
            return of(main, range.from(), continues ? shared - 1 : shared);
        }

        private static Optional<Probe> of(BranchKeys main, Key key, int length) {
            byte[] bytes = key.bytes();
            var prefixes = new Prefixes(bytes, main.prefixBytes(), length);
            if (!prefixes.hasTable) {
                return Optional.empty();
            }
            Key table = Key.wrap(Arrays.copyOf(bytes, prefixes.end));
            while (prefixes.next()) {
                // The longest prefix is the most selective.
            }
            return Optional.of(new Probe(table, prefixes.hash()));
        }
    }

    /** The hashes of the tuple prefixes of a key, from its table on. */
    private static final class Prefixes {
        private final TupleCursor cursor = new TupleCursor();
        private final byte[] key;
        private final int length;
        private final boolean hasTable;
        private int end;
        private long state = 0xcbf29ce484222325L;

        Prefixes(byte[] key, int from, int length) {
            this.key = key;
            this.length = length;
            end = from;
            cursor.begin(key, from, key.length);
            // The letter of the kind follows the tag of its string.
            hasTable = next() && (TYPED.indexOf(key[from + 1]) < 0 || next());
        }

        /** Adds an element, with FNV-1a. False if the first {@code length} bytes have no more. */
        boolean next() {
            if (end >= length || key[end] == AFTER_PREFIX) {
                return false;
            }
            cursor.skip(1);
            if (cursor.at() > length) {
                return false;
            }
            for (; end < cursor.at(); end++) {
                state = (state ^ (key[end] & 0xff)) * 0x100000001b3L;
            }
            return true;
        }

        /** The multiplication carries the last bytes into the bits that are kept. */
        long hash() {
            return (state * 0x9e3779b97f4a7c15L) & ~ALL;
        }
    }

    /**
     * Reads the keys of a table.
     *
     * @param layers of the run, topmost first
     */
    static KeySummary of(Key table, List<Layer> layers) {
        LongStream.Builder found = LongStream.builder();
        int large = 0;
        for (int i = 0; i < layers.size(); i++) {
            int bit = 1 << i;
            Optional<long[]> hashes = hashes(table, layers.get(i));
            hashes.ifPresent(all -> Arrays.stream(all).forEach(hash -> found.add(hash | bit)));
            large |= hashes.isEmpty() ? bit : 0;
        }
        long[] entries = found.build().sorted().toArray();
        int size = 0;
        for (long entry : entries) {
            if (size > 0 && (entries[size - 1] & ~ALL) == (entry & ~ALL)) {
                entries[size - 1] |= entry;
            } else {
                entries[size++] = entry;
            }
        }
        return new KeySummary(Arrays.copyOf(entries, size), large);
    }

    /** Empty for a large layer. */
    private static Optional<long[]> hashes(Key table, Layer layer) {
        Key first = layer.space().rebased(table);
        LongStream.Builder hashes = LongStream.builder();
        int keys = 0;
        long bytes = 0;
        for (Entry entry : layer.reader().stream(KeyRange.below(first).startingAt(first))) {
            byte[] key = entry.key().bytes();
            bytes += key.length + entry.value().length;
            if (++keys > KEYS_MAX || bytes > BYTES_MAX) {
                return Optional.empty();
            }
            var prefixes = new Prefixes(key, layer.space().prefixBytes(), key.length);
            do {
                hashes.add(prefixes.hash());
            } while (prefixes.next());
        }
        return Optional.of(hashes.build().toArray());
    }

    /** The layers that can have the key or prefix; the lowest bit is the topmost layer. */
    int layers(Probe probe) {
        // Every entry has a layer, so the search ends just before the one with this hash.
        int at = -Arrays.binarySearch(entries, probe.hash()) - 1;
        boolean isKnown = at < entries.length && (entries[at] & ~ALL) == probe.hash();
        return large | (isKnown ? (int) entries[at] & ALL : 0);
    }

    long bytes() {
        return OVERHEAD_BYTES + (long) Long.BYTES * entries.length;
    }
}
