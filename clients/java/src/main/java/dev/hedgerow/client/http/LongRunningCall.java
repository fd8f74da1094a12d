package dev.hedgerow.client.http;

import dev.hedgerow.api.Endpoint;
import dev.hedgerow.api.Operation;
import dev.hedgerow.api.Problem;
import dev.hedgerow.api.WriteResult;
import dev.hedgerow.client.ClientException;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.function.Consumer;

/**
 * Waits for a long write and reports its progress. If its server is lost, the write begins again
 * with the same key.
 */
public final class LongRunningCall {
    private LongRunningCall() {}

    /** Sends the request with a new idempotency key, and waits. */
    public static <Q> WriteResult await(
            Transport transport,
            Endpoint<Q, WriteResult> endpoint,
            Q request,
            Consumer<Operation.Progress> progress) {
        return await(
                transport, transport.withKey(transport.request(endpoint, request), null), progress);
    }

    /** The same for a request that is complete. */
    public static WriteResult await(
            Transport transport,
            HttpRequest.Builder request,
            Consumer<Operation.Progress> progress) {
        return await(transport, request, WriteResult.class, progress);
    }

    /** The same for another result. */
    public static <R> R await(
            Transport transport,
            HttpRequest.Builder request,
            Class<R> result,
            Consumer<Operation.Progress> progress) {
        return transport.call(
                request.setHeader("Accept", "text/event-stream"),
                response ->
                        Transport.header(response, "Content-Type")
                                        .orElse("")
                                        .startsWith("text/event")
                                ? readEvents(response, result, progress)
                                : transport.json(result).read(response));
    }

    private static <R> R readEvents(
            HttpResponse<InputStream> response,
            Class<R> result,
            Consumer<Operation.Progress> progress)
            throws IOException {
        try (Events events = new Events(response.body())) {
            for (Events.Event event = events.next(); event != null; event = events.next()) {
                switch (event.name()) {
                    case "progress" -> progress.accept(event.read(Operation.Progress.class));
                    case "written", "proposal" -> {
                        return event.read(result);
                    }
                    case "problem" -> throw ClientException.of(200, event.read(Problem.class));
                    default -> {}
                }
            }
            throw new EOFException("The event stream ended before the result arrived");
        }
    }
}
