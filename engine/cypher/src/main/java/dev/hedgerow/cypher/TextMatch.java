package dev.hedgerow.cypher;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** A string predicate that storage evaluates on UTF-8, without decoding the values. */
public final class TextMatch {
    /** Bytes of the longest value that is searched, which bounds the time for a batch. */
    public static final int VALUE_MAX = 4_096;

    private static final int PATTERN_MAX = 128;
    private static final VarHandle WORDS =
            MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final long ONES = 0x0101010101010101L;

    /** Where the pattern has to be. */
    public enum Kind {
        EQUALS,
        STARTS_WITH,
        ENDS_WITH,
        CONTAINS
    }

    private final Kind kind;
    private final byte[] pattern;

    private TextMatch(Kind kind, byte[] pattern) {
        this.kind = kind;
        this.pattern = pattern;
    }

    /** Null for a pattern that is empty or long, or that can match half of a surrogate pair. */
    public static @Nullable TextMatch of(Kind kind, String pattern) {
        boolean fits = !pattern.isEmpty() && pattern.length() <= PATTERN_MAX;
        if (!fits) {
            return null;
        }
        byte[] utf8 = pattern.getBytes(StandardCharsets.UTF_8);
        return new String(utf8, StandardCharsets.UTF_8).equals(pattern)
                ? new TextMatch(kind, utf8)
                : null;
    }

    /** Tests the value in a part of an array. */
    public boolean test(byte[] utf8, int from, int to) {
        int last = to - pattern.length;
        return last >= from
                && switch (kind) {
                    case EQUALS -> last == from && isAt(utf8, from);
                    case STARTS_WITH -> isAt(utf8, from);
                    case ENDS_WITH -> isAt(utf8, last);
                    case CONTAINS -> isWithin(utf8, from, last);
                };
    }

    private boolean isAt(byte[] utf8, int at) {
        return utf8[at + pattern.length - 1] == pattern[pattern.length - 1]
                && Arrays.equals(utf8, at, at + pattern.length, pattern, 0, pattern.length);
    }

    /**
     * Compares the first, middle and last byte at eight offsets at once (Muła, "SIMD-friendly
     * algorithms for substring searching", 2016).
     */
    private boolean isWithin(byte[] utf8, int first, int last) {
        int end = pattern.length - 1;
        long head = ONES * (pattern[0] & 0xFF);
        long middle = ONES * (pattern[end / 2] & 0xFF);
        long tail = ONES * (pattern[end] & 0xFF);
        int at = first;
        for (; at <= last && at + end + Long.BYTES <= utf8.length; at += Long.BYTES) {
            long differs =
                    ((long) WORDS.get(utf8, at) ^ head)
                            | ((long) WORDS.get(utf8, at + end / 2) ^ middle)
                            | ((long) WORDS.get(utf8, at + end) ^ tail);
            for (long zeros = (differs - ONES) & ~differs & (ONES << 7);
                    zeros != 0;
                    zeros &= zeros - 1) {
                int candidate = at + (Long.numberOfTrailingZeros(zeros) >>> 3);
                if (candidate <= last && isAt(utf8, candidate)) {
                    return true;
                }
            }
        }
        for (; at <= last; at++) {
            if (isAt(utf8, at)) {
                return true;
            }
        }
        return false;
    }
}
