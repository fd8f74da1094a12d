package dev.hedgerow.schema.value;

import dev.hedgerow.files.JsonTree;
import dev.hedgerow.files.RealList;
import dev.hedgerow.kernel.DurationValue;
import dev.hedgerow.kernel.FloatList;
import dev.hedgerow.kernel.SameValue;
import dev.hedgerow.kernel.TaggedJson;
import dev.hedgerow.kernel.VectorValue;
import dev.hedgerow.schema.OpenValues;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The JSON of an open graph's values, which loses nothing. No value is a map, so {@link TaggedJson}
 * is never ambiguous.
 */
public final class OpenJson {
    private static final long SAFE_MAX = 1L << 53;

    private OpenJson() {}

    /**
     * The JSON tree of a value, or of all properties.
     *
     * @param safe whether integers beyond 2^53 are tagged strings
     */
    public static Object write(Object value, boolean safe) {
        return switch (value) {
            case OpenValues.ByName properties -> {
                var members = new LinkedHashMap<String, Object>();
                properties.forEach((name, each) -> members.put(name, write(each, safe)));
                yield members;
            }
            case Long number when safe && (number > SAFE_MAX || number < -SAFE_MAX) ->
                    Map.of("$integer", number.toString());
            case Double number when !Double.isFinite(number) || number.equals(-0.0) ->
                    Map.of("$float", number.toString());
            case List<?> list -> list.stream().map(each -> write(each, safe)).toList();
            case DurationValue(long months, long days, long seconds, int nanoseconds) ->
                    Map.of(
                            "$duration",
                            write(List.of(months, days, seconds, (long) nanoseconds), safe));
            case VectorValue(float[] components, _) ->
                    Map.of("$vector", write(new FloatList(components), safe));
            default -> {
                String tag = TaggedJson.tag(value);
                yield tag.isEmpty() ? value : Map.of(tag, write(TaggedJson.content(value), safe));
            }
        };
    }

    /** Parses all properties of an entity. CSV has them as JSON text. A null is no property. */
    static ParseResult properties(Object raw) {
        if (raw instanceof OpenValues.ByName stored) {
            return new ParseResult.Good(
                    stored instanceof OpenValues.Encoded ? stored.decoded() : stored);
        }
        Object tree =
                raw instanceof String text
                        ? JsonTree.parse(text).map(JsonTree::root).orElse(raw)
                        : raw;
        if (!(tree instanceof Map<?, ?> members)) {
            return new ParseResult.Bad("is not a map", "write it as a JSON object");
        }
        var properties = new TreeMap<String, Object>();
        for (Map.Entry<?, ?> member : members.entrySet()) {
            try {
                if (member.getValue() != null) {
                    properties.put(
                            String.valueOf(member.getKey()),
                            OpenValues.stored(value(member.getValue())));
                }
            } catch (IllegalArgumentException | ArithmeticException e) {
                return new ParseResult.Bad(
                        "has an invalid `%s`: %s".formatted(member.getKey(), e.getMessage()),
                        "see the tagged values in 'hedgerow help open-graph-rules'");
            }
        }
        return new ParseResult.Good(OpenValues.ByName.of(properties));
    }

    /**
     * The stored form of one value of a table. A decimal, also as {@code {"$decimal": "1.5"}}, is
     * an integer if it has no fraction, and else the float that reads back equal.
     *
     * @throws IllegalArgumentException that completes "The property cannot be …"
     */
    public static Object cell(Object raw) {
        try {
            return OpenValues.stored(value(exact(raw)));
        } catch (ArithmeticException e) {
            throw new IllegalArgumentException(
                    "an invalid value (%.200s)".formatted(e.getMessage()), e);
        }
    }

    private static @Nullable Object exact(@Nullable Object raw) {
        return switch (raw) {
            case Map<?, ?> map when map.size() == 1 && map.containsKey("$decimal") -> {
                var number = (BigDecimal) tagged(map);
                yield exact(number.scale() == 0 ? number.toBigInteger() : number);
            }
            case BigInteger number when number.bitLength() >= Long.SIZE ->
                    throw new IllegalArgumentException(
                            "the decimal %.60s, because open graphs store only 64-bit integers"
                                    .formatted(number));
            case BigDecimal number
                    when !Double.isFinite(number.doubleValue())
                            || (number.precision() > SameValue.FLOAT_DIGITS
                                    && BigDecimal.valueOf(number.doubleValue()).compareTo(number)
                                            != 0) ->
                    throw rounded(number);
            case RealList reals -> reals;
            case List<?> list -> {
                List<?> all = list.stream().map(OpenJson::exact).map(OpenJson::value).toList();
                // Integers beside floats become floats.
                yield all.stream().anyMatch(Double.class::isInstance)
                        ? all.stream()
                                .map(each ->
                                        each instanceof Long number
                                                ? exact(BigDecimal.valueOf(number))
                                                : each)
                                .toList()
                        : all;
            }
            case null, default -> raw;
        };
    }

    private static Object value(@Nullable Object raw) {
        return switch (raw) {
            case null -> throw new IllegalArgumentException("a list that contains null");
            case Integer number -> number.longValue();
            case BigInteger number -> number.longValueExact();
            case BigDecimal number
                    when number.precision() > SameValue.FLOAT_DIGITS
                            && !SameValue.isPrintedFloat(number) ->
                    throw rounded(number);
            case BigDecimal _, Float _ -> Double.valueOf(raw.toString());

            case RealList reals -> new FloatList(reals.toDoubles());
            case List<?> list -> list.stream().map(OpenJson::value).toList();
            case Map<?, ?> map when TaggedJson.isTagged(map) ->
                    map.containsKey("$decimal") ? value(exact(map)) : tagged(map);
            default -> raw;
        };
    }

    private static Object tagged(Map<?, ?> map) {
        try {
            return TaggedJson.read(map);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "an invalid value (%.200s)".formatted(e.getMessage()), e);
        }
    }

    private static IllegalArgumentException rounded(BigDecimal number) {
        return new IllegalArgumentException(
                "the decimal %.60s, because an open graph would round it to a float"
                        .formatted(number));
    }
}
