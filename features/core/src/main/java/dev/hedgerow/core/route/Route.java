package dev.hedgerow.core.route;

import dev.hedgerow.api.Endpoint;
import dev.hedgerow.core.access.Privilege;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * An endpoint with its handler. Before the handler runs, the server rejects unknown query
 * parameters, authenticates the caller, checks the {@link Right}, and only then reads the body.
 *
 * @param handler takes the request record of the endpoint
 * @param right by default, that to read for an endpoint that only reads. The server does not start
 *     if another one has none.
 * @param audit how a call gets into the audit log. By default a read does not, and a change that
 *     needs an administrator is announced. The server does not start if another change has none.
 * @param cost by default {@link Cost#SMALL}, with which a route cannot stream rows
 */
public record Route(
        Endpoint<?, ?> endpoint,
        BiFunction<Call, Object, Reply> handler,
        Optional<Right> right,
        Optional<Audit> audit,
        Cost cost) {
    private static final Audit ANNOUNCED = new Audit.Announced(_ -> "");

    /**
     * The memory that admission reserves for a call before its body is read. What grows with a
     * request is charged on top: its body, the rows that it collects, and a large response.
     *
     * @param paysForLines whether the largest line of its stream counts as working memory, because
     *     nothing else has charged the row behind it
     */
    public record Cost(int bytes, boolean paysForLines) {
        /** A thread, headers, and a small body and response. */
        public static final Cost SMALL = new Cost(32 << 10, false);

        /** Also the first buffer of a stream. The engine charges the rows of a statement. */
        public static final Cost STATEMENT = new Cost(48 << 10, false);

        /** A page of rows, which in a scan of the store is 1 MiB and one row, and its buffers. */
        public static final Cost SCAN = new Cost(2 << 20, true);
    }

    /** How a call gets into the audit log. */
    public sealed interface Audit {
        /**
         * The server writes an entry before each call.
         *
         * @param details of the request record; never a secret, a row or free text
         */
        record Announced(Function<Object, String> details) implements Audit {}

        /**
         * The handler writes it. {@code AuditTest} calls each such route, and expects its entry.
         */
        record ByItself() implements Audit {}

        /** It has no entry. */
        record None(String reason) implements Audit {}
    }

    /**
     * What the caller needs somewhere. The handler checks it for its graph and branch.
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
                Optional.<Audit>of(new Audit.None("It only reads"))
                        .filter(_ -> endpoint.effect() == Endpoint.Effect.READ),
                Cost.SMALL);
    }

    public Route costs(Cost declared) {
        return new Route(endpoint, handler, right, audit, declared);
    }

    public Route needs(Privilege level, String action) {
        return new Route(
                endpoint,
                handler,
                Optional.of(new Right(level, action, false)),
                audit.or(() -> Optional.of(ANNOUNCED).filter(_ -> level == Privilege.ADMINISTER)),
                cost);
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
                audit,
                cost);
    }

    /** For a read that takes a whole graph out. */
    public Route announced() {
        return with(ANNOUNCED);
    }

    /** For a setting that is in the body, and not in the path. */
    public <Q> Route announced(Class<Q> request, Function<Q, String> details) {
        if (request != endpoint.request()) {
            throw new IllegalArgumentException(
                    "Internal error: the endpoint %s takes no request of %s; report this as a bug"
                            .formatted(endpoint, request));
        }
        return with(new Audit.Announced(each -> details.apply(request.cast(each))));
    }

    public Route auditedByItself() {
        return with(new Audit.ByItself());
    }

    public Route unaudited(String reason) {
        return with(new Audit.None(reason));
    }

    /** For a write whose only effect is a commit. */
    public Route onlyCommits() {
        return unaudited("The history has the commit with its actor");
    }

    private Route with(Audit declared) {
        return new Route(endpoint, handler, right, Optional.of(declared), cost);
    }

    /** Whether it needs more than the right to read. Cypher needs that only for its commit. */
    public boolean changes() {
        return endpoint.effect() != Endpoint.Effect.READ
                && right.filter(each ->
                                each.level() != Privilege.READ && each.level() != Privilege.RUN)
                        .isPresent();
    }
}
