package dev.hedgerow.cypher;

import dev.hedgerow.cypher.value.Lists;
import dev.hedgerow.cypher.value.NumberOperations;
import dev.hedgerow.cypher.value.Points;
import dev.hedgerow.kernel.DurationValue;
import dev.hedgerow.kernel.FloatList;
import dev.hedgerow.kernel.PointValue;
import dev.hedgerow.kernel.VectorValue;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetTime;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Names of Cypher types, such as {@code INTEGER}, for values of queries. */
public final class ValueTypes {
    private ValueTypes() {}

    /** The DECIMAL that a finite FLOAT equals in queries. */
    public static BigDecimal decimal(double value) {
        return NumberOperations.decimal(value);
    }

    /** The name of a value's type, like {@code INTEGER}. */
    public static String name(@Nullable Object value) {
        return switch (value) {
            case null -> "NULL";
            case Boolean _ -> "BOOLEAN";
            case Long _ -> "INTEGER";
            case Double _ -> "FLOAT";
            case BigDecimal _ -> "DECIMAL";
            case String _ -> "STRING";
            case List<?> _ -> "LIST";
            case Map<?, ?> _ -> "MAP";
            case NodeValue _ -> "NODE";
            case RelationshipValue _ -> "RELATIONSHIP";
            case PathValue _ -> "PATH";
            case LocalDate _ -> "DATE";
            case LocalTime _ -> "LOCAL TIME";
            case OffsetTime _ -> "ZONED TIME";
            case LocalDateTime _ -> "LOCAL DATETIME";
            case ZonedDateTime _ -> "ZONED DATETIME";
            case DurationValue _ -> "DURATION";
            case PointValue _ -> "POINT";
            case VectorValue _ -> "VECTOR";
            default -> "BYTES";
        };
    }

    /**
     * A point from a caller. Its longitude is wrapped to the range from -180 to 180.
     *
     * @throws dev.hedgerow.kernel.HedgerowException CYPHER_INVALID if there is no such point
     */
    public static PointValue point(int srid, List<Double> coordinates) {
        return Points.checked(srid, coordinates);
    }

    /** A copy of the coordinates of a vector or of a list of numbers; null for other values. */
    public static float @Nullable [] coordinates(@Nullable Object value) {
        if (value instanceof VectorValue vector) {
            return vector.components().clone();
        }
        if (!(Lists.view(value) instanceof List<?> list) || list.isEmpty()) {
            return null;
        }
        if (list instanceof FloatList floats) {
            return floats.toFloats();
        }
        var coordinates = new float[list.size()];
        for (int i = 0; i < coordinates.length; i++) {
            if (!(list.get(i) instanceof Number number)) {
                return null;
            }
            coordinates[i] = number.floatValue();
        }
        return coordinates;
    }
}
