package dev.hedgerow.core;

import dev.hedgerow.api.Endpoint;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * An endpoint with its handler. Before the handler runs, the server rejects unknown query
 * parameters, authenticates the caller, checks the {@link Right}, and only then reads the body.
 *
 * @param handler takes the request record of the endpoint
 * @param right by default, that to read for an endpoint that only reads. The node does not start if
 *     another one has none.
 * @param isAnnounced whether the server writes an entry in the audit log before each call: for
 *     every change that needs an administrator, unless its transaction has one
 */
public record Route(
        Endpoint<?, ?> endpoint,
        BiFunction<Call, Object, Reply> handler,
        Optional<Right> right,
        boolean isAnnounced) {
    /**
     * What the caller needs somewhere. The use case checks it for its graph and branch.
     *
     * @param level {@link Privilege#RUN} admits every caller, also one without a grant
     * @param action for the message: {@code create a graph}
     * @param exemptsPersons whether users may call it about themselves without any grant
     */
    public record Right(Privilege level, String action, boolean exemptsPersons) {}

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
                Optional.of(new Right(Privilege.READ, "read", false))
                        .filter(_ -> endpoint.effect() == Endpoint.Effect.READ),
                false);
    }

    public Route needs(Privilege level, String action) {
        return new Route(
                endpoint,
                handler,
                Optional.of(new Right(level, action, false)),
                level == Privilege.ADMINISTER && endpoint.effect() != Endpoint.Effect.READ);
    }

    /** For stored queries, and for what any caller may know about itself. */
    public Route admittingLimitedTokens() {
        return needs(Privilege.RUN, "call this");
    }

    /** For what users do about themselves, and administrators about all. */
    public Route forPersonsAndAdministrators(String action) {
        return new Route(
                endpoint,
                handler,
                Optional.of(new Right(Privilege.ADMINISTER, action, true)),
                false);
    }

    /** For a read that takes a whole graph out. */
    public Route announced() {
        return new Route(endpoint, handler, right, true);
    }

    public Route auditedByItself() {
        return new Route(endpoint, handler, right, false);
    }

    /** Whether it needs more than the right to read. Cypher needs that only for its commit. */
    public boolean changes() {
        return endpoint.effect() != Endpoint.Effect.READ
                && right.filter(each ->
                                each.level() != Privilege.READ && each.level() != Privilege.RUN)
                        .isPresent();
    }

    public boolean admitsLimitedTokens() {
        return right.filter(each -> each.level() == Privilege.RUN || each.exemptsPersons())
                .isPresent();
    }
}
