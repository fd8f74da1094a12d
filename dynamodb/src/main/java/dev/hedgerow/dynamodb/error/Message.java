package dev.hedgerow.dynamodb.error;

/**
 * An error message of the API with its error type. {@code %s} is a placeholder for a part of the
 * request.
 */
public interface Message {
    ErrorType type();

    String template();

    /** Whether the error refuses a transaction as a whole, before its start. */
    default boolean refusesWholeTransaction() {
        return false;
    }

    /** Creates the exception with this message. */
    default ApiException refusal(Object... parts) {
        return new ApiException(this, text(parts));
    }

    /** The text of the message. */
    default String text(Object... parts) {
        return parts.length == 0 ? template() : template().formatted(parts);
    }
}
