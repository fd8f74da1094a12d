package dev.hedgerow.schema;

import dev.hedgerow.kernel.Violation;
import dev.hedgerow.schema.value.JsonEncoder;
import dev.hedgerow.schema.value.ValueParser;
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

    /**
     * A typed value as a tree of Strings, Booleans, Numbers, Lists and Maps, for a JSON writer.
     *
     * @param safe whether integers beyond 2^53 become strings
     */
    public static @Nullable Object toJson(@Nullable Object value, boolean safe) {
        return JsonEncoder.of(value, safe);
    }
}
