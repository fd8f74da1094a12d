package dev.hedgerow.bolt.session;

/** Ends a session: its client is gone, too slow, or has broken the protocol. */
final class Disconnected extends RuntimeException {
    private static final long serialVersionUID = 1;

    Disconnected() {
        super("the connection has ended", null, false, false);
    }
}
