package dev.hedgerow.fleet;

/** The lifecycle state of an instance. */
public enum InstanceState {
    /** Registered; not yet serving. */
    JOINING,
    READY,
    /** No heartbeat for too long. */
    LOST,
    /** Retired permanently. Its id is never used again. */
    RETIRED;

    public static final Transitions<InstanceState> TRANSITIONS =
            Transitions.of(InstanceState.class)
                    .from(JOINING, READY, LOST, RETIRED)
                    .from(READY, LOST, RETIRED)
                    .from(LOST, READY, RETIRED)
                    .build();
}
