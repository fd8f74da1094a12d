package dev.hedgerow.schema.value;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Parses dates and times: ISO 8601 and RFC 3339, strictly, or numbers of days and milliseconds
 * since 1970. A text of digits is such a number only if it is too long for a year or for seconds.
 */
final class DateTimeParser {
    private static final Pattern DATE = Pattern.compile("[0-9]{4}-[0-9]{2}-[0-9]{2}");
    private static final Pattern TIME =
            Pattern.compile(
                    DATE
                            + "[Tt ][0-9]{2}:[0-9]{2}:[0-9]{2}(\\.[0-9]{1,9})?"
                            + "([Zz]|[+-][0-9]{2}:[0-9]{2})");
    private static final Pattern NO_OFFSET =
            Pattern.compile(DATE + "[Tt ][0-9]{2}:[0-9]{2}(:[0-9]{2}(\\.[0-9]+)?)?");

    private static final Pattern DAYS = Pattern.compile("-?[0-9]{5,7}");
    private static final Pattern MILLIS = Pattern.compile("-?[0-9]{12,15}");
    private static final long DAYS_MAX = 10_000_000;
    private static final String DATE_FORM = "write it as 2026-01-31";

    private DateTimeParser() {}

    static ParseResult date(Object raw) {
        if (raw instanceof LocalDate date && isInRange(date.getYear())) {
            return new ParseResult.Good(date);
        }
        if (raw instanceof Long || (raw instanceof String days && DAYS.matcher(days).matches())) {
            long day = Long.parseLong(raw.toString());
            return day >= -DAYS_MAX
                            && day <= DAYS_MAX
                            && isInRange(LocalDate.ofEpochDay(day).getYear())
                    ? new ParseResult.Good(LocalDate.ofEpochDay(day))
                    : new ParseResult.Bad("is not a number of days since 1970", DATE_FORM);
        }
        if (raw instanceof String text && DATE.matcher(text).matches()) {
            try {
                LocalDate date = LocalDate.parse(text);
                if (isInRange(date.getYear())) {
                    return new ParseResult.Good(date);
                }
            } catch (DateTimeException _) {
                return new ParseResult.Bad("is not a date that exists");
            }
        }
        return new ParseResult.Bad("is not a date from 0001-01-01 to 9999-12-31", DATE_FORM);
    }

    static ParseResult dateTime(Object raw) {
        if (raw instanceof Instant instant) {
            return instant(instant);
        }
        if (raw instanceof Long || (raw instanceof String ms && MILLIS.matcher(ms).matches())) {
            return instant(Instant.ofEpochMilli(Long.parseLong(raw.toString())));
        }
        if (raw instanceof String text) {
            if (TIME.matcher(text).matches()) {
                try {
                    return instant(parse(text));
                } catch (DateTimeException _) {
                    return new ParseResult.Bad("is not a valid date and time");
                }
            }
            if (NO_OFFSET.matcher(text).matches()) {
                return new ParseResult.Bad(
                        "has no offset from UTC",
                        "add Z or an offset such as +02:00, or load with a time zone in which this time occurs exactly once");
            }
        }
        return new ParseResult.Bad(
                "is not an RFC 3339 timestamp", "write it as 2026-01-31T12:00:00Z");
    }

    private static Instant parse(String text) {
        String upper = text.toUpperCase(Locale.ROOT).replace(' ', 'T');
        return OffsetDateTime.parse(upper).toInstant();
    }

    private static ParseResult instant(Instant instant) {
        if (!instant.truncatedTo(ChronoUnit.MICROS).equals(instant)) {
            return new ParseResult.Bad("is finer than a microsecond", "round it to six digits");
        }
        return isInRange(instant.atOffset(ZoneOffset.UTC).getYear())
                ? new ParseResult.Good(instant)
                : new ParseResult.Bad("is not in the years 0001 to 9999 of UTC");
    }

    private static boolean isInRange(int year) {
        return year >= 1 && year <= 9999;
    }
}
