package dev.hedgerow.http;

import java.io.IOException;

/** The client has closed the connection, or has not read for too long. */
final class ClientDisconnected extends RuntimeException {
    private static final long serialVersionUID = 1;

    ClientDisconnected(IOException cause) {
        super("the client has disconnected", cause);
    }
}
