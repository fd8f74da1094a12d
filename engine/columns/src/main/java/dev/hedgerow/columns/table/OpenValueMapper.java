package dev.hedgerow.columns.table;

import dev.hedgerow.cypher.DurationValue;
import dev.hedgerow.cypher.PointValue;
import dev.hedgerow.cypher.ValueTypes;
import dev.hedgerow.cypher.VectorValue;
import dev.hedgerow.kernel.FloatList;
import dev.hedgerow.schema.OpenValues;
import dev.hedgerow.schema.Vector;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Converts the values of open graphs between the form of the graph and that of queries. Most are
 * the same in both.
 */
public final class OpenValueMapper {
    private OpenValueMapper() {}

    /** What queries see of a value, or of all properties. */
    public static Object visible(Object typed) {
        return switch (typed) {
            case OpenValues.Period(long months, long days, long seconds, int nanoseconds) ->
                    new DurationValue(months, days, seconds, nanoseconds);
            case OpenValues.Point(int srid, List<Double> coordinates) ->
                    new PointValue(srid, coordinates);
            case Vector vector -> new VectorValue(vector.components());
            case FloatList _ -> typed;
            case List<?> list
                    when !list.isEmpty()
                            && (list.getFirst() instanceof OpenValues.Period
                                    || list.getFirst() instanceof OpenValues.Point) ->
                    list.stream().map(OpenValueMapper::visible).toList();
            default -> typed;
        };
    }

    /** What queries see of all properties, sorted by name. */
    public static OpenValues.ByName visible(OpenValues.ByName typed) {
        return typed.map((_, value) -> visible(value));
    }

    /**
     * The value of the graph for one of a query. A decimal of scale 0 becomes an integer, and any
     * other a float that equals it.
     *
     * @throws IllegalArgumentException as {@link OpenValues#stored} does, and for a decimal that
     *     would change
     */
    public static Object typed(Object visible) {
        return OpenValues.stored(
                visible instanceof List<?> list && !(list instanceof FloatList)
                        ? elements(list)
                        : single(visible));
    }

    private static List<@Nullable Object> elements(List<?> list) {
        // Beside a float, an integer would become one without a check.
        boolean hasFloats =
                list.stream()
                        .anyMatch(each ->
                                each instanceof Double
                                        || (each instanceof BigDecimal number
                                                && number.scale() != 0));
        return list.stream()
                .<@Nullable Object>map(each ->
                        switch (each) {
                            case null -> null;
                            case BigDecimal number when hasFloats -> (Object) exactFloat(number);
                            case Long number when hasFloats ->
                                    (Object) exactFloat(number.longValue());
                            default -> single(each);
                        })
                .toList();
    }

    private static double exactFloat(long number) {
        double nearest = (double) number;
        if (nearest == 0x1p63 || (long) nearest != number) {
            throw new IllegalArgumentException(
                    "the integer %d in a list of floats, which would round it; convert it with toFloat()"
                            .formatted(number));
        }
        return nearest;
    }

    private static long exactInteger(BigDecimal number) {
        if (number.unscaledValue().bitLength() >= Long.SIZE) {
            throw new IllegalArgumentException(
                    "the decimal %.60s, because open graphs store only 64-bit integers; convert it with toString() or toFloat()"
                            .formatted(number));
        }
        return number.longValue();
    }

    private static double exactFloat(BigDecimal number) {
        double nearest = number.doubleValue();
        if (!Double.isFinite(nearest) || ValueTypes.decimal(nearest).compareTo(number) != 0) {
            throw new IllegalArgumentException(
                    "the decimal %.60s, because an open graph would round it to a float; convert it with toString() or toFloat()"
                            .formatted(number));
        }
        return nearest;
    }

    /** The properties of the graph for those that queries have read from it, or have stored. */
    @SuppressWarnings("unchecked")
    public static OpenValues.ByName typed(Map<?, ?> visible) {
        return OpenValues.ByName.of((Map<String, ?>) visible).map((_, value) -> typedAgain(value));
    }

    /** The same for one value, which needs no check. */
    public static Object typedAgain(Object visible) {
        return switch (visible) {
            case String _, FloatList _ -> visible;
            case List<?> list when !list.isEmpty() && differs(list.getFirst()) -> typed(list);
            default -> differs(visible) ? single(visible) : visible;
        };
    }

    private static boolean differs(Object visible) {
        return visible instanceof DurationValue
                || visible instanceof PointValue
                || visible instanceof VectorValue;
    }

    private static Object single(Object visible) {
        return switch (visible) {
            case DurationValue(long months, long days, long seconds, int nanoseconds) ->
                    new OpenValues.Period(months, days, seconds, nanoseconds);
            case PointValue(int srid, List<Double> coordinates) ->
                    new OpenValues.Point(srid, coordinates);
            case VectorValue vector -> ColumnType.vector(vector);
            case BigDecimal number when number.scale() == 0 -> exactInteger(number);
            case BigDecimal number -> exactFloat(number);
            default -> visible;
        };
    }
}
