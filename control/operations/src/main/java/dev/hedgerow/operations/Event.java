package dev.hedgerow.operations;

import java.time.Instant;
import java.util.Optional;

/**
 * A change of an operation.
 *
 * @param number from 1, without gaps
 * @param who the actor, or the worker as instance and incarnation
 * @param step the step to which it belongs
 * @param note an additional sentence, such as the reason of a failure
 */
public record Event(
        long number,
        Instant at,
        String who,
        EventType what,
        int attempt,
        Optional<String> step,
        Optional<String> note) {

    /** The kind of change. */
    public enum EventType {
        CREATED,
        READY,
        CLAIMED,
        STEP_STARTED,
        STEP_RECORDED,
        CANCEL_REQUESTED,
        /** The attempt failed. Another one follows. */
        ATTEMPT_FAILED,
        /** The worker stopped in an orderly way. Another one continues. */
        RELEASED,
        /** The worker stopped renewing its lease. Another one continues. */
        WORKER_LOST,
        SUCCEEDED,
        FAILED,
        CANCELLED,
        EXPIRED
    }
}
