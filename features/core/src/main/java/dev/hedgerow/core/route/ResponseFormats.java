package dev.hedgerow.core.route;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Locale;

/** Formats that all responses share. */
public final class ResponseFormats {
    private ResponseFormats() {}

    /** The constant in lower case. */
    public static String word(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }

    /** The time in milliseconds. */
    public static Instant time(Instant at) {
        return at.truncatedTo(ChronoUnit.MILLIS);
    }
}
