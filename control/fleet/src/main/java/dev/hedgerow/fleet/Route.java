package dev.hedgerow.fleet;

import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.kernel.VolumeId;
import java.util.Optional;

/**
 * The address of the instance that has attached a volume.
 *
 * @param epoch of the volume's last attach; servers and writers with another epoch are refused
 * @param host the instance that serves it; empty while the volume is not attached
 */
public record Route(VolumeId volume, long epoch, Optional<Host> host) {
    /** The instance that has attached the volume, and its current address. */
    public record Host(InstanceId instance, String address) {}
}
