package dev.hedgerow.cypher;

import dev.hedgerow.kernel.HedgerowException;
import java.util.Optional;

/** Lets other threads cancel a query. */
public final class Cancellation {
    private volatile boolean requested;
    private volatile Optional<HedgerowException> reason = Optional.empty();

    public void request() {
        requested = true;
    }

    /**
     * Cancels for the server's own sake. The caller is to get this failure in place of CANCELLED.
     */
    public void request(HedgerowException failure) {
        reason = Optional.of(failure);
        requested = true;
    }

    public Optional<HedgerowException> reason() {
        return reason;
    }

    public boolean isRequested() {
        return requested;
    }
}
