package dev.hedgerow.cypher.temporal;

import dev.hedgerow.cypher.CypherError;
import java.time.DateTimeException;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoField;
import java.time.temporal.IsoFields;
import java.time.temporal.Temporal;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Builds dates and times from maps like {@code {year: 2026, week: 3}} or {@code {date: other, day:
 * 1}}. A field that is missing has the value of {@code date}, {@code time} or {@code datetime}, and
 * otherwise its smallest value.
 */
public final class TemporalFields {
    private static final LocalDate FIRST = LocalDate.of(0, 1, 1);

    private final Map<?, ?> fields;

    private TemporalFields(Map<?, ?> fields) {
        this.fields = fields;
    }

    /**
     * A value of the type from a map. With only a time zone, it is the present time there.
     *
     * @throws dev.hedgerow.kernel.HedgerowException CYPHER_INVALID for missing or impossible fields
     */
    public static Temporal build(TemporalType type, Map<?, ?> written, Instant now) {
        Map<String, Object> fields = FieldNames.checked(written, type);
        ZoneId zone =
                fields.containsKey("timezone")
                        ? TemporalParser.zone(text(fields.get("timezone")))
                        : ZoneOffset.UTC;
        if (fields.keySet().equals(Set.of("timezone"))) {
            return type.of(now.atZone(zone));
        }
        if (type == TemporalType.TIME && fields.containsKey("timezone")) {
            // a time has no date, so a named zone stands for its present offset
            fields.put("timezone", zone.getRules().getOffset(now).getId());
        }
        var builder = new TemporalFields(fields);
        Long seconds = builder.integer("epochSeconds");
        Long milliseconds = builder.integer("epochMillis");
        if (seconds != null || milliseconds != null) {
            if (Stream.of("epochSeconds", "epochMillis", "datetime", "date", "time")
                            .filter(fields::containsKey)
                            .count()
                    > 1) {
                throw TemporalType.invalid(
                        "A Unix time cannot be combined with another temporal value. Give only one of 'epochSeconds', 'epochMillis', 'datetime', 'date' and 'time'.");
            }
            fields.put(
                    "datetime",
                    (seconds != null
                                    ? Instant.ofEpochSecond(seconds)
                                    : Instant.ofEpochMilli(Objects.requireNonNull(milliseconds)))
                            .atZone(zone));
        }
        Object dateBase = builder.base("date", type.hasDate());
        Object timeBase = builder.base("time", type.hasTime());
        if (type.hasDate() && dateBase == null && builder.integer("year") == null) {
            throw TemporalType.invalid("A date needs a year.");
        }
        if (!type.hasDate() && timeBase == null && builder.integer("hour") == null) {
            throw TemporalType.invalid("A time needs an hour.");
        }
        FieldNames.checkComplete(fields, dateBase == null, timeBase == null);
        try {
            return builder.build(type, dateBase, timeBase);
        } catch (DateTimeException e) {
            throw TemporalType.invalid(
                    "The %s is not valid: %s"
                            .formatted(TemporalParser.name(type), String.valueOf(e.getMessage())));
        }
    }

    private Temporal build(
            TemporalType type, @Nullable Object dateBase, @Nullable Object timeBase) {
        LocalDate date = type.hasDate() ? date(required(dateBase, true)) : LocalDate.EPOCH;
        LocalTime time = type.hasTime() ? time(required(timeBase, false)) : LocalTime.MIDNIGHT;
        ZoneId zone = timeBase == null ? null : TemporalType.zone(timeBase);
        Object named = fields.get("timezone");
        ZoneId wanted =
                named == null
                        ? Objects.requireNonNullElse(zone, ZoneOffset.UTC)
                        : TemporalParser.zone(text(named));
        if (zone == null) {
            return type.of(date, time, wanted);
        }
        if (timeBase instanceof ZonedDateTime base && !type.hasDate()) {
            date = base.toLocalDate();
        }
        // the offset of the base decides in the hour that occurs twice
        ZoneOffset preferred = timeBase instanceof ZonedDateTime base ? base.getOffset() : null;
        return type.of(
                ZonedDateTime.ofLocal(date.atTime(time), zone, preferred)
                        .withZoneSameInstant(wanted));
    }

    /** Replaces fields of a truncated value; a time zone replaces the old one and moves nothing. */
    static Temporal replace(TemporalType type, Temporal value, Map<?, ?> written) {
        Map<String, Object> fields = FieldNames.checked(written, type);
        var builder = new TemporalFields(fields);
        LocalDate date = TemporalType.date(value);
        LocalTime time = TemporalType.time(value);
        ZoneId zone = TemporalType.zone(value);
        Object named = fields.get("timezone");
        try {
            return type.of(
                    date == null ? LocalDate.EPOCH : builder.date(date),
                    time == null ? LocalTime.MIDNIGHT : builder.time(time),
                    named != null
                            ? TemporalParser.zone(text(named))
                            : zone == null ? ZoneOffset.UTC : zone);
        } catch (DateTimeException e) {
            throw TemporalType.invalid(
                    "The date or time fields are not valid: " + String.valueOf(e.getMessage()));
        }
    }

