package dev.hedgerow.machines;

import dev.hedgerow.kernel.InstanceId;
import java.time.Instant;

/**
 * A machine that has registered with a provider.
 *
 * @param handle the provider's name for it
 * @param isStopped whether the provider confirms that it does not run
 * @param wantsEmptyVolume whether it has the token of a new cell; otherwise it is a spare while it
 *     has no volume
 * @param lease until when its process is taken to wait for a volume, or to start on one
 */
public record Machine(
        InstanceId id,
        String handle,
        String zone,
        boolean isStopped,
        boolean wantsEmptyVolume,
        Instant lease) {}
