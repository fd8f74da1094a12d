package dev.hedgerow.operations;

/**
 * Receives the progress of a step. It can be called at any rate; a few reports a second are
 * written.
 *
 * <p>Every method fails if the operation must stop, with CANCELLED, DEADLINE_EXCEEDED, STALE_EPOCH
 * or SHUTTING_DOWN.
 */
public interface Progress {
    /**
     * @param unit the counted objects, in plural, such as {@code rows}
     */
    void at(long done, long total, String unit);

    /** The same if the total is unknown. */
    void at(long done, String unit);

    /** Only checks whether the operation must stop. */
    void check();
}
