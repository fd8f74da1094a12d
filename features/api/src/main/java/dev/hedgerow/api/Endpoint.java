package dev.hedgerow.api;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * One method and path of the REST API, with the types of its request and its response. The server,
 * the clients and the OpenAPI document all follow from these constants, which {@link Endpoints}
 * lists (docs/internals/server.md). Immutable, and compared by identity.
 *
 * @param <Q> the record with the parameters and the body; see {@link RequestFormat}
 * @param <R> the body of a successful response, or one element if that is a stream
 */
public final class Endpoint<Q, R> {

    public static final String JSON = "application/json";
    public static final String LINES = "application/x-ndjson";
    public static final String EVENTS = "text/event-stream";
    public static final String BYTES = "application/octet-stream";

    /**
     * Which cell of a fleet answers. The server that the client has reached forwards the request.
     */
    public enum Site {
        /** The server that is asked. */
        SERVER,
        /**
         * The cell of the graph in the parameter {@code graph}, or this server without one. The
         * default below {@code /v1/graphs/{graph}}.
         */
        OWNER,
        /** The cell whose number is in the id in the parameter {@code operation}. */
        OPERATION,
        /** The control cell. The default of all other paths. */
        CONTROL,
        /** Each cell is asked. Lists are merged; otherwise the cell with the object answers. */
        ALL_CELLS
    }

    /** What a repeated request does. */
    public enum Effect {
        /** It changes nothing. The default of GET. */
        READ,
        /**
         * With the same {@code Idempotency-Key} it returns the first response. The other default.
         */
        KEYED_WRITE,
        /** It is executed again. */
        WRITE
    }

    /** A media type, and the type of the body or of each of its elements. */
    public record Content(String mediaType, Class<?> type) {}

    private final String method;
    private final String path;
    private final Class<Q> request;
    private final Class<R> response;
    private final Options options;

    /** Only {@link #with} changes them, before an endpoint has them. */
    private static final class Options {
        Site site = Site.CONTROL;
        Effect effect = Effect.KEYED_WRITE;
        boolean needsToken = true;
        List<Integer> statuses = List.of(200);
        final List<Content> uploads = new ArrayList<>();
        final List<Content> responses = new ArrayList<>();
    }

    private Endpoint(
            String method, String path, Class<Q> request, Class<R> response, Options options) {
        this.method = method;
        this.path = path;
        this.request = request;
        this.response = response;
        this.options = options;
    }

    private static <Q, R> Endpoint<Q, R> of(
            String method, String path, Class<Q> request, Class<R> response) {
        var options = new Options();
        options.site = path.startsWith("/v1/graphs/{graph}") ? Site.OWNER : Site.CONTROL;
        options.responses.add(new Content(JSON, response));
        return new Endpoint<>(method, path, request, response, options);
    }

    static <Q, R> Endpoint<Q, R> get(String path, Class<Q> request, Class<R> response) {
        return of("GET", path, request, response).readOnly();
    }

    static <Q, R> Endpoint<Q, R> post(String path, Class<Q> request, Class<R> response) {
        return of("POST", path, request, response);
    }

    static <Q, R> Endpoint<Q, R> put(String path, Class<Q> request, Class<R> response) {
        return of("PUT", path, request, response);
    }

    static <Q, R> Endpoint<Q, R> delete(String path, Class<Q> request, Class<R> response) {
        return of("DELETE", path, request, response);
    }

    private Endpoint<Q, R> with(Consumer<Options> change) {
        var copy = new Options();
        copy.site = options.site;
        copy.effect = options.effect;
        copy.needsToken = options.needsToken;
        copy.statuses = options.statuses;
        copy.uploads.addAll(options.uploads);
        copy.responses.addAll(options.responses);
        change.accept(copy);
        return new Endpoint<>(method, path, request, response, copy);
    }

    Endpoint<Q, R> at(Site site) {
        return with(copy -> copy.site = site);
    }

    Endpoint<Q, R> readOnly() {
        return with(copy -> copy.effect = Effect.READ);
    }

    Endpoint<Q, R> withoutKey() {
        return with(copy -> copy.effect = Effect.WRITE);
    }

    /** Without a tenant to look up, the server that is asked answers. */
    Endpoint<Q, R> withoutToken() {
        return at(Site.SERVER).with(copy -> copy.needsToken = false);
    }

    /** The statuses of success, the usual one first. */
    Endpoint<Q, R> withStatus(Integer... statuses) {
        return with(copy -> copy.statuses = List.of(statuses));
    }

    /** Adds a kind of body that the handler reads itself. */
    Endpoint<Q, R> reading(String mediaType, Class<?> type) {
        return with(copy -> copy.uploads.add(new Content(mediaType, type)));
    }

    /** Replaces JSON as the media type of the response. */
    Endpoint<Q, R> as(String mediaType) {
        return with(copy -> copy.responses.set(0, new Content(mediaType, response)));
    }

    /** Adds a kind of response that the request can ask for. */
    Endpoint<Q, R> orAs(String mediaType, Class<?> type) {
        return with(copy -> copy.responses.add(new Content(mediaType, type)));
    }

    /** A client that accepts events gets the progress before the response. */
    Endpoint<Q, R> withProgress() {
        return orAs(EVENTS, Operation.Progress.class);
    }

    public String method() {
        return method;
    }

    /** Segments separated by {@code /}; a segment in braces is a parameter. */
    public String path() {
        return path;
    }

    public Class<Q> request() {
        return request;
    }

    public Class<R> response() {
        return response;
    }

    public Site site() {
        return options.site;
    }

    public Effect effect() {
        return options.effect;
    }

    public boolean needsToken() {
        return options.needsToken;
    }

    /** The statuses of success, the usual one first. */
    public List<Integer> statuses() {
        return options.statuses;
    }

    /** The kinds of body that are not in the request record; usually none. */
    public List<Content> uploads() {
        return List.copyOf(options.uploads);
    }

    /** The kinds of a successful response, the default first. */
    public List<Content> responses() {
        return List.copyOf(options.responses);
    }

    /** {@code POST /v1/graphs}. */
    @Override
    public String toString() {
        return method + " " + path;
    }
}
