package dev.hedgerow.fleet.decide;

import dev.hedgerow.kernel.Failpoints;

/** Failpoints in the procedures that place graphs and attach volumes. */
public record FleetFailpoints(
        Failpoints<Allocate> allocate, Failpoints<Attach> attach, Failpoints<Remove> remove) {
    public static FleetFailpoints none() {
        return new FleetFailpoints(Failpoints.none(), Failpoints.none(), Failpoints.none());
    }

    public enum Allocate {
        CHOSEN,
        ROW_WRITTEN,
        SLOT_TAKEN,
        INDEXED,
        COMMITTED
    }

    public enum Attach {
        EPOCH_RAISED,
        PROVIDER_ATTACHED,
        RECORDED,
        DETACHING_RECORDED,
        PROVIDER_DETACHED
    }

    public enum Remove {
        TOMBSTONE_WRITTEN,
        FILES_REMOVED
    }
}
