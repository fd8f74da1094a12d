package dev.hedgerow.automation;

import dev.hedgerow.database.host.GraphPart;
import dev.hedgerow.graph.CatalogEntry;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.operations.Schedules;
import dev.hedgerow.operations.State;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Tuple;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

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

    /** The request of every action names its graph in the field {@code graph}. */
    @Override
    public List<Omission> replaced(Transaction tx, CatalogEntry graph, GraphId successor) {
        schedules.moveGroup(
                tx,
                graph.id().value(),
                successor.value(),
                json ->
                        JsonMapper.shared()
                                .readValue(json, ObjectNode.class)
                                .put("graph", successor.value())
                                .toString());
        return List.of();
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
