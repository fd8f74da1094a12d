package dev.hedgerow.cypher.function;

import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.NodeValue;
import dev.hedgerow.cypher.RelationshipValue;
import dev.hedgerow.cypher.value.Lists;
import dev.hedgerow.cypher.value.Properties;
import dev.hedgerow.cypher.value.ValueFormat;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Arguments with the type that a function needs. */
public final class Arguments {
    private Arguments() {}

    public static String text(String function, @Nullable Object value) {
        return require(String.class, function, value);
    }

    public static List<?> list(String function, @Nullable Object value) {
        return require(List.class, function, Lists.view(value));
    }

    /** A map, or the properties of an entity. */
    public static Map<String, @Nullable Object> map(String function, @Nullable Object value) {
        if (value instanceof Map
                || value instanceof NodeValue
                || value instanceof RelationshipValue) {
            return Properties.all(value);
        }
        throw refusal(function, value);
    }

    /** An argument that can be left out or be null. */
    public static <T> T optional(
            Class<T> type, String function, @Nullable Object[] arguments, int index, T otherwise) {
        return index >= arguments.length || arguments[index] == null
                ? otherwise
                : require(type, function, arguments[index]);
    }

    public static Number number(String function, @Nullable Object value) {
        return require(Number.class, function, value);
    }

    public static double real(String function, @Nullable Object value) {
        return number(function, value).doubleValue();
    }

    /** An integer that fits into an index; larger ones become the largest index. */
    public static int index(String function, @Nullable Object value) {
        long index = integer(function, value);
        if (index < 0) {
            throw CypherError.NUMBER_OUT_OF_RANGE.of(
                    "%s does not accept the negative number %d.".formatted(function, index));
        }
        return (int) Math.min(index, Integer.MAX_VALUE);
    }

    public static long integer(String function, @Nullable Object value) {
        return require(Long.class, function, value);
    }

    /** The constant that a string names. */
    public static <T extends Enum<T>> T keyword(
            Class<T> type, String function, @Nullable Object value) {
        try {
            return Enum.valueOf(type, text(function, value));
        } catch (IllegalArgumentException _) {
            throw CypherError.INVALID_ARGUMENT_VALUE.of(
                    "%s accepts %s, not %s."
                            .formatted(
                                    function,
                                    Arrays.toString(type.getEnumConstants()),
                                    ValueFormat.described(value)));
        }
    }

    /** The argument, when it has the type. */
    public static <T> T require(Class<T> type, String function, @Nullable Object value) {
        if (!type.isInstance(value)) {
            throw refusal(function, value);
        }
        return type.cast(value);
    }

    /** The error for an argument of a type that the function does not accept. */
    public static RuntimeException refusal(String function, @Nullable Object value) {
        return CypherError.INVALID_ARGUMENT_TYPE.of(
                "%s does not accept %s.".formatted(function, ValueFormat.described(value)));
    }

    /** The same for functions whose errors are type errors in openCypher. */
    public static RuntimeException refusalValue(String function, @Nullable Object value) {
        return CypherError.INVALID_ARGUMENT_VALUE.of(
                CypherError.Type.TYPE,
                "%s does not accept %s.".formatted(function, ValueFormat.described(value)));
    }
}
