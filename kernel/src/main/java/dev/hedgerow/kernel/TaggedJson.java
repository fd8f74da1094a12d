package dev.hedgerow.kernel;

import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoField;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The values that JSON lacks, in parameters, results and files. Each is an object with one member,
 * as in MongoDB's Extended JSON: {@code {"$date": "2024-02-29"}}.
 */
public final class TaggedJson {
    /** Parsing a decimal takes quadratic time. */
    private static final int TEXT_MAX = 1_000;

    private TaggedJson() {}

    /** Whether a map has the form of a tagged value. */
    public static boolean isTagged(Map<?, ?> map) {
        return map.size() == 1 && String.valueOf(map.keySet().iterator().next()).startsWith("$");
    }

    /** The name of the member; empty for a value that JSON has. */
    public static String tag(@Nullable Object value) {
        return switch (value) {
            case LocalDate _ -> "$date";
            case LocalTime _ -> "$localtime";
            case OffsetTime _ -> "$time";
            case LocalDateTime _ -> "$localdatetime";
            case ZonedDateTime _ -> "$datetime";
            case DurationValue _ -> "$duration";
            case PointValue _ -> "$point";
            case BigDecimal _ -> "$decimal";
            case Double number when !Double.isFinite(number) -> "$float";
            case Blob _ -> "$bytes";
            case null, default -> "";
        };
    }

    /** The content of the member, for a value that has a tag. */
    public static Object content(Object value) {
        return switch (value) {
            case PointValue(int srid, List<Double> coordinates) ->
                    Stream.<Object>concat(Stream.of((long) srid), coordinates.stream()).toList();
            case BigDecimal number -> number.toPlainString();
            case Blob(byte[] bytes) -> Base64.getEncoder().encodeToString(bytes);
            default -> value.toString();
        };
    }

    /**
     * The value of a tagged object.
     *
     * @throws IllegalArgumentException with the reason
     */
    public static Object read(Map<?, ?> tagged) {
        Map.Entry<?, ?> member = tagged.entrySet().iterator().next();
        Object content = member.getValue();
        try {
            return switch (String.valueOf(member.getKey())) {
                case "$integer" -> Long.valueOf(text(content));
                case "$float" -> Double.valueOf(text(content));
                case "$decimal" -> new BigDecimal(text(content));
                case "$date" -> LocalDate.parse(text(content));
                case "$localtime" -> LocalTime.parse(text(content));
                case "$time" -> OffsetTime.parse(text(content));
                case "$localdatetime" -> LocalDateTime.parse(text(content));
                case "$datetime" -> ZonedDateTime.parse(text(content));
                case "$duration" ->
                        content instanceof List
                                ? duration(numbers(content))
                                : duration(text(content));
                case "$point" -> point(numbers(content));
                case "$vector" -> vector(numbers(content));
                case "$bytes" -> bytes(content);
                default ->
                        throw new IllegalArgumentException(
                                "the tag must be $date, $localtime, $time, $localdatetime, $datetime, $duration, $integer, $decimal, $float, $point, $vector or $bytes, got '%.40s'"
                                        .formatted(member.getKey()));
            };
        } catch (DateTimeException | ArithmeticException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    private static String text(@Nullable Object content) {
        String text = String.valueOf(content);
        if (text.length() > TEXT_MAX) {
            throw new IllegalArgumentException(
                    "a tagged value must have at most %,d characters, got %,d"
                            .formatted(TEXT_MAX, text.length()));
        }
        return text;
    }

    private static Blob bytes(@Nullable Object content) {
        try {
            return new Blob(
                    Base64.getDecoder().decode(content instanceof String text ? text : "?"));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("$bytes must be a base64 string", e);
        }
    }

    private static List<Number> numbers(@Nullable Object content) {
        if (!(content instanceof List<?> list) || list.isEmpty()) {
            throw new IllegalArgumentException("expected a list of numbers");
        }
        return list.stream().map(TaggedJson::number).toList();
    }

    private static Number number(@Nullable Object part) {
        // The tags of numbers have texts, so this does not recurse further.
        Object value =
                part instanceof Map<?, ?> map
                                && isTagged(map)
                                && map.values().iterator().next() instanceof String
                        ? read(map)
                        : part;
        return switch (value) {
            case Integer whole -> whole.longValue();
            case Number number -> number;
            case null, default -> throw new IllegalArgumentException("expected a list of numbers");
        };
    }

    private static DurationValue duration(List<Number> parts) {
        if (parts.size() != 4 || !parts.stream().allMatch(Long.class::isInstance)) {
            throw new IllegalArgumentException(
                    "a duration must be a list of four integers: [months, days, seconds, nanoseconds]");
        }
        return new DurationValue(
                parts.get(0).longValue(),
                parts.get(1).longValue(),
                parts.get(2).longValue(),
                ChronoField.NANO_OF_SECOND.checkValidIntValue(parts.get(3).longValue()));
    }

    /** Parses ISO 8601, such as {@code P1Y2M3DT4H5.5S}. */
    private static DurationValue duration(String text) {
        int time = text.indexOf('T');
        Period period =
                time == text.indexOf('P') + 1
                        ? Period.ZERO
                        : Period.parse(time < 0 ? text : text.substring(0, time));
        Duration rest =
                time < 0
                        ? Duration.ZERO
                        : Duration.parse(
                                text.substring(0, text.indexOf('P') + 1) + text.substring(time));
        return DurationValue.of(
                period.toTotalMonths(),
                period.get(ChronoUnit.DAYS),
                rest.getSeconds(),
                rest.getNano());
    }

    private static PointValue point(List<Number> parts) {
        var point =
                new PointValue(
                        parts.getFirst().intValue(),
                        parts.stream().skip(1).map(Number::doubleValue).toList());
        if (!point.matchesSrid() || point.srid() != parts.getFirst().doubleValue()) {
            throw new IllegalArgumentException(
                    "expected the SRID 4326, 4979, 7203 or 9157, and its coordinates");
        }
        return point;
    }

    private static VectorValue vector(List<Number> parts) {
        var components = new float[parts.size()];
        for (int i = 0; i < components.length; i++) {
            components[i] = parts.get(i).floatValue();
        }
        return new VectorValue(components);
    }
}
