package dev.hedgerow.http;

import dev.hedgerow.core.route.Call;
import dev.hedgerow.core.route.EventSink;
import dev.hedgerow.core.route.LineSink;
import dev.hedgerow.core.route.PlainMessages;
import dev.hedgerow.core.route.Problems;
import dev.hedgerow.core.route.Reply;
import dev.hedgerow.kernel.AdmissionControl;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpMethod;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

/** Writes one response. A failure after its start becomes its last line or event. */
final class ReplyWriter {
    /** Each send wakes two threads. The buffer grows on demand, so a small reply does not pay. */
    private static final int BUFFER = 256 << 10;

    private static final byte[] BEAT = ":\n\n".getBytes(StandardCharsets.UTF_8);

    private final Request request;
    private final Response response;
    private final JsonBodies json;
    private final AdmissionControl admissionControl;
    private final ConnectionTracker connections;
    private Stage stage = Stage.NOT_BEGUN;
    private OutputStream out = OutputStream.nullOutputStream();

    private enum Stage {
        NOT_BEGUN,
        WHOLE,
        LINES,
        ARCHIVE,
        EVENTS
    }

    ReplyWriter(
            Request request,
            Response response,
            JsonBodies json,
            AdmissionControl admissionControl,
            ConnectionTracker connections) {
        this.request = request;
        this.response = response;
        this.json = json;
        this.admissionControl = admissionControl;
        this.connections = connections;
    }

    /** Writes a complete response. Does not wait for the client. */
    void writeLater(Reply reply, Callback callback) {
        switch (reply) {
            case Reply.Json body -> later(body, body.type(), json.bytes(body.value()), callback);
            case Reply.Bytes body -> later(body, body.type(), body.bytes(), callback);
            case Reply.Lines _, Reply.Relay _, Reply.Archive _, Reply.Events _, Reply.Committed _ ->
                    throw new IllegalArgumentException(
                            "Internal error, please report it: a probe cannot return a stream");
        }
    }

    private void later(Reply reply, String type, byte[] bytes, Callback callback) {
        head(reply, type);
        response.getHeaders().put(HttpHeader.CONTENT_LENGTH, bytes.length);
        response.write(true, ByteBuffer.wrap(bytes), callback);
    }

    /** Converts a value to its text, so that a slow client does not keep the value alive too. */
    Reply encoded(Reply reply, Reservation reservation) {
        if (!(reply instanceof Reply.Json(int status, Object value, String type, var headers))) {
            return reply;
        }
        byte[] text = json.bytes(value, reservation);
        // The text's memory is reserved again when the reply is written.
        reservation.give(JsonBodies.memory(text.length));
        return new Reply.Bytes(status, text, type, headers);
    }

    /**
     * Writes a response. A complete response counts as used memory until the client has read it.
     */
    void write(Reply reply, Reservation reservation) throws IOException {
        switch (reply) {
            case Reply.Json body -> whole(body, body.type(), json.bytes(body.value(), reservation));
            case Reply.Bytes body -> {
                reservation.take(JsonBodies.memory(body.bytes().length));
                whole(body, body.type(), body.bytes());
            }
            case Reply.Committed committed -> committed(committed, reservation);
            case Reply.Relay relay -> relay(relay);
            case Reply.Lines lines -> {
                begin(lines, "application/x-ndjson", Stage.LINES, reservation);
                if (!isHead()) {
                    lines.writing().write(new Lines());
                }
                out.close();
            }
            case Reply.Archive archive -> {
                begin(archive, "application/zip", Stage.ARCHIVE, reservation);
                if (!isHead()) {
                    out = new ZipOutputStream(out);
                    archive.files().accept(this::entry);
                }
                out.close();
            }
            case Reply.Events events -> {
                begin(events, "text/event-stream", Stage.EVENTS, reservation);
                if (!isHead()) {
                    events.telling().tell(new Events());
                }
                out.close();
            }
        }
    }

    /** Reports a failure: as a problem document, or at the end of a response that has begun. */
    void fail(HedgerowException failure) throws IOException {
        HedgerowException e =
                request.getHeaders().contains(Call.SESSION_HEADER)
                        ? PlainMessages.of(failure)
                        : failure;
        var document = Problems.document(e);
        if (e.failure() == Failure.OVERLOADED && !response.isCommitted()) {
            // Send an error status, on which clients retry, instead of an error in the stream's
            // last line.
            stage = Stage.NOT_BEGUN;
        }
        switch (stage) {
            case NOT_BEGUN, WHOLE -> {
                response.reset();
                write(Problems.reply(e), new Reservation());
            }
            case LINES -> {
                new Lines().line(Map.of("problem", document));
                out.close();
            }
            case ARCHIVE -> {
                entry("problem.json", json.bytes(document));
                out.close();
            }
            case EVENTS -> {
                new Events().send("problem", document);
                out.close();
            }
        }
    }

