package dev.hedgerow.core.catalog;

import dev.hedgerow.cells.Router;
import dev.hedgerow.graph.CatalogEntry;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Reason;
import dev.hedgerow.store.Store;
import java.util.Optional;

/** The graphs that this cell serves. */
record LocalCatalog(Store store, Graphs graphs) implements Router.Catalog {
    @Override
    public Optional<GraphId> find(String tenant, String nameOrId) {
        if (GraphId.matches(nameOrId)) {
            return graphs.find(new GraphId(nameOrId))
                    .filter(entry -> entry.tenant().equals(tenant))
                    .map(CatalogEntry::id);
        }
        try (var now = store.snapshot()) {
            return graphs.find(now, tenant, nameOrId);
        }
    }

    @Override
    public Optional<Integer> releasedTo(GraphId graph) {
        try {
            var _ = graphs.entry(graph);
            return Optional.empty();
        } catch (HedgerowException e) {
            if (e.failure() != Failure.MOVED && e.failure() != Failure.GRAPH_NOT_FOUND) {
                throw e;
            }
            return Reason.MOVED_TO.in(e.context()).map(cell -> ((Number) cell).intValue());
        }
    }
}
