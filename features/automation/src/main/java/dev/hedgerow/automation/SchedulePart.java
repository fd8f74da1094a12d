package dev.hedgerow.automation;

import dev.hedgerow.database.host.GraphPart;
import dev.hedgerow.graph.Graph.CatalogEntry;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.operations.Schedules;
import dev.hedgerow.operations.State;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Tuple;
import java.util.List;
import java.util.Optional;

/** The schedules of a graph. Deleting it pauses them. */
record SchedulePart(Schedules schedules) implements GraphPart, GraphPart.State {
    @Override
    public String name() {
        return "schedules";
    }

    @Override
    public List<KeyRange> keys(GraphId graph) {
        return List.of();
    }

    @Override
    public void deleted(Transaction tx, GraphId graph) {
        schedules.pauseGroup(tx, graph.value());
    }

    @Override
    public void remove(Transaction tx, CatalogEntry graph) {
        schedules.removeGroup(tx, graph.id().value());
    }

    @Override
    public Optional<State> state() {
        return Optional.of(this);
    }

    @Override
    public Tuple export(Reader reader, CatalogEntry graph) {
        return schedules.exportGroup(reader, graph.id().value());
    }

    @Override
    public void install(Transaction tx, CatalogEntry graph, Tuple accepted) {
        schedules.importGroup(tx, accepted);
    }
}
