package dev.hedgerow.operations.runner;

import dev.hedgerow.kernel.OperationId;
import dev.hedgerow.operations.Lease;
import dev.hedgerow.operations.Operation;
import dev.hedgerow.operations.Status;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicReference;

/** A worker's claim of an operation, and what other threads have detected about it. */
final class Claim {
    private final OperationId id;
    private final Lease lease;
    private volatile Instant deadline;
    private final AtomicReference<Hint> hint = new AtomicReference<>(Hint.NONE);
    private volatile long renewedNanos;

    Claim(Operation operation, long nowNanos) {
        this.id = operation.id();
        this.lease = ((Status.Running) operation.status()).lease();
        this.deadline = operation.work().deadline();
        this.renewedNanos = nowNanos;
    }

    OperationId id() {
        return id;
    }

    Lease lease() {
        return lease;
    }

    Instant deadline() {
        return deadline;
    }

    /** Takes over a deadline that a preemption has changed. */
    void follow(Operation stored) {
        deadline = stored.work().deadline();
    }

    /** The start of the last renewal, on the monotonic clock. */
    long renewedNanos() {
        return renewedNanos;
    }

    void renewed(long nanos) {
        renewedNanos = nanos;
    }

    Hint hint() {
        return hint.get();
    }

    void cancelRequested() {
        hint.compareAndSet(Hint.NONE, Hint.CANCEL);
    }

    void lost() {
        hint.set(Hint.LOST);
    }

    /** What another thread has detected about a claim. */
    enum Hint {
        NONE,
        CANCEL,
        LOST
    }
}
