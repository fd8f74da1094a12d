package dev.hedgerow.kernel;

import java.time.temporal.Temporal;
import java.util.Collection;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A value that knows its size in the heap. That size can be many times its size on disk: a small
 * integer in a list is two bytes there, and an object here.
 */
public interface HeapSize {
    /** Approximate bytes of the value and of everything that it refers to. */
    long heapBytes();

    /** The approximate bytes of any value. The time is linear in its size. */
    static long of(@Nullable Object value) {
        return switch (value) {
            case null -> 0;
            case String text -> 48 + characters(text);
            case Number _, Boolean _ -> 24;
            case HeapSize known -> known.heapBytes();
            case FloatList floats -> 64 + floats.bytes();
            case Temporal _ -> 96;
            case Collection<?> list -> 40 + elements(list, 8);
            case Map<?, ?> map -> 64 + elements(map.values(), 64);
            default -> 64;
        };
    }

    /** A single character beyond Latin-1 makes all characters of a string two bytes wide. */
    private static long characters(String text) {
        int length = text.length();
        // A scan of millions of characters would delay the next check of a query's deadline.
        if (length > 1 << 22) {
            return 2L * length;
        }
        // the header of a short string outweighs the difference
        for (int i = 0; length > 64 && i < length; i++) {
            if (text.charAt(i) > 0xFF) {
                return 2L * length;
            }
        }
        return length;
    }

    private static long elements(Collection<?> values, int overhead) {
        long bytes = 0;
        for (Object each : values) {
            bytes += overhead + of(each);
        }
        return bytes;
    }
}
