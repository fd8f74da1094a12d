package dev.hedgerow.dynamodb.wire;

import dev.hedgerow.dynamodb.error.ApiException;
import dev.hedgerow.dynamodb.error.ErrorMessage;
import dev.hedgerow.dynamodb.error.Message;
import dev.hedgerow.dynamodb.value.Value;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Parsed attributes: the values, or the first error. */
public final class Attributes {
    /** Errors that are found while the body is read. */
    private static final Set<Message> NUMBERS =
            Set.of(
                    ErrorMessage.NUMBER_SYNTAX,
                    ErrorMessage.NUMBER_OVERFLOW,
                    ErrorMessage.NUMBER_UNDERFLOW,
                    ErrorMessage.NUMBER_DIGITS);

    private final Map<String, Value> values;
    private final ValueLayer valueLayer;
    private final @Nullable String faultyName;
    private final @Nullable ApiException fault;

    Attributes(
            Map<String, Value> values,
            ValueLayer valueLayer,
            @Nullable String faultyName,
            @Nullable ApiException fault) {
        this.values = values;
        this.valueLayer = valueLayer;
        this.faultyName = faultyName;
        this.fault = fault;
    }

    /** The names, whether the values are valid or not. */
    public Set<String> names() {
        return Collections.unmodifiableSet(values.keySet());
    }

    /**
     * The values, in the order of the request; the map is the caller's.
     *
     * @throws ApiException when one of them is not valid
     */
    public Map<String, Value> values() {
        if (fault != null) {
            throw fault;
        }
        return values;
    }

    /**
     * Like {@link #values}, with a text around the error messages that have one in this layer. A
     * {@code %s} after the message is the name.
     */
    public Map<String, Value> values(String before, String after) {
        if (fault != null) {
            throw isWrapped(fault.sentence())
                    ? fault.around(before, after.formatted(faultyName))
                    : fault;
        }
        return values;
    }

    private boolean isWrapped(Message message) {
        boolean empty =
                message == ErrorMessage.VALUE_EMPTY || message == ErrorMessage.VALUE_TWO_TYPES;
        return empty || (valueLayer != ValueLayer.NEWER && !NUMBERS.contains(message));
    }
}
