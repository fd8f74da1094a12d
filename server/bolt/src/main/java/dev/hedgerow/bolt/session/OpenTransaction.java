package dev.hedgerow.bolt.session;

/** What a session has from the beginning of a transaction to its end. */
interface OpenTransaction extends AutoCloseable {
    /**
     * Answers a {@code RUN}, {@code PULL}, {@code DISCARD}, {@code COMMIT} or {@code ROLLBACK}.
     *
     * @return the state of the session afterwards
     */
    Link.State handle(Request request);

    /**
     * Waits for the next request.
     *
     * @throws Expired if the transaction is idle for too long, or has lost what it depends on
     */
    Request next();

    /** Rolls back what is not committed. */
    @Override
    void close();
}
