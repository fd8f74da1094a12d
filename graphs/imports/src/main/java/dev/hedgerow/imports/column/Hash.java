package dev.hedgerow.imports.column;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * 64-bit hashes of objects. Two of n different values have the same hash with a probability of
 * n²/2⁶⁵, which is below 1 in 10,000 for 50 million. These hashes are independent of those of
 * {@link Cells}, so one can confirm the other.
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

    /** The hash of a raw value. The order of a map and the scale of a number do not matter. */
    public static long ofValue(@Nullable Object value) {
        return switch (value) {
            case null -> 0;
            case String text -> of(text);
            case Long number -> ofValue(BigDecimal.valueOf(number));
            case BigDecimal number -> ~of(number.stripTrailingZeros().toString());
            case List<?> list -> {
                long hash = FIRST;
                for (Object element : list) {
                    hash = mixed(hash + 1) ^ ofValue(element);
                }
                yield mixed(hash);
            }
            case Map<?, ?> map ->
                    map.entrySet().stream()
                            .mapToLong(
                                    e -> mixed(mixed(ofValue(e.getKey())) ^ ofValue(e.getValue())))
                            .reduce(~FIRST, Long::sum);
            default -> ~of(value.toString());
        };
    }

    public static long of(String text) {
        long hash = FIRST + text.length();
        for (int i = 0; i < text.length(); i++) {
            hash = mixed(hash ^ text.charAt(i));
        }
        return hash;
    }

    /** The finalizer of MurmurHash3, which changes half of the bits for each changed bit. */
    static long mixed(long bits) {
        long hash = (bits ^ (bits >>> 33)) * 0xFF51AFD7ED558CCDL;
        hash = (hash ^ (hash >>> 33)) * 0xC4CEB9FE1A85EC53L;
        return hash ^ (hash >>> 33);
    }
}
