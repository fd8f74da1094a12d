package dev.hedgerow.cypher.temporal;

import dev.hedgerow.cypher.CypherError;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.Temporal;
import org.jspecify.annotations.Nullable;

/** The types of points in time. */
public enum TemporalType {
    DATE,
    LOCAL_TIME,
    TIME,
    LOCAL_DATE_TIME,
    DATE_TIME;

    boolean hasDate() {
        return this == DATE || this == LOCAL_DATE_TIME || this == DATE_TIME;
    }

    boolean hasTime() {
        return this != DATE;
    }

    boolean hasZone() {
        return this == TIME || this == DATE_TIME;
    }

    /** A value of this type; parts that the type does not have are ignored. */
    Temporal of(LocalDate date, LocalTime time, ZoneId zone) {
        return switch (this) {
            case DATE -> date;
            case LOCAL_TIME -> time;
            case LOCAL_DATE_TIME -> LocalDateTime.of(date, time);
            case DATE_TIME -> ZonedDateTime.of(date, time, zone);
            case TIME -> {
                ZoneOffset offset =
                        zone instanceof ZoneOffset fixed
                                ? fixed
                                : zone.getRules().getOffset(LocalDateTime.of(date, time));
                yield OffsetTime.of(time, offset);
            }
        };
    }

    /** The parts of a value that this type has. */
    public Temporal of(ZonedDateTime value) {
        return switch (this) {
            case DATE_TIME -> value;
            case TIME -> value.toOffsetDateTime().toOffsetTime();
            default -> of(value.toLocalDate(), value.toLocalTime(), value.getZone());
        };
    }

    /** The date of a value, or null when it has none. */
    static @Nullable LocalDate date(Object value) {
        return switch (value) {
            case LocalDate date -> date;
            case LocalDateTime local -> local.toLocalDate();
            case ZonedDateTime zoned -> zoned.toLocalDate();
            default -> null;
        };
    }

    /** The time of day of a value, or null when it has none. */
    static @Nullable LocalTime time(Object value) {
        return switch (value) {
            case LocalTime time -> time;
            case OffsetTime time -> time.toLocalTime();
            case LocalDateTime local -> local.toLocalTime();
            case ZonedDateTime zoned -> zoned.toLocalTime();
            default -> null;
        };
    }

    /** The time zone of a value, or null when it has none. */
    static @Nullable ZoneId zone(Object value) {
        return switch (value) {
            case OffsetTime time -> time.getOffset();
            case ZonedDateTime zoned -> zoned.getZone();
            default -> null;
        };
    }

    static RuntimeException invalid(String sentence) {
        return CypherError.INVALID_ARGUMENT_VALUE.of(CypherError.Type.ARGUMENT, sentence);
    }
}
