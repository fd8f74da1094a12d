package dev.hedgerow.cells;

import dev.hedgerow.kernel.GraphId;
import java.util.Optional;

/**
 * A change of a cell's catalog: the state and name that a graph has afterwards.
 *
 * @param actor who created the graph
 * @param state active, deleted or purged
 * @param creation set exactly if the graph is new
 * @param successor a new graph that takes the name, parent and subgraphs of this deleted one
 */
public record Intent(
        GraphId graph,
        String tenant,
        String actor,
        String name,
        Placement.State state,
        Optional<Requirements> creation,
        Optional<GraphId> successor) {
    /** A change without a successor. */
    public Intent(
            GraphId graph,
            String tenant,
            String actor,
            String name,
            Placement.State state,
            Optional<Requirements> creation) {
        this(graph, tenant, actor, name, state, creation, Optional.empty());
    }

    /** Deletes a graph, and puts a new one in its place. */
    public static Intent replace(
            GraphId graph, String tenant, String actor, String name, GraphId successor) {
        return new Intent(
                graph,
                tenant,
                actor,
                name,
                Placement.State.DELETED,
                Optional.empty(),
                Optional.of(successor));
    }

    public static Intent create(
            GraphId graph, String tenant, String actor, String name, Requirements wanted) {
        return new Intent(graph, tenant, actor, name, Placement.State.ACTIVE, Optional.of(wanted));
    }
}
