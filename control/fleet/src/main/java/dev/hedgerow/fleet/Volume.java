package dev.hedgerow.fleet;

import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.kernel.VolumeId;
import java.util.Optional;

/**
 * A registered volume.
 *
 * @param instance the holder, while it is attached
 * @param epoch grows with each start of a holder
 */
public record Volume(
        VolumeId id,
        VolumeSpec spec,
        VolumeState state,
        Optional<InstanceId> instance,
        long epoch) {
    public Volume attachedTo(InstanceId holder) {
        return next(VolumeState.ATTACHED, Optional.of(holder), epoch + 1);
    }

    public Volume retired() {
        return next(VolumeState.RETIRED, Optional.empty(), epoch);
    }

    private Volume next(VolumeState to, Optional<InstanceId> by, long number) {
        VolumeState.TRANSITIONS.checked(id, state, to);
        return new Volume(id, spec, to, by, number);
    }
}
