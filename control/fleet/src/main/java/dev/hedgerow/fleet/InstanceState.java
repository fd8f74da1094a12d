package dev.hedgerow.fleet;

/** The lifecycle state of an instance. */
public enum InstanceState {
    /** Registered; not yet serving. */
    JOINING,
    /** Serves, and takes new graphs. */
    READY,
    /** Serves, and takes no new graphs. */
    CORDONED,
    /** Its graphs are being moved away. */
    DRAINING,
    /** No heartbeat for too long. */
    LOST,
    /** Retired permanently. Its id is never used again. */
    RETIRED;

    public static final Transitions<InstanceState> TRANSITIONS =
            Transitions.of(InstanceState.class)
                    .from(JOINING, READY, LOST, RETIRED)
                    .from(READY, CORDONED, LOST)
                    .from(CORDONED, READY, DRAINING, LOST)
                    .from(DRAINING, CORDONED, LOST, RETIRED)
                    .from(LOST, READY, RETIRED)
                    .build();
}
