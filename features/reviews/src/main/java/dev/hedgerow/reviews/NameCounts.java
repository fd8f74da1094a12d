package dev.hedgerow.reviews;

import dev.hedgerow.core.change.Captions;
import dev.hedgerow.graph.Commit;
import dev.hedgerow.kernel.TableHash;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * How many nodes of a commit have a name that looks like a given one. It holds only hashes, whose
 * seed is secret; a collision would show one more key. Immutable.
 */
final class NameCounts {
    private static final int CORRECTION_BYTES = 64;

    private final Commit.Lineage lineage;

    /** The sorted hashes that a scan has found, each once for every node that had it. */
    private final long[] scanned;

    /** By hash, how many more nodes have it than at the scan. */
    private final Map<Long, Integer> corrections;

    /**
     * @param scanned in any order; the caller must not use the array again
     */
    static NameCounts of(Commit.Lineage lineage, long[] scanned) {
        Arrays.sort(scanned);
        return new NameCounts(lineage, scanned, Map.of());
    }

    private NameCounts(Commit.Lineage lineage, long[] scanned, Map<Long, Integer> corrections) {
        this.lineage = lineage;
        this.scanned = scanned;
        this.corrections = corrections;
    }

    /** A hash that is equal for names that look alike. */
    static long hash(String name) {
        return TableHash.ofValue(Captions.skeleton(name));
    }

    /** The distinct hashes of the names of one node. */
    static long[] hashes(List<? extends @Nullable Object> names) {
        var hashes = new long[names.size()];
        int size = 0;
        for (Object name : names) {
            if (name != null) {
                hashes[size] = hash(name.toString());
                int first = 0;
                while (hashes[first] != hashes[size]) {
                    first++;
                }
                size += first == size ? 1 : 0;
            }
        }
        return Arrays.copyOf(hashes, size);
    }

    /** The counts of another commit, in which so many more nodes have each hash. */
    NameCounts at(Commit.Lineage other, Map<Long, Integer> more) {
        var all = new HashMap<>(corrections);
        more.forEach((hash, nodes) -> all.merge(hash, nodes, Integer::sum));
        all.values().removeIf(nodes -> nodes == 0);
        return new NameCounts(other, scanned, all);
    }

    int count(String name) {
        long hash = hash(name);
        return rank(hash, true) - rank(hash, false) + corrections.getOrDefault(hash, 0);
    }

    /** The number of scanned hashes below this one, or up to it. */
    private int rank(long hash, boolean isIncluded) {
        int low = 0;
        int high = scanned.length;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (scanned[middle] < hash || (isIncluded && scanned[middle] == hash)) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    Commit.Lineage lineage() {
        return lineage;
    }

    int corrections() {
        return corrections.size();
    }

    long bytes() {
        return (long) Long.BYTES * scanned.length + (long) CORRECTION_BYTES * corrections.size();
    }
}
