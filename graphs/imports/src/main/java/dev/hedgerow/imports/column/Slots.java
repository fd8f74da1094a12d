package dev.hedgerow.imports.column;

import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.kernel.TableHash;
import java.nio.LongBuffer;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An array of longs that begin as zeros. A large one is in a mapped file if the import has {@link
 * MappedTables}; any other counts against its account. One thread uses it.
 */
final class Slots {
    private static final int HEAP_SLOTS_MAX = 32 << 10;

    /** A buffer has an int as its index. Unlike a segment, it is fast before it is optimized. */
    private static final int PART_SLOTS = 1 << 27;

    private final long length;
    private final long @Nullable [] array;
    private final LongBuffer[] mapped;
    private final Runnable release;

    /** Keeps the compiler from removing the reads of {@link #prefetch}. */
    @SuppressWarnings("unused")
    private long prefetched;

    Slots(long length) {
        this.length = length;
        long bytes = Long.BYTES * length;
        Optional<MappedTables.Region> file =
                length > HEAP_SLOTS_MAX ? MappedTables.map(bytes) : Optional.empty();
        if (file.isPresent()) {
            array = null;
            mapped = file.get().parts(PART_SLOTS);
            release = file.get()::close;
        } else {
            ResourceAccount account = ImportResources.account();
            account.reserve(bytes);
            array = new long[Math.toIntExact(length)];
            mapped = new LongBuffer[0];
            release = () -> account.release(bytes);
        }
    }

    long length() {
        return length;
    }

    long get(long index) {
        return array != null
                ? array[(int) index]
                : mapped[(int) (index / PART_SLOTS)].get((int) (index % PART_SLOTS));
    }

    void set(long index, long value) {
        if (array != null) {
            array[(int) index] = value;
        } else {
            mapped[(int) (index / PART_SLOTS)].put((int) (index % PART_SLOTS), value);
        }
    }

    /**
     * The slot that has a hash, or the free one for it, by linear probing. The length is a power of
     * two.
     */
    long find(long hash) {
        long slot = first(hash);
        for (long found = get(slot); found != 0 && found != hash; found = get(slot)) {
            slot = (slot + 1) & (length - 1);
        }
        return slot;
    }

    /** The hashes of cells have no seed, so a file could choose their low bits. */
    private long first(long hash) {
        return TableHash.of(hash) & (length - 1);
    }

    /**
     * Reads the first slot of each hash. The reads do not depend on each other, so their cache
     * misses overlap.
     */
    void prefetch(long[] hashes) {
        if (array == null) {
            long sum = 0;
            for (long hash : hashes) {
                sum += get(first(hash));
            }
            prefetched += sum;
        }
    }

    /** Frees the memory. The array must not be used afterwards. */
    void discard() {
        release.run();
    }
}
