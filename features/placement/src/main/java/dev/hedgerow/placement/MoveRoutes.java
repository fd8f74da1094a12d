package dev.hedgerow.placement;

import dev.hedgerow.api.FleetEndpoints;
import dev.hedgerow.api.Graph;
import dev.hedgerow.api.Operation;
import dev.hedgerow.core.Call;
import dev.hedgerow.core.OperationResource;
import dev.hedgerow.core.Privilege;
import dev.hedgerow.core.Route;
import dev.hedgerow.kernel.OperationId;
import java.util.List;

/** Routes that move a graph to another cell. */
final class MoveRoutes {

    private final MoveUseCases moves;
    private final OperationResource operations;

    MoveRoutes(MoveUseCases moves, OperationResource operations) {
        this.moves = moves;
        this.operations = operations;
    }

    public List<Route> routes() {
        return List.of(
                Route.of(FleetEndpoints.MOVE_GRAPH, this::move)
                        .needs(Privilege.ADMINISTER, "move a graph")
                        .announced(
                                Graph.Move.class,
                                request -> "%s to %s".formatted(request.graph(), request.to())),
                Route.of(FleetEndpoints.PLAN_MOVE, this::plan)
                        .needs(Privilege.ADMINISTER, "move a graph"));
    }

    private Operation move(Call call, Graph.Move body) {
        OperationId move = moves.move(call.principal(), body.graph(), body.to(), call.key());
        return operations.show(call.principal(), move);
    }

    private Graph.MovePlan plan(Call call, Graph.Move body) {
        return moves.previewMove(call.principal(), body.graph(), body.to());
    }
}
