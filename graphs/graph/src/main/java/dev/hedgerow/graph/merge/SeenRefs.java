package dev.hedgerow.graph.merge;

import dev.hedgerow.graph.storage.IdempotencyRecord;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.store.Tuple;
import java.nio.ByteBuffer;
import java.security.MessageDigest;

/**
 * A set of references that needs the same 32 to 64 bytes for each, however long its keys are. It
 * keeps 128 bits of their SHA-256 hashes, in a table with linear probing. A cryptographic hash is
 * needed because a collision would hide a row.
 */
final class SeenRefs {
    private final MessageDigest digest = IdempotencyRecord.newDigest();
    private long[] table = new long[64];
    private int size;

    /** Returns whether the reference is new. */
    boolean add(Ref ref) {
        ByteBuffer hash = hash(ref);
        // zero marks a free slot
        if (!put(table, hash.getLong() | 1, hash.getLong())) {
            return false;
        }
        if (4 * ++size > table.length) {
            var larger = new long[2 * table.length];
            for (int at = 0; at < table.length; at += 2) {
                if (table[at] != 0) {
                    var _ = put(larger, table[at], table[at + 1]);
                }
            }
            table = larger;
        }
        return true;
    }

    boolean contains(Ref ref) {
        if (size == 0) {
            return false;
        }
        ByteBuffer hash = hash(ref);
        return table[slot(table, hash.getLong() | 1, hash.getLong())] != 0;
    }

    private ByteBuffer hash(Ref ref) {
        return ByteBuffer.wrap(digest.digest(Tuple.of(ref.type(), ref.tuple()).encode()));
    }

    /** The slot that has a hash, or else the free one for it. */
    private static int slot(long[] in, long high, long low) {
        int mask = in.length - 2;
        int at = (int) low & mask;
        while (in[at] != 0 && (in[at] != high || in[at + 1] != low)) {
            at = (at + 2) & mask;
        }
        return at;
    }

    private static boolean put(long[] into, long high, long low) {
        int at = slot(into, high, low);
        if (into[at] != 0) {
            return false;
        }
        into[at] = high;
        into[at + 1] = low;
        return true;
    }

    int size() {
        return size;
    }
}
