package dev.hedgerow.query;

import dev.hedgerow.cypher.GraphData;
import dev.hedgerow.cypher.ValueTypes;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.FloatList;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.PackedColumn;
import dev.hedgerow.kernel.PointValue;
import dev.hedgerow.kernel.SameValue;
import dev.hedgerow.kernel.TaggedJson;
import dev.hedgerow.kernel.VectorValue;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Converts JSON values into the types of queries: all integers are Long, all fractions Double.
 *
 * <p>The typed form has {@link TaggedJson}, and {@code $map} and {@code $rows}.
 */
public final class QueryParameters {
    /**
     * The name suffix of a parameter's second copy, which has decimals for the fractions that a
     * float would round.
     */
    private static final String EXACT_SUFFIX = "\0digits";

    private final boolean typed;
    private final boolean allowsRows;

    private boolean keepsDigits;
    private boolean hasRounded;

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
        var values = new LinkedHashMap<String, @Nullable Object>();
        parameters.forEach((name, json) -> {
            var reader = new QueryParameters(typed, true);
            values.put(name, reader.value(json));
            if (reader.hasRounded) {
                reader.keepsDigits = true;
                values.put(name + EXACT_SUFFIX, reader.value(json));
            }
        });
        return values;
    }

    /**
     * The parameters as a graph sees them. If it has decimals, a fraction keeps the digits that a
     * float would lose, as a literal does.
     */
    static Map<String, @Nullable Object> forGraph(
            GraphData graph, Map<String, @Nullable Object> parameters) {
        if (parameters.keySet().stream().noneMatch(name -> name.endsWith(EXACT_SUFFIX))
                || !graph.vocabulary().declares("Decimal")) {
            return parameters;
        }
        var exact = new LinkedHashMap<String, @Nullable Object>(parameters);
        exact.replaceAll((name, value) -> parameters.getOrDefault(name + EXACT_SUFFIX, value));
        return exact;
    }

    /**
     * Converts a typed value for a caller that copies it outside the memory limit of a query. A
     * copy of a {@code $rows} has every name in every row, so its request does not bound its size.
     */
    public static @Nullable Object withoutRows(@Nullable Object json) {
        var reader = new QueryParameters(true, false);
        reader.keepsDigits = true;
        return reader.value(json);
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
            case BigDecimal number -> fraction(number);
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
            case Map<?, ?> map when typed && TaggedJson.isTagged(map) -> tagged(map);
            case Map<?, ?> map -> members(map);
            case null, default -> json;
        };
    }

    private Object fraction(BigDecimal number) {
        double nearest = number.doubleValue();
        boolean isRounded =
                number.precision() > SameValue.FLOAT_DIGITS
                        && Double.isFinite(nearest)
                        && SameValue.decimal(nearest).compareTo(number) != 0;
        hasRounded |= isRounded;
        return isRounded && keepsDigits ? number : (Object) nearest;
    }

    /** Most lists of fractions are embeddings, whose many long floats must stay cheap. */
    private static boolean isFraction(@Nullable Object json) {
        return json instanceof Double
                || (json instanceof BigDecimal number
                        && (number.precision() <= SameValue.FLOAT_DIGITS_MAX
                                || SameValue.isPrintedFloat(number)))
                || json instanceof Float;
    }

    private Object tagged(Map<?, ?> tagged) {
        if (tagged.get("$map") instanceof Map<?, ?> map) {
            return members(map);
        }
        if (tagged.containsKey("$rows")) {
            return rows(tagged.get("$rows"));
        }
        try {
            Object value = TaggedJson.read(tagged);
            if (value instanceof VectorValue vector
                    && IntStream.range(0, vector.dimensions())
                            .anyMatch(i -> !Float.isFinite(vector.get(i)))) {
                throw new IllegalArgumentException("its numbers must be finite in 32 bits");
            }
            return value instanceof PointValue(int srid, List<Double> coordinates)
                    ? ValueTypes.point(srid, coordinates)
                    : value;
        } catch (IllegalArgumentException e) {
            throw invalid(
                    "A parameter of type '%.40s' is not valid: %s"
                            .formatted(tagged.keySet().iterator().next(), e.getMessage()));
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
}
