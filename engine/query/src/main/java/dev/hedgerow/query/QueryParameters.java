package dev.hedgerow.query;

import dev.hedgerow.cypher.DurationValue;
import dev.hedgerow.cypher.PointValue;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.FloatList;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.PackedColumn;
import dev.hedgerow.schema.Blob;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Converts JSON values into the types of queries: all integers are Long, all fractions Double.
 *
 * <p>In the typed form, a value of a type that JSON lacks is an object with one member, whose name
 * begins with {@code $}. Results of queries can have the same form.
 */
public final class QueryParameters {
    /** The maximum length of a typed value, because parsing a decimal takes quadratic time. */
    private static final int TEXT_MAX = 1_000;

    private final boolean typed;
    private final boolean allowsRows;

    private QueryParameters(boolean typed, boolean allowsRows) {
        this.typed = typed;
        this.allowsRows = allowsRows;
    }

    /**
     * @param typed whether an object such as {@code {"$date": "2026-01-31"}} is a value of this
     *     type
     */
    public static Map<String, @Nullable Object> of(
            Map<String, @Nullable Object> parameters, boolean typed) {
        return new QueryParameters(typed, true).members(parameters);
    }

    /**
     * Converts a typed value for a caller that copies it outside the memory limit of a query. A
     * copy of a {@code $rows} has every name in every row, so its request does not bound its size.
     */
    public static @Nullable Object withoutRows(@Nullable Object json) {
        return new QueryParameters(true, false).value(json);
    }

    /** Whether a map has the form of a typed value. */
    public static boolean isTagged(Map<?, ?> map) {
        return map.size() == 1 && String.valueOf(map.keySet().iterator().next()).startsWith("$");
    }

    private static HedgerowException invalid(String sentence) {
        return HedgerowException.of(Failure.INVALID_REQUEST, sentence);
    }

    private Map<String, @Nullable Object> members(Map<?, ?> map) {
        var values = new LinkedHashMap<String, @Nullable Object>();
        map.forEach((name, value) -> values.put(String.valueOf(name), value(value)));
        return values;
    }

    private @Nullable Object value(@Nullable Object json) {
        return switch (json) {
            case Integer number -> number.longValue();
            case BigInteger number -> new BigDecimal(number);
            case BigDecimal number -> number.doubleValue();
            case Float number -> number.doubleValue();
            case FloatList floats -> floats;
            case List<?> list
                    when !list.isEmpty() && list.stream().allMatch(QueryParameters::isFraction) ->
                    new FloatList(
                            list.stream()
                                    .mapToDouble(each -> ((Number) each).doubleValue())
                                    .toArray());
            case List<?> list -> {
                var values = new ArrayList<@Nullable Object>(list.size());
                list.forEach(each -> values.add(value(each)));
                yield values;
            }
            case Map<?, ?> map when typed && isTagged(map) -> {
                Map.Entry<?, ?> entry = map.entrySet().iterator().next();
                yield tagged(String.valueOf(entry.getKey()), entry.getValue());
            }
            case Map<?, ?> map -> members(map);
            case null, default -> json;
        };
    }

    private static boolean isFraction(@Nullable Object json) {
        return json instanceof Double || json instanceof BigDecimal || json instanceof Float;
    }

