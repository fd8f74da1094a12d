package dev.hedgerow.server.cell;

import dev.hedgerow.api.OperationEndpoints;
import dev.hedgerow.cells.Cell;
import dev.hedgerow.cells.CellLink;
import dev.hedgerow.cells.Router;
import dev.hedgerow.cells.Topology;
import dev.hedgerow.core.route.Call;
import dev.hedgerow.core.route.Problems;
import dev.hedgerow.core.route.Reply;
import dev.hedgerow.core.route.RunningRequest;
import dev.hedgerow.http.HttpCall;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Reason;
import dev.hedgerow.kernel.Span;
import dev.hedgerow.kernel.Tracer;
import dev.hedgerow.server.rest.RestContext;
import dev.hedgerow.server.session.BrowserSessions;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

/** Sends a call unchanged to another cell, with the token of its caller. */
final class Forwarder {
    /** The number of cells that have passed the request on. */
    static final String HOPS = "hedgerow-hops";

    /** The graph that the sender expects. Without it, the receiver answers itself. */
    static final String GRAPH = "hedgerow-graph";

    /**
     * In a response between cells: the number of the cell that has answered, and the id of the
     * graph.
     */
    static final String OWNER = "hedgerow-owner";

    private static final int SMALL = 64 << 10;
    private static final int FIRST_FAILURE = 400;

    /** Headers of one connection (RFC 9110, 7.6.1), and those that each server sets itself. */
    private static final Set<String> OWN =
            Set.of(
                    "connection",
                    "keep-alive",
                    "te",
                    "trailer",
                    "transfer-encoding",
                    "upgrade",
                    "http2-settings",
                    "proxy-authorization",
                    "host",
                    "expect",
                    "content-length",
                    "date",
                    "cookie",
                    BrowserSessions.HEADER,
                    "authorization",
                    HOPS,
                    GRAPH,
                    RestContext.CLIENT,
                    CellClient.TICKET);

    /** Failures of one member, which another one need not have. */
    private static final Set<Failure> OF_MEMBER = Set.of(Failure.SHUTTING_DOWN, Failure.NOT_READY);

    private final CellLink link;
    private final CellClient client;
    private final MeterRegistry meters;
    private final Tracer tracer;

    Forwarder(CellLink link, CellClient client, MeterRegistry meters, Tracer tracer) {
        this.link = link;
        this.client = client;
        this.meters = meters;
        this.tracer = tracer;
    }

    /**
     * @throws HedgerowException MOVED; UNAVAILABLE; OUTCOME_UNKNOWN for a write whose answer is
     *     lost
     */
    Reply forward(Visit visit, Router.Hop hop) {
        String cell = link.peer(hop.cell()).name();
        Counter.builder("hedgerow.forwarded.requests")
                .description("Requests that this server forwarded to another cell")
                .tag("cell", cell)
                .register(meters)
                .increment();
        Span span = tracer.current().child(Tracer.Kind.CLIENT, "forward");
        span.set("hedgerow.cell", cell);
        return span.around(() -> toAnyMember(visit, hop));
    }

    /** Sends a call to a member of this cell; empty if that has not got it. */
    Optional<Reply> toMember(Visit visit, String instance) {
        Function<Topology, Optional<Supplier<Reply>>> route =
                topology ->
                        topology.peer(link.self())
                                .flatMap(peer ->
                                        peer.members().stream()
                                                .filter(each -> each.instance().equals(instance))
                                                .findAny()
                                                .map(member ->
                                                        () ->
                                                                forward(
                                                                        visit,
                                                                        new Router.Hop(
                                                                                link.self(),
                                                                                Optional.empty()),
                                                                        peer,
                                                                        member)));
        try {
            return route.apply(link.topology())
                    .or(() -> route.apply(link.refresh()))
                    .map(Supplier::get);
        } catch (HedgerowException e) {
            if (e.failure() != Failure.UNAVAILABLE) {
                throw e;
            }
            return Optional.empty();
        }
    }

    private Reply toAnyMember(Visit visit, Router.Hop hop) {
        // once an answer is lost, no later failure may say that nothing was written
        var lost = new ArrayList<HedgerowException>();
        try {
            Reply reply =
                    link.onAnyMember(
                            hop.cell(),
                            (peer, member) -> {
                                try {
                                    return forward(visit, hop, peer, member);
                                } catch (HedgerowException e) {
                                    if (e.failure() != Failure.OUTCOME_UNKNOWN) {
                                        throw e;
                                    }
                                    if (!visit.isRead()) {
                                        if (visit.call().key().isEmpty()) {
                                            throw e;
                                        }
                                        lost.add(e);
                                    }
                                    throw HedgerowException.causedBy(
                                            e,
                                            Failure.UNAVAILABLE,
                                            "the response from %s was lost"
                                                    .formatted(member.url()));
                                }
                            });
            if (lost.isEmpty()
                    || !(reply instanceof Reply.Bytes small)
                    || small.status() < FIRST_FAILURE) {
                return reply;
            }
        } catch (HedgerowException e) {
            if (lost.isEmpty()) {
                throw e;
            }
        }
        throw lost.getFirst();
    }

