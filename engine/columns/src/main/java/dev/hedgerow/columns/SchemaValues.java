package dev.hedgerow.columns;

import dev.hedgerow.columns.read.RawValues;
import dev.hedgerow.columns.read.SchemaVocabulary;
import dev.hedgerow.columns.table.ColumnType;
import dev.hedgerow.columns.table.OpenValueMapper;
import dev.hedgerow.cypher.GraphVocabulary;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.schema.Json;
import dev.hedgerow.schema.OpenValues;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.ValueType;
import dev.hedgerow.schema.Values;
import java.math.BigInteger;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** What queries see of a schema and of its typed values, without a graph in memory. */
public final class SchemaValues {
    private SchemaValues() {}

    /** The names and types of a schema. An open one accepts all names. */
    public static GraphVocabulary vocabulary(Schema schema) {
        return schema.isOpen() ? GraphVocabulary.OPEN : new SchemaVocabulary(schema);
    }

    /** What queries see of a value with the Java type that {@link ValueType} names. */
    public static Object visible(ValueType type, Object typed) {
        return new ColumnType(type).visible(typed);
    }

    /** A value of a query as a row would have it, for {@link dev.hedgerow.schema.Values#typed}. */
    public static @Nullable Object raw(ValueType type, @Nullable Object value) {
        return RawValues.of(type, value);
    }

    /**
     * Like {@link #visible}, for a property of an open graph or one whose declared type is unknown.
     */
    public static Object visibleProperty(Object typed) {
        return switch (typed) {
            case Instant _ -> visible(ValueType.Scalar.DATE_TIME, typed);
            case UUID _ -> visible(ValueType.Scalar.UUID, typed);
            case BigInteger _ -> visible(ValueType.Scalar.U64, typed);
            case Json _ -> visible(ValueType.Scalar.JSON, typed);
            case List<?> list -> list.stream().map(SchemaValues::visibleProperty).toList();
            default -> typed;
        };
    }

    /**
     * Like {@link #raw}, without a declared type. For an open graph, the result is tagged JSON.
     *
     * @throws HedgerowException INVALID_REQUEST if an open graph cannot store the value
     */
    public static @Nullable Object rawProperty(@Nullable Object value, boolean isOpen) {
        if (value == null || !isOpen) {
            return RawValues.of(value);
        }
        try {
            var properties = OpenValues.ByName.of(Map.of("", OpenValueMapper.typed(value)));
            return ((Map<?, ?>) Objects.requireNonNull(Values.toJson(properties, true))).get("");
        } catch (IllegalArgumentException e) {
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST, "The property cannot be " + e.getMessage());
        }
    }
}
