package dev.hedgerow.cypher;

import dev.hedgerow.cypher.value.NumberOperations;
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
}
