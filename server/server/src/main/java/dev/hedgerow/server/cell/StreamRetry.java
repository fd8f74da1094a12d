package dev.hedgerow.server.cell;

import dev.hedgerow.api.Problem;
import dev.hedgerow.core.route.EventSink;
import dev.hedgerow.core.route.LineSink;
import dev.hedgerow.core.route.Problems;
import dev.hedgerow.core.route.Reply;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import tools.jackson.databind.util.RawValue;

/**
 * Continues a streamed response from another attempt, if it fails with MOVED before it has sent
 * anything but progress.
 */
final class StreamRetry implements LineSink, EventSink {
    private final Optional<LineSink> lines;
    private final Optional<EventSink> events;
    private boolean hasContent;

    private StreamRetry(Optional<LineSink> lines, Optional<EventSink> events) {
        this.lines = lines;
        this.events = events;
    }

    /**
     * @param again makes further attempts, and gives each reply to its argument, until that does
     *     not fail with MOVED
     */
    static Reply of(Reply reply, Consumer<Consumer<Reply>> again) {
        return switch (reply) {
            case Reply.Lines _ ->
                    new Reply.Lines(
                            sink ->
                                    new StreamRetry(Optional.of(sink), Optional.empty())
                                            .run(reply, again),
                            reply.headers());
            case Reply.Events _ ->
                    new Reply.Events(
                            sink ->
                                    new StreamRetry(Optional.empty(), Optional.of(sink))
                                            .run(reply, again),
                            reply.headers());
            default -> reply;
        };
    }

    /** Writes a stream of events of any server to a sink. */
    static void copy(Reply reply, EventSink sink) {
        new StreamRetry(Optional.empty(), Optional.of(sink)).write(reply);
    }

    private void run(Reply first, Consumer<Consumer<Reply>> again) {
        try {
            write(first);
        } catch (HedgerowException e) {
            if (e.failure() != Failure.MOVED || hasContent) {
                throw e;
            }
            again.accept(next -> {
                try {
                    write(next);
                } catch (HedgerowException later) {
                    throw hasContent && later.failure() == Failure.MOVED
                            ? HedgerowException.of(
                                    Failure.UNAVAILABLE, String.valueOf(later.getMessage()))
                            : later;
                }
            });
        }
    }

    private void write(Reply reply) {
        switch (reply) {
            case Reply.Committed committed -> write(committed.full());
            case Reply.Lines own -> own.writing().write(this);
            case Reply.Events own -> own.telling().tell(this);
            case Reply.Relay relay -> {
                try (relay) {
                    copy(relay.status(), relay.body());
                }
            }
            case Reply.Bytes whole -> copy(whole.status(), new ByteArrayInputStream(whole.bytes()));
            case Reply.Json _, Reply.Archive _ ->
                    throw new IllegalStateException(
                            "The retried request returned a different response type");
        }
    }

    private void copy(int status, InputStream body) {
        try {
            if (status != 200) {
                throw Problems.parse(body.readAllBytes());
            }
            var text = new BufferedReader(new InputStreamReader(body, StandardCharsets.UTF_8));
            String event = "";
            for (String line = text.readLine(); line != null; line = text.readLine()) {
                String value = line.substring(line.indexOf(' ') + 1);
                if (lines.isPresent()) {
                    raw(line.getBytes(StandardCharsets.UTF_8));
                } else if (line.startsWith("event: ")) {
                    event = value;
                } else if (line.startsWith("data: ")) {
                    send(event, new RawValue(value));
                } else if (line.startsWith("id: ")) {
                    position(value);
                } else if (line.startsWith(":")) {
                    beat();
                }
                if (!text.ready()) {
                    flush();
                }
            }
        } catch (IOException e) {
            throw HedgerowException.causedBy(
                    e,
                    Failure.OUTCOME_UNKNOWN,
                    "The server hosting the graph stopped in the middle of its response, so the request may or may not have taken effect");
        }
    }

    @Override
    public void line(Object value) {
        hasContent = true;
        lines.orElseThrow().line(value);
    }

    @Override
    public void lines(Stream<?> values) {
        lines.orElseThrow().lines(values.peek(_ -> hasContent = true));
    }

    @Override
    public void raw(byte[] json) {
        hasContent = true;
        lines.orElseThrow().raw(json);
    }

    @Override
    public void flush() {
        lines.ifPresent(LineSink::flush);
    }

    @Override
    public void send(String name, Object value) {
        if (value instanceof Problem problem && problem.code().equals(Failure.MOVED.code())) {
            throw HedgerowException.of(Failure.MOVED, problem.detail());
        }
        hasContent |= !name.equals("progress");
        events.orElseThrow().send(name, value);
    }

    @Override
    public void position(String id) {
        hasContent = true;
        events.orElseThrow().position(id);
    }

    @Override
    public void beat() {
        events.orElseThrow().beat();
    }

    @Override
    public boolean open() {
        return events.orElseThrow().open();
    }
}
