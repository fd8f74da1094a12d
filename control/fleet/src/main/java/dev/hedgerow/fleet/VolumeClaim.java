package dev.hedgerow.fleet;

import dev.hedgerow.kernel.VolumeId;

/**
 * The volume with which an instance {@linkplain Fleet#join joins}.
 *
 * @param epoch the last epoch of the volume that the data directory has recorded, or 0
 * @param takesOver whether another holder is retired. That is only safe for a store on that volume,
 *     because no other instance can then have it open.
 */
public record VolumeClaim(VolumeId id, long epoch, boolean takesOver, VolumeSpace space) {}
