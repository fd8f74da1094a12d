package dev.hedgerow.columns.chunk;

import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * Hashes of keys. Equal values have the same hash, whether they come from storage or from a query.
 */
public final class Hashes {
    private Hashes() {}

    /** The hash of a text in UTF-8. */
    public static int text(byte[] utf8, int from, int to) {
        int hash = 1;
        for (int i = from; i < to; i++) {
            hash = 31 * hash + utf8[i];
        }
        return mix(hash);
    }

    /** The hash of an integer. */
    public static int number(long value) {
        return mix(Long.hashCode(value * 0x9E3779B97F4A7C15L));
    }

    /** Mixes 64 bits, with the finalizer of SplitMix64 (Steele et al., OOPSLA 2014). */
    public static long wide(long value) {
        long mixed = (value ^ (value >>> 30)) * 0xBF58476D1CE4E5B9L;
        mixed = (mixed ^ (mixed >>> 27)) * 0x94D049BB133111EBL;
        return mixed ^ (mixed >>> 31);
    }

    /** The hash of a key with any number of values. */
    public static int key(List<?> values) {
        if (values.size() == 1) {
            return value(values.getFirst());
        }
        int hash = 1;
        for (Object value : values) {
            hash = 31 * hash + value(value);
        }
        return mix(hash);
    }

    private static int value(Object value) {
        if (value instanceof Long number) {
            return number(number);
        }
        byte[] utf8 = value.toString().getBytes(StandardCharsets.UTF_8);
        return text(utf8, 0, utf8.length);
    }

    private static int mix(int hash) {
        int mixed = hash * 0x9E3779B9;
        return mixed ^ mixed >>> 15;
    }
}
