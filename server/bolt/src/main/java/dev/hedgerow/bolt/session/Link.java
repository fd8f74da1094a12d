package dev.hedgerow.bolt.session;

/** Where the responses of a session go. Its thread calls it. */
public interface Link {
    /**
     * Sends chunks, after the client has taken the ones before.
     *
     * @return false if the client is gone, or does not read
     */
    boolean send(byte[] chunks);

    /**
     * The session has sent all responses, and waits for a request.
     *
     * @param requests how many it has received
     */
    default void idle(long requests, State state) {}

    /**
     * The state of the session. It is told before the responses that imply it, so that a client
     * which has them is not evicted for an earlier state. While a session works on a request, it
     * counts as in a transaction.
     */
    default void enter(State state) {}

    /** The session has ended. */
    void close();

    /** What a session has between two requests. */
    enum State {
        ANONYMOUS,
        READY,
        IN_TRANSACTION,
        FAILED
    }
}
