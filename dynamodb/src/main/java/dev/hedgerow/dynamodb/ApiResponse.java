package dev.hedgerow.dynamodb;

/**
 * The response to a request.
 *
 * @param status of HTTP
 * @param body JSON
 * @param error the short name of its type, such as {@code ValidationException}; empty for a success
 * @param sentence the message of the error; empty for a success, or if the protocol has no message
 */
public record ApiResponse(int status, byte[] body, String error, String sentence) {
    static final int OK = 200;
}
