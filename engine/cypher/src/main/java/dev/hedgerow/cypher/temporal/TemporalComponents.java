package dev.hedgerow.cypher.temporal;

import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.ast.Keywords;
import dev.hedgerow.kernel.DurationValue;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.OffsetTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.IsoFields;
import org.jspecify.annotations.Nullable;

/** Reads components of dates, times and durations, like {@code birthday.year}. */
public final class TemporalComponents {
    private static final long SECOND = 1_000_000_000;

    private TemporalComponents() {}

    /**
     * A component of a temporal value.
     *
     * @throws dev.hedgerow.kernel.HedgerowException CYPHER_INVALID when the type does not have it
     */
    public static Object get(Object value, String written) {
        String name = Keywords.lower(written);
        Object component = value instanceof DurationValue duration ? of(duration, name) : null;
        LocalDate date = TemporalType.date(value);
        if (date != null) {
            component = of(date, name);
        }
        LocalTime time = TemporalType.time(value);
        if (component == null && time != null) {
            component = of(time, name);
        }
        if (component == null) {
            component = zoned(value, name);
        }
        if (component == null) {
            throw CypherError.INVALID_ARGUMENT_TYPE.of(
                    CypherError.Type.TYPE, "%s has no component '%s'.".formatted(value, written));
        }
        return component;
    }

    private static @Nullable Object of(LocalDate date, String name) {
        return switch (name) {
            case "year" -> (long) date.getYear();
            case "quarter" -> (long) date.get(IsoFields.QUARTER_OF_YEAR);
            case "month" -> (long) date.getMonthValue();
            case "week" -> (long) date.get(IsoFields.WEEK_OF_WEEK_BASED_YEAR);
            case "weekyear" -> (long) date.get(IsoFields.WEEK_BASED_YEAR);
            case "day" -> (long) date.getDayOfMonth();
            case "ordinalday" -> (long) date.getDayOfYear();
            case "weekday", "dayofweek" -> (long) date.getDayOfWeek().getValue();
            case "dayofquarter", "quarterday" -> (long) date.get(IsoFields.DAY_OF_QUARTER);
            default -> null;
        };
    }

    private static @Nullable Object of(LocalTime time, String name) {
        return switch (name) {
            case "hour" -> (long) time.getHour();
            case "minute" -> (long) time.getMinute();
            case "second" -> (long) time.getSecond();
            case "millisecond" -> time.getNano() / 1_000_000L;
            case "microsecond" -> time.getNano() / 1_000L;
            case "nanosecond" -> (long) time.getNano();
            default -> null;
        };
    }

    private static @Nullable Object zoned(Object value, String name) {
        ZoneId zone = TemporalType.zone(value);
        if (zone == null) {
            return null;
        }
        ZoneOffset offset =
                switch (value) {
                    case ZonedDateTime zoned -> zoned.getOffset();
                    case OffsetTime time -> time.getOffset();
                    default -> ZoneOffset.UTC;
                };
        return switch (name) {
            case "timezone" -> zone.toString();
            case "offset" -> offset.toString();
            case "offsetminutes" -> offset.getTotalSeconds() / 60L;
            case "offsetseconds" -> (long) offset.getTotalSeconds();
            case "epochseconds" -> value instanceof ZonedDateTime at ? at.toEpochSecond() : null;
            case "epochmillis" ->
                    value instanceof ZonedDateTime at ? at.toInstant().toEpochMilli() : null;
            default -> null;
        };
    }

    private static @Nullable Object of(DurationValue duration, String name) {
        long months = duration.months();
        long seconds = duration.seconds();
        int nanoseconds = duration.nanoseconds();
        return switch (name) {
            case "years" -> months / 12;
            case "quarters" -> months / 3;
            case "months" -> months;
            case "weeks" -> duration.days() / 7;
            case "days" -> duration.days();
            case "hours" -> seconds / 3600;
            case "minutes" -> seconds / 60;
            case "seconds" -> seconds;
            case "milliseconds" ->
                    Math.addExact(Math.multiplyExact(seconds, 1_000L), nanoseconds / 1_000_000);
            case "microseconds" ->
                    Math.addExact(Math.multiplyExact(seconds, 1_000_000L), nanoseconds / 1_000);
            case "nanoseconds" -> Math.addExact(Math.multiplyExact(seconds, SECOND), nanoseconds);
            case "quartersofyear" -> months / 3 % 4;
            case "monthsofquarter" -> months % 3;
            case "monthsofyear" -> months % 12;
            case "daysofweek" -> duration.days() % 7;
            case "minutesofhour" -> seconds / 60 % 60;
            case "secondsofminute" -> seconds % 60;
            case "millisecondsofsecond" -> nanoseconds / 1_000_000L;
            case "microsecondsofsecond" -> nanoseconds / 1_000L;
            case "nanosecondsofsecond" -> (long) nanoseconds;
            default -> null;
        };
    }
}
