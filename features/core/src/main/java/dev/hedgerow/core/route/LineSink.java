package dev.hedgerow.core.route;

/** Writes the lines of a streaming response. It blocks while the client is slow. */
public interface LineSink {
    /** Writes a value as one line of JSON. */
    void line(Object value);

    /** Writes a line that is JSON already. The text has no line end. */
    void raw(byte[] json);

    /** Sends the buffered lines. */
    void flush();
}
