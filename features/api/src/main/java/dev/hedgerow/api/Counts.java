package dev.hedgerow.api;

/** The numbers of inserted, updated and deleted rows of one type. */
public record Counts(long inserted, long updated, long deleted) {
    /** All changed rows. */
    public long all() {
        return inserted + updated + deleted;
    }

    /** The inserted and updated rows. */
    public long written() {
        return inserted + updated;
    }
}
