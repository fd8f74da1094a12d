package dev.hedgerow.store.commit;

import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.commit.ConflictWindow.Written;
import java.util.Arrays;
import java.util.Collection;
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

    /**
     * @param oldestFirst the writes of each transaction are sorted already, so sorting only merges
     *     them
     */
    WindowSegment(Collection<Written> oldestFirst) {
        Written[] writes = oldestFirst.toArray(new Written[0]);
        Arrays.sort(writes, (one, other) -> one.key().compareTo(other.key()));
        int size = 0;
        int bytes = 0;
        for (int i = 0; i < writes.length; i++) {
            if (i + 1 == writes.length || !writes[i].key().equals(writes[i + 1].key())) {
                bytes += writes[i].key().bytes().length;
                writes[size++] = writes[i];
            }
        }
        keys = new byte[bytes];
        offsets = new int[size + 1];
        stamps = new long[size];
        for (int i = 0; i < size; i++) {
            byte[] key = writes[i].key().bytes();
            System.arraycopy(key, 0, keys, offsets[i], key.length);
            offsets[i + 1] = offsets[i] + key.length;
            stamps[i] = writes[i].stamp();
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
