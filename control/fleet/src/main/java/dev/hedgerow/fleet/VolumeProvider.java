package dev.hedgerow.fleet;

import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.kernel.VolumeId;

/**
 * Interface to the disks of a fleet: creates and attaches volumes. A provider does not know the
 * registry. It keeps a manifest on each volume and refuses callers with an older epoch than the
 * manifest's.
 *
 * <p>All methods fail with INPUT_OUTPUT or DISK_FULL if the disk does, with VOLUME_NOT_FOUND if the
 * volume does not exist, and with CORRUPT if its manifest cannot be read. The message contains the
 * path.
 */
public interface VolumeProvider extends AutoCloseable {
    /** The name in {@link VolumeSpec#provider}. */
    String name();

    /**
     * Creates an empty volume with epoch 0. An existing volume with this id does not change.
     *
     * @throws dev.hedgerow.kernel.HedgerowException WRONG_STATE if something else has its path
     */
    void create(VolumeId volume);

    /**
     * Attaches the volume exclusively to this process, and writes the epoch to its manifest. A
     * repeated call with the same or a higher epoch is harmless. Never creates a volume.
     *
     * @throws dev.hedgerow.kernel.HedgerowException STALE_EPOCH if the manifest has a higher epoch,
     *     or the same epoch of another instance; LOCKED if another process has attached it
     */
    Attachment attach(VolumeId volume, InstanceId instance, long epoch);

    VolumeDescription describe(VolumeId volume);

    VolumeSpace space(VolumeId volume);

    /** Releases every volume of this process, as the end of the process would. */
    @Override
    void close();
}
