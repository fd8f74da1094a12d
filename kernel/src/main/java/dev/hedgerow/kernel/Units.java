package dev.hedgerow.kernel;

import java.time.Duration;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses the durations and sizes of settings and command-line options: a non-negative integer
 * followed by a mandatory, case-sensitive unit. Callers check the range, including zero.
 */
public final class Units {
    private static final Pattern QUANTITY = Pattern.compile("([0-9]+)([A-Za-z]+)");
    private static final Map<String, Long> MILLIS =
            Map.of("ms", 1L, "s", 1_000L, "m", 60_000L, "h", 3_600_000L, "d", 86_400_000L);
    private static final Map<String, Long> BYTES =
            Map.of("B", 1L, "KiB", 1L << 10, "MiB", 1L << 20, "GiB", 1L << 30, "TiB", 1L << 40);

    private Units() {}

    /**
     * Parses a duration such as {@code 500ms}, {@code 15m} or {@code 400d}.
     *
     * @throws HedgerowException INVALID_REQUEST if it is malformed, or its milliseconds overflow
     */
    public static Duration parseDuration(String text) {
        return Duration.ofMillis(
                parse(text, "duration", MILLIS, "(ms, s, m, h or d), such as 15m"));
    }

    /**
     * Parses a size such as {@code 96MiB} or {@code 100GiB} into bytes.
     *
     * @throws HedgerowException INVALID_REQUEST if it is malformed or overflows
     */
    public static long parseSize(String text) {
        return parse(text, "size", BYTES, "(B, KiB, MiB, GiB or TiB), such as 96MiB");
    }

    private static long parse(String text, String kind, Map<String, Long> units, String help) {
        Matcher quantity = QUANTITY.matcher(text);
        Long factor = quantity.matches() ? units.get(quantity.group(2)) : null;
        if (factor == null) {
            throw invalid(kind, text, "expected an integer with a unit " + help);
        }
        try {
            return Math.multiplyExact(Long.parseLong(quantity.group(1)), factor.longValue());
        } catch (NumberFormatException | ArithmeticException _) {
            throw invalid(kind, text, "the value is too large");
        }
    }

    private static HedgerowException invalid(String kind, String text, String reason) {
        return HedgerowException.of(
                Failure.INVALID_REQUEST, "Invalid %s '%s': %s".formatted(kind, text, reason));
    }
}
