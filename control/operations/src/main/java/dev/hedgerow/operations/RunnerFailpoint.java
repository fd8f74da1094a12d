package dev.hedgerow.operations;

/** Failpoints in a worker, in the order in which a worker reaches them. */
public enum RunnerFailpoint {
    /** The claim is committed. No step has run. */
    CLAIMED,
    /** A step is recorded as started. It has not run. */
    STEP_STARTED,
    /** A step has run. Its result is not recorded. */
    STEP_DONE,
    STEP_RECORDED,
    /** In the transaction of a step, before its commit. */
    STEP_COMMITTING,
    STEP_COMMITTED,
    /** All steps are complete. The end of the operation is not recorded. */
    ENDING,
    ENDED
}
