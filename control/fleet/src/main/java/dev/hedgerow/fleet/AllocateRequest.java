package dev.hedgerow.fleet;

import dev.hedgerow.fleet.registry.FieldLimits;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import java.util.Optional;

/**
 * A request to place a graph on a volume.
 *
 * @param tier the name of a tier; for a subgraph, the tier of its parent
 * @param parent the parent of a subgraph; a subgraph is placed on its parent's volume and takes no
 *     slot
 */
public record AllocateRequest(Owner owner, GraphId graph, String tier, Optional<GraphId> parent) {
    public AllocateRequest {
        FieldLimits.word("tier", tier);
        if (parent.isPresent() && parent.get().equals(graph)) {
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST,
                    "graph %s cannot be its own subgraph".formatted(graph));
        }
    }

    /** A request for a graph without a parent. */
    public static AllocateRequest of(Owner owner, GraphId graph, Tier tier) {
        return new AllocateRequest(owner, graph, tier.name(), Optional.empty());
    }

    public AllocateRequest below(GraphId parent) {
        return new AllocateRequest(owner, graph, tier, Optional.of(parent));
    }
}
