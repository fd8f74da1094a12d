package dev.hedgerow.fleet;

/** The lifecycle state of a volume. Expansion is a separate flag. */
public enum VolumeState {
    /** Not attached and not reserved. */
    AVAILABLE,
    /** Reserved for the intended instance. */
    CLAIMED,
    /** The epoch is raised, and the provider attaches the volume. */
    ATTACHING,
    /** Attached, and the volume's manifest has its epoch. */
    ATTACHED,
    DETACHING,
    /** The disk is lost. Its graphs must be rebuilt on another volume. */
    LOST,
    RETIRED;

    /**
     * An attached volume can become attaching: the same instance attaches it again after a restart,
     * with a new epoch.
     */
    static final Transitions<VolumeState> TRANSITIONS =
            Transitions.of(VolumeState.class)
                    .from(AVAILABLE, CLAIMED, LOST, RETIRED)
                    .from(CLAIMED, AVAILABLE, ATTACHING, LOST)
                    .from(ATTACHING, ATTACHING, ATTACHED, DETACHING, LOST)
                    .from(ATTACHED, ATTACHING, DETACHING, LOST)
                    .from(DETACHING, AVAILABLE, LOST)
                    .from(LOST, AVAILABLE, RETIRED)
                    .build();

    /** Whether an instance has the volume, or is attaching or detaching it. */
    boolean live() {
        return this == ATTACHING || this == ATTACHED || this == DETACHING;
    }
}
