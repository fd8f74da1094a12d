package dev.hedgerow.graph.storage;

import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.regex.Pattern;

/**
 * Parses the time in a view address, as in RFC 3339. A time without a zone is in UTC, as commands
 * print it, and includes its whole second or minute: {@code 2026-01-01 00:20:13} shows the commit
 * that a log lists with this time.
 */
public final class ViewTime {
    private static final Pattern BEGINNING = Pattern.compile("\\d{4}-\\d{2}-\\d{2}(?:[T ]\\d|$)");
    private static final Pattern WITHOUT_ZONE =
            Pattern.compile(
                    "\\d{4}-\\d{2}-\\d{2}(?:[T ](?<minutes>\\d{2}:\\d{2})(?<seconds>:\\d{2})?)?");

    private ViewTime() {}

    /** Whether the text looks like a time. The name of a branch begins with a letter. */
    public static boolean isTime(String text) {
        return BEGINNING.matcher(text).lookingAt();
    }

    /** Fails with INVALID_REQUEST if the text is not a time. */
    public static Instant parse(String text) {
        try {
            var local = WITHOUT_ZONE.matcher(text);
            if (!local.matches()) {
                return OffsetDateTime.parse(text).toInstant();
            }
            if (local.group("minutes") == null) {
                return LocalDate.parse(text)
                        .plusDays(1)
                        .atStartOfDay()
                        .toInstant(ZoneOffset.UTC)
                        .minusMillis(1);
            }
            ChronoUnit unit =
                    local.group("seconds") == null ? ChronoUnit.MINUTES : ChronoUnit.SECONDS;
            return LocalDateTime.parse(text.replace(' ', 'T'))
                    .plus(1, unit)
                    .toInstant(ZoneOffset.UTC)
                    .minusMillis(1);
        } catch (DateTimeException e) {
            throw HedgerowException.causedBy(
                    e,
                    Failure.INVALID_REQUEST,
                    "Invalid time '%s': expected a timestamp such as 2026-01-31T12:00:00Z"
                            .formatted(text));
        }
    }
}
