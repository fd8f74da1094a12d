package dev.hedgerow.fleet.registry;

import dev.hedgerow.fleet.AllocateRequest;
import dev.hedgerow.fleet.Owner;
import dev.hedgerow.fleet.PlacementState;
import dev.hedgerow.fleet.decide.FleetFailpoints;
import dev.hedgerow.kernel.Failpoints;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.VolumeId;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Tuple;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Rows of placements: {@code (state, tenant, owner, tier, parent or null, volume, epoch, removed or
 * null, cleared or null)}, times in milliseconds since 1970.
 */
public final class PlacementRows {
    private PlacementRows() {}

    public static Optional<PlacementRow> find(Reader reader, GraphId graph) {
        return reader.get(Keys.placement(graph)).map(PlacementRows::row);
    }

    public static PlacementRow require(Reader reader, GraphId graph) {
        return find(reader, graph)
                .orElseThrow(() ->
                        HedgerowException.of(
                                Failure.PLACEMENT_NOT_FOUND,
                                "graph %s has no placement; allocate one".formatted(graph)));
    }

    /** A placement that an index refers to. */
    public static PlacementRow named(Reader reader, Reader.Entry index) {
        return find(reader, new GraphId(Keys.last(index.key())))
                .orElseThrow(() ->
                        HedgerowException.of(
                                Failure.CORRUPT,
                                "the registry's index key %s has no row; restore it from a backup"
                                        .formatted(index.key())));
    }

    /** Writes the row with its index keys. */
    public static PlacementRow put(
            Transaction tx,
            PlacementRow row,
            long promised,
            Failpoints<FleetFailpoints.Allocate> steps) {
        tx.put(Keys.placement(row.graph()), Tuple.record(fields(row)));
        steps.reached(FleetFailpoints.Allocate.ROW_WRITTEN);
        if (row.state() == PlacementState.DELETED) {
            releaseSlot(tx, row);
        } else {
            takeSlot(tx, row, promised);
        }
        steps.reached(FleetFailpoints.Allocate.SLOT_TAKEN);
        index(tx, row);
        steps.reached(FleetFailpoints.Allocate.INDEXED);
        return row;
    }

    /** Moves a placement to another volume, with the disk space that it has reserved. */
    public static void move(Transaction tx, PlacementRow row, VolumeId to) {
        put(tx, row.on(to), releaseSlot(tx, row), Failpoints.none());
    }

    private static void takeSlot(Transaction tx, PlacementRow row, long promised) {
        Key slot = slot(row);
        Optional<Long> before = tx.get(slot).map(PlacementRows::promised);
        long graphs = before.isPresent() || row.subgraph() ? 0 : 1;
        GraphCounters.add(tx, row.volume(), graphs, promised - before.orElse(0L));
        tx.put(slot, Tuple.record(List.of(promised)));
    }

    /** Returns the disk space that the placement had reserved. */
    private static long releaseSlot(Transaction tx, PlacementRow row) {
        Key slot = slot(row);
        Optional<Long> before = tx.get(slot).map(PlacementRows::promised);
        if (before.isEmpty()) {
            return 0;
        }
        GraphCounters.add(tx, row.volume(), row.subgraph() ? 0 : -1, -before.get());
        tx.delete(slot);
        return before.get();
    }

    private static Key slot(PlacementRow row) {
        return Keys.volumeGraph(row.volume(), row.subgraph(), row.graph());
    }

    private static void index(Transaction tx, PlacementRow row) {
        var owner = Keys.ownerGraph(row.request().owner(), row.graph());
        var parent = row.request().parent().map(graph -> Keys.parentGraph(graph, row.graph()));
        if (row.state().tombstone()) {
            tx.delete(owner);
            parent.ifPresent(tx::delete);
        } else {
            tx.put(owner, RegistryRowCodec.NOTHING);
            parent.ifPresent(key -> tx.put(key, RegistryRowCodec.NOTHING));
        }
    }

    /** The reserved bytes in an entry of {@link Keys#graphsOn}. */
    public static long promised(Reader.Entry entry) {
        return entry.record(fields -> fields.number(0));
    }

    private static List<@Nullable Object> fields(PlacementRow row) {
        AllocateRequest request = row.request();
        return Arrays.asList(
                RegistryRowCodec.name(row.state()),
                request.owner().tenant(),
                request.owner().name(),
                request.tier(),
                request.parent().map(GraphId::value).orElse(null),
                row.volume().value(),
                row.epoch(),
                row.removed().map(Instant::toEpochMilli).orElse(null),
                row.cleared().map(Instant::toEpochMilli).orElse(null));
    }

    public static PlacementRow row(Reader.Entry entry) {
        var graph = new GraphId(Keys.last(entry.key()));
        return entry.record(fields ->
                new PlacementRow(
                        new AllocateRequest(
                                new Owner(fields.string(1), fields.string(2)),
                                graph,
                                fields.string(3),
                                RegistryRowCodec.optional(fields, 4).map(GraphId::new)),
                        new VolumeId(fields.string(5)),
                        RegistryRowCodec.state(PlacementState.class, fields.string(0)),
                        fields.number(6),
                        time(fields, 7),
                        time(fields, 8)));
    }

    private static Optional<Instant> time(Tuple fields, int index) {
        return fields.isNull(index)
                ? Optional.empty()
                : Optional.of(Instant.ofEpochMilli(fields.number(index)));
    }
}
