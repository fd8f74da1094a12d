package dev.hedgerow.core.route;

/** Sends each event of a response immediately. */
public interface EventSink {
    /** Sends an event with a value as JSON. */
    void send(String name, Object value);

    /**
     * Sends the position after the events so far. A client whose connection ended sends it as
     * {@code Last-Event-ID}.
     */
    void position(String id);

    /** Sends a comment, to detect a closed connection. */
    void beat();

    /** Whether the stream can continue; false during shutdown. */
    boolean open();
}
