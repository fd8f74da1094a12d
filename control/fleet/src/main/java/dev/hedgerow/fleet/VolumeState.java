package dev.hedgerow.fleet;

/** The lifecycle state of a volume. */
public enum VolumeState {
    /** No instance holds the volume. */
    AVAILABLE,

    ATTACHED,
    RETIRED;

    /** An attached volume is attached again, with a new epoch, at each start of an instance. */
    static final Transitions<VolumeState> TRANSITIONS =
            Transitions.of(VolumeState.class)
                    .from(AVAILABLE, ATTACHED)
                    .from(ATTACHED, ATTACHED, RETIRED)
                    .build();
}
