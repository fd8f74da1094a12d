package dev.hedgerow.cypher;

/** Lets other threads cancel a query. */
public final class Cancellation {
    private volatile boolean requested;

    public void request() {
        requested = true;
    }

    public boolean isRequested() {
        return requested;
    }
}
