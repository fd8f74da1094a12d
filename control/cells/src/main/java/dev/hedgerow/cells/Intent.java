package dev.hedgerow.cells;

import dev.hedgerow.kernel.GraphId;
import java.util.Optional;

/**
 * A change of a cell's catalog: the state and name that a graph has afterwards.
 *
 * @param actor who created the graph
 * @param state active, deleted or purged
 * @param creation set exactly if the graph is new
 */
public record Intent(
        GraphId graph,
        String tenant,
        String actor,
        String name,
        Placement.State state,
        Optional<Requirements> creation) {
    public static Intent create(
            GraphId graph, String tenant, String actor, String name, Requirements wanted) {
        return new Intent(graph, tenant, actor, name, Placement.State.ACTIVE, Optional.of(wanted));
    }
}
