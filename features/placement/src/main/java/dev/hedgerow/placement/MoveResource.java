package dev.hedgerow.placement;

import dev.hedgerow.api.FleetEndpoints;
import dev.hedgerow.api.Graph;
import dev.hedgerow.api.Operation;
import dev.hedgerow.cells.Placements;
import dev.hedgerow.core.Core;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.core.access.Privilege;
import dev.hedgerow.core.route.Call;
import dev.hedgerow.core.route.Route;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.OperationId;
import java.util.List;
import java.util.Optional;

/** Moves a graph with its subgraphs to another cell. The routes run in the control cell. */
record MoveResource(Core core, MoveGraph operation) {
    private static final String MOVE_GRAPH = "move a graph";

    List<Route> routes() {
        return List.of(
                Route.of(FleetEndpoints.MOVE_GRAPH, this::move)
                        .needs(Privilege.ADMINISTER, MOVE_GRAPH)
                        .announced(
                                Graph.Move.class,
                                request -> "%s to %s".formatted(request.graph(), request.to())),
                Route.of(FleetEndpoints.DRY_RUN_MOVE, this::plan)
                        .needs(Privilege.ADMINISTER, MOVE_GRAPH));
    }

    /** Fails as {@link #move} would now. */
    private Graph.MovePlan plan(Call call, Graph.Move body) {
        MoveGraph.Report report =
                operation.preview(request(call.principal(), body.graph(), body.to()));
        return new Graph.MovePlan(report.graphs(), report.from(), report.to(), report.bytes());
    }

    private Operation move(Call call, Graph.Move body) {
        Principal principal = call.principal();
        core.authorizer().checkOperator(principal, Privilege.ADMINISTER, MOVE_GRAPH);
        String act = "move %s\n%s".formatted(body.graph(), body.to());
        Optional<String> earlier = core.once().previousResult(principal, call.key(), act);
        if (earlier.isPresent()) {
            return core.operationResource().show(principal, new OperationId(earlier.get()));
        }
        MoveGraph.Request request = request(principal, body.graph(), body.to());
        var _ = operation.preview(request);
        return core.operationResource().start(call, act, operation, request);
    }

    /** The graph is a name of the caller's tenant, or the id of any graph. */
    private MoveGraph.Request request(Principal principal, String graph, String cell) {
        core.authorizer().checkOperator(principal, Privilege.ADMINISTER, MOVE_GRAPH);
        Placements placements = core.cells().placements();
        try (var now = core.store().snapshot()) {
            GraphId id =
                    (GraphId.matches(graph)
                                    ? placements.find(now, new GraphId(graph))
                                    : placements.find(now, principal.tenant(), graph))
                            .filter(row -> row.state().isLive())
                            .orElseThrow(() ->
                                    HedgerowException.of(
                                            Failure.GRAPH_NOT_FOUND,
                                            "There is no graph '%s'. To move another tenant's graph, give its id"
                                                    .formatted(graph)))
                            .graph();
            return new MoveGraph.Request(
                    id.value(), core.cells().registry().require(now, cell).number());
        }
    }
}
