package dev.hedgerow.dynamodb;

/** Handles authenticated requests of the DynamoDB API. The server of the API calls it. */
@FunctionalInterface
public interface RequestHandler {
    /**
     * Returns the response to a request. May block.
     *
     * @param operation the name after the point in {@code X-Amz-Target}
     * @param body JSON in UTF-8
     * @param permission the permissions of the caller
     */
    ApiResponse answer(String operation, byte[] body, Permission permission);

    /** Whether {@link #answerNonBlocking} can usually answer the operation. */
    default boolean canRunNonBlocking(String operation) {
        return false;
    }

    /**
     * Starts a request on a thread that must not block.
     *
     * @param operation one that {@link #canRunNonBlocking} accepts
     */
    default void answerNonBlocking(
            String operation,
            byte[] body,
            Permission permission,
            ResponseCallback responseCallback) {
        responseCallback.mustWait();
    }
}
