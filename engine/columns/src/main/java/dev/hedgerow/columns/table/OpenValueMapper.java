package dev.hedgerow.columns.table;

import dev.hedgerow.cypher.ValueTypes;
import dev.hedgerow.kernel.FloatList;
import dev.hedgerow.schema.OpenValues;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Converts the values of queries to those of an open graph, which has no decimals. */
public final class OpenValueMapper {
    private OpenValueMapper() {}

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
        return OpenValues.ByName.of((Map<String, ?>) visible).decoded();
    }

    private static Object single(Object visible) {
        return switch (visible) {
            case BigDecimal number when number.scale() == 0 -> exactInteger(number);
            case BigDecimal number -> exactFloat(number);
            default -> visible;
        };
    }
}
