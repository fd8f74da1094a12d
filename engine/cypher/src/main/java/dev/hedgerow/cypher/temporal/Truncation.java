package dev.hedgerow.cypher.temporal;

import dev.hedgerow.cypher.ast.Keywords;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoField;
import java.time.temporal.ChronoUnit;
import java.time.temporal.IsoFields;
import java.time.temporal.Temporal;
import java.util.Map;

/** Rounds dates and times down to a unit. */
public final class Truncation {
    private Truncation() {}

    /**
     * The first moment of the unit that contains a value.
     *
     * @param unit from {@code millennium} to {@code microsecond}
     * @param fields replaces fields of the result
     * @throws dev.hedgerow.kernel.HedgerowException CYPHER_INVALID for a unit that the type or the
     *     value does not have
     */
    public static Temporal truncate(
            TemporalType type, String unit, Object value, Map<?, ?> fields) {
        LocalDate date = TemporalType.date(value);
        LocalTime time = TemporalType.time(value);
        ZoneId zone = TemporalType.zone(value);
        if (date == null && (time == null || type.hasDate())) {
            throw TemporalType.invalid(
                    "Cannot truncate the value to a "
                            + TemporalParser.name(type)
                            + ": it lacks the required date or time.");
        }
        LocalDate day = date == null ? LocalDate.EPOCH : date;
        String name = Keywords.lower(unit);
        boolean belowDay =
                switch (name) {
                    case "hour", "minute", "second", "millisecond", "microsecond" -> true;
                    default -> false;
                };
        if (belowDay && (time == null || !type.hasTime())) {
            throw TemporalType.invalid(
                    "Cannot truncate a date to the unit '%s': use 'day' or a larger unit."
                            .formatted(name));
        }
        if (!belowDay && !type.hasDate() && !name.equals("day")) {
            throw TemporalType.invalid(
                    "Cannot truncate a time to the unit '%s': use 'day' or a smaller unit."
                            .formatted(name));
        }
        Temporal truncated =
                type.of(
                        belowDay ? day : date(name, day),
                        belowDay && time != null ? time(name, time) : LocalTime.MIDNIGHT,
                        zone == null ? ZoneOffset.UTC : zone);
        return fields.isEmpty() ? truncated : TemporalFields.replace(type, truncated, fields);
    }

    private static LocalTime time(String unit, LocalTime time) {
        return time.truncatedTo(
                switch (unit) {
                    case "hour" -> ChronoUnit.HOURS;
                    case "minute" -> ChronoUnit.MINUTES;
                    case "second" -> ChronoUnit.SECONDS;
                    case "millisecond" -> ChronoUnit.MILLIS;
                    default -> ChronoUnit.MICROS;
                });
    }

    private static LocalDate date(String unit, LocalDate date) {
        int year = date.getYear();
        return switch (unit) {
            case "millennium" -> LocalDate.of(Math.floorDiv(year, 1000) * 1000, 1, 1);
            case "century" -> LocalDate.of(Math.floorDiv(year, 100) * 100, 1, 1);
            case "decade" -> LocalDate.of(Math.floorDiv(year, 10) * 10, 1, 1);
            case "year" -> LocalDate.of(year, 1, 1);
            case "weekyear" ->
                    LocalDate.of(date.get(IsoFields.WEEK_BASED_YEAR), 1, 4)
                            .with(ChronoField.DAY_OF_WEEK, 1);
            case "quarter" -> date.with(IsoFields.DAY_OF_QUARTER, 1);
            case "month" -> date.withDayOfMonth(1);
            case "week" -> date.with(ChronoField.DAY_OF_WEEK, 1);
            case "day" -> date;
            default ->
                    throw TemporalType.invalid(
                            "'%s' is not a unit of time. Use one such as 'year', 'month', 'day', 'hour' or 'second'."
                                    .formatted(unit));
        };
    }
}
