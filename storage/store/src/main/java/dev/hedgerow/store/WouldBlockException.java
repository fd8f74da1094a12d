package dev.hedgerow.store;

/**
 * Signals that a non-blocking read would block: the data is not in memory, or the read would take
 * too long. The caller repeats the request on a thread that can block. The exception has no message
 * and no stack trace.
 */
public final class WouldBlockException extends RuntimeException {
    private static final long serialVersionUID = 1;

    public WouldBlockException() {
        super("must wait", null, false, false);
    }
}
