package dev.hedgerow.operations.runner;

/** The reason why a worker must stop before its operation is complete. */
enum StopReason {
    CANCELLED,
    EXPIRED,
    RELEASED,
    LOST
}
