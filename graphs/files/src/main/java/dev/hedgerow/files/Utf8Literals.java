package dev.hedgerow.files;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.time.LocalDate;
import java.time.Month;
import java.time.Year;
import java.util.HexFormat;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.io.NumberInput;

/**
 * Reads the usual spellings of values from a range of UTF-8, without a string or a regular
 * expression. A text that a method does not recognize can still be valid: the parsers of the schema
 * decide that.
 */
public final class Utf8Literals {
    /** The result for a text that is not recognized. */
    public static final long NONE = Long.MIN_VALUE;

    /** Every integer with this many digits fits into a long. */
    private static final int LONG_DIGITS = 18;

    private static final int REAL_BYTES_MAX = 38;
    private static final int DATE_BYTES = "2026-01-31".length();
    private static final int SECONDS_END = "2026-01-31T12:00:00".length();
    private static final int UUID_BYTES = 36;
    private static final int MICROS = 1_000_000;

    private Utf8Literals() {}

    /** {@code -?[0-9]{1,18}}, or {@link #NONE}. */
    public static long integer(byte[] text, int from, int to) {
        boolean isNegative = from < to && text[from] == '-';
        int first = isNegative ? from + 1 : from;
        long number = first == to || to - first > LONG_DIGITS ? -1 : digits(text, first, to);
        return number < 0 ? NONE : isNegative ? -number : number;
    }

    /** The number, or -1 if a byte is no digit. */
    private static long digits(byte[] text, int from, int to) {
        long number = 0;
        for (int at = from; at < to; at++) {
            int digit = text[at] - '0';
            if (digit < 0 || digit > 9) {
                return -1;
            }
            number = 10 * number + digit;
        }
        return number;
    }

    /**
     * The end of the JSON number (RFC 8259, section 6) at an offset; -1 if there is no short one.
     */
    private static int numberEnd(byte[] text, int from, int to) {
        int first = from < to && text[from] == '-' ? from + 1 : from;
        int at = digitsEnd(text, first, to);
        if (at < 0 || (text[first] == '0' && at > first + 1)) {
            return -1;
        }
        if (at < to && text[at] == '.') {
            at = digitsEnd(text, at + 1, to);
        }
        if (at >= 0 && at < to && (text[at] == 'e' || text[at] == 'E')) {
            int exponent =
                    at + 1 < to && (text[at + 1] == '-' || text[at + 1] == '+') ? at + 2 : at + 1;
            at = digitsEnd(text, exponent, to);
            at = at - exponent > 2 ? -1 : at;
        }
        return at - from > REAL_BYTES_MAX ? -1 : at;
    }

    private static int digitsEnd(byte[] text, int from, int to) {
        int at = from;
        while (at < to && text[at] >= '0' && text[at] <= '9') {
            at++;
        }
        return at == from ? -1 : at;
    }

    /**
     * The double that is nearest to a JSON number whose exponent has at most two digits; else NaN.
     */
    public static double real(byte[] text, int from, int to) {
        return numberEnd(text, from, to) == to ? parseDouble(ascii(text, from, to)) : Double.NaN;
    }

    static double parseDouble(String number) {
        return NumberInput.parseDouble(number, true);
    }

    /** Like {@link #real}, for the nearest float, which can be zero or infinite. */
    public static float single(byte[] text, int from, int to) {
        return numberEnd(text, from, to) == to
                ? NumberInput.parseFloat(ascii(text, from, to), true)
                : Float.NaN;
    }

    private static String ascii(byte[] text, int from, int to) {
        return new String(text, from, to - from, ISO_8859_1);
    }

