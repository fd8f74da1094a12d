package dev.hedgerow.database.host;

import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.operations.OperationType;
import dev.hedgerow.operations.Operations;
import dev.hedgerow.operations.Origin;
import dev.hedgerow.operations.Steps;
import dev.hedgerow.operations.Target;
import dev.hedgerow.store.Transaction;
import java.util.List;

/**
 * Operation that backfills the indexes which a merge or revert has brought, or a new branch has
 * inherited.
 */
final class FillIndexes implements OperationType<FillIndexes.Request>, Branch.Backfills {
    private final Graphs graphs;
    private final Operations operations;

    FillIndexes(Graphs graphs, Operations operations) {
        this.graphs = graphs;
        this.operations = operations;
    }

    /** The stored request. */
    public record Request(String graph, String branch) {}

    @Override
    public void request(Transaction tx, GraphId graph, String branch) {
        Origin origin = Origin.of("indexes", graphs.entry(tx.snapshot(), graph).tenant());
        // Agents can cause these on their branches, so they use the agents' share of the workers.
        var _ =
                operations.enqueue(
                        tx,
                        this,
                        new Request(graph.value(), branch),
                        branch.equals(Branch.MAIN) ? origin : origin.preemptible());
    }

    @Override
    public String kind() {
        return "fill-indexes";
    }

    @Override
    public Class<Request> request() {
        return Request.class;
    }

    @Override
    public List<Target> targets(Request request) {
        return List.of(
                Target.shared("graph", request.graph()),
                RequestOperation.target(request.graph(), request.branch()));
    }

    @Override
    public void run(Request request, Steps steps) {
        Graph graph = graphs.open(new GraphId(request.graph()));
        steps.run(
                "fill",
                () -> {
                    try {
                        graph.fillIndexes(
                                request.branch(), rows -> steps.progress().at(rows, "rows"));
                    } catch (HedgerowException e) {
                        // a deleted branch needs no index
                        if (e.failure() != Failure.BRANCH_NOT_FOUND) {
                            throw e;
                        }
                    }
                });
    }
}
