package dev.hedgerow.graph.dataset;

import dev.hedgerow.graph.commit.SortKeys;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.kernel.MemoryReservation;
import java.util.Arrays;
import java.util.zip.CRC32C;

/**
 * The nodes that a sync removes, as 64-bit hashes, because there can be millions. At worst, a
 * collision makes a conflict offer one resolution fewer.
 */
final class RemovedNodes {
    private final MemoryReservation memory;
    private long[] hashes = new long[16];
    private int size;
    private boolean isSorted;

    RemovedNodes(MemoryReservation memory) {
        this.memory = memory;
    }

    void add(Ref node) {
        if (size == hashes.length) {
            memory.accept((long) Long.BYTES * size);
            hashes = Arrays.copyOf(hashes, 2 * size);
        }
        hashes[size++] = hash(node);
        isSorted = false;
    }

    boolean contains(Ref node) {
        if (!isSorted) {
            Arrays.sort(hashes, 0, size);
            isSorted = true;
        }
        return Arrays.binarySearch(hashes, 0, size, hash(node)) >= 0;
    }

    private static long hash(Ref node) {
        byte[] key = SortKeys.of(node);
        var checksum = new CRC32C();
        checksum.update(key);
        return ((long) Arrays.hashCode(key) << Integer.SIZE) | checksum.getValue();
    }
}
