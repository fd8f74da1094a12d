package dev.hedgerow.http;

import dev.hedgerow.api.Endpoint;
import dev.hedgerow.api.RequestFormat;
import dev.hedgerow.core.route.Call;
import dev.hedgerow.core.route.Form;
import dev.hedgerow.core.route.Problems;
import dev.hedgerow.core.route.Reply;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.HeapBudget;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.MemoryWaiters;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Requests to the routes of this process without a connection. They pass the same checks as others,
 * and have the same responses. The request that causes them is the one that counts for quotas.
 */
public final class LocalRequests {
    /** For responses while they are encoded and parsed again. Their trees need several times it. */
    private final Quota memory =
            Quota.ofHeap("tool calls", Integer.MAX_VALUE, HeapBudget.TOOLS.bytes());

    private final Quota tenants =
            Quota.ofHeap(
                    "tool calls by the tenant",
                    Integer.MAX_VALUE,
                    HeapBudget.TOOLS.bytes() / 4 * 3);

    private final MemoryWaiters memoryWaiters;
    private final Routes routes;
    private final JsonBodies json = JsonBodies.DEFAULT;

    public LocalRequests(List<HttpRoute> routes, Clock clock) {
        this.memoryWaiters = new MemoryWaiters(clock);
        this.routes = new Routes(routes);
    }

    /**
     * Returns the JSON object of the response.
     *
     * @param headers with names in lower case
     * @throws HedgerowException the failure that would be a problem document
     */
    public <Q> Map<String, Object> send(
            Endpoint<Q, ?> endpoint, Q request, Map<String, String> headers, String tenant) {
        RequestFormat.Encoded encoded = new RequestFormat<>(endpoint).encode(request);
        Routes.Match.Found found = find(endpoint, encoded);
        return object(found.route().handler().handle(call(found, encoded, headers)), tenant);
    }

    private Map<String, Object> object(Reply reply, String tenant) {
        if (reply instanceof Reply.Committed committed) {
            try {
                return object(committed.full(), tenant);
            } catch (HedgerowException _) {
                return object(committed.brief(), tenant);
            }
        }
        try (var reservation = new Reservation(memoryWaiters)) {
            reservation.join(memory, "");
            reservation.join(tenants, tenant);
            return json.object(
                    reply instanceof Reply.Json own
                            ? json.bytes(own.value(), reservation)
                            : content(reply));
        }
    }

    /** The call that {@link #send} would pass to the handler. */
    public <Q> HttpCall call(Endpoint<Q, ?> endpoint, Q request, Map<String, String> headers) {
        RequestFormat.Encoded encoded = new RequestFormat<>(endpoint).encode(request);
        return call(find(endpoint, encoded), encoded, headers);
    }

    private Routes.Match.Found find(Endpoint<?, ?> endpoint, RequestFormat.Encoded request) {
        if (routes.match(endpoint.method(), request.path()) instanceof Routes.Match.Found found) {
            return found;
        }
        throw Call.invalid("Invalid path %s: names must not be empty".formatted(request.path()));
    }

    private HttpCall call(
            Routes.Match.Found found, RequestFormat.Encoded request, Map<String, String> headers) {
        var all = new LinkedHashMap<>(headers);
        request.headers().forEach((name, value) -> all.put(name.toLowerCase(Locale.ROOT), value));
        byte[] body = request.body().map(json::bytes).orElseGet(() -> new byte[0]);
        return new HttpCall(
                new HttpCall.Head(
                        found.route().method(), request.path(), all, "", Optional.empty()),
                found.parameters(),
                HttpCall.parsed(request.query()),
                new LocalContent(body, request.body().isPresent()));
    }

    /**
     * The JSON of a reply of this server or of another one.
     *
     * @throws HedgerowException if it is a problem document
     */
    public byte[] content(Reply reply) {
        if (reply instanceof Reply.Json own) {
            return json.bytes(own.value());
        }
        byte[] body =
                switch (reply) {
                    case Reply.Bytes whole -> whole.bytes();
                    case Reply.Relay relay -> relay.readAll();
                    default ->
                            throw new IllegalArgumentException(
                                    "Internal error, please report it: expected a complete response, got a stream");
                };
        if (reply.status() >= 400) {
            throw Problems.parse(body);
        }
        return body;
    }

    /** The JSON object of the problem document for a failure. */
    public Map<String, Object> problem(HedgerowException failure) {
        return json.object(json.bytes(Problems.document(failure)));
    }

    private final class LocalContent implements HttpCall.Content {
        private final byte[] body;
        private final boolean present;

        LocalContent(byte[] body, boolean present) {
            this.body = body;
            this.present = present;
        }

        @Override
        public boolean present() {
            return present;
        }

        @Override
        public void chargeTo(Quota quota, String owner) {
            // the request that causes this one counts
        }

        @Override
        public void reserve(int bytes) {
            // the request that causes this one has reserved the memory
        }

        @Override
        public <T> T json(Class<T> type) {
            return json.read(body, type);
        }

        @Override
        public byte[] bytes() {
            return body;
        }

        @Override
        public byte[] whole(long bytesMax) {
            return body;
        }

        @Override
        public InputStream stream() {
            return new ByteArrayInputStream(body);
        }

        @Override
        public Form form(String filePart) {
            throw new IllegalArgumentException(
                    "Internal error, please report it: an in-process request cannot be read as a form");
        }
    }
}
