package dev.hedgerow.fleet;

import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.VolumeId;
import java.time.Instant;
import java.util.Optional;

/**
 * Record of a removed graph. A repeated removal returns the same record.
 *
 * @param at the time of the removal from the registry
 * @param cleared when its files were deleted and its slot became free; empty before
 */
public record DeletionRecord(
        GraphId graph,
        Owner owner,
        VolumeId volume,
        Optional<GraphId> parent,
        Instant at,
        Optional<Instant> cleared) {}