    private Object tagged(String type, @Nullable Object value) {
        if (type.equals("$map") && value instanceof Map<?, ?> map) {
            return members(map);
        }
        if (type.equals("$point") && value instanceof List<?> parts) {
            return point(parts);
        }
        if (type.equals("$rows")) {
            return rows(value);
        }
        if (type.equals("$bytes")) {
            return bytes(value);
        }
        String text = String.valueOf(value);
        if (text.length() > TEXT_MAX) {
            throw invalid(
                    "A parameter of type '%.40s' must have at most %,d characters."
                            .formatted(type, TEXT_MAX));
        }
        try {
            return switch (type) {
                case "$date" -> LocalDate.parse(text);
                case "$localtime" -> LocalTime.parse(text);
                case "$time" -> OffsetTime.parse(text);
                case "$localdatetime" -> LocalDateTime.parse(text);
                case "$datetime" -> ZonedDateTime.parse(text);
                case "$duration" -> duration(text);
                case "$decimal" -> new BigDecimal(text);
                case "$float" -> Double.valueOf(text);
                default ->
                        throw invalid(
                                "Unknown parameter type '%s': expected $date, $localtime, $time,"
                                                .formatted(type)
                                        + " $localdatetime, $datetime, $duration, $decimal, $float, $point, $bytes, $rows or"
                                        + " $map");
            };
        } catch (DateTimeException | NumberFormatException | ArithmeticException e) {
            throw invalid(
                    "The parameter {\"%s\": \"%s\"} is not valid: %s"
                            .formatted(type, text, e.getMessage()));
        }
    }

    private static Blob bytes(@Nullable Object json) {
        try {
            return new Blob(Base64.getDecoder().decode(json instanceof String text ? text : "?"));
        } catch (IllegalArgumentException _) {
            throw invalid("A parameter of type '$bytes' must be a base64 string.");
        }
    }

    /** A column has a value for each row, so the size of the request bounds their number. */
    private ColumnRows rows(@Nullable Object json) {
        if (!allowsRows) {
            throw invalid(
                    "A parameter with a declared type cannot use the '$rows' format: send it as a list of maps.");
        }
        if (!(json instanceof Map<?, ?> table)
                || table.size() != 2
                || !(table.get("rows") instanceof Number rows)
                || rows.intValue() < 0
                || rows.intValue() != rows.doubleValue()
                || !(table.get("columns") instanceof Map<?, ?> given)
                || given.isEmpty()) {
            throw invalid(
                    "A $rows parameter must have a row count in 'rows', and at least one column in the map 'columns'.");
        }
        int size = rows.intValue();
        var columns = new LinkedHashMap<String, IntFunction<@Nullable Object>>();
        given.forEach((name, column) -> {
            try {
                columns.put(String.valueOf(name), column(column, size));
            } catch (IllegalArgumentException e) {
                throw invalid(
                        "The column '%.100s' of a $rows parameter is not valid: %s"
                                .formatted(name, e.getMessage()));
            }
        });
        return new ColumnRows(size, columns, given);
    }

    private IntFunction<@Nullable Object> column(@Nullable Object json, int size) {
        if (json instanceof Map<?, ?> packed) {
            return PackedColumn.parse(packed, size)::value;
        }
        if (value(json) instanceof List<?> values && values.size() == size) {
            return values::get;
        }
        throw new IllegalArgumentException("expected a list of %d values".formatted(size));
    }

    /** Parses a point from its SRID, followed by its coordinates. */
    private static PointValue point(List<?> parts) {
        if (parts.size() < 3 || !parts.stream().allMatch(Number.class::isInstance)) {
            throw invalid(
                    "A $point must be a list of its SRID and its coordinates, such as [4326, 10.7, 59.9].");
        }
        List<Double> numbers = parts.stream().map(each -> ((Number) each).doubleValue()).toList();
        return PointValue.checked(
                numbers.getFirst().intValue(), numbers.subList(1, numbers.size()));
    }

    /** Parses an ISO 8601 duration such as {@code P1Y2M3DT4H5.5S}. */
    private static DurationValue duration(String text) {
        int time = text.indexOf('T');
        Period period =
                time == 1 ? Period.ZERO : Period.parse(time < 0 ? text : text.substring(0, time));
        Duration rest = time < 0 ? Duration.ZERO : Duration.parse("P" + text.substring(time));
        long months = 12L * period.getYears() + period.getMonths();
        return DurationValue.of(months, period.getDays(), rest.getSeconds(), rest.getNano());
    }
}
