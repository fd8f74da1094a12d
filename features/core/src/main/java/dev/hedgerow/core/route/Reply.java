package dev.hedgerow.core.route;

import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** The response of a handler. */
public sealed interface Reply {
    /** The HTTP status. */
    int status();

    /** Additional headers, besides those of the content. */
    Map<String, String> headers();

    /** The same response with an additional header. */
    Reply with(String header, String value);

    /** A value, written as JSON. */
    record Json(int status, Object value, String type, Map<String, String> headers)
            implements Reply {
        @Override
        public Json with(String header, String value) {
            return new Json(status, this.value, type, added(headers, header, value));
        }
    }

    /**
     * The response to a request that has committed, which must not fail for lack of memory: the
     * client would take the write for undone.
     *
     * @param heldBytes the memory that the full response holds until the client has read it
     * @param brief is sent if the server lacks the memory for the full response
     */
    record Committed(Reply full, long heldBytes, Reply brief) implements Reply {
        @Override
        public int status() {
            return full.status();
        }

        @Override
        public Map<String, String> headers() {
            return full.headers();
        }

        @Override
        public Committed with(String header, String value) {
            return new Committed(full.with(header, value), heldBytes, brief.with(header, value));
        }
    }

    /** Bytes with a media type. */
    record Bytes(int status, byte[] bytes, String type, Map<String, String> headers)
            implements Reply {
        @Override
        public Bytes with(String header, String value) {
            return new Bytes(status, bytes, type, added(headers, header, value));
        }
    }

    /** Lines of JSON, which are written while they are created. */
    record Lines(LineStreamWriter writing, Map<String, String> headers) implements Reply {
        @Override
        public int status() {
            return 200;
        }

        @Override
        public Lines with(String header, String value) {
            return new Lines(writing, added(headers, header, value));
        }
    }

    /**
     * A ZIP archive, whose files are written while they are created. After a failure, the last one
     * is {@code problem.json}.
     */
    record Archive(Consumer<BiConsumer<String, byte[]>> files, Map<String, String> headers)
            implements Reply {
        @Override
        public int status() {
            return 200;
        }

        @Override
        public Archive with(String header, String value) {
            return new Archive(files, added(headers, header, value));
        }
    }

    /**
     * Server-sent events, which are written when they happen. The headers go out with the first
     * one, so a client that has them misses nothing that changes from then on.
     */
    record Events(EventStreamWriter telling, Map<String, String> headers) implements Reply {
        @Override
        public int status() {
            return 200;
        }

        @Override
        public Events with(String header, String value) {
            return new Events(telling, added(headers, header, value));
        }
    }

    /**
     * The response of another server, or a file, which is passed on while it arrives. Its reader
     * closes it.
     */
    record Relay(
            int status, String type, InputStream body, Runnable end, Map<String, String> headers)
            implements Reply, AutoCloseable {
        @Override
        public Relay with(String header, String value) {
            return new Relay(status, type, body, end, added(headers, header, value));
        }

        /** Reads the body, and closes the response. */
        public byte[] readAll() {
            try (this) {
                return body.readAllBytes();
            } catch (IOException e) {
                throw HedgerowException.causedBy(
                        e,
                        Failure.OUTCOME_UNKNOWN,
                        "Another server stopped in the middle of its response, so the outcome of the request is unknown: check whether it took effect before you retry");
            }
        }

        @Override
        public void close() {
            end.run();
        }
    }

    /** Writes the lines of a response. */
    @FunctionalInterface
    interface LineStreamWriter {
        void write(LineSink lines);
    }

    /** Writes the events of a response. */
    @FunctionalInterface
    interface EventStreamWriter {
        void tell(EventSink events);
    }

    static Json ok(Object value) {
        return json(200, value);
    }

    static Json json(int status, Object value) {
        return new Json(status, value, "application/json", Map.of());
    }

    static Bytes text(String type, String text) {
        return new Bytes(200, text.getBytes(StandardCharsets.UTF_8), type, Map.of());
    }

    static Lines lines(LineStreamWriter lineStreamWriter) {
        return new Lines(lineStreamWriter, Map.of());
    }

    static Events events(EventStreamWriter eventStreamWriter) {
        return new Events(eventStreamWriter, Map.of());
    }

    private static Map<String, String> added(
            Map<String, String> headers, String header, String value) {
        Map<String, String> all = new LinkedHashMap<>(headers);
        all.put(header, value);
        return all;
    }
}
