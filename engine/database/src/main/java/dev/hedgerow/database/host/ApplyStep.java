package dev.hedgerow.database.host;

/** The steps of a schema migration, in order. */
enum ApplyStep {
    /** The branch has the new version, or it is pending. */
    CHANGED,
    /** Between two pages of rows. */
    MIGRATING,
    COMMITTED,
    FILLED,
    CLEARED
}
