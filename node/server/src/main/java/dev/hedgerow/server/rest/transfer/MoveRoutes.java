package dev.hedgerow.server.rest.transfer;

import dev.hedgerow.api.FleetEndpoints;
import dev.hedgerow.api.Graph;
import dev.hedgerow.api.Operation;
import dev.hedgerow.kernel.OperationId;
import dev.hedgerow.server.rest.view.OperationViews;
import dev.hedgerow.server.route.Call;
import dev.hedgerow.server.route.Route;
import dev.hedgerow.service.AccessLevel;
import dev.hedgerow.service.OperationUseCases;
import dev.hedgerow.service.TransferUseCases;
import java.util.List;

/** Routes that move a graph to another cell. */
public final class MoveRoutes {

    private final TransferUseCases transfers;
    private final OperationUseCases operations;

    public MoveRoutes(TransferUseCases transfers, OperationUseCases operations) {
        this.transfers = transfers;
        this.operations = operations;
    }

    public List<Route> routes() {
        return List.of(
                Route.of(FleetEndpoints.MOVE_GRAPH, this::move)
                        .needs(AccessLevel.ADMINISTER, "move a graph"),
                Route.of(FleetEndpoints.PLAN_MOVE, this::plan)
                        .needs(AccessLevel.ADMINISTER, "move a graph"));
    }

    private Operation move(Call call, Graph.Move body) {
        OperationId move = transfers.move(call.principal(), body.graph(), body.to(), call.key());
        return OperationViews.seen(operations.show(call.principal(), move));
    }

    private Graph.MovePlan plan(Call call, Graph.Move body) {
        var plan = transfers.previewMove(call.principal(), body.graph(), body.to());
        return new Graph.MovePlan(plan.graphs(), plan.from(), plan.to(), plan.bytes());
    }
}
