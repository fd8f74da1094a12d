package dev.hedgerow.service.job;

import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.operations.OperationType;
import dev.hedgerow.operations.Steps;
import dev.hedgerow.operations.Target;
import dev.hedgerow.service.UseCases.ServiceDependencies;
import dev.hedgerow.service.review.ReviewStore;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Operation that removes the remains of a deleted graph: its open database, its files and its rows.
 */
public final class RemoveGraph implements OperationType<RemoveGraph.Request> {
    private final ServiceDependencies serviceDependencies;

    public RemoveGraph(ServiceDependencies serviceDependencies) {
        this.serviceDependencies = serviceDependencies;
    }

    /**
     * The stored request, with ids as text.
     *
     * @param name the name of the graph; older requests have none
     */
    public record Request(String graph, @Nullable String name) {}

    @Override
    public String kind() {
        return "remove-graph";
    }

    @Override
    public Class<Request> request() {
        return Request.class;
    }

    @Override
    public List<Target> targets(Request request) {
        return List.of(
                Target.exclusive("graph", request.graph()),
                Target.exclusive("memory", request.graph()));
    }

    /** The files of the graph are on one node. */
    @Override
    public boolean canRunHere(Request request) {
        return serviceDependencies.fleet().canClear(new GraphId(request.graph()));
    }

    @Override
    public void run(Request request, Steps steps) {
        var graph = new GraphId(request.graph());
        steps.run("close", () -> serviceDependencies.queries().drop(graph));
        steps.run(
                "files",
                () -> {
                    var _ = serviceDependencies.fleet().clear(graph);
                });
        steps.run("rows", () -> serviceDependencies.graphs().purge(graph));
        steps.run(
                "reviews",
                () -> {
                    var _ =
                            serviceDependencies
                                    .store()
                                    .transact(tx -> {
                                        ReviewStore.purge(tx, graph);
                                        return graph;
                                    });
                });
    }
}
