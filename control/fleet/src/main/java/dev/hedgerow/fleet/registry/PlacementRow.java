package dev.hedgerow.fleet.registry;

import dev.hedgerow.fleet.AllocateRequest;
import dev.hedgerow.fleet.PlacementState;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.VolumeId;
import java.time.Instant;
import java.util.Optional;

/**
 * A placement as it is stored, without its route.
 *
 * @param removed set only for a tombstone
 * @param cleared set when the files of a tombstone are deleted
 */
public record PlacementRow(
        AllocateRequest request,
        VolumeId volume,
        PlacementState state,
        long epoch,
        Optional<Instant> removed,
        Optional<Instant> cleared) {
    public static PlacementRow reserved(AllocateRequest request, VolumeId volume) {
        return new PlacementRow(
                request, volume, PlacementState.RESERVED, 1, Optional.empty(), Optional.empty());
    }

    public GraphId graph() {
        return request.graph();
    }

    public boolean subgraph() {
        return request.parent().isPresent();
    }

    /** The same placement on another volume, under the next epoch. */
    PlacementRow on(VolumeId other) {
        return new PlacementRow(request, other, state, epoch + 1, removed, cleared);
    }

    public PlacementRow in(PlacementState to) {
        return next(to, removed, cleared);
    }

    public PlacementRow deleting(Instant at) {
        return next(PlacementState.DELETING, Optional.of(at), cleared);
    }

    public PlacementRow deleted(Instant at) {
        return next(PlacementState.DELETED, removed, Optional.of(at));
    }

    private PlacementRow next(
            PlacementState to, Optional<Instant> removedAt, Optional<Instant> clearedAt) {
        PlacementState.TRANSITIONS.checked(graph(), state, to);
        return new PlacementRow(request, volume, to, epoch, removedAt, clearedAt);
    }
}
