package dev.hedgerow.operations;

import java.util.EnumSet;
import java.util.Set;

/** The states of an operation and their transitions. */
public enum State {
    /**
     * Waits for an earlier operation on one of its targets, for its prerequisites, or for a time.
     */
    WAITING,
    /** Can be claimed. */
    READY,
    RUNNING,
    SUCCEEDED,
    FAILED,
    CANCELLED,
    /** The deadline has passed before the end. */
    EXPIRED;

    /** The possible next states; none if the operation has ended. */
    public Set<State> next() {
        return switch (this) {
            case WAITING -> EnumSet.of(READY, FAILED, CANCELLED, EXPIRED);
            case READY -> EnumSet.of(RUNNING, CANCELLED, EXPIRED);
            case RUNNING -> EnumSet.complementOf(EnumSet.of(RUNNING));
            case SUCCEEDED, FAILED, CANCELLED, EXPIRED -> EnumSet.noneOf(State.class);
        };
    }

    /** Whether the operation has ended. All other states are in flight. */
    public boolean ended() {
        return next().isEmpty();
    }
}
