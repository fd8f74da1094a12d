package dev.hedgerow.fleet;

import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.kernel.VolumeId;
import java.util.Optional;

/**
 * A registered volume.
 *
 * @param expanding whether it is being expanded
 * @param instance the holder, while it is attaching, attached or detaching
 * @param intended the instance that has claimed it, until the attach
 * @param epoch grows with each attach
 */
public record Volume(
        VolumeId id,
        VolumeSpec spec,
        VolumeState state,
        boolean expanding,
        Optional<InstanceId> instance,
        Optional<InstanceId> intended,
        long epoch) {
    public Volume available() {
        return next(VolumeState.AVAILABLE, Optional.empty(), Optional.empty(), epoch);
    }

    public Volume claimed(InstanceId by) {
        return next(VolumeState.CLAIMED, Optional.empty(), Optional.of(by), epoch);
    }

    public Volume attaching(InstanceId by) {
        return next(VolumeState.ATTACHING, Optional.of(by), Optional.of(by), epoch + 1);
    }

    public Volume attached() {
        return next(VolumeState.ATTACHED, instance, Optional.empty(), epoch);
    }

    public Volume detaching() {
        return next(VolumeState.DETACHING, instance, Optional.empty(), epoch);
    }

    public Volume lost() {
        return next(VolumeState.LOST, Optional.empty(), Optional.empty(), epoch);
    }

    public Volume retired() {
        return next(VolumeState.RETIRED, Optional.empty(), Optional.empty(), epoch);
    }

    public Volume expanding(boolean flag) {
        return new Volume(id, spec, state, flag, instance, intended, epoch);
    }

    private Volume next(
            VolumeState to, Optional<InstanceId> by, Optional<InstanceId> promised, long number) {
        VolumeState.TRANSITIONS.checked(id, state, to);
        return new Volume(id, spec, to, expanding, by, promised, number);
    }
}
