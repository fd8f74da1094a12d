package dev.hedgerow.bolt.session;

import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;

/** An open transaction has ended between two requests. There is no request to answer. */
final class Expired extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final HedgerowException reason;

    /**
     * @param reason the answer to the next request
     */
    Expired(HedgerowException reason) {
        super("the transaction has ended", null, false, false);
        this.reason = reason;
    }

    HedgerowException reason() {
        return reason;
    }

    static HedgerowException timedOut() {
        return HedgerowException.of(
                Failure.DEADLINE_EXCEEDED,
                "The transaction was rolled back because it was idle for too long or reached its timeout.");
    }
}
