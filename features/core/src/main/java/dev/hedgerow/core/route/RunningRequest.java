package dev.hedgerow.core.route;

import dev.hedgerow.kernel.HedgerowException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * How other threads end a request over HTTP: its client has gone, or the server needs its memory.
 * It is a scoped value, like Go's {@code context.Context}, so it also reaches the routes that a
 * tool of MCP calls. Thread-safe.
 */
public final class RunningRequest {
    private static final ScopedValue<RunningRequest> CURRENT = ScopedValue.newInstance();

    private volatile @Nullable Runnable cancel;
    private volatile boolean isAbandoned;
    private volatile @Nullable HedgerowException shed;

    /** The request of this thread. Work without one gets one that nothing ends. */
    public static RunningRequest current() {
        return CURRENT.isBound() ? CURRENT.get() : new RunningRequest();
    }

    /** Runs work as a part of this request. */
    public void run(Runnable work) {
        ScopedValue.where(CURRENT, this).run(work);
    }

    /**
     * Says how to cancel what the request does from now on, if its client goes. Work that does not
     * call this continues without its client.
     *
     * @param action must not block, and can run twice
     */
    public void whenAbandoned(Runnable action) {
        cancel = action;
        if (isAbandoned) {
            action.run();
        }
    }

    /** Like {@link #whenAbandoned(Runnable)}, but only while the step runs. */
    public <T> T whenAbandoned(Runnable action, Supplier<T> step) {
        whenAbandoned(action);
        try {
            return step.get();
        } finally {
            cancel = null;
        }
    }

    /** Whether a disconnect would cancel anything, so that the connection is worth checking. */
    public boolean needsClient() {
        return cancel != null && !isAbandoned;
    }

    /** The client has closed its connection. */
    public void abandon() {
        isAbandoned = true;
        Runnable action = cancel;
        if (action != null) {
            action.run();
        }
    }

    public boolean isAbandoned() {
        return isAbandoned;
    }

    /** Makes {@link #checkNotShed} fail. */
    public void shed(HedgerowException reason) {
        shed = reason;
    }

    /** Called only where the request has committed nothing. */
    public void checkNotShed() {
        HedgerowException reason = shed;
        if (reason != null) {
            throw HedgerowException.of(
                    reason.failure(), String.valueOf(reason.getMessage()), reason.context());
        }
    }
}
