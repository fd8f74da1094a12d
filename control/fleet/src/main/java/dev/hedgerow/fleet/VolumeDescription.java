package dev.hedgerow.fleet;

import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.kernel.VolumeId;
import java.util.Optional;

/** The manifest of a volume: the epoch and the instance of its last attach. */
public record VolumeDescription(VolumeId volume, long epoch, Optional<InstanceId> instance) {}
