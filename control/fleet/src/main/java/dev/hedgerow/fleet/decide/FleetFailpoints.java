package dev.hedgerow.fleet.decide;

import dev.hedgerow.kernel.Failpoints;

/** Failpoints in the procedure that attaches a volume. */
public record FleetFailpoints(Failpoints<Attach> attach) {
    public static FleetFailpoints none() {
        return new FleetFailpoints(Failpoints.none());
    }

    public enum Attach {
        EPOCH_RAISED,
        PROVIDER_ATTACHED,
        RECORDED
    }
}
