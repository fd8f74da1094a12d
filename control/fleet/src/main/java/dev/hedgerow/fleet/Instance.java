package dev.hedgerow.fleet;

import dev.hedgerow.kernel.InstanceId;
import java.time.Instant;

/**
 * A registered server.
 *
 * @param epoch grows with each incarnation that joins; callers with an older one are refused
 * @param incarnation the process that joined last
 * @param beat the time of the last heartbeat
 */
public record Instance(
        InstanceId id,
        InstanceSpec spec,
        InstanceState state,
        long epoch,
        String incarnation,
        Instant beat) {
    public Instance in(InstanceState next) {
        InstanceState.TRANSITIONS.checked(id, state, next);
        return new Instance(id, spec, next, epoch, incarnation, beat);
    }
}
