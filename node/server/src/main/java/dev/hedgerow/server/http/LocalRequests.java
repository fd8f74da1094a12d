package dev.hedgerow.server.http;

import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.server.http.limit.Quota;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Requests to the routes of this process without a connection. They pass the same checks as others,
 * and have the same responses. The request that causes them is the one that counts for quotas.
 */
public final class LocalRequests {
    private static final int DEPTH_MAX = 64;

    private final Routes routes;
    private final JsonBodies json = new JsonBodies(DEPTH_MAX);

    public LocalRequests(List<Route> routes) {
        this.routes = new Routes(routes);
    }

    /**
     * A request.
     *
     * @param path encoded, with the query after a question mark
     * @param headers with names in lower case
     * @param body written as JSON; none for a request without a body
     */
    public record LocalRequest(
            String method, String path, Map<String, String> headers, Optional<Object> body) {
        public LocalRequest {
            headers = Map.copyOf(headers);
        }
    }

    /**
     * Returns the JSON object of the response.
     *
     * @throws HedgerowException the failure that would be a problem document
     */
    public Map<String, Object> send(LocalRequest request) {
        int question = request.path().indexOf('?');
        String path = question < 0 ? request.path() : request.path().substring(0, question);
        String query = question < 0 ? "" : request.path().substring(question + 1);
        if (!(routes.match(request.method(), path)
                instanceof Routes.Match.Found(Route route, Map<String, String> parameters))) {
            throw new IllegalArgumentException(
                    "There is no route %s %s".formatted(request.method(), path));
        }
        var head = new Call.Head(request.method(), path, request.headers(), "");
        byte[] body = request.body().map(json::bytes).orElseGet(() -> new byte[0]);
        var call =
                new Call(
                        head,
                        parameters,
                        Call.parsed(query),
                        new LocalContent(body, request.body().isPresent()));
        return json.object(content(route.handler().handle(call)));
    }

    /** A call without a body, for the handler of a route. */
    public Call get(
            String path,
            Map<String, String> parameters,
            Map<String, String> query,
            Map<String, String> headers) {
        return new Call(
                new Call.Head("GET", path, headers, ""),
                parameters,
                query,
                new LocalContent(new byte[0], false));
    }

    /**
     * The JSON of a reply of this node or of another one.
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
                    default -> throw new IllegalArgumentException("The response is a stream");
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

    private final class LocalContent implements Call.Content {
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
            throw new IllegalArgumentException("The body is not a form");
        }
    }
}
