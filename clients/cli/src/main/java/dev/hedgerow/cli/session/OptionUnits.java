package dev.hedgerow.cli.session;

import dev.hedgerow.kernel.Units;
import java.time.Duration;

/** Parses durations and sizes for requests that take a coarser unit, without rounding them. */
public final class OptionUnits {
    private OptionUnits() {}

    /** A positive duration in whole seconds. */
    public static Duration duration(String text) {
        return Duration.ofSeconds(count(text, Units.parseDuration(text).toMillis(), 1000, "1s"));
    }

    public static int days(String text) {
        return count(
                text, Units.parseDuration(text).toMillis(), Duration.ofDays(1).toMillis(), "1d");
    }

    public static int gibibytes(String text) {
        return count(text, Units.parseSize(text), 1L << 30, "1GiB");
    }

    private static int count(String text, long value, long unit, String unitName) {
        if (value == 0 || value % unit != 0) {
            throw UsageErrors.of(
                    "The value must be a positive multiple of %s, got %s"
                            .formatted(unitName, text));
        }
        if (value / unit > Integer.MAX_VALUE) {
            throw UsageErrors.of("The value %s is too large".formatted(text));
        }
        return (int) (value / unit);
    }
}
