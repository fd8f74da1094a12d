package dev.hedgerow.core;

import dev.hedgerow.api.Endpoint;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * An endpoint with its handler. Before the handler runs, the server rejects unknown query
 * parameters, authenticates the caller, checks the {@link Right}, and only then reads the body.
 *
 * @param handler takes the request record of the endpoint
 * @param admitsLimitedTokens whether a token that is limited to stored queries may call it
 */
public record Route(
        Endpoint<?, ?> endpoint,
        BiFunction<Call, Object, Reply> handler,
        Optional<Right> right,
        boolean admitsLimitedTokens) {

    /**
     * A check that spares the parsing of a body from an unauthorized caller. The use case checks
     * again.
     *
     * @param action for the message: {@code create a graph}
     */
    public record Right(AccessLevel level, String action) {}

    /** The result of the handler is sent as JSON, with the status of the endpoint. */
    public static <Q, R> Route of(Endpoint<Q, R> endpoint, BiFunction<Call, Q, R> handler) {
        int status = endpoint.statuses().getFirst();
        return replying(
                endpoint, (call, request) -> Reply.json(status, handler.apply(call, request)));
    }

    /** For a handler that streams, or that chooses the status or media type. */
    public static <Q> Route replying(Endpoint<Q, ?> endpoint, BiFunction<Call, Q, Reply> handler) {
        return new Route(
                endpoint,
                (call, request) -> handler.apply(call, endpoint.request().cast(request)),
                Optional.empty(),
                false);
    }

    public Route needs(AccessLevel level, String action) {
        return new Route(
                endpoint, handler, Optional.of(new Right(level, action)), admitsLimitedTokens);
    }

    public Route admittingLimitedTokens() {
        return new Route(endpoint, handler, right, true);
    }
}
