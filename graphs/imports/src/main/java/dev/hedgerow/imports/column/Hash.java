package dev.hedgerow.imports.column;

import java.util.List;

/**
 * 64-bit hashes of values. Two different values among five million have the same hash with a
 * probability below one in a million.
 */
public final class Hash {
    private static final long FIRST = 0x9E3779B97F4A7C15L;

    private Hash() {}

    /** The hash of a key. A number and its text have the same hash. */
    public static long of(List<?> key) {
        long hash = FIRST;
        for (Object value : key) {
            hash = mixed(hash ^ of(value.toString()));
        }
        return hash;
    }

    public static long of(String text) {
        long hash = FIRST + text.length();
        for (int i = 0; i < text.length(); i++) {
            hash = mixed(hash ^ text.charAt(i));
        }
        return hash;
    }

    /** The finalizer of MurmurHash3, which changes half of the bits for each changed bit. */
    private static long mixed(long bits) {
        long hash = (bits ^ (bits >>> 33)) * 0xFF51AFD7ED558CCDL;
        hash = (hash ^ (hash >>> 33)) * 0xC4CEB9FE1A85EC53L;
        return hash ^ (hash >>> 33);
    }
}
