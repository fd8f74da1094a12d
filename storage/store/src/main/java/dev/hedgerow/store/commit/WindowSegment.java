package dev.hedgerow.store.commit;

import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import java.util.Arrays;
import java.util.Map;
import java.util.SortedMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Older writes of the {@link ConflictWindow}, sorted by key. It has three arrays instead of objects
 * for each key, which every garbage collection would copy. Immutable.
 */
final class WindowSegment {
    private final byte[] keys;

    /** Where each key begins, and where the last one ends. */
    private final int[] offsets;

    private final long[] stamps;
    private final long newest;

    WindowSegment(SortedMap<Key, Long> writes) {
        keys = new byte[writes.keySet().stream().mapToInt(key -> key.bytes().length).sum()];
        offsets = new int[writes.size() + 1];
        stamps = new long[writes.size()];
        int index = 0;
        for (Map.Entry<Key, Long> write : writes.entrySet()) {
            byte[] key = write.getKey().bytes();
            System.arraycopy(key, 0, keys, offsets[index], key.length);
            offsets[index + 1] = offsets[index] + key.length;
            stamps[index++] = write.getValue();
        }
        newest = Arrays.stream(stamps).max().orElseThrow();
    }

    int size() {
        return stamps.length;
    }

    long newest() {
        return newest;
    }

    /** A key among the reads that was written after their timestamp. */
    @Nullable Key conflict(Proposal.Reads reads) {
        long read = reads.stamp().value();
        if (newest <= read) {
            return null;
        }
        for (KeyRange range : reads.ranges()) {
            for (int i = ceiling(range.from()); i < size() && compare(i, range.to()) < 0; i++) {
                if (stamps[i] > read) {
                    return key(i);
                }
            }
        }
        if (reads.keys().size() > size()) {
            return IntStream.range(0, size())
                    .filter(i -> stamps[i] > read)
                    .mapToObj(this::key)
                    .filter(reads.keys()::contains)
                    .findFirst()
                    .orElse(null);
        }
        for (Key key : reads.keys()) {
            int i = ceiling(key);
            if (i < size() && stamps[i] > read && compare(i, key) == 0) {
                return key;
            }
        }
        return null;
    }

    private int ceiling(Key key) {
        int low = 0;
        int high = size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (compare(middle, key) < 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    private int compare(int index, Key key) {
        return Arrays.compareUnsigned(
                keys, offsets[index], offsets[index + 1], key.bytes(), 0, key.bytes().length);
    }

    private Key key(int index) {
        return Key.wrap(Arrays.copyOfRange(keys, offsets[index], offsets[index + 1]));
    }
}
