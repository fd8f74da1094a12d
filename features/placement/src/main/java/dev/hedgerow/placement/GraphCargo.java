package dev.hedgerow.placement;

import dev.hedgerow.archives.Hibernation;
import dev.hedgerow.core.Core;
import dev.hedgerow.database.host.GraphPart;
import dev.hedgerow.graph.CatalogEntry;
import dev.hedgerow.graph.DeletedGraphs;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.moves.Cargo;
import dev.hedgerow.moves.Custody;
import dev.hedgerow.operations.Operations;
import dev.hedgerow.operations.Target;
import dev.hedgerow.store.NamedFields;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Transfers;
import dev.hedgerow.store.Tuple;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Everything that belongs to a graph. Its state is its catalog entry, and then that of each {@link
 * GraphPart} that has one.
 */
record GraphCargo(Core core, Predicate<Custody> isObsolete) implements Cargo {
    /** For callers that drop no copies. */
    GraphCargo(Core core) {
        this(core, _ -> false);
    }

    @Override
    public Transfers.Extent extent(String graph) {
        var id = new GraphId(graph);
        return new Transfers.Extent(
                Graphs.keys(id),
                core.engine().parts().keys(id),
                List.of(Operations.queue(target(graph))));
    }

    private static Target target(String graph) {
        return Target.shared("graph", graph);
    }

    private DeletedGraphs catalog() {
        return new DeletedGraphs(core.store(), core.graphs());
    }

    @Override
    public boolean exists(Reader reader, String graph) {
        return catalog().isOwned(reader, new GraphId(graph));
    }

    private CatalogEntry entry(Reader reader, String graph) {
        return core.graphs().entry(reader, new GraphId(graph));
    }

    @Override
    public Tuple state(Reader reader, String graph) {
        if (Hibernation.outline(reader, new GraphId(graph)).isPresent()) {
            throw HedgerowException.of(
                    Failure.LOCKED,
                    "The graph %s was hibernated before it could move; try again".formatted(graph));
        }
        return rows(reader, graph);
    }

    /** {@link #state}, also of a hibernated graph. */
    Tuple rows(Reader reader, String graph) {
        CatalogEntry entry = entry(reader, graph);
        var state = new ArrayList<Tuple>();
        state.add(catalog().export(reader, entry.id()).tuple());
        states().forEach(part -> state.add(part.export(reader, entry)));
        return Tuple.ofAll(state);
    }

    @Override
    public void evict(String graph) {
        core.queries().unload(new GraphId(graph));
    }

    @Override
    public boolean mayDrop(Custody row) {
        return isObsolete.test(row);
    }

    private List<GraphPart.State> states() {
        return core.engine().parts().all().stream().flatMap(part -> part.state().stream()).toList();
    }

    private static CatalogEntry entry(String graph, Tuple state) {
        return Graphs.decode(new GraphId(graph), NamedFields.of(state.tuple(0)));
    }

    @Override
    public boolean isBusy(Reader reader, String graph) {
        return core.operations().inFlight(reader, target(graph))
                || core.operations()
                        .inFlight(reader, Target.shared("schemas", entry(reader, graph).tenant()))
                || hasBusyPart(reader, entry(reader, graph));
    }

    private boolean hasBusyPart(Reader reader, CatalogEntry graph) {
        return states().stream().anyMatch(part -> part.isBusy(reader, graph));
    }

    @Override
    public Tuple accept(Reader reader, String graph, Tuple state) {
        CatalogEntry entry = entry(graph, state);
        core.graphs().requireFree(reader, entry.tenant(), entry.name());
        var accepted = new ArrayList<>(List.of(state.tuple(0)));
        states().forEach(part ->
                accepted.add(part.accept(reader, entry, state.tuple(accepted.size()))));
        return Tuple.ofAll(accepted);
    }

    @Override
    public void install(Transaction tx, String graph, Tuple accepted) {
        CatalogEntry entry = entry(graph, accepted);
        catalog().adopt(tx, entry.id(), NamedFields.of(accepted.tuple(0)));
        int position = 1;
        for (GraphPart.State part : states()) {
            part.install(tx, entry, accepted.tuple(position++));
        }
    }

    @Override
    public void release(Transaction tx, String graph, int cell) {
        CatalogEntry entry = entry(tx, graph);
        if (hasBusyPart(tx, entry)) {
            throw HedgerowException.of(
                    Failure.LOCKED,
                    "Cannot move the graph %s while it has work in flight, such as a webhook delivery; try again"
                            .formatted(graph));
        }
        removeParts(tx, entry);
        catalog().release(tx, entry.id(), cell);
    }

    @Override
    public void retain(Transaction tx, String graph, Tuple accepted, int source) {
        catalog().retain(tx, new GraphId(graph), NamedFields.of(accepted.tuple(0)), source);
    }

    private void removeParts(Transaction tx, CatalogEntry graph) {
        core.engine().parts().all().forEach(part -> part.remove(tx, graph));
    }

    /** Ends what a backup had in flight for a graph that this cell no longer owns. */
    void cancelWork(Transaction tx, String graph) {
        var _ = core.operations().cancelAll(tx, target(graph), "graphs");
        removeParts(tx, entry(tx, graph));
    }
}
