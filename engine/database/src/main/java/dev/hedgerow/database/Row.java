package dev.hedgerow.database;

import dev.hedgerow.cypher.ValueTypes;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A row of a {@link Result}. A row and its values are immutable, and stay valid after the database
 * is closed. A value is null, or one of:
 *
 * <ul>
 *   <li>{@code Boolean}, {@code Long}, {@code Double}, {@code BigDecimal}, {@code String}
 *   <li>{@code LocalDate}, {@code LocalTime}, {@code OffsetTime}, {@code LocalDateTime}, {@code
 *       ZonedDateTime}, {@link CypherDuration}
 *   <li>{@link Node}, {@link Relationship}, {@link GraphPath}, {@link Point}, {@link FloatVector},
 *       {@link Bytes}
 *   <li>a {@code List} of values, or a {@code Map} from strings to values
 * </ul>
 *
 * <p>The typed methods fail with INVALID_REQUEST for an unknown column, for null, and for a value
 * of another type.
 *
 * @param columns the column names
 * @param values one value for each column
 */
public record Row(List<String> columns, List<@Nullable Object> values) {
    /**
     * Returns the value of a column, which can be null. An unknown column is an INVALID_REQUEST.
     */
    public @Nullable Object get(String column) {
        int index = columns.indexOf(column);
        if (index < 0) {
            throw new DatabaseException(
                    ErrorCode.INVALID_REQUEST,
                    "The result has no column '%s', only %s".formatted(column, columns));
        }
        return values.get(index);
    }

    /** Returns the value of a column as a type: {@code get("born", LocalDate.class)}. */
    public <T> T get(String column, Class<T> type) {
        Object value = get(column);
        if (value == null || !type.isInstance(value)) {
            throw new DatabaseException(
                    ErrorCode.INVALID_REQUEST,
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

    /** Returns the {@code STRING} in a column. */
    public String string(String column) {
        return get(column, String.class);
    }

    /** Returns the {@code INTEGER} in a column. */
    public long integer(String column) {
        return get(column, Long.class);
    }

    /** Returns a number of any type as the nearest double. */
    public double number(String column) {
        return get(column, Number.class).doubleValue();
    }

    /** Returns the {@code BOOLEAN} in a column. */
    public boolean bool(String column) {
        return get(column, Boolean.class);
    }

    /** Returns the {@code LIST} in a column. */
    public List<?> list(String column) {
        return get(column, List.class);
    }

    /** Returns a vector of a typed graph, or a list of numbers, as its coordinates. */
    public float[] vector(String column) {
        float[] coordinates = ValueTypes.coordinates(get(column));
        return coordinates != null ? coordinates : get(column, FloatVector.class).toArray();
    }

    /** Returns the {@code NODE} in a column. */
    public Node node(String column) {
        return get(column, Node.class);
    }

    /** Returns the {@code RELATIONSHIP} in a column. */
    public Relationship relationship(String column) {
        return get(column, Relationship.class);
    }
}