    private Reply forward(Visit visit, Router.Hop hop, Topology.Peer peer, Cell.Member member) {
        HttpCall call = visit.call();
        if (call.isConsumed()) {
            throw HedgerowException.of(
                    Failure.UNAVAILABLE,
                    "Forwarding to the server hosting the graph failed, so the upload must be sent again");
        }

        HttpRequest.Builder request = request(visit, hop, member);
        CellClient.Exchange exchange =
                client.open(
                        peer,
                        member,
                        visit.principal(),
                        visit.endpoint().equals(OperationEndpoints.WATCH_ALL));
        // If the client disconnects, so does this server, and the other one cancels the work.
        RunningRequest.current().whenAbandoned(exchange::abandon);
        boolean isRelayed = false;
        try {
            HttpResponse<InputStream> response = exchange.send(request, false);
            var headers = new LinkedHashMap<String, String>();
            response.headers()
                    .map()
                    .forEach((name, values) ->
                            headers.put(name.toLowerCase(Locale.ROOT), values.getFirst()));
            headers.keySet().removeAll(OWN);
            String type = headers.getOrDefault("content-type", "application/json");
            if (response.headers().firstValueAsLong("content-length").orElse(Long.MAX_VALUE)
                    > SMALL) {
                isRelayed = true;
                return new Reply.Relay(
                        response.statusCode(), type, response.body(), exchange::close, headers);
            }
            byte[] body = response.body().readAllBytes();
            if (response.statusCode() == Problems.status(Failure.MOVED)) {
                boolean canRepeat = call.key().isPresent() || visit.isRead();
                throwIfOfTheRoute(
                        hop, Problems.parse(body), canRepeat && peer.members().size() > 1);
            }
            return new Reply.Bytes(response.statusCode(), body, type, headers);
        } catch (IOException e) {
            throw client.failed(member, e, false);
        } finally {
            if (!isRelayed) {
                exchange.close();
            }
        }
    }

    private static void throwIfOfTheRoute(
            Router.Hop hop, HedgerowException problem, boolean hasAnotherMember) {
        if (problem.failure() == Failure.MOVED
                || problem.failure() == Failure.OUTCOME_UNKNOWN
                || (hop.graph().isPresent() && problem.has(Reason.UNREACHABLE))) {
            throw problem;
        }
        if (problem.has(Reason.NOT_BEGUN)
                || (hasAnotherMember && OF_MEMBER.contains(problem.failure()))) {
            throw HedgerowException.of(Failure.UNAVAILABLE, String.valueOf(problem.getMessage()));
        }
    }

    private HttpRequest.Builder request(Visit visit, Router.Hop hop, Cell.Member member) {
        HttpCall call = visit.call();
        try {
            HttpRequest.Builder request =
                    HttpRequest.newBuilder(URI.create(member.url() + call.target()))
                            .method(visit.endpoint().method(), body(visit));
            request.header(RestContext.CLIENT, visit.principal().credential().address());
            call.headers()
                    .forEach((name, value) -> {
                        if (!OWN.contains(name)) {
                            request.header(name, value);
                        }
                    });
            call.key().ifPresent(key -> request.setHeader("idempotency-key", key));
            tracer.current()
                    .traceparent()
                    .ifPresent(parent -> request.setHeader(Tracer.TRACEPARENT, parent));
            hop.graph().ifPresent(graph -> request.header(GRAPH, graph.value()));
            return request.header("authorization", "Bearer " + visit.secret())
                    .header(HOPS, Integer.toString(visit.hops() + 1));
        } catch (IllegalArgumentException e) {
            throw Call.invalid("The request cannot be forwarded: " + e.getMessage());
        }
    }

    private static HttpRequest.BodyPublisher body(Visit visit) {
        HttpCall call = visit.call();
        if (!call.hasBody()) {
            return HttpRequest.BodyPublishers.noBody();
        }
        return !visit.endpoint().uploads().isEmpty()
                ? HttpRequest.BodyPublishers.ofInputStream(call::stream)
                : HttpRequest.BodyPublishers.ofByteArray(call.bytes());
    }
}
