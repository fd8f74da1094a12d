package dev.hedgerow.columns.chunk;

import dev.hedgerow.kernel.HashKey;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * Hashes of keys. Equal values have the same hash, whether they come from storage or from a query.
 */
public final class Hashes {
    private Hashes() {}

    /** Mixes 64 bits, with the finalizer of SplitMix64 (Steele et al., OOPSLA 2014). */
    public static long wide(long value) {
        long mixed = (value ^ (value >>> 30)) * 0xBF58476D1CE4E5B9L;
        mixed = (mixed ^ (mixed >>> 27)) * 0x94D049BB133111EBL;
        return mixed ^ (mixed >>> 31);
    }

    /**
     * The keyed hash of a primary key. That of one integer or string equals the hash that the
     * secret gives for the {@code long} or the UTF-8 bytes.
     */
    public static long key(HashKey secret, List<?> values) {
        long hash = value(secret, values.getFirst());
        for (int i = 1; i < values.size(); i++) {
            hash = secret.hash(hash, value(secret, values.get(i)));
        }
        return hash;
    }

    /** The keyed hash of an integer, or else of the text of a value. */
    public static long value(HashKey secret, Object value) {
        if (value instanceof Long number) {
            return secret.hash(number);
        }
        byte[] utf8 = value.toString().getBytes(StandardCharsets.UTF_8);
        return secret.hash(utf8, 0, utf8.length);
    }
}