    /** What the map names as {@code date}, {@code time} or {@code datetime}. */
    private @Nullable Object base(String name, boolean wanted) {
        if (!wanted) {
            return null;
        }
        Object value = fields.get(name) == null ? fields.get("datetime") : fields.get(name);
        boolean fits =
                value == null
                        || (name.equals("date")
                                        ? TemporalType.date(value)
                                        : TemporalType.time(value))
                                != null;
        if (!fits) {
            throw TemporalType.invalid(
                    "The field '%1$s' must be a temporal value that includes a %1$s."
                            .formatted(name));
        }
        return value;
    }

    private static Object required(@Nullable Object base, boolean date) {
        if (base == null) {
            return date ? FIRST : LocalTime.MIDNIGHT;
        }
        Object part = date ? TemporalType.date(base) : TemporalType.time(base);
        return part == null ? base : part;
    }

    private LocalDate date(Object base) {
        LocalDate date = (LocalDate) base;
        Long year = integer("year");
        Long week = integer("week");
        Long dayOfWeek = integer("dayOfWeek");
        if (week != null || dayOfWeek != null) {
            return week(date, year, week, dayOfWeek);
        }
        LocalDate changed = year == null ? date : year(date, year);
        Long ordinalDay = integer("ordinalDay");
        if (ordinalDay != null) {
            return changed.with(ChronoField.DAY_OF_YEAR, ordinalDay);
        }
        Long quarter = integer("quarter");
        Long dayOfQuarter = integer("dayOfQuarter");
        if (quarter != null || dayOfQuarter != null) {
            long day = dayOfQuarter == null ? changed.get(IsoFields.DAY_OF_QUARTER) : dayOfQuarter;
            LocalDate first =
                    changed.withDayOfMonth(1)
                            .with(
                                    IsoFields.QUARTER_OF_YEAR,
                                    quarter == null
                                            ? changed.get(IsoFields.QUARTER_OF_YEAR)
                                            : quarter)
                            .with(IsoFields.DAY_OF_QUARTER, 1);
            return first.with(IsoFields.DAY_OF_QUARTER, day);
        }
        Long month = integer("month");
        Long day = integer("day");
        return LocalDate.of(
                changed.getYear(),
                month == null ? changed.getMonthValue() : Math.toIntExact(month),
                day == null ? changed.getDayOfMonth() : Math.toIntExact(day));
    }

    /** February 29 becomes the 28th in a year without it. */
    private static LocalDate year(LocalDate date, long year) {
        return date.withYear(Math.toIntExact(year));
    }

    private LocalDate week(
            LocalDate base, @Nullable Long year, @Nullable Long week, @Nullable Long dayOfWeek) {
        boolean based = fields.get("date") != null || fields.get("datetime") != null;
        int weekYear = year == null ? base.get(IsoFields.WEEK_BASED_YEAR) : Math.toIntExact(year);
        long number = week == null ? base.get(IsoFields.WEEK_OF_WEEK_BASED_YEAR) : week;
        long day =
                dayOfWeek != null
                        ? dayOfWeek
                        : based ? base.getDayOfWeek().getValue() : DayOfWeek.MONDAY.getValue();
        return LocalDate.of(weekYear, 1, 4)
                .with(IsoFields.WEEK_OF_WEEK_BASED_YEAR, number)
                .with(ChronoField.DAY_OF_WEEK, day);
    }

    private LocalTime time(Object base) {
        LocalTime time = (LocalTime) base;
        return LocalTime.of(
                field("hour", time.getHour()),
                field("minute", time.getMinute()),
                field("second", time.getSecond()),
                nanoseconds(time.getNano()));
    }

    private int field(String name, int otherwise) {
        Long value = integer(name);
        return value == null ? otherwise : Math.toIntExact(value);
    }

    /** Units below a second add up; a unit that the map leaves out keeps its part of the base. */
    private int nanoseconds(int base) {
        Long milliseconds = integer("millisecond");
        Long microseconds = integer("microsecond");
        Long nanoseconds = integer("nanosecond");
        long first = milliseconds == null ? base / 1_000_000 : milliseconds;
        long second = microseconds == null ? base / 1_000 % 1_000 : microseconds;
        long third = nanoseconds == null ? base % 1_000 : nanoseconds;
        if (third >= 1_000_000 || second >= 1_000) {
            first = milliseconds == null ? 0 : milliseconds;
        }
        if (third >= 1_000) {
            second = microseconds == null ? 0 : microseconds;
        }
        return Math.toIntExact(
                Math.addExact(
                        Math.addExact(
                                Math.multiplyExact(first, 1_000_000L),
                                Math.multiplyExact(second, 1_000L)),
                        third));
    }

    private @Nullable Long integer(String name) {
        Object value = fields.get(name);
        if (value == null) {
            return null;
        }
        if (value instanceof Long number) {
            return number;
        }
        throw CypherError.INVALID_ARGUMENT_TYPE.of(
                CypherError.Type.TYPE, "The field '%s' must be an integer.".formatted(name));
    }

    private static String text(Object value) {
        if (value instanceof String text) {
            return text;
        }
        throw TemporalType.invalid(
                "A time zone must be a string, such as 'Europe/Stockholm' or '+01:00'.");
    }
}
