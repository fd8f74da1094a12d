package dev.hedgerow.operations;

import java.time.Duration;

/**
 * The priority of an operation. Operations are claimed in the order of the time at which they
 * became ready plus a delay for their priority. So an operation with a low priority never starves.
 */
public enum Priority {
    INTERACTIVE(Duration.ZERO),
    NORMAL(Duration.ofSeconds(30)),
    BACKGROUND(Duration.ofMinutes(10));

    private final Duration handicap;

    Priority(Duration handicap) {
        this.handicap = handicap;
    }

    public Duration handicap() {
        return handicap;
    }
}
