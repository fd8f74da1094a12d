package dev.hedgerow.placement;

import dev.hedgerow.database.ErasureReport.Copy;
import dev.hedgerow.database.host.GraphPart;
import dev.hedgerow.database.host.ModelNeeds;
import dev.hedgerow.graph.CatalogEntry;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.moves.Moves;
import dev.hedgerow.operations.Steps;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import java.util.List;
import java.util.Optional;

/**
 * What moves leave of a graph: rows of ownership here, and copies in other cells. It also speaks
 * for the models of the graph itself.
 */
record MovePart(EraseCopy copies, ModelNeeds models) implements GraphPart {
    @Override
    public String name() {
        return "moves";
    }

    @Override
    public List<KeyRange> keys(GraphId graph) {
        return List.of();
    }

    @Override
    public List<KeyRange> erase(GraphId graph, boolean isWhole, CommitTimestamp upTo) {
        return List.of(Moves.keys());
    }

    @Override
    public List<Copy> eraseCopies(GraphId graph, Steps steps) {
        return copies.everywhere(graph, steps).stream()
                .map(note -> new Copy("cell", note))
                .toList();
    }

    @Override
    public Optional<String> needsAwake(Reader reader, CatalogEntry graph) {
        return Moves.isLeaving(reader, graph.id().value())
                ? Optional.of("it is moving")
                : Optional.empty();
    }

    @Override
    public Optional<Needs> needs() {
        return Optional.of(models);
    }
}
