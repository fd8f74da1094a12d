package dev.hedgerow.database;

import dev.hedgerow.cypher.DurationValue;
import dev.hedgerow.cypher.NodeValue;
import dev.hedgerow.cypher.PathValue;
import dev.hedgerow.cypher.RelationshipValue;
import dev.hedgerow.cypher.VectorValue;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A row of a {@link Result}. Values are null, {@code Boolean}, {@code Long}, {@code Double}, {@code
 * BigDecimal}, {@code String}, {@code List}, {@code Map}, the types of {@code java.time}, and
 * {@link NodeValue}, {@link RelationshipValue}, {@link PathValue}, {@link DurationValue} and their
 * siblings. Nodes and relationships keep their graph version in memory. To recognize an entity in
 * another result, compare its {@code id()}.
 *
 * <p>The typed methods fail with INVALID_REQUEST for an unknown column, for null, and for a value
 * of another type.
 *
 * @param values one for each column
 */
public record Row(List<String> columns, List<@Nullable Object> values) {
    /** The value of a column, which can be null. */
    public @Nullable Object get(String column) {
        int index = columns.indexOf(column);
        if (index < 0) {
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST,
                    "The result has no column '%s', only %s".formatted(column, columns));
        }
        return values.get(index);
    }

    /** Returns the value of a column as a type: {@code get("born", LocalDate.class)}. */
    public <T> T get(String column, Class<T> type) {
        Object value = get(column);
        if (value == null || !type.isInstance(value)) {
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST,
                    "The column '%s' contains %s, expected %s"
                            .formatted(
                                    column,
                                    value == null
                                            ? "null"
                                            : "a " + value.getClass().getSimpleName(),
                                    type.getSimpleName()));
        }
        return type.cast(value);
    }

    public String string(String column) {
        return get(column, String.class);
    }

    public long integer(String column) {
        return get(column, Long.class);
    }

    /** Returns a number of any type as the nearest double. */
    public double number(String column) {
        return get(column, Number.class).doubleValue();
    }

    public boolean bool(String column) {
        return get(column, Boolean.class);
    }

    public List<?> list(String column) {
        return get(column, List.class);
    }

    /** Returns a vector of a typed graph, or a list of numbers, as its coordinates. */
    public float[] vector(String column) {
        float[] coordinates = VectorValue.coordinates(get(column));
        return coordinates != null
                ? coordinates
                : Objects.requireNonNull(VectorValue.coordinates(get(column, VectorValue.class)));
    }

    public NodeValue node(String column) {
        return get(column, NodeValue.class);
    }

    public RelationshipValue relationship(String column) {
        return get(column, RelationshipValue.class);
    }
}
