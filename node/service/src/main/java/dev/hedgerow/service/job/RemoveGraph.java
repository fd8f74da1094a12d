package dev.hedgerow.service.job;

import dev.hedgerow.graph.DeletedGraphs;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.operations.OperationType;
import dev.hedgerow.operations.Steps;
import dev.hedgerow.operations.Target;
import dev.hedgerow.service.UseCases.ServiceDependencies;
import dev.hedgerow.service.review.ReviewStore;
import java.util.List;

/**
 * Operation that removes the remains of a deleted graph: its open database, its files and its rows.
 */
public final class RemoveGraph implements OperationType<RemoveGraph.Request> {
    public static final String KIND = "remove-graph";

    private final ServiceDependencies serviceDependencies;

    public RemoveGraph(ServiceDependencies serviceDependencies) {
        this.serviceDependencies = serviceDependencies;
    }

    /** What is removed, in addition to the versions in memory and their files. */
    public enum Extent {
        /** Nothing: the graph can be undeleted. */
        MEMORY,
        /** Its releases. An erasure removes the rows. */
        RELEASES,
        /** Its releases, rows and reviews. */
        ROWS
    }

    /** The stored request, with the id and the name of the graph. */
    public record Request(String graph, String name, Extent extent) {}

    @Override
    public String kind() {
        return KIND;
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

    @Override
    public void run(Request request, Steps steps) {
        var graph = new GraphId(request.graph());
        if (request.extent() == Extent.MEMORY) {
            steps.run("close", () -> serviceDependencies.queries().unload(graph));
            return;
        }
        steps.run("close", () -> serviceDependencies.queries().drop(graph));

        if (request.extent() == Extent.RELEASES) {
            return;
        }
        steps.run(
                "rows",
                () ->
                        new DeletedGraphs(serviceDependencies.store(), serviceDependencies.graphs())
                                .removeRows(graph, _ -> {}));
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
