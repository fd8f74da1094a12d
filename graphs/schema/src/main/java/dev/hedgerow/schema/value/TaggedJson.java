package dev.hedgerow.schema.value;

import dev.hedgerow.files.JsonTree;
import dev.hedgerow.files.RealList;
import dev.hedgerow.kernel.FloatList;
import dev.hedgerow.schema.Blob;
import dev.hedgerow.schema.OpenValues;
import dev.hedgerow.schema.Vector;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetTime;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoField;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The JSON of an open graph's values, which loses nothing. What JSON cannot express is an object
 * with one member, as in MongoDB's Extended JSON: {@code {"$date": "2024-02-29"}}. No value is a
 * map, so a tag is never ambiguous.
 */
public final class TaggedJson {
    private static final long SAFE_MAX = 1L << 53;
    private static final int DECIMAL_MAX = 1_000;

    /** A decimal with at most so many digits reads back equal from a double. */
    private static final int FLOAT_DIGITS = 15;

    private static final Map<Long, Integer> DIMENSIONS =
            Map.of(4326L, 2, 4979L, 3, 7203L, 2, 9157L, 3);

    private TaggedJson() {}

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
            case LocalDate _ -> Map.of("$date", value.toString());
            case LocalTime _ -> Map.of("$localtime", value.toString());
            case OffsetTime _ -> Map.of("$time", value.toString());
            case LocalDateTime _ -> Map.of("$localdatetime", value.toString());
            case ZonedDateTime _ -> Map.of("$datetime", value.toString());
            case OpenValues.Period(long months, long days, long seconds, int nanoseconds) ->
                    Map.of(
                            "$duration",
                            write(List.of(months, days, seconds, (long) nanoseconds), safe));
            case OpenValues.Point(int srid, List<Double> coordinates) ->
                    Map.of(
                            "$point",
                            write(
                                    Stream.<Object>concat(
                                                    Stream.of((long) srid), coordinates.stream())
                                            .toList(),
                                    safe));
            case Blob(byte[] bytes) -> Map.of("$bytes", Base64.getEncoder().encodeToString(bytes));
            case Vector(float[] components) ->
                    Map.of("$vector", write(new FloatList(components), safe));
            default -> value;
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
            } catch (IllegalArgumentException | DateTimeException | ArithmeticException e) {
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
        } catch (DateTimeException | ArithmeticException | NumberFormatException e) {
            throw new IllegalArgumentException(
                    "an invalid value (%.200s)".formatted(e.getMessage()), e);
        }
    }

    private static @Nullable Object exact(@Nullable Object raw) {
        return switch (raw) {
            case Map<?, ?> map
                    when map.size() == 1
                            && map.get("$decimal") instanceof String text
                            && text.length() <= DECIMAL_MAX -> {
                var number = new BigDecimal(text);
                yield exact(number.scale() == 0 ? number.toBigInteger() : number);
            }
            case BigInteger number when number.bitLength() >= Long.SIZE ->
                    throw new IllegalArgumentException(
                            "the decimal %.60s, because open graphs store only 64-bit integers"
                                    .formatted(number));
            case BigDecimal number
                    when !Double.isFinite(number.doubleValue())
                            || (number.precision() > FLOAT_DIGITS
                                    && BigDecimal.valueOf(number.doubleValue()).compareTo(number)
                                            != 0) ->
                    throw new IllegalArgumentException(
                            "the decimal %.60s, because an open graph would round it to a float"
                                    .formatted(number));
            case RealList reals -> reals;
            case List<?> list -> {
                List<?> all = list.stream().map(TaggedJson::exact).map(TaggedJson::value).toList();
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
            case BigDecimal _, Float _ -> Double.valueOf(raw.toString());

            case RealList reals -> new FloatList(reals.toDoubles());
            case List<?> list -> list.stream().map(TaggedJson::value).toList();
            case Map<?, ?> map when map.size() == 1 ->
                    tagged(
                            String.valueOf(map.keySet().iterator().next()),
                            map.values().iterator().next());
            default -> raw;
        };
    }

    private static Object tagged(String tag, @Nullable Object content) {
        String text = content instanceof String own ? own : "";
        return switch (tag) {
            case "$integer" -> Long.valueOf(text);
            case "$float" -> Double.valueOf(text);
            case "$date" -> LocalDate.parse(text);
            case "$localtime" -> LocalTime.parse(text);
            case "$time" -> OffsetTime.parse(text);
            case "$localdatetime" -> LocalDateTime.parse(text);
            case "$datetime" -> ZonedDateTime.parse(text);
            case "$bytes" ->
                    new Blob(Base64.getDecoder().decode(content instanceof String ? text : "?"));
            case "$duration" -> duration(numbers(content));
            case "$point" -> point(numbers(content));
            case "$vector" -> vector(numbers(content));
            default -> throw new IllegalArgumentException("a map");
        };
    }

    private static List<Number> numbers(@Nullable Object content) {
        if (content instanceof List<?>
                && value(content) instanceof List<?> list
                && !list.isEmpty()
                && list.stream().allMatch(Number.class::isInstance)) {
            return list.stream().map(Number.class::cast).toList();
        }
        throw new IllegalArgumentException("expected a list of numbers");
    }

    private static Object duration(List<Number> parts) {
        if (parts.size() != 4 || !parts.stream().allMatch(Long.class::isInstance)) {
            throw new IllegalArgumentException(
                    "a duration must be a list of four integers: [months, days, seconds, nanoseconds]");
        }
        return new OpenValues.Period(
                parts.get(0).longValue(),
                parts.get(1).longValue(),
                parts.get(2).longValue(),
                ChronoField.NANO_OF_SECOND.checkValidIntValue(parts.get(3).longValue()));
    }

    private static Object point(List<Number> parts) {
        if (!(parts.getFirst() instanceof Long srid)
                || DIMENSIONS.getOrDefault(srid, -1) != parts.size() - 1) {
            throw new IllegalArgumentException(
                    "expected the SRID 4326, 4979, 7203 or 9157, and its coordinates");
        }
        return new OpenValues.Point(
                srid.intValue(), parts.stream().skip(1).map(Number::doubleValue).toList());
    }

    private static Object vector(List<Number> parts) {
        var components = new float[parts.size()];
        for (int i = 0; i < components.length; i++) {
            components[i] = parts.get(i).floatValue();
        }
        return new Vector(components);
    }
}
