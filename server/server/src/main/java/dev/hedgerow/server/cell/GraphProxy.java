package dev.hedgerow.server.cell;

import dev.hedgerow.api.Endpoint;
import dev.hedgerow.api.RowEndpoints;
import dev.hedgerow.cells.Router;
import dev.hedgerow.core.catalog.GraphLocator;
import dev.hedgerow.core.route.Reply;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Ids;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Takes a call to the cell that has its graph, and repeats it when the graph moves away under it.
 */
final class GraphProxy {

    private final Ids ids;
    private final GraphLocator fleet;
    private final Router router;
    private final Forwarder forwarder;

    GraphProxy(GraphLocator fleet, Forwarder forwarder, Ids ids) {
        this.ids = ids;
        this.fleet = fleet;
        this.router = fleet.router();
        this.forwarder = forwarder;
    }

    /** The answer of one cell, which does not pass the call on. */
    Reply inCell(Visit visit, int cell) {
        return cell == fleet.link().self()
                ? visit.here()
                : forwarder.forward(visit, new Router.Hop(cell, Optional.empty()));
    }

    Reply atOwner(Visit visit, String graph) {
        if (readsAfterCommit(visit.endpoint())) {
            visit.call().assignKey(ids.body());
        }
        Reply reply =
                visit.hops() > 0
                        ? step(visit, graph)
                        : persistently(visit, graph, () -> step(visit, graph));
        // a stream does its work after its headers, so the first server cannot repeat it
        return StreamRetry.of(
                reply,
                write ->
                        persistently(
                                visit,
                                graph,
                                () -> {
                                    write.accept(step(visit, graph));
                                    return reply;
                                }));
    }

    /**
     * Such a write can fail with MOVED after its commit, so only a key makes its repetition safe.
     */
    private static boolean readsAfterCommit(Endpoint<?, ?> endpoint) {
        return endpoint.effect() != Endpoint.Effect.READ
                && endpoint.path().contains("/{graph}/")
                && !endpoint.equals(RowEndpoints.MUTATE)
                && !Visit.QUERIES.contains(endpoint);
    }

    private Reply persistently(Visit visit, String graph, Supplier<Reply> request) {
        return router.persistently(
                visit.principal().tenant(), graph, () -> !visit.call().isConsumed(), request);
    }

    private Reply step(Visit visit, String graph) {
        String tenant = visit.principal().tenant();
        Router.Hop hop =
                router.next(
                        tenant,
                        graph,
                        visit.call()
                                .header(Forwarder.GRAPH)
                                .filter(_ -> visit.hops() > 0)
                                .map(GraphId::new));
        if (hop.graph().isEmpty()) {
            return withoutOwner(visit, graph);
        }
        if (hop.cell() == fleet.link().self()) {
            Reply reply = visit.here();
            return visit.hops() == 0
                    ? reply
                    : reply.with(Forwarder.OWNER, hop.cell() + " " + hop.graph().get());
        }
        if (visit.hops() >= Router.HOPS_MAX) {
            throw Router.lost(graph);
        }
        Reply reply = forwarder.forward(visit, hop);
        String owner =
                visit.hops() == 0
                        ? reply.headers().remove(Forwarder.OWNER)
                        : reply.headers().get(Forwarder.OWNER);
        if (owner != null) {
            String[] parts = owner.split(" ", 2);
            router.learn(
                    tenant,
                    graph,
                    new Router.Hop(Integer.parseInt(parts[0]), Optional.of(new GraphId(parts[1]))));
        }
        return reply;
    }

    /** The route reports the missing graph. This cell's memory of a move is out of date. */
    private static Reply withoutOwner(Visit visit, String graph) {
        try {
            return visit.here();
        } catch (HedgerowException e) {
            throw e.failure() == Failure.MOVED
                    ? HedgerowException.of(
                            Failure.GRAPH_NOT_FOUND, "There is no graph '%s'".formatted(graph))
                    : e;
        }
    }
}
