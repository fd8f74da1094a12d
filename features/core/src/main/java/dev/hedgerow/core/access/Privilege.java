package dev.hedgerow.core.access;

/**
 * What a {@link Grant} allows; a policy calls it an action. All but {@link #RUN} include {@link
 * #READ}.
 */
public enum Privilege {
    /** The stored queries that the grant names. */
    RUN,
    /** Everything that reads, on all branches. */
    READ,
    /** Commits, branches, tags, and opening reviews. */
    WRITE,
    /** Changing the schema of a branch, also by a merge. */
    SCHEMA,
    /** Changing the release of a branch. */
    RELEASE,
    /** Approving, returning and merging reviews into a branch. */
    APPROVE,
    /** New graphs. */
    CREATE,
    /** Reading the hidden properties of a graph. */
    UNMASK,
    /** All others, and deletion, protection, tokens, users and the fleet. */
    ADMINISTER
}