    private void committed(Reply.Committed reply, Reservation reservation) throws IOException {
        try {
            reservation.take(JsonBodies.memory(reply.heldBytes()) / 2);
            write(reply.full(), reservation);
        } catch (HedgerowException e) {
            if (stage != Stage.NOT_BEGUN) {
                throw e;
            }
            write(reply.brief(), new Reservation());
        }
    }

    private void whole(Reply reply, String type, byte[] bytes) throws IOException {
        head(reply, type);
        stage = Stage.WHOLE;
        response.getHeaders().put(HttpHeader.CONTENT_LENGTH, bytes.length);
        new ResponseStream(request, response, connections).writeLast(bytes);
    }

    /**
     * If the other server fails, so does this connection: the client must not take a part for the
     * whole.
     */
    private void relay(Reply.Relay relay) throws IOException {
        try (relay) {
            head(relay, relay.type());
            var stream = new ResponseStream(request, response, connections);
            if (!isHead()) {
                stream.flush();
                relay.body().transferTo(stream);
            }
            stream.close();
        }
    }

    /** Whether the request is a HEAD, whose response has the headers of a GET and no content. */
    private boolean isHead() {
        return HttpMethod.HEAD.is(request.getMethod());
    }

    private void begin(Reply reply, String type, Stage next, Reservation reservation) {
        head(reply, type);
        stage = next;
        out = new ResponseStream(request, response, connections).buffered(BUFFER, reservation);
        if (isHead()) { // The length of the empty content is not that of a GET.
            flush();
        }
    }

    private void head(Reply reply, String type) {
        response.setStatus(reply.status());
        response.getHeaders().put(HttpHeader.CONTENT_TYPE, type);
        response.getHeaders().put(HttpHeader.CACHE_CONTROL, "no-store");
        response.getHeaders().put("X-Content-Type-Options", "nosniff");
        reply.headers().forEach((name, value) -> response.getHeaders().put(name, value));
        if (admissionControl.isClosed() || refusesForm() || (isWhole(reply) && hasRest())) {
            response.getHeaders().put(HttpHeader.CONNECTION, "close");
        }
    }

    /**
     * Whether the response is complete. A stream can still read the body: a load does while it
     * reports progress.
     */
    private static boolean isWhole(Reply reply) {
        return reply instanceof Reply.Json || reply instanceof Reply.Bytes;
    }

    private boolean hasRest() {
        return !BodyRest.endsWithWhatArrived(request);
    }

    private void flush() {
        try {
            out.flush();
        } catch (IOException e) {
            throw new ClientDisconnected(e);
        }
    }

    private void bytes(byte[] bytes) {
        try {
            out.write(bytes);
        } catch (IOException e) {
            throw new ClientDisconnected(e);
        }
    }

    /** Entries are not compressed, which would take CPU outside of any slot. */
    private void entry(String name, byte[] content) {
        var checksum = new CRC32();
        checksum.update(content);
        var entry = new ZipEntry(name);
        entry.setMethod(ZipEntry.STORED);
        entry.setSize(content.length);
        entry.setCrc(checksum.getValue());
        try {
            ((ZipOutputStream) out).putNextEntry(entry);
        } catch (IOException e) {
            throw new ClientDisconnected(e);
        }
        bytes(content);
        flush();
    }

    private void value(Object value) {
        json.write(out, value);
    }

    private final class Lines implements LineSink {
        private static final byte[] END = {'\n'};

        @Override
        public void line(Object value) {
            value(value);
            bytes(END);
        }

        @Override
        public void lines(Stream<?> values) {
            json.writeLines(out, values);
        }

        @Override
        public void raw(byte[] line) {
            bytes(line);
            bytes(END);
        }

        @Override
        public void flush() {
            ReplyWriter.this.flush();
        }
    }

    private final class Events implements EventSink {
        @Override
        public void send(String name, Object value) {
            bytes(("event: " + name + "\ndata: ").getBytes(StandardCharsets.UTF_8));
            value(value);
            bytes("\n\n".getBytes(StandardCharsets.UTF_8));
            flush();
        }

        @Override
        public void position(String id) {
            bytes(("id: " + id + "\n\n").getBytes(StandardCharsets.UTF_8));
            flush();
        }

        @Override
        public void beat() {
            bytes(BEAT);
            flush();
        }

        @Override
        public boolean open() {
            return !admissionControl.isClosed();
        }
    }

    /**
     * Whether an invalid form ends the connection. It does even if the form was received
     * completely.
     */
    private boolean refusesForm() {
        String type = request.getHeaders().get(HttpHeader.CONTENT_TYPE);
        return response.getStatus() >= 400 && type != null && type.startsWith("multipart/");
    }
}
