package dev.hedgerow.placement;

import dev.hedgerow.api.Graph;
import dev.hedgerow.cells.Placements;
import dev.hedgerow.core.Authorizer;
import dev.hedgerow.core.Core;
import dev.hedgerow.core.IdempotentExecutor;
import dev.hedgerow.core.Principal;
import dev.hedgerow.core.Privilege;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.OperationId;
import java.util.Optional;

/** Moves of graphs to other cells. */
final class MoveUseCases {
    private final Core core;
    private final Authorizer authorizer;
    private final IdempotentExecutor once;
    private final MoveGraph move;

    MoveUseCases(Core core, MoveGraph move) {
        this.core = core;
        this.move = move;
        authorizer = core.authorizer();
        once = core.once();
    }

    /** Fails as {@link #move} would now. Only in the control cell. */
    public Graph.MovePlan previewMove(Principal principal, String graph, String cell) {
        MoveGraph.Report report = move.preview(moveRequest(principal, graph, cell));
        return new Graph.MovePlan(report.graphs(), report.from(), report.to(), report.bytes());
    }

    /**
     * Starts to move a graph with its subgraphs. Only in the control cell.
     *
     * @param graph a name of the caller's tenant, or the id of any graph
     */
    public OperationId move(Principal principal, String graph, String cell, Optional<String> key) {
        authorizer.checkOperator(principal, Privilege.ADMINISTER, "move a graph");
        String act = "move %s\n%s".formatted(graph, cell);
        return once.previousResult(principal, key, act)
                .map(OperationId::new)
                .orElseGet(() -> {
                    MoveGraph.Request request = moveRequest(principal, graph, cell);
                    var _ = move.preview(request);
                    return once.enqueue(principal, key, act, core.operations(), move, request);
                });
    }

    private MoveGraph.Request moveRequest(Principal principal, String graph, String cell) {
        authorizer.checkOperator(principal, Privilege.ADMINISTER, "move a graph");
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
                                            "There is no graph '%s'. The graph of another tenant needs its id"
                                                    .formatted(graph)))
                            .graph();
            return new MoveGraph.Request(
                    id.value(), core.cells().registry().require(now, cell).number());
        }
    }
}
