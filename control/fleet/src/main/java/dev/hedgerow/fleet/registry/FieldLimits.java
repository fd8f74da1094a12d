package dev.hedgerow.fleet.registry;

import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.util.regex.Pattern;

/** Limits of the texts and numbers in the registry. */
public final class FieldLimits {
    static final int LENGTH_MAX = 255;
    private static final Pattern WORD = Pattern.compile("[a-z0-9][a-z0-9._-]{0,62}");

    private FieldLimits() {}

    /** Checks a short name that people choose, such as a tier or a zone. */
    public static String word(String what, String value) {
        if (!WORD.matcher(value).matches()) {
            throw invalid(
                    "'%s' is not a valid %s: use 1 to 63 characters from a-z, 0-9, '.', '_', '-', beginning with a letter or digit"
                            .formatted(value, what));
        }
        return value;
    }

    public static String text(String what, String value) {
        if (value.isBlank() || value.length() > LENGTH_MAX) {
            throw invalid(
                    "%s must have 1 to %d characters, got %d"
                            .formatted(what, LENGTH_MAX, value.length()));
        }
        return value;
    }

    public static long within(String what, long value, long min, long max) {
        if (value < min || value > max) {
            throw invalid("%s must be between %d and %d, got %d".formatted(what, min, max, value));
        }
        return value;
    }

    private static HedgerowException invalid(String sentence) {
        return HedgerowException.of(Failure.INVALID_REQUEST, sentence);
    }
}
