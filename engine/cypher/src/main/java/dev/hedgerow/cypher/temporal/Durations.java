package dev.hedgerow.cypher.temporal;

import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.value.NumberOperations;
import dev.hedgerow.kernel.DurationValue;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.time.temporal.Temporal;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Builds durations and computes with them. */
public final class Durations {
    private static final Pattern UNITS =
            Pattern.compile(
                    "([+-])?P(?:(N)Y)?(?:(N)M)?(?:(N)W)?(?:(N)D)?(?:T(?:(N)H)?(?:(N)M)?(?:(N)S)?)?"
                            .replace("N", "[+-]?\\d+(?:[.,]\\d+)?"),
                    Pattern.CASE_INSENSITIVE);
    private static final Pattern DATE_AND_TIME =
            Pattern.compile(
                    "P(\\d{4})-?(\\d{2})-?(\\d{2})T(\\d{2}):?(\\d{2}):?(\\d{2}(?:[.,]\\d+)?)");

    /** Average days of a month: 365.2425 / 12. */
    private static final BigDecimal MONTH = new BigDecimal("30.436875");

    private static final BigDecimal DAY = BigDecimal.valueOf(86_400);

    private static final List<String> FIELDS =
            List.of(
                    "years",
                    "quarters",
                    "months",
                    "weeks",
                    "days",
                    "hours",
                    "minutes",
                    "seconds",
                    "milliseconds",
                    "microseconds",
                    "nanoseconds");

    private static final int TEXT_MAX = 200;

    private Durations() {}

    /** Units of a duration between two points in time. */
    public enum Unit {
        /** Months, days and seconds, each as large as possible. */
        ALL,
        MONTHS,
        DAYS,
        SECONDS
    }

    /** A duration from parts with fractions; the fraction of a unit becomes smaller units. */
    static DurationValue of(BigDecimal months, BigDecimal days, BigDecimal seconds) {
        try {
            BigDecimal wholeMonths = months.setScale(0, RoundingMode.DOWN);
            BigDecimal allDays = days.add(months.subtract(wholeMonths).multiply(MONTH));
            BigDecimal wholeDays = allDays.setScale(0, RoundingMode.DOWN);
            BigDecimal allSeconds = seconds.add(allDays.subtract(wholeDays).multiply(DAY));
            BigDecimal wholeSeconds = allSeconds.setScale(0, RoundingMode.FLOOR);
            return DurationValue.of(
                    wholeMonths.longValueExact(),
                    wholeDays.longValueExact(),
                    wholeSeconds.longValueExact(),
                    allSeconds.subtract(wholeSeconds).movePointRight(9).longValue());
        } catch (ArithmeticException _) {
            throw CypherError.NUMBER_OUT_OF_RANGE.of(
                    "The duration is too long: its months, days and seconds must each fit in a 64-bit integer.");
        }
    }

    /** A duration from a map like {@code {days: 1.5, hours: 3}}. */
    public static DurationValue of(Map<?, ?> written) {
        Map<String, Object> fields = FieldNames.checked(written, FIELDS);
        BigDecimal months = part(fields, "years", 12).add(part(fields, "quarters", 3));
        BigDecimal days = part(fields, "weeks", 7).add(part(fields, "days", 1));
        BigDecimal seconds =
                part(fields, "hours", 3600)
                        .add(part(fields, "minutes", 60))
                        .add(part(fields, "seconds", 1))
                        .add(part(fields, "milliseconds", 1).movePointLeft(3))
                        .add(part(fields, "microseconds", 1).movePointLeft(6))
                        .add(part(fields, "nanoseconds", 1).movePointLeft(9));
        return of(months.add(part(fields, "months", 1)), days, seconds);
    }

    private static BigDecimal part(Map<?, ?> fields, String name, int factor) {
        return switch (fields.get(name)) {
            case null -> BigDecimal.ZERO;
            case Number number -> exact(number).multiply(BigDecimal.valueOf(factor));
            default ->
                    throw CypherError.INVALID_ARGUMENT_TYPE.of(
                            CypherError.Type.TYPE,
                            "The duration field '%s' must be a number.".formatted(name));
        };
    }

    private static BigDecimal exact(Number number) {
        return number instanceof BigDecimal decimal
                ? NumberOperations.checked(decimal)
                : new BigDecimal(number.toString());
    }

    /** Reads ISO 8601, like {@code P1Y2M3DT4H5M6.7S}. */
    public static DurationValue parse(String text) {
        if (text.length() > TEXT_MAX) {
            throw TemporalType.invalid(
                    "The string is too long for a duration: the limit is %d characters."
                            .formatted(TEXT_MAX));
        }
        Matcher units = UNITS.matcher(text);
        if (units.matches() && text.length() > 2 && !text.toUpperCase(Locale.ROOT).endsWith("T")) {
            DurationValue duration =
                    of(
                            part(units, 2, 12).add(part(units, 3, 1)),
                            part(units, 4, 7).add(part(units, 5, 1)),
                            part(units, 6, 3600).add(part(units, 7, 60)).add(part(units, 8, 1)));
            return "-".equals(units.group(1)) ? duration.negated() : duration;
        }
        Matcher point = DATE_AND_TIME.matcher(text);
        if (point.matches()) {
            return of(
                    part(point, 1, 12).add(part(point, 2, 1)),
                    part(point, 3, 1),
                    part(point, 4, 3600).add(part(point, 5, 60)).add(part(point, 6, 1)));
        }
        throw TemporalType.invalid("'%s' is not a valid duration.".formatted(text));
    }

    private static BigDecimal part(Matcher matcher, int group, int factor) {
        String digits = matcher.group(group);
        return digits == null
                ? BigDecimal.ZERO
                : new BigDecimal(digits.replace(',', '.')).multiply(BigDecimal.valueOf(factor));
    }

