package dev.hedgerow.dynamodb.http;

import dev.hedgerow.dynamodb.PortLimits;
import dev.hedgerow.dynamodb.protocol.ErrorResponses;
import dev.hedgerow.dynamodb.protocol.Reply;
import dev.hedgerow.dynamodb.protocol.RequestProcessor;
import dev.hedgerow.kernel.AdmissionControl;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.HeapBudget;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits that all connections share: open connections, requests in flight, and buffered request and
 * response bytes.
 */
public final class SharedLimits implements RequestProcessor.Memory {
    private final PortLimits limits;
    private final AdmissionControl requests;
    private final AtomicInteger connections = new AtomicInteger();
    private final AtomicLong bytes = new AtomicLong();

    public SharedLimits(PortLimits limits, Clock clock) {
        this.limits = limits;
        this.requests = new AdmissionControl(clock, limits.requestsMax());
    }

    /** The requests in flight. */
    public AdmissionControl requests() {
        return requests;
    }

    /**
     * Registers a connection. Returns false above the limit. {@link #disconnected} must follow in
     * both cases.
     */
    boolean connected() {
        return connections.incrementAndGet() <= limits.connectionsMax();
    }

    void disconnected() {
        connections.decrementAndGet();
    }

    @Override
    public boolean holds(long count) {
        return count <= limits.bufferedBytesMax();
    }

    @Override
    public boolean reserveBytes(long count) {
        if (bytes.addAndGet(count) > limits.bufferedBytesMax()) {
            releaseBytes(count);
            return false;
        }
        return true;
    }

    @Override
    public void releaseBytes(long count) {
        bytes.addAndGet(-count);
    }

    @Override
    public Reply refusal(long count) {
        return ErrorResponses.unavailable(
                "Not enough memory for this request while others are running: try again, or "
                        + HeapBudget.advice(bytes.get() + count, HeapBudget.TABLES.bytes()));
    }

    /** The number of open connections. */
    public int connections() {
        return connections.get();
    }

    /** The number of buffered bytes. */
    public long bytes() {
        return bytes.get();
    }
}
