package dev.hedgerow.database.host;

import dev.hedgerow.graph.DeletedGraphs;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.operations.OperationType;
import dev.hedgerow.operations.Steps;
import dev.hedgerow.operations.Target;
import java.util.List;

/**
 * Operation that removes the remains of a deleted graph: its open database, its files and its rows.
 */
public final class RemoveGraph implements OperationType<RemoveGraph.Request> {
    public static final String KIND = "remove-graph";

    private final Engine engine;

    public RemoveGraph(Engine engine) {
        this.engine = engine;
    }

    /** What is removed, in addition to the versions in memory and their files. */
    public enum Extent {
        /** Nothing: the graph can be undeleted. */
        MEMORY,
        /** Its releases. An erasure removes the rows. */
        RELEASES,
        /** Its releases, its rows, and those of all parts. */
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
            steps.run("close", () -> engine.queries().unload(graph));
            return;
        }
        steps.run("close", () -> engine.queries().drop(graph));

        if (request.extent() == Extent.RELEASES) {
            return;
        }
        steps.run(
                "rows",
                () ->
                        new DeletedGraphs(engine.store(), engine.graphs())
                                .removeRows(graph, _ -> {}));
        steps.commit("parts", tx -> engine.parts().keys(graph).forEach(tx::deleteRange));
    }
}
