package dev.hedgerow.dynamodb.error;

/**
 * An error response of the DynamoDB API. It never leaves this module. It has no stack trace,
 * because errors are frequent responses and must be cheap.
 */
public final class ApiException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final Message sentence;

    ApiException(Message sentence, String message) {
        super(message, null, false, false);
        this.sentence = sentence;
    }

    /** The message of the error. */
    public Message sentence() {
        return sentence;
    }

    public ErrorType type() {
        return sentence.type();
    }

    /** The text for the client; empty if the protocol has none. */
    public String message() {
        return String.valueOf(getMessage());
    }

    /** The same error with text before and after its message. */
    public ApiException around(String before, String after) {
        return new ApiException(sentence, before + message() + after);
    }
}
