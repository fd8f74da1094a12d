package dev.hedgerow.server.cell;

import dev.hedgerow.api.Endpoint;
import dev.hedgerow.api.QueryEndpoints;
import dev.hedgerow.api.StoredQueryEndpoints;
import dev.hedgerow.cells.CellLink;
import dev.hedgerow.cluster.Cluster;
import dev.hedgerow.cluster.ClusterMember;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.core.access.Privilege;
import dev.hedgerow.core.catalog.GraphLocator;
import dev.hedgerow.core.cypher.TransactionHandle;
import dev.hedgerow.core.route.Reply;
import dev.hedgerow.cypher.Cypher;
import dev.hedgerow.http.Handler;
import dev.hedgerow.http.HttpCall;
import dev.hedgerow.http.HttpRoute;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Ids;
import dev.hedgerow.server.rest.RestContext;
import io.micrometer.core.instrument.MeterRegistry;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Stands in front of the REST routes of a server. While its fleet has one cell, it adds nothing to
 * a request that succeeds.
 */
public final class Gateway {
    private static final int JOIN_BYTES_MAX = 1 << 10;
    private static final Set<Failure> MAYBE_ELSEWHERE =
            Set.of(Failure.GRAPH_NOT_FOUND, Failure.OPERATION_NOT_FOUND, Failure.MOVED);

    /** The engine takes these off Jetty's thread unless they are short reads. */
    private static final Set<Endpoint<?, ?>> STATEMENTS =
            Set.of(QueryEndpoints.QUERY, StoredQueryEndpoints.RUN_STORED_QUERY);

    private final RestContext context;
    private final Environment environment;

    private volatile @Nullable Dispatcher dispatcher;
    private volatile @Nullable Forwarder forwarder;

    public Gateway(RestContext context, Environment environment) {
        this.context = context;
        this.environment = environment;
    }

    /** Must be called before the context opens. */
    public void open(GraphLocator fleet, CellClient client, MeterRegistry meters) {
        var toOthers = new Forwarder(fleet.link(), client, meters, environment.tracer());
        forwarder = toOthers;
        var proxy = new GraphProxy(fleet, toOthers, new Ids(environment));
        dispatcher =
                new Dispatcher(
                        fleet, proxy, new FleetLists(context, fleet, proxy, routes(), environment));
    }

    /** The REST API of the whole fleet. */
    public List<HttpRoute> routes() {
        return Stream.concat(
                        RestContext.endpoints().stream().map(this::route),
                        context.sessions().routes().stream())
                .toList();
    }

    private HttpRoute route(Endpoint<?, ?> endpoint) {
        var route = HttpRoute.of(endpoint, call -> handle(endpoint, call));
        return STATEMENTS.contains(endpoint) ? route.startingInline() : route;
    }

    /** The calls between cells, which are no part of the API. */
    public HttpRoute link() {
        return HttpRoute.post(
                CellClient.RPC_PATH + "{method}",
                call -> {
                    String method = call.parameter("method");
                    int max = method.equals(CellLink.JOIN) ? JOIN_BYTES_MAX : CellLink.BYTES_MAX;
                    byte[] answer =
                            context.core()
                                    .locator()
                                    .link()
                                    .receive(
                                            call.header(CellClient.TICKET).orElse(""),
                                            method,
                                            () -> call.binary(max));
                    return new Reply.Bytes(200, answer, "application/octet-stream", Map.of());
                });
    }

    private Reply handle(Endpoint<?, ?> endpoint, HttpCall call) {
        Handler local =
                received ->
                        context.serve(
                                endpoint, received, caller -> atHolder(endpoint, received, caller));
        if (endpoint.site() == Endpoint.Site.SERVER) {
            return local.handle(call);
        }
        CellLink link = context.core().locator().link();
        if (!link.topology().isDistributed()) {
            try {
                return local.handle(call);
            } catch (HedgerowException e) {
                // another member can have added the first cell since the last heartbeat
                if (!MAYBE_ELSEWHERE.contains(e.failure())
                        || call.isConsumed()
                        || !link.refresh().isDistributed()) {
                    throw e;
                }
            }
        }
        Optional<String> ticket = call.header(CellClient.TICKET);
        ticket.ifPresent(link::authenticate);
        if (ticket.isPresent() && call.header(Forwarder.GRAPH).isEmpty()) {
            return local.handle(call);
        }
        int hops =
                ticket.flatMap(_ -> call.header(Forwarder.HOPS)).map(Integer::parseInt).orElse(0);
        return Objects.requireNonNull(dispatcher)
                .dispatch(
                        new Visit(
                                endpoint,
                                local,
                                call,
                                context.anyCaller(endpoint, call),
                                context.secret(call),
                                hops));
    }

    /**
     * A load balancer or another cell sends the requests of one transaction or projection to any
     * member.
     */
    private Optional<Reply> atHolder(Endpoint<?, ?> endpoint, HttpCall call, Principal caller) {
        return context.core()
                .cluster()
                // Only a member sends a ticket without a graph, and what it has sent is not sent
                // on.
                .filter(_ ->
                        call.header(CellClient.TICKET).isEmpty()
                                || call.header(Forwarder.GRAPH).isPresent())
                .flatMap(cluster ->
                        holder(cluster, endpoint, call, caller)
                                .filter(member -> !member.equals(cluster.self().value())))
                .flatMap(member ->
                        Objects.requireNonNull(forwarder)
                                .toMember(
                                        new Visit(
                                                endpoint,
                                                received -> context.serve(endpoint, received),
                                                call,
                                                caller,
                                                context.secret(call),
                                                0),
                                        member));
    }

    /** Projections are on the member that Bolt chooses as the graph's writer. */
    private Optional<String> holder(
            Cluster cluster, Endpoint<?, ?> endpoint, HttpCall call, Principal caller) {
        if (Visit.OF_TRANSACTION.contains(endpoint)) {
            return TransactionHandle.member(call.parameter("transaction"));
        }
        if (!endpoint.equals(QueryEndpoints.QUERY)
                || !call.hasBody()
                || !Cypher.mayUseProjections(
                        new String(call.bytes(), StandardCharsets.ISO_8859_1))) {
            return Optional.empty();
        }
        GraphId graph =
                context.core()
                        .authorizer()
                        .entry(caller, Privilege.READ, "query", call.parameter("graph"))
                        .id();
        return ClusterMember.responsible(
                cluster.members().stream()
                        .filter(ClusterMember::answers)
                        .map(ClusterMember::memberId)
                        .toList(),
                graph.value());
    }
}
