package dev.hedgerow.consensus;

/**
 * The place of an entry in a replicated log.
 *
 * @param term of the leader that appended it
 * @param index grows with each entry; entries of the library itself have numbers too
 */
public record LogPosition(long term, long index) {
    /** Before the first entry. */
    public static final LogPosition START = new LogPosition(0, 0);
}
