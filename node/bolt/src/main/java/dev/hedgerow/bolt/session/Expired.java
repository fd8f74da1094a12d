package dev.hedgerow.bolt.session;

/** The client of an open transaction has sent nothing in time. There is no request to answer. */
final class Expired extends RuntimeException {
    private static final long serialVersionUID = 1;

    Expired() {
        super("the transaction is idle", null, false, false);
    }
}
