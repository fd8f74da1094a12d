package dev.hedgerow.cypher.value;

import dev.hedgerow.cypher.ValueTypes;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetTime;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import org.jspecify.annotations.Nullable;

/** Strings of values: for {@code toString}, and for error messages. */
public final class ValueFormat {
    private static final int SHOWN_MAX = 60;

    private ValueFormat() {}

    /** The text of a simple value. */
    public static String of(Object value) {
        return switch (value) {
            case BigDecimal decimal -> NumberOperations.checked(decimal).toPlainString();
            // toString() would drop seconds that are zero, and pad their fraction
            case LocalTime time -> DateTimeFormatter.ISO_LOCAL_TIME.format(time);
            case OffsetTime time -> DateTimeFormatter.ISO_OFFSET_TIME.format(time);
            case LocalDateTime time -> DateTimeFormatter.ISO_LOCAL_DATE_TIME.format(time);
            case ZonedDateTime time -> DateTimeFormatter.ISO_ZONED_DATE_TIME.format(time);
            default -> value.toString();
        };
    }

    /** The type and the beginning of a value, for error messages. */
    public static String described(@Nullable Object value) {
        return switch (value) {
            case null -> "null";
            case String text -> "'%s' (STRING)".formatted(shortened(text));
            case BigDecimal decimal -> "%s (DECIMAL)".formatted(decimal.round(new MathContext(20)));
            case Boolean _, Number _ -> "%s (%s)".formatted(of(value), ValueTypes.name(value));
            default -> "a " + ValueTypes.name(value);
        };
    }

    private static String shortened(String text) {
        return text.length() <= SHOWN_MAX ? text : text.substring(0, SHOWN_MAX - 1) + "…";
    }
}