    /** The nearest floats of a JSON array with this many numbers, if all are finite; else null. */
    public static float @Nullable [] vector(byte[] text, int from, int to, int dimensions) {
        if (to - from < 2 * dimensions + 1 || text[from] != '[') {
            return null;
        }
        var components = new float[dimensions];
        int at = from + 1;
        for (int i = 0; i < dimensions; i++) {
            at += at < to && text[at] == ' ' ? 1 : 0;
            int end = numberEnd(text, at, to);
            if (end < 0 || end == to || text[end] != (i == dimensions - 1 ? ']' : ',')) {
                return null;
            }
            components[i] = NumberInput.parseFloat(ascii(text, at, end), true);
            // JSON's integer -0 is the integer 0.
            if (!Float.isFinite(components[i])
                    || (end - at == 2 && text[at] == '-' && text[at + 1] == '0')) {
                return null;
            }
            at = end + 1;
        }
        return at == to ? components : null;
    }

    /** The days since 1970 of a date such as {@code 2026-01-31}, or {@link #NONE}. */
    public static long epochDay(byte[] text, int from, int to) {
        if (to - from != DATE_BYTES || text[from + 4] != '-' || text[from + 7] != '-') {
            return NONE;
        }
        int year = (int) digits(text, from, from + 4);
        int month = (int) digits(text, from + 5, from + 7);
        int day = (int) digits(text, from + 8, to);
        boolean exists =
                year >= 1
                        && month >= 1
                        && month <= 12
                        && day >= 1
                        && day <= Month.of(month).length(Year.isLeap(year));
        return exists ? LocalDate.of(year, month, day).toEpochDay() : NONE;
    }

    /**
     * The microseconds since 1970 of an RFC 3339 time with up to six decimals, or {@link #NONE}.
     */
    public static long epochMicros(byte[] text, int from, int to) {
        int at = from + SECONDS_END;
        if (to <= at
                || (text[from + DATE_BYTES] != 'T' && text[from + DATE_BYTES] != ' ')
                || text[at - 3] != ':') {
            return NONE;
        }
        long day = epochDay(text, from, from + DATE_BYTES);
        long minutes = minutes(text, from + DATE_BYTES + 1, 23);
        long second = digits(text, at - 2, at);
        long fraction = 0;
        if (text[at] == '.') {
            int end = digitsEnd(text, at + 1, Math.min(to, at + 7));
            if (end < 0) {
                return NONE;
            }
            fraction = digits(text, at + 1, end);
            for (int decimals = end - at - 1; decimals < 6; decimals++) {
                fraction *= 10;
            }
            at = end;
        }
        boolean isUtc = to - at == 1 && text[at] == 'Z';
        boolean hasOffset = to - at == "+02:00".length() && (text[at] == '+' || text[at] == '-');
        long offset = isUtc ? 0 : hasOffset ? minutes(text, at + 1, 17) : -1;
        if (day == NONE || minutes < 0 || second < 0 || second > 59 || offset < 0) {
            return NONE;
        }
        long utc = day * 24 * 60 + minutes + (text[at] == '-' ? offset : -offset);
        return (utc * 60 + second) * MICROS + fraction;
    }

    /** The minutes of {@code hh:mm}, or -1. */
    private static long minutes(byte[] text, int from, int hoursMax) {
        long hours = digits(text, from, from + 2);
        long minutes = digits(text, from + 3, from + 5);
        return text[from + 2] != ':' || hours < 0 || hours > hoursMax || minutes < 0 || minutes > 59
                ? -1
                : 60 * hours + minutes;
    }

    /** A UUID of 8-4-4-4-12 hexadecimal digits, or null. */
    public static @Nullable UUID uuid(byte[] text, int from, int to) {
        if (to - from != UUID_BYTES) {
            return null;
        }
        long high = 0;
        long low = 0;
        for (int i = 0; i < UUID_BYTES; i++) {
            int character = text[from + i] & 0xff;
            boolean isHyphen = i == 8 || i == 13 || i == 18 || i == 23;
            if (isHyphen ? character != '-' : !HexFormat.isHexDigit(character)) {
                return null;
            }
            if (!isHyphen) {
                high = high << 4 | low >>> 60;
                low = low << 4 | HexFormat.fromHexDigit(character);
            }
        }
        return new UUID(high, low);
    }
}
