package dev.hedgerow.api;

import dev.hedgerow.api.Endpoint.Site;
import dev.hedgerow.api.schema.Preview;
import java.util.Optional;

/** Cells, tiers, placements, instances and volumes. */
@Preview
public interface FleetEndpoints {

    /** Lists the cells of the fleet. Only the tenant {@code default} operates it. */
    Endpoint<NoParameters, Cell.Cells> LIST_CELLS =
            Endpoint.get("/v1/cells", NoParameters.class, Cell.Cells.class);

    /** Adds a cell. For one that has no server yet, it replaces the token. */
    Endpoint<Cell.CreateCell, Cell> CREATE_CELL =
            Endpoint.post("/v1/cells", Cell.CreateCell.class, Cell.class).withStatus(201);

    /** Removes a cell permanently. It fails with {@code wrong_state} while the cell has graphs. */
    Endpoint<RemoveCellRequest, Cell> REMOVE_CELL =
            Endpoint.delete("/v1/cells/{cell}", RemoveCellRequest.class, Cell.class);

    /**
     * The request of {@link #REMOVE_CELL}.
     *
     * @param lost remove a cell that is permanently unreachable: abandon its graphs and free their
     *     names
     */
    record RemoveCellRequest(String cell, boolean lost) {}

    /** Stops placing new graphs in a cell. It keeps serving its existing graphs. */
    Endpoint<OfCell, Cell> CORDON_CELL =
            Endpoint.post("/v1/cells/{cell}/cordon", OfCell.class, Cell.class);

    record OfCell(String cell) {}

    /** Resumes placing new graphs in a cell. */
    Endpoint<OfCell, Cell> UNCORDON_CELL =
            Endpoint.post("/v1/cells/{cell}/uncordon", OfCell.class, Cell.class);

    /** Suspends the automatic replacement of the cell's instance for a given time. */
    Endpoint<MaintainCellRequest, Cell> MAINTAIN_CELL =
            Endpoint.post("/v1/cells/{cell}/maintain", MaintainCellRequest.class, Cell.class);

    record MaintainCellRequest(String cell, Cell.Maintenance body) {}

    /**
     * Cordons a cell and moves its graphs to the others of its tier. It fails with {@code
     * no_capacity} unless all fit.
     */
    Endpoint<OfCell, Operation> DRAIN_CELL =
            Endpoint.post("/v1/cells/{cell}/drain", OfCell.class, Operation.class).withStatus(202);

    /** Lists the graphs of all tenants in a cell by id, with the deleted and the arriving ones. */
    Endpoint<ListCellGraphsRequest, Cell.PlacementPage> LIST_CELL_GRAPHS =
            Endpoint.get(
                    "/v1/cells/{cell}/graphs",
                    ListCellGraphsRequest.class,
                    Cell.PlacementPage.class);

    record ListCellGraphsRequest(String cell, PageRequest page) {}

    /** Lists the moves that a rebalance, or the drain of a cell, would make. */
    Endpoint<DryRunMovesRequest, Cell.Plan> DRY_RUN_MOVES =
            Endpoint.get("/v1/fleet/dry-run", DryRunMovesRequest.class, Cell.Plan.class);

    /**
     * The request of {@link #DRY_RUN_MOVES}.
     *
     * @param drain the cell to drain; default: plan a rebalance
     */
    record DryRunMovesRequest(Optional<String> drain) {}

    /** Moves graphs until the cells of each tier have a similar load. */
    Endpoint<NoParameters, Operation> REBALANCE_FLEET =
            Endpoint.post("/v1/fleet/rebalance", NoParameters.class, Operation.class)
                    .withStatus(202);

    /**
     * Compares registry, cells and volumes, and repairs the registry. The output of the operation
     * has the {@code findings}.
     */
    Endpoint<Cell.Reconcile, Operation> RECONCILE_FLEET =
            Endpoint.post("/v1/fleet/reconcile", Cell.Reconcile.class, Operation.class)
                    .withStatus(202);

    /** Lists the tiers that a new graph can ask for. */
    Endpoint<NoParameters, Cell.Tiers> LIST_TIERS =
            Endpoint.get("/v1/tiers", NoParameters.class, Cell.Tiers.class);

    /** Creates a tier, or replaces all its limits. */
    Endpoint<PutTierRequest, Cell.Tier> PUT_TIER =
            Endpoint.put("/v1/tiers/{tier}", PutTierRequest.class, Cell.Tier.class);

    record PutTierRequest(String tier, Cell.PutTier body) {}

    /** Shows the cell of a graph. */
    Endpoint<OfGraph, Cell.Placement> SHOW_PLACEMENT =
            Endpoint.get("/v1/placements/{graph}", OfGraph.class, Cell.Placement.class);

    /** Shows which cell would get a new graph of this name, and why the others would not. */
    Endpoint<ExplainPlacementRequest, Cell.Explanation> EXPLAIN_PLACEMENT =
            Endpoint.get(
                    "/v1/placement-explanations/{name}",
                    ExplainPlacementRequest.class,
                    Cell.Explanation.class);

    /**
     * The request of {@link #EXPLAIN_PLACEMENT}.
     *
     * @param name the name of the new graph
     * @param tier place the graph in a cell of this tier; default: standard
     * @param zone place the graph in a cell that has a server in this availability zone
     * @param cell place the graph in this cell
     * @param parent place it as a subgraph, in the cell of this graph
     */
    record ExplainPlacementRequest(
            String name,
            Optional<String> tier,
            Optional<String> zone,
            Optional<String> cell,
            Optional<String> parent) {}

    /**
     * Moves a graph with its history and subgraphs to another cell. Requests continue. Only for the
     * operator.
     */
    Endpoint<Graph.Move, Operation> MOVE_GRAPH =
            Endpoint.post("/v1/moves", Graph.Move.class, Operation.class).withStatus(202);

    /** Checks a move. Changes nothing. */
    Endpoint<Graph.Move, Graph.MovePlan> DRY_RUN_MOVE =
            Endpoint.post("/v1/moves/dry-run", Graph.Move.class, Graph.MovePlan.class).readOnly();

    /** Lists the instances, ordered by id. */
    Endpoint<PageRequest, Instance.Page> LIST_INSTANCES =
            Endpoint.get("/v1/instances", PageRequest.class, Instance.Page.class)
                    .at(Site.ALL_CELLS);

    /** Lists the volumes, ordered by id. */
    Endpoint<PageRequest, Volume.Page> LIST_VOLUMES =
            Endpoint.get("/v1/volumes", PageRequest.class, Volume.Page.class).at(Site.ALL_CELLS);

    /**
     * Asks the provider for its instances, volumes and snapshots. It needs no answer of their
     * cells.
     */
    Endpoint<NoParameters, Volume.Provider> SHOW_PROVIDER =
            Endpoint.get("/v1/provider", NoParameters.class, Volume.Provider.class);

    /**
     * Replaces an instance, or creates, grows or snapshots a volume. Requires the right to
     * administer the fleet.
     */
    Endpoint<Volume.ProviderTask, Operation> START_PROVIDER_TASK =
            Endpoint.post("/v1/provider/operations", Volume.ProviderTask.class, Operation.class)
                    .withStatus(202);
}
