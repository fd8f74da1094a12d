package dev.hedgerow.consensus;

/**
 * The state that a server derives from the log. The log calls one method at a time.
 *
 * <p>If a method throws an exception, the server stops applying entries until it is started again.
 */
public interface StateMachine {
    /**
     * The newest entry whose effect is durable on this server. The log can drop entries up to it,
     * and repeats later ones after a restart.
     */
    LogPosition applied();

    /** Applies the next committed entry. The result must depend only on the entry and the state. */
    void apply(LogPosition position, byte[] entry);

    /**
     * This server has won the election of the term. {@link #startLeading} follows, unless the
     * server stops leading before. Can be called while another method runs, and must not block.
     */
    void elected(long term);

    /**
     * This server leads the group. It has applied every entry of earlier terms, and one entry of
     * this term.
     */
    void startLeading(long term);

    /** This server does not lead any more. */
    void stopLeading();

    /**
     * Prepares a planned transfer of the leadership. This server answers no more reads in the term,
     * and appends an entry that says so. Then the next leader need not wait for the end of the
     * lease. Runs on a thread of the caller, which can block.
     */
    void releaseLeadership(long term);
}
