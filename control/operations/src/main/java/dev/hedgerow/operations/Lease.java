package dev.hedgerow.operations;

import dev.hedgerow.kernel.InstanceId;

/**
 * The right of a worker to run an operation.
 *
 * @param incarnation grows with each start of the instance
 * @param epoch grows with each claim of the operation
 */
public record Lease(InstanceId instance, long incarnation, long epoch) {
    /** The holder of the lease, for events. */
    public String worker() {
        return instance + "/" + incarnation;
    }
}