    /** A duration multiplied by a number. */
    public static DurationValue multiply(DurationValue duration, Number factor) {
        if (factor instanceof Double number && !Double.isFinite(number)) {
            throw CypherError.NUMBER_OUT_OF_RANGE.of("Cannot scale a duration by NaN or infinity.");
        }
        return scale(duration, exact(factor), BigDecimal.ONE);
    }

    /** A duration divided by a number. */
    public static DurationValue divide(DurationValue duration, Number divisor) {
        if (divisor.doubleValue() == 0 || !Double.isFinite(divisor.doubleValue())) {
            throw CypherError.DIVISION_BY_ZERO.of("A duration cannot be divided by " + divisor);
        }
        return scale(duration, BigDecimal.ONE, exact(divisor));
    }

    private static DurationValue scale(
            DurationValue duration, BigDecimal factor, BigDecimal divisor) {
        BigDecimal seconds =
                BigDecimal.valueOf(duration.seconds())
                        .add(BigDecimal.valueOf(duration.nanoseconds(), 9));
        return of(
                ratio(BigDecimal.valueOf(duration.months()), factor, divisor),
                ratio(BigDecimal.valueOf(duration.days()), factor, divisor),
                ratio(seconds, factor, divisor));
    }

    private static BigDecimal ratio(BigDecimal value, BigDecimal factor, BigDecimal divisor) {
        return value.multiply(factor).divide(divisor, 30, RoundingMode.HALF_UP);
    }

    /** A point in time moved by a duration. A type without a date or time ignores that part. */
    public static Temporal add(Temporal point, DurationValue duration) {
        long seconds = duration.seconds();
        int nanoseconds = duration.nanoseconds();
        try {
            return switch (point) {
                case LocalDate date ->
                        date.plusMonths(duration.months())
                                .plusDays(duration.days())
                                .plusDays(
                                        (seconds < 0 && nanoseconds > 0 ? seconds + 1 : seconds)
                                                / 86_400);
                case LocalTime time -> time.plusSeconds(seconds).plusNanos(nanoseconds);
                case OffsetTime time -> time.plusSeconds(seconds).plusNanos(nanoseconds);
                default ->
                        point.plus(duration.months(), ChronoUnit.MONTHS)
                                .plus(duration.days(), ChronoUnit.DAYS)
                                .plus(seconds, ChronoUnit.SECONDS)
                                .plus(nanoseconds, ChronoUnit.NANOS);
            };
        } catch (DateTimeException | ArithmeticException _) {
            throw CypherError.NUMBER_OUT_OF_RANGE.of(
                    "The date is out of range: the resulting year must be between -999,999,999 and 999,999,999.");
        }
    }

    /**
     * The duration from one point in time to another. If one of them has no date, only the times of
     * day count. A local value is taken in the time zone of the other one.
     */
    public static DurationValue between(Unit unit, Object from, Object to) {
        ZoneId zone = zone(from, to);
        LocalDate first = TemporalType.date(from);
        LocalDate second = TemporalType.date(to);
        if (first == null || second == null) {
            // the day decides which offset a time zone has
            LocalDate day = orElse(first, orElse(second, LocalDate.EPOCH));
            return switch (unit) {
                case MONTHS, DAYS -> DurationValue.of(0, 0, 0, 0);
                case ALL, SECONDS -> seconds(onDay(day, from, zone), onDay(day, to, zone));
            };
        }
        ZonedDateTime start = at(from, zone);
        ZonedDateTime end = at(to, zone);
        return switch (unit) {
            case SECONDS -> seconds(start, end);
            case DAYS -> DurationValue.of(0, ChronoUnit.DAYS.between(start, end), 0, 0);
            case MONTHS -> DurationValue.of(ChronoUnit.MONTHS.between(start, end), 0, 0, 0);
            case ALL -> {
                long months = ChronoUnit.MONTHS.between(start, end);
                ZonedDateTime next = start.plusMonths(months);
                long days = ChronoUnit.DAYS.between(next, end);
                DurationValue rest = seconds(next.plusDays(days), end);
                yield DurationValue.of(months, days, rest.seconds(), rest.nanoseconds());
            }
        };
    }

    private static ZoneId zone(Object from, Object to) {
        ZoneId first = TemporalType.zone(from);
        ZoneId second = TemporalType.zone(to);
        return first != null ? first : second != null ? second : ZoneOffset.UTC;
    }

    private static DurationValue seconds(Temporal from, Temporal to) {
        Duration duration = Duration.between(from, to);
        return DurationValue.of(0, 0, duration.getSeconds(), duration.getNano());
    }

    private static ZonedDateTime at(Object value, ZoneId zone) {
        if (value instanceof ZonedDateTime zoned) {
            return zoned;
        }
        return ZonedDateTime.of(
                LocalDateTime.of(
                        orElse(TemporalType.date(value), LocalDate.EPOCH),
                        orElse(TemporalType.time(value), LocalTime.MIDNIGHT)),
                zone);
    }

    private static Temporal onDay(LocalDate day, Object value, ZoneId zone) {
        LocalTime time = orElse(TemporalType.time(value), LocalTime.MIDNIGHT);
        ZoneOffset offset =
                switch (value) {
                    case ZonedDateTime zoned -> zoned.getOffset();
                    case OffsetTime fixed -> fixed.getOffset();
                    default ->
                            zone instanceof ZoneOffset fixed
                                    ? fixed
                                    : zone.getRules().getOffset(LocalDateTime.of(day, time));
                };
        return LocalDateTime.of(day, time).atOffset(offset);
    }

    private static <T> T orElse(@Nullable T value, T otherwise) {
        return value == null ? otherwise : value;
    }
}
