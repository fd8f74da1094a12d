package dev.hedgerow.store.purge;

/** What a member does for a purge. Each step first applies all acknowledged commits. */
enum PurgeStep {
    /** Makes them durable. */
    FLUSH,
    /** Collects the garbage of the ranges, and rewrites their files. */
    COMPACT,
    /** The same without leaving a trace. */
    CLEAN,
    /** Waits until no copy of the store is held for another server, and rolls the Raft logs. */
    ROLL,
    /** Deletes the Raft logs up to where the same purge has rolled them. */
    TRUNCATE
}
