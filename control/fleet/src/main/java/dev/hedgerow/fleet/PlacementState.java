package dev.hedgerow.fleet;

/** The lifecycle state of a placement. */
public enum PlacementState {
    /** The slot is reserved. There are no files. */
    RESERVED,
    /** The files of the graph are being created. */
    CREATING,
    ACTIVE,
    MOVING,
    /** Deleted. Its files still exist and hold the slot. */
    DELETING,
    /** Deleted with its files. Owner and time stay, and the id is never used again. */
    DELETED;

    public static final Transitions<PlacementState> TRANSITIONS =
            Transitions.of(PlacementState.class)
                    .from(RESERVED, CREATING, DELETING)
                    .from(CREATING, ACTIVE, DELETING)
                    .from(ACTIVE, MOVING, DELETING)
                    .from(MOVING, ACTIVE, DELETING)
                    .from(DELETING, DELETED)
                    .build();

    public boolean tombstone() {
        return this == DELETING || this == DELETED;
    }

    /** Whether it has reserved disk space that it does not use yet. */
    public boolean promised() {
        return this == RESERVED || this == CREATING;
    }
}
