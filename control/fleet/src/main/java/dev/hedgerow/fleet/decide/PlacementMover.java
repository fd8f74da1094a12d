package dev.hedgerow.fleet.decide;

import dev.hedgerow.fleet.Instance;
import dev.hedgerow.fleet.InstanceState;
import dev.hedgerow.fleet.PlacementState;
import dev.hedgerow.fleet.Volume;
import dev.hedgerow.fleet.registry.InstanceRows;
import dev.hedgerow.fleet.registry.Keys;
import dev.hedgerow.fleet.registry.PlacementRow;
import dev.hedgerow.fleet.registry.PlacementRows;
import dev.hedgerow.fleet.registry.VolumeRows;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.kernel.VolumeId;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Moves graphs to other volumes when their instance is lost for long, or leaves. The files on a
 * volume are copies of what the store has. So only the placement moves, and the new instance makes
 * the files when a query needs them.
 */
public final class PlacementMover {
    private final Store store;
    private final PlacementAllocator placementAllocator;

    public PlacementMover(Store store, PlacementAllocator placementAllocator) {
        this.store = store;
        this.placementAllocator = placementAllocator;
    }

    /** Whether a volume of the instance has a graph. */
    public boolean hasGraphs(InstanceId instance) {
        return store.transact(
                tx -> VolumeRows.of(tx, instance).stream().anyMatch(each -> !isEmpty(tx, each)));
    }

    private static boolean isEmpty(Reader reader, Volume volume) {
        return reader.scan(Keys.graphsOn(volume.id()), 1, Reader.Direction.ASCENDING).isEmpty();
    }

    /** Moves each graph of a lost or retired instance, and reports whether it has moved. */
    public void moveFrom(
            InstanceId instance,
            Consumer<GraphId> moved,
            BiConsumer<GraphId, HedgerowException> failed) {
        List<Volume> volumes = store.transact(tx -> VolumeRows.of(tx, instance));
        for (Volume volume : volumes) {
            HedgerowException noCapacity = null;
            for (GraphId graph : graphsOn(volume.id())) {
                if (noCapacity != null) {
                    // all graphs of a volume need the same tier
                    failed.accept(graph, noCapacity);
                    continue;
                }
                boolean isMoved = false;
                try {
                    isMoved = store.transact(tx -> move(tx, graph, instance, volume.id()));
                } catch (HedgerowException e) {
                    if (e.failure() == Failure.NO_CAPACITY) {
                        noCapacity = e;
                    } else if (e.failure().kind() == Failure.Kind.UNAVAILABLE
                            || e.failure() == Failure.CANCELLED) {
                        throw e;
                    }
                    failed.accept(graph, e);
                }
                if (isMoved) {
                    moved.accept(graph);
                }
            }
        }
    }

    /** The graphs without subgraphs. The slots of the tier limit their number. */
    private List<GraphId> graphsOn(VolumeId volume) {
        var graphs = new ArrayList<GraphId>();
        try (var now = store.snapshot()) {
            for (Reader.Entry entry : now.stream(Keys.slotsOf(volume))) {
                graphs.add(new GraphId(Keys.last(entry.key())));
            }
        }
        return graphs;
    }

    /** Moves a graph with its subgraphs, unless it has moved already or its instance is back. */
    private boolean move(Transaction tx, GraphId graph, InstanceId instance, VolumeId from) {
        if (PlacementResolver.serves(InstanceRows.holder(tx, instance, from))) {
            return false;
        }
        PlacementRow row = PlacementRows.require(tx, graph);
        if (!row.volume().equals(from) || row.state() == PlacementState.DELETED) {
            return false;
        }
        VolumeId to = placementAllocator.choose(tx, row.request());
        for (Reader.Entry entry : tx.stream(Keys.subgraphsOf(graph))) {
            PlacementRows.move(
                    tx, PlacementRows.require(tx, new GraphId(Keys.last(entry.key()))), to);
        }
        PlacementRows.move(tx, row, to);
        return true;
    }

    /** Retires an instance. It keeps its volumes, so that their graphs can be found and moved. */
    public void retire(Transaction tx, InstanceId id) {
        Instance row = InstanceRows.require(tx, id);
        if (row.state() != InstanceState.RETIRED) {
            Instance lost = row.state() == InstanceState.LOST ? row : row.in(InstanceState.LOST);
            InstanceRows.put(tx, lost.in(InstanceState.RETIRED));
        }
    }

    /** Retires the empty volumes of an instance, if it is retired. */
    public void retireVolumes(Transaction tx, InstanceId id) {
        if (InstanceRows.require(tx, id).state() != InstanceState.RETIRED) {
            return;
        }
        for (Volume volume : VolumeRows.of(tx, id)) {
            if (isEmpty(tx, volume)) {
                VolumeRows.put(tx, volume.lost().retired());
            }
        }
    }
}
