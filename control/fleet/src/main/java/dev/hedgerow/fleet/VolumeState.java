package dev.hedgerow.fleet;

/** The lifecycle state of a volume. */
public enum VolumeState {
    /** Not attached. */
    AVAILABLE,
    /** The epoch is raised, and the provider attaches the volume. */
    ATTACHING,
    /** Attached, and the volume's manifest has its epoch. */
    ATTACHED,
    RETIRED;

    /**
     * An attached volume can become attaching: the same instance attaches it again after a restart,
     * with a new epoch.
     */
    static final Transitions<VolumeState> TRANSITIONS =
            Transitions.of(VolumeState.class)
                    .from(AVAILABLE, ATTACHING)
                    .from(ATTACHING, AVAILABLE, ATTACHING, ATTACHED, RETIRED)
                    .from(ATTACHED, AVAILABLE, ATTACHING, RETIRED)
                    .build();
}
