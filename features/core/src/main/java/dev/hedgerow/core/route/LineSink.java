package dev.hedgerow.core.route;

import java.util.stream.Stream;

/** Writes the lines of a streaming response. It blocks while the client is slow. */
public interface LineSink {
    /** Writes a value as one line of JSON. */
    void line(Object value);

    /** The same for many values, which is cheaper than a call for each. */
    default void lines(Stream<?> values) {
        values.forEachOrdered(this::line);
    }

    /** Writes a line that is JSON already. The text has no line end. */
    void raw(byte[] json);

    /** Sends the buffered lines. */
    void flush();
}
