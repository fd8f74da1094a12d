package dev.hedgerow.schema.value;

import dev.hedgerow.files.JsonTree;
import dev.hedgerow.files.RealList;
import dev.hedgerow.kernel.VectorValue;
import dev.hedgerow.kernel.Violation;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.ValueType;
import dev.hedgerow.schema.ValueType.Scalar;
import dev.hedgerow.schema.Values;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Parses raw values of one property. */
public final class ValueParser {
    private static final BigInteger I32_MIN = BigInteger.valueOf(Integer.MIN_VALUE);
    private static final BigInteger I32_MAX = BigInteger.valueOf(Integer.MAX_VALUE);
    private static final BigInteger I64_MIN = BigInteger.valueOf(Long.MIN_VALUE);
    private static final BigInteger I64_MAX = BigInteger.valueOf(Long.MAX_VALUE);
    private static final BigInteger U32_MAX = BigInteger.valueOf(0xffff_ffffL);

    private final Property property;
    private final String prefix;

    /**
     * @param prefix begins the problem of a value
     */
    public ValueParser(Property property, String prefix) {
        this.property = property;
        this.prefix = prefix;
    }

    public static ValueParser of(Property property) {
        return new ValueParser(property, property.name() + ": ");
    }

    /** See {@link Values#typed}. */
    public Values.Outcome read(@Nullable Object raw, String place) {
        if (raw == null) {
            return property.nullable()
                    ? new Values.Typed(null)
                    : refused(place, property.name() + " is null", "it needs a value");
        }
        return switch (read(property.type(), raw)) {
            case ParseResult.Good(Object value) -> new Values.Typed(value);
            case ParseResult.Mismatch(String expected, String fix) ->
                    refused(
                            place,
                            "%sexpected %s, got %s"
                                    .formatted(prefix, expected, ValuePreview.of(raw)),
                            fix.isEmpty() ? "the type is " + typeName(property.type()) : fix);
            case ParseResult.Bad(String problem, String fix) ->
                    refused(
                            place,
                            "%s%s %s (%s)"
                                    .formatted(
                                            prefix,
                                            ValuePreview.of(raw),
                                            problem,
                                            typeName(property.type())),
                            fix);
        };
    }

    private static String typeName(ValueType type) {
        return type instanceof ValueType.Enumeration ? "enum" : type.toString();
    }

    private Values.Refused refused(String place, String problem, String fix) {
        return new Values.Refused(new Violation(place, problem, fix).of(property.name()));
    }

    static ParseResult read(ValueType type, Object raw) {
        return switch (type) {
            case Scalar.STRING -> TextParser.string(raw);
            case Scalar.BOOL -> TextParser.bool(raw);
            case Scalar.I32 -> NumberParser.whole(raw, I32_MIN, I32_MAX);
            case Scalar.I64 -> NumberParser.whole(raw, I64_MIN, I64_MAX);
            case Scalar.U32 -> NumberParser.whole(raw, BigInteger.ZERO, U32_MAX);
            case Scalar.U64 -> NumberParser.whole(raw, BigInteger.ZERO, NumberParser.U64_MAX);
            case Scalar.F32 -> NumberParser.f32(raw);
            case Scalar.F64 -> NumberParser.f64(raw);
            case Scalar.DATE -> DateTimeParser.date(raw);
            case Scalar.DATE_TIME -> DateTimeParser.dateTime(raw);
            case Scalar.UUID -> TextParser.uuid(raw);
            case Scalar.JSON -> TextParser.json(raw);
            case Scalar.BLOB -> TextParser.blob(raw);
            case ValueType.Decimal decimal -> NumberParser.decimal(raw, decimal);
            case ValueType.Enumeration words -> TextParser.enumeration(raw, words);
            case ValueType.VectorOf vector -> vector(raw, vector.dimensions());
            case ValueType.ListOf list -> list(raw, list.element());
            case ValueType.OpenMap _ -> OpenJson.properties(raw);
        };
    }

    /** The elements of a list. CSV has them as JSON. */
    private static @Nullable List<?> elements(Object raw) {
        return switch (raw) {
            case List<?> list -> list;
            case String text when text.startsWith("[") ->
                    JsonTree.parse(text)
                            .map(JsonTree::root)
                            .map(root -> root instanceof List<?> list ? list : null)
                            .orElse(null);
            default -> null;
        };
    }

    private static ParseResult list(Object raw, ValueType element) {
        List<?> elements = elements(raw);
        if (elements == null) {
            return new ParseResult.Bad("is not a list", "write it as a JSON array");
        }
        var values = new ArrayList<Object>(elements.size());
        for (Object one : elements) {
            int index = values.size();
            if (one == null) {
                return new ParseResult.Bad("has null as element " + index, "leave it out");
            }
            switch (read(element, one)) {
                case ParseResult.Good(Object value) -> values.add(value);
                case ParseResult.Mismatch(String expected, String fix) -> {
                    return new ParseResult.Bad(
                            "has the element %d, %s, which is not %s"
                                    .formatted(index, ValuePreview.of(one), expected),
                            fix);
                }
                case ParseResult.Bad(String problem, String fix) -> {
                    return new ParseResult.Bad(
                            "has the element %d, %s, which %s"
                                    .formatted(index, ValuePreview.of(one), problem),
                            fix);
                }
            }
        }
        return new ParseResult.Good(Collections.unmodifiableList(values));
    }

    /**
     * Parses a vector. Its numbers are rounded, because embeddings have more digits than a float.
     */
    private static ParseResult vector(Object raw, int dimensions) {
        if (raw instanceof VectorValue vector) {
            return vector.components().length == dimensions
                    ? new ParseResult.Good(vector)
                    : wrongSize(vector.components().length, dimensions);
        }
        List<?> elements = elements(raw);
        if (elements == null) {
            return new ParseResult.Bad("is not a vector", "write it as a JSON array of numbers");
        }
        if (elements.size() != dimensions) {
            return wrongSize(elements.size(), dimensions);
        }
        float[] components =
                elements instanceof RealList reals ? reals.toFloats() : floats(elements);
        for (int i = 0; i < dimensions; i++) {
            if (!Float.isFinite(components[i])) {
                return new ParseResult.Bad(
                        "has a component that is not a finite float at index " + i);
            }
        }
        return new ParseResult.Good(new VectorValue(components));
    }

    private static float[] floats(List<?> elements) {
        var floats = new float[elements.size()];
        for (int i = 0; i < floats.length; i++) {
            floats[i] = elements.get(i) instanceof Number number ? number.floatValue() : Float.NaN;
        }
        return floats;
    }

    private static ParseResult wrongSize(int size, int dimensions) {
        return new ParseResult.Bad(
                "has %d components; %d are expected".formatted(size, dimensions));
    }
}
