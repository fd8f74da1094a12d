package dev.hedgerow.machines;

import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.kernel.VolumeId;
import java.time.Instant;
import java.util.Optional;

/**
 * A volume as its provider knows it.
 *
 * @param handle the provider's name for it
 * @param epoch grows with each attachment; 0 before the first
 * @param holder the machine to which it is attached, also while that begins or ends
 */
public record Disk(
        VolumeId id,
        String handle,
        String zone,
        int gibibytes,
        long epoch,
        Optional<InstanceId> holder) {
    /** The largest gp3 volume that all regions have. */
    public static final int GIBIBYTES_MAX = 16_384;

    /** Whether it is attached to the machine. */
    public boolean isOn(InstanceId machine) {
        return holder.equals(Optional.of(machine));
    }

    /** Refuses an attachment that another one has overtaken. */
    public void checkAttach(InstanceId machine, long next) {
        if (epoch > next || (holder.isPresent() && !isOn(machine))) {
            throw HedgerowException.of(
                    Failure.WRONG_STATE,
                    "The volume %s (attachment number %d) is attached to %s, so the instance %s cannot attach it (as number %d): another attachment came first. See 'hedgerow fleet volume list --provider'"
                            .formatted(
                                    id,
                                    epoch,
                                    holder.map(InstanceId::value).orElse("no instance"),
                                    machine,
                                    next));
        }
    }

    /** A copy of a volume at one moment. */
    public record Snapshot(
            VolumeId volume, String name, String handle, Instant created, String state) {}
}
