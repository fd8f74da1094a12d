package dev.hedgerow.cypher.temporal;

import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.IsoFields;
import java.time.temporal.Temporal;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads dates and times in the basic and extended formats of ISO 8601. */
public final class TemporalParser {
    private static final Pattern DATE =
            Pattern.compile(
                    "([+-]\\d{4,9}|\\d{4})(?:-?W(\\d{1,2})(?:-?(\\d))?|-?(\\d{3})|-?(\\d{2}|(?<=-)\\d(?=-))(?:-?(\\d{2}|(?<=-)\\d))?|-?Q(\\d)(?:-?(\\d{1,2}))?)?");
    private static final Pattern TIME =
            Pattern.compile(
                    "T?(\\d{2}|\\d(?!\\d))(?::?(\\d{2}|(?<=:)\\d(?!\\d))(?::?(\\d{2}|(?<=:)\\d)(?:[.,](\\d{1,9}))?)?)?"
                            + "([Zz]|[+-]\\d{2}(?::?\\d{2}(?::?\\d{2})?)?)?(?:\\[([^\\]]+)\\])?");

    private TemporalParser() {}

    /**
     * Reads a value of the type. Without a time zone in the text, types that need one get UTC.
     *
     * @throws dev.hedgerow.kernel.HedgerowException CYPHER_INVALID for another format
     */
    public static Temporal parse(TemporalType type, String text) {
        try {
            return read(type, text.strip());
        } catch (DateTimeException e) {
            throw TemporalType.invalid(
                    "'%s' is not a valid %s: %s"
                            .formatted(text, name(type), String.valueOf(e.getMessage())));
        }
    }

    private static Temporal read(TemporalType type, String text) {
        if (type == TemporalType.DATE) {
            return date(text);
        }
        int separator =
                type.hasDate()
                        ? Math.max(
                                text.split("\\[", 2)[0].indexOf('T'),
                                text.split("\\[", 2)[0].indexOf('t'))
                        : -1;
        LocalDate date = LocalDate.EPOCH;
        String rest = text;
        if (type.hasDate()) {
            date = date(separator < 0 ? text : text.substring(0, separator));
            rest = separator < 0 ? "00" : text.substring(separator + 1);
        }
        Matcher time = TIME.matcher(rest);
        if (!time.matches()
                || (!type.hasZone() && (time.group(5) != null || time.group(6) != null))) {
            throw new DateTimeException(
                    "the format is not supported (use ISO 8601, such as 2026-01-31 for a date or 12:30:00 for a time, without a time zone for local types)");
        }
        LocalTime local = time(time);
        ZoneOffset offset = time.group(5) == null ? null : offset(time.group(5));
        if (time.group(6) == null) {
            return type.of(date, local, offset == null ? ZoneOffset.UTC : offset);
        }
        if (type == TemporalType.TIME) {
            throw new DateTimeException("a named time zone needs a date");
        }
        ZoneId zone = ZoneId.of(time.group(6));
        if (type == TemporalType.DATE_TIME && offset != null) {
            return zoned(LocalDateTime.of(date, local), offset, zone);
        }
        return type.of(date, local, zone);
    }

    /** The offset of the text has to be one that the zone has at this time. */
    private static ZonedDateTime zoned(LocalDateTime local, ZoneOffset offset, ZoneId zone) {
        return ZonedDateTime.ofStrict(local, offset, zone);
    }

    private static LocalDate date(String text) {
        Matcher date = DATE.matcher(text);
        if (!date.matches()) {
            throw new DateTimeException(
                    "the format is not supported (use ISO 8601, such as 2026-01-31 for a date or 12:30:00 for a time, without a time zone for local types)");
        }
        int year = Integer.parseInt(date.group(1));
        if (date.group(2) != null) {
            int day = date.group(3) == null ? 1 : Integer.parseInt(date.group(3));
            return LocalDate.of(year, 1, 4)
                    .with(IsoFields.WEEK_OF_WEEK_BASED_YEAR, Integer.parseInt(date.group(2)))
                    .with(java.time.temporal.ChronoField.DAY_OF_WEEK, day);
        }
        if (date.group(7) != null) {
            return LocalDate.of(year, 1, 1)
                    .with(IsoFields.QUARTER_OF_YEAR, number(date.group(7), 1))
                    .with(IsoFields.DAY_OF_QUARTER, number(date.group(8), 1));
        }
        if (date.group(4) != null) {
            return LocalDate.ofYearDay(year, Integer.parseInt(date.group(4)));
        }
        return LocalDate.of(year, number(date.group(5), 1), number(date.group(6), 1));
    }

    private static LocalTime time(Matcher time) {
        String fraction = time.group(4);
        int nanoseconds =
                fraction == null ? 0 : Integer.parseInt((fraction + "00000000").substring(0, 9));
        return LocalTime.of(
                Integer.parseInt(time.group(1)),
                number(time.group(2), 0),
                number(time.group(3), 0),
                nanoseconds);
    }

    private static int number(@Nullable String digits, int otherwise) {
        return digits == null ? otherwise : Integer.parseInt(digits);
    }

    private static ZoneOffset offset(String text) {
        return ZoneOffset.of(text.toUpperCase(Locale.ROOT));
    }

    /**
     * A time zone by its name or offset.
     *
     * @throws dev.hedgerow.kernel.HedgerowException CYPHER_INVALID for an unknown zone
     */
    static ZoneId zone(String text) {
        try {
            return ZoneId.of(text.replace(' ', '_'));
        } catch (DateTimeException _) {
            throw TemporalType.invalid("'%s' is not a known time zone.".formatted(text));
        }
    }

    static String name(TemporalType type) {
        return switch (type) {
            case DATE -> "date";
            case LOCAL_TIME -> "local time";
            case TIME -> "time";
            case LOCAL_DATE_TIME -> "local date and time";
            case DATE_TIME -> "date and time";
        };
    }
}
