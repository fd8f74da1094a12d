package dev.hedgerow.fleet.decide;

import dev.hedgerow.fleet.AllocateRequest;
import dev.hedgerow.fleet.Attachment;
import dev.hedgerow.fleet.DeletionRecord;
import dev.hedgerow.fleet.PlacementState;
import dev.hedgerow.fleet.registry.Keys;
import dev.hedgerow.fleet.registry.PlacementRow;
import dev.hedgerow.fleet.registry.PlacementRows;
import dev.hedgerow.fleet.registry.RegistryRowCodec;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.DurableFiles;
import dev.hedgerow.kernel.Failpoints;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Transaction;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Removes a graph from the registry, then from the disk, and then releases its slot. */
public final class PlacementRemover {
    private static final int SUBGRAPHS_NAMED = 10;

    private final Store store;
    private final Clock clock;
    private final VolumeLifecycle volumeLifecycle;
    private final Failpoints<FleetFailpoints.Remove> steps;

    public PlacementRemover(
            Store store,
            Clock clock,
            VolumeLifecycle volumeLifecycle,
            Failpoints<FleetFailpoints.Remove> steps) {
        this.store = store;
        this.clock = clock;
        this.volumeLifecycle = volumeLifecycle;
        this.steps = steps;
    }

    public DeletionRecord deallocate(Transaction tx, GraphId graph) {
        PlacementRow row = PlacementRows.require(tx, graph);
        if (row.removed().isPresent()) {
            return certificate(row, row.removed().get());
        }
        refuseSubgraphs(tx, graph);
        Instant now = RegistryRowCodec.now(clock);
        PlacementRow removed = PlacementRows.put(tx, row.deleting(now), 0, Failpoints.none());
        steps.reached(FleetFailpoints.Remove.TOMBSTONE_WRITTEN);
        return certificate(removed, now);
    }

    private static void refuseSubgraphs(Reader reader, GraphId graph) {
        List<String> subgraphs =
                reader
                        .scan(Keys.subgraphsOf(graph), SUBGRAPHS_NAMED, Reader.Direction.ASCENDING)
                        .stream()
                        .map(entry -> Keys.last(entry.key()))
                        .toList();
        if (!subgraphs.isEmpty()) {
            throw HedgerowException.of(
                    Failure.WRONG_STATE,
                    "graph %s has subgraphs; delete them first: %s".formatted(graph, subgraphs));
        }
    }

    public DeletionRecord clear(GraphId graph) {
        PlacementRow row = store.transact(tx -> PlacementRows.require(tx, graph));
        Instant removed = removed(row);
        if (row.state() == PlacementState.DELETED) {
            return certificate(row, removed);
        }
        Attachment attachment =
                volumeLifecycle
                        .here(row.volume())
                        .orElseThrow(() ->
                                HedgerowException.of(
                                        Failure.WRONG_STATE,
                                        ("volume %s with the files of graph %s is not "
                                                        + "attached here; clear it where it is")
                                                .formatted(row.volume(), graph)));
        DurableFiles.delete(attachment.folder(graph));
        steps.reached(FleetFailpoints.Remove.FILES_REMOVED);
        return store.transact(tx -> free(tx, graph));
    }

    private DeletionRecord free(Transaction tx, GraphId graph) {
        PlacementRow row = PlacementRows.require(tx, graph);
        Instant removed = removed(row);
        if (row.state() == PlacementState.DELETED) {
            return certificate(row, removed);
        }
        PlacementRow deleted = row.deleted(RegistryRowCodec.now(clock));
        return certificate(PlacementRows.put(tx, deleted, 0, Failpoints.none()), removed);
    }

    private static Instant removed(PlacementRow row) {
        Optional<Instant> removed = row.removed();
        return removed.orElseThrow(() ->
                HedgerowException.of(
                        Failure.WRONG_STATE,
                        "graph %s is %s; only a deleted graph is cleared"
                                .formatted(row.graph(), RegistryRowCodec.name(row.state()))));
    }

    private static DeletionRecord certificate(PlacementRow row, Instant removed) {
        AllocateRequest request = row.request();
        return new DeletionRecord(
                row.graph(),
                request.owner(),
                row.volume(),
                request.parent(),
                removed,
                row.cleared());
    }
}
