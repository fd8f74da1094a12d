package dev.hedgerow.fleet;

import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.kernel.VolumeId;
import java.util.List;
import java.util.Optional;

/**
 * The content of a volume according to its manifest and folders.
 *
 * @param epoch of its last attach
 * @param instance the last holder, until it detaches the volume
 * @param graphs with a folder on the volume, ordered
 */
public record VolumeDescription(
        VolumeId volume,
        long epoch,
        Optional<InstanceId> instance,
        List<GraphId> graphs,
        VolumeSpace space) {
    public VolumeDescription {
        graphs = List.copyOf(graphs);
    }
}
