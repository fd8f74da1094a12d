package dev.hedgerow.placement;

import dev.hedgerow.api.Cell;
import dev.hedgerow.api.FleetEndpoints;
import dev.hedgerow.api.FleetEndpoints.ExplainPlacementRequest;
import dev.hedgerow.api.FleetEndpoints.ListCellGraphsRequest;
import dev.hedgerow.api.FleetEndpoints.OfCell;
import dev.hedgerow.api.FleetEndpoints.PlanMovesRequest;
import dev.hedgerow.api.FleetEndpoints.PutTierRequest;
import dev.hedgerow.api.FleetEndpoints.RemoveCellRequest;
import dev.hedgerow.api.OfGraph;
import dev.hedgerow.api.Operation;
import dev.hedgerow.cells.Explanation;
import dev.hedgerow.cells.Requirements;
import dev.hedgerow.cells.Tier;
import dev.hedgerow.core.Call;
import dev.hedgerow.core.OperationResource;
import dev.hedgerow.core.Privilege;
import dev.hedgerow.core.Route;
import java.util.List;
import java.util.Optional;

/** REST routes for cells, tiers and placements. */
final class CellRoutes {
    private final FleetUseCases fleet;
    private final OperationResource operations;

    CellRoutes(FleetUseCases fleet, OperationResource operations) {
        this.fleet = fleet;
        this.operations = operations;
    }

    public List<Route> routes() {
        return List.of(
                Route.of(FleetEndpoints.LIST_CELLS, (call, _) -> list(call)),
                Route.of(FleetEndpoints.CREATE_CELL, this::create)
                        .needs(Privilege.ADMINISTER, "change the fleet")
                        .announced(Cell.CreateCell.class, request -> request.name()),
                Route.of(FleetEndpoints.REMOVE_CELL, this::remove)
                        .needs(Privilege.ADMINISTER, "change the fleet"),
                Route.of(FleetEndpoints.CORDON_CELL, (call, request) -> cordon(call, request, true))
                        .needs(Privilege.ADMINISTER, "change the fleet"),
                Route.of(
                                FleetEndpoints.UNCORDON_CELL,
                                (call, request) -> cordon(call, request, false))
                        .needs(Privilege.ADMINISTER, "change the fleet"),
                Route.of(FleetEndpoints.MAINTAIN_CELL, this::maintain)
                        .needs(Privilege.ADMINISTER, "change the fleet"),
                Route.of(FleetEndpoints.DRAIN_CELL, this::drain)
                        .needs(Privilege.ADMINISTER, "change the fleet"),
                Route.of(FleetEndpoints.PLAN_MOVES, this::plan),
                Route.of(FleetEndpoints.REBALANCE_FLEET, (call, _) -> rebalance(call))
                        .needs(Privilege.ADMINISTER, "change the fleet"),
                Route.of(FleetEndpoints.RECONCILE_FLEET, this::reconcile)
                        .needs(Privilege.ADMINISTER, "change the fleet"),
                Route.of(FleetEndpoints.LIST_CELL_GRAPHS, this::graphs),
                Route.of(FleetEndpoints.LIST_TIERS, (call, _) -> tiers(call)),
                Route.of(FleetEndpoints.PUT_TIER, this::putTier)
                        .needs(Privilege.ADMINISTER, "change the fleet")
                        .announced(
                                PutTierRequest.class,
                                request ->
                                        request.body()
                                                .tenants()
                                                .map(names -> "for the tenants " + names)
                                                .orElse("")),
                Route.of(FleetEndpoints.SHOW_PLACEMENT, this::placement),
                Route.of(FleetEndpoints.EXPLAIN_PLACEMENT, this::explain));
    }

    private Cell.Cells list(Call call) {
        return new Cell.Cells(fleet.cells(call.principal()), fleet.moving(call.principal()));
    }

    private Cell create(Call call, Cell.CreateCell body) {
        return fleet.createCell(
                call.principal(),
                body.name(),
                body.tier().orElse(Tier.STANDARD.name()),
                call.key());
    }

    private Cell remove(Call call, RemoveCellRequest request) {
        return fleet.removeCell(call.principal(), request.cell(), request.lost(), call.key());
    }

    private Cell cordon(Call call, OfCell request, boolean isCordoned) {
        return fleet.cordon(call.principal(), request.cell(), isCordoned, call.key());
    }

    private Cell maintain(Call call, FleetEndpoints.MaintainCellRequest request) {
        return fleet.maintain(
                call.principal(), request.cell(), request.body().seconds(), call.key());
    }

    private Cell.PlacementPage graphs(Call call, ListCellGraphsRequest request) {
        int limit = request.page().limit();
        List<Cell.Placement> page =
                fleet.graphsIn(
                        call.principal(), request.cell(), request.page().after().orElse(""), limit);
        return new Cell.PlacementPage(page, request.page().next(page, last -> last.graph()));
    }

    private Cell.Plan plan(Call call, PlanMovesRequest request) {
        var plan = fleet.plan(call.principal(), request.drain());
        return new Cell.Plan(
                plan.stream()
                        .map(each ->
                                new Cell.Transfer(
                                        each.from().name(), each.to().name(), each.graphs()))
                        .toList());
    }

    private Operation drain(Call call, OfCell request) {
        return operations.show(
                call.principal(), fleet.drain(call.principal(), request.cell(), call.key()));
    }

    private Operation rebalance(Call call) {
        return operations.show(call.principal(), fleet.rebalance(call.principal(), call.key()));
    }

    private Operation reconcile(Call call, Cell.Reconcile body) {
        return operations.show(
                call.principal(),
                fleet.reconcile(call.principal(), body.apply().orElse(false), call.key()));
    }

    private Cell.Tiers tiers(Call call) {
        return new Cell.Tiers(
                fleet.tiers(call.principal()).stream().map(CellRoutes::view).toList());
    }

    private Cell.Tier putTier(Call call, PutTierRequest request) {
        Cell.PutTier body = request.body();
        var tier =
                new Tier(
                        request.tier(),
                        body.slots().orElse(Tier.STANDARD.slots()),
                        body.graphBytes().orElse(0L),
                        body.queryBytes().orElse(0L),
                        body.tenants());
        return view(fleet.putTier(call.principal(), tier, call.key()));
    }

    private Cell.Placement placement(Call call, OfGraph request) {
        return fleet.locate(call.principal(), request.graph());
    }

    private Cell.Explanation explain(Call call, ExplainPlacementRequest request) {
        Explanation explanation =
                fleet.explain(
                        call.principal(),
                        request.name(),
                        new Requirements(
                                request.tier(), request.zone(), request.cell(), request.parent()));
        return new Cell.Explanation(
                explanation.chosen().map(cell -> cell.name()),
                explanation.candidates().stream()
                        .map(each ->
                                new Cell.Candidate(
                                        each.cell().name(),
                                        each.graphs(),
                                        each.freeBytes(),
                                        each.load(),
                                        each.refusal()))
                        .toList());
    }

    private static Cell.Tier view(Tier tier) {
        return new Cell.Tier(
                tier.name(),
                tier.slots(),
                Optional.of(tier.graphBytes()).filter(bytes -> bytes > 0),
                Optional.of(tier.queryBytes()).filter(bytes -> bytes > 0),
                tier.tenants());
    }
}
