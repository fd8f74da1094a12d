package dev.hedgerow.api;

import dev.hedgerow.api.schema.Constraint;
import dev.hedgerow.api.schema.SchemaName;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * One store of a fleet: a server, or a cluster. The sizes are those of one member at the last
 * heartbeat.
 *
 * @param number 0 for the control cell
 * @param silent whether its heartbeats are missing
 * @param graphs the number of occupied slots, including deleted and arriving graphs but not
 *     subgraphs
 * @param memoryBytes the memory use of the graphs that are loaded for queries
 * @param maintainedUntil until then, its instance is not replaced automatically
 * @param replacementBlocked the rule that keeps its silent instance from being replaced
 * @param writeFailure why it could not commit at its last heartbeat; it then gets no new graphs
 * @param token the token for {@code hedgerow up --cell-token}, valid once within an hour. Only the
 *     first response to the creation contains it.
 */
public record Cell(
        String name,
        int number,
        @Constraint(oneOf = {"joining", "ready", "cordoned", "removed"}) String state,
        boolean silent,
        String tier,
        List<Member> members,
        long graphs,
        long slots,
        long storedBytes,
        long freeBytes,
        long memoryBytes,
        Optional<Instant> heartbeatAt,
        Optional<Instant> maintainedUntil,
        Optional<String> replacementBlocked,
        Optional<String> writeFailure,
        Optional<Operation> lastOperation,
        Optional<String> token) {
    /** A server of a cell. */
    @SchemaName("CellMember")
    public record Member(String instance, String url, String zone, List<String> volumes) {}

    /** All cells by number, and the graphs that are moving between them. */
    public record Cells(List<Cell> cells, List<Placement> moves) {}

    /**
     * A request to add a cell.
     *
     * @param tier the cell's tier; default: standard
     */
    public record CreateCell(String name, Optional<String> tier) {}

    /**
     * A request to suspend automatic replacement.
     *
     * @param seconds the duration in seconds from now; 0 ends the maintenance
     */
    public record Maintenance(@Constraint(min = 0, max = 2_592_000) int seconds) {}

    /**
     * A class of cells, with the limits of the graphs in them.
     *
     * @param slots the maximum number of graphs in one cell
     * @param graphBytes the maximum size of one graph on disk, with its history; absent for no
     *     limit
     * @param queryBytes the working memory of one token on one server; absent for the limit of the
     *     server
     * @param tenants the tenants that may create graphs in it; absent for all. Only the operator
     *     sees them.
     */
    public record Tier(
            String name,
            int slots,
            Optional<Long> graphBytes,
            Optional<Long> queryBytes,
            Optional<List<String>> tenants) {}

    /** All tiers, by name. */
    public record Tiers(List<Tier> tiers) {}

    /**
     * All limits of a tier.
     *
     * @param slots the maximum number of graphs in one cell; default: 100,000
     * @param tenants the tenants that may create graphs in it; default: all
     */
    public record PutTier(
            @Constraint(min = 1, max = 1_000_000) Optional<Integer> slots,
            Optional<Long> graphBytes,
            Optional<Long> queryBytes,
            Optional<List<String>> tenants) {}

    /**
     * Where a new graph may be placed. All that are given must hold.
     *
     * @param tier the required tier; default: standard, unless a cell or a parent decides
     * @param zone an availability zone in which the cell must have a member
     * @param parent the parent graph. The new graph stays in the parent's cell and moves with it.
     */
    public record Requirements(
            Optional<String> tier,
            Optional<String> zone,
            Optional<String> cell,
            Optional<String> parent) {}

    /**
     * The cell of a graph.
     *
     * @param owner who created it
     * @param destination the cell to which it is moving
     * @param epoch grows with each attempt to move it
     * @param route the URLs of the cell's servers. Every other server forwards to them.
     */
    public record Placement(
            String graph,
            String name,
            String owner,
            String tenant,
            String cell,
            String tier,
            Optional<String> parent,
            @Constraint(oneOf = {"reserved", "active", "moving", "deleted"}) String state,
            Optional<String> destination,
            long epoch,
            List<String> route) {}

    /**
     * Where a new graph would go.
     *
     * @param chosen the chosen cell; absent if no cell can take it
     */
    @SchemaName("PlacementExplanation")
    public record Explanation(Optional<String> chosen, List<Candidate> candidates) {}

    /**
     * A cell that was considered.
     *
     * @param load its graphs with the new one, divided by the free GiB of its disk. The lowest
     *     wins.
     * @param refusal why the cell cannot take the graph; absent if it can
     */
    @SchemaName("PlacementCandidate")
    public record Candidate(
            String cell, long graphs, long freeBytes, double load, Optional<String> refusal) {}

    /** What a drain or a rebalance would move. */
    @SchemaName("FleetPlan")
    public record Plan(List<Transfer> transfers) {}

    /** The number of graphs that would move from one cell to another. */
    public record Transfer(String source, String destination, long graphs) {}

    /**
     * A request to compare registry, cells and volumes.
     *
     * @param dryRun only list the repairs, without changing the registry
     */
    public record Reconcile(Optional<Boolean> dryRun) {}

    /**
     * A page of placements. {@code next} is the position of the next page, empty on the last one.
     */
    public record PlacementPage(List<Placement> placements, Optional<String> next)
            implements Paged {}
}
