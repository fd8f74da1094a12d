package dev.hedgerow.fleet;

import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.kernel.VolumeId;
import java.nio.file.Path;

/**
 * A volume that this process has attached.
 *
 * @param root the volume's folder
 */
public record Attachment(VolumeId volume, InstanceId instance, long epoch, Path root) {
    static final String GRAPHS = "graphs";

    /** The folder for the files of a graph. It may not exist. */
    public Path folder(GraphId graph) {
        return root.resolve(GRAPHS).resolve(graph.value());
    }
}
