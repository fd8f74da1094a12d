package dev.hedgerow.schema;

import dev.hedgerow.kernel.Violation;
import dev.hedgerow.schema.value.JsonEncoder;
import dev.hedgerow.schema.value.TupleConverter;
import dev.hedgerow.schema.value.ValueParser;
import dev.hedgerow.schema.value.WiderType;
import dev.hedgerow.store.Tuple;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Parses single values and converts them to JSON. {@link ValueType} lists their Java types. */
public final class Values {
    private Values() {}

    /** The result of parsing a raw value. */
    public sealed interface Outcome {}

    /** A value of the property's type; null where the property allows it. */
    public record Typed(@Nullable Object value) implements Outcome {}

    /** The raw value is not a value of the property's type. */
    public record Refused(Violation violation) implements Outcome {}

    /**
     * Parses a raw value exactly: a value that does not fit is refused, never rounded or cut. F32
     * and F64 take the nearest float of a decimal number in their range. Text is accepted for every
     * type, because CSV has only text.
     *
     * @param raw a String, Boolean, Number, List or Map, or null
     * @param place precedes the property's name in a violation
     */
    public static Outcome typed(Property property, @Nullable Object raw, String place) {
        return ValueParser.of(property).read(raw, place);
    }

    /** The same for a property of a type. A violation advises a wider type if one would do. */
    public static Outcome typed(
            EntityType owner, Property property, @Nullable Object raw, String place) {
        Outcome outcome = typed(property, raw, place);
        return outcome instanceof Refused(Violation violation)
                ? new Refused(WiderType.advised(owner, property, raw, violation))
                : outcome;
    }

    /** The same for the parameter of a query, which only the place of a violation names. */
    public static Outcome parameter(Property parameter, @Nullable Object raw) {
        return new ValueParser(parameter, "").read(raw, "$" + parameter.name());
    }

    /**
     * A typed value as a tree of Strings, Booleans, Numbers, Lists and Maps, for a JSON writer.
     *
     * @param safe whether integers beyond 2^53 become strings
     */
    public static @Nullable Object toJson(@Nullable Object value, boolean safe) {
        return JsonEncoder.of(value, safe);
    }

    /** Encodes a typed value, for files outside the store. */
    public static byte[] encode(Object value) {
        return Tuple.of(TupleConverter.element(value)).encode();
    }

    /** Decodes the result of {@link #encode} for a value of the type. */
    public static Object decode(ValueType type, byte[] bytes) {
        return TupleConverter.value(type, Objects.requireNonNull(Tuple.decode(bytes).get(0)));
    }

    /**
     * Casts a typed value to the type of a property, as a load would read its exported form. Any
     * value can become text, and a single value a list. Text may have spaces around it if it
     * becomes something else. Nothing is rounded or cut, except to the nearest float.
     */
    public static Outcome cast(Property property, Object value, String place) {
        ValueType element =
                property.type() instanceof ValueType.ListOf list ? list.element() : property.type();
        Object first = value instanceof List<?> list && !list.isEmpty() ? list.getFirst() : value;
        if (first instanceof Number
                && (element == ValueType.Scalar.DATE || element == ValueType.Scalar.DATE_TIME)) {
            // a load assumes milliseconds, which would turn Unix times into January 1970
            return new Refused(
                    new Violation(
                            place,
                            "%s: %s has no unit of time".formatted(property.name(), first),
                            "use datetime.fromEpoch() or datetime.fromEpochMillis()"));
        }
        return typed(property, raw(property.type(), value), place);
    }

    private static @Nullable Object raw(ValueType to, Object value) {
        Object json = toJson(value, false);
        if (to instanceof ValueType.ListOf(ValueType element)) {
            if (value instanceof List<?> list) {
                return list.stream().<@Nullable Object>map(each -> raw(element, each)).toList();
            }
            boolean isList =
                    json instanceof List<?>
                            || (json instanceof String text && text.startsWith("["));
            return isList ? json : Collections.singletonList(raw(element, value));
        }
        if (to == ValueType.Scalar.STRING || to instanceof ValueType.Enumeration) {
            return json instanceof String ? json : JsonEncoder.text(value);
        }
        return switch (value) {
            case String text when to != ValueType.Scalar.JSON -> text.strip();
            case Boolean truth when to.isNumber() -> truth ? 1L : 0L;
            case Long number when to == ValueType.Scalar.BOOL && (number == 0 || number == 1) ->
                    number == 1;
            case LocalDate day when to == ValueType.Scalar.DATE_TIME -> day + "T00:00:00Z";
            case Instant time
                    when to == ValueType.Scalar.DATE
                            && time.truncatedTo(ChronoUnit.DAYS).equals(time) ->
                    LocalDate.ofInstant(time, ZoneOffset.UTC).toString();
            default -> json;
        };
    }
}
