package dev.hedgerow.dynamodb;

/** Receives the response to a request that was started on a non-blocking thread. */
public interface ResponseCallback {
    /** Called once with the response, possibly on another thread; must not block. */
    void answered(ApiResponse apiResponse);

    /**
     * Called instead of {@link #answered} when the request would block. It had no effect. Call
     * {@link Tables#answer} on a thread that may block.
     */
    void mustWait();
}
