package dev.hedgerow.graph.storage;

import dev.hedgerow.graph.Segment;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader.Entry;
import dev.hedgerow.store.TupleCursor;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * Which of up to {@link Segment#RUN} layers have a key, or a key with a prefix, like the prefix
 * Bloom filters of an LSM tree. A summary has false positives, but no false negatives, because an
 * ancestor's layer never gains a key.
 *
 * <p>Each entry is 48 bits of the hash of a tuple prefix, and one bit for each layer. The shortest
 * prefix is a <em>table</em>: the keys of one kind and type, such as the nodes of a type. The log
 * is not summarized.
 */
final class KeySummary {
    /** The bits of all layers. */
    static final int ALL = (1 << Segment.RUN) - 1;

    /** A layer with more keys or bytes in a table counts as having all keys of that table. */
    private static final int KEYS_MAX = 4_096;

    private static final long BYTES_MAX = 4L << 20;
    private static final int OVERHEAD_BYTES = 256;

    /** The kinds of keys whose second element is a type. */
    private static final String TYPED = "neiux";

    private static final String LOG = "kl";

    private static final byte AFTER_PREFIX = (byte) 0xff;

    private final long[] entries;

    private KeySummary(LongStream found) {
        long[] sorted = found.sorted().toArray();
        int size = 0;
        for (long entry : sorted) {
            if (size > 0 && (sorted[size - 1] & ~ALL) == (entry & ~ALL)) {
                sorted[size - 1] |= entry;
            } else {
                sorted[size++] = entry;
            }
        }
        entries = Arrays.copyOf(sorted, size);
    }

    /**
     * A key or prefix to look up.
     *
     * @param table the hash that stands for all keys of its table
     */
    record Probe(long table, long hash) {
        static Optional<Probe> of(BranchKeys space, Key key) {
            return of(space, key, key.bytes().length);
        }

        /** The longest tuple with which all keys of the range begin; empty across tables. */
        static Optional<Probe> of(BranchKeys space, KeyRange range) {
            byte[] to = range.to().bytes();
            int shared = Arrays.mismatch(range.from().bytes(), to);
            // A text goes on where its terminator is followed by this byte.
            boolean continues = shared >= 0 && shared < to.length - 1 && to[shared] == AFTER_PREFIX;
            return of(space, range.from(), continues ? shared - 1 : shared);
        }

        private static Optional<Probe> of(BranchKeys space, Key key, int length) {
            var prefixes = new Prefixes(key.bytes(), space.prefixBytes(), length);
            if (!prefixes.hasTable) {
                return Optional.empty();
            }
            long table = prefixes.wildcard();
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
            hasTable =
                    next()
                            && LOG.indexOf(key[from + 1]) < 0
                            && (TYPED.indexOf(key[from + 1]) < 0 || next());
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

        /** The hash that stands for all keys with the present prefix. */
        long wildcard() {
            return ~hash() & ~ALL;
        }
    }

    /** Reads the keys of a layer. */
    static KeySummary of(Layer layer) {
        LongStream.Builder hashes = LongStream.builder();
        for (KeyRange range : layer.space().withoutLog()) {
            for (Optional<KeyRange> rest = Optional.of(range); rest.isPresent(); ) {
                rest = read(layer, rest.get(), hashes);
            }
        }
        return new KeySummary(hashes.build().map(hash -> hash | 1));
    }

    /** Stops in a large table, and returns the keys after it. */
    private static Optional<KeyRange> read(Layer layer, KeyRange range, LongConsumer hashes) {
        long table = 0;
        int keys = 0;
        long bytes = 0;
        for (Entry entry : layer.reader().stream(range)) {
            byte[] key = entry.key().bytes();
            var prefixes = new Prefixes(key, layer.space().prefixBytes(), key.length);
            if (prefixes.wildcard() != table) {
                table = prefixes.wildcard();
                keys = 0;
                bytes = 0;
            }
            bytes += key.length + entry.value().length;
            if (++keys > KEYS_MAX || bytes > BYTES_MAX) {
                hashes.accept(table);
                Key after = KeyRange.below(Key.wrap(Arrays.copyOf(key, prefixes.end))).to();
                return Optional.of(range.startingAt(after));
            }
            do {
                hashes.accept(prefixes.hash());
            } while (prefixes.next());
        }
        return Optional.empty();
    }

    /** Combines the summaries of single layers, topmost first. */
    static KeySummary of(List<KeySummary> layers) {
        return new KeySummary(
                IntStream.range(0, layers.size())
                        .boxed()
                        .flatMapToLong(i ->
                                Arrays.stream(layers.get(i).entries)
                                        .map(entry -> (entry & ~ALL) | (1L << i))));
    }

    /** The layers that can have the key or prefix; the lowest bit is the topmost layer. */
    int layers(Probe probe) {
        return layers(probe.hash()) | layers(probe.table());
    }

    private int layers(long hash) {
        // Every entry has a layer, so the search ends just before the one with this hash.
        int at = -Arrays.binarySearch(entries, hash) - 1;
        return at < entries.length && (entries[at] & ~ALL) == hash ? (int) entries[at] & ALL : 0;
    }

    long bytes() {
        return OVERHEAD_BYTES + (long) Long.BYTES * entries.length;
    }
}
