package dev.hedgerow.core;

/** The access of a caller. Each level includes the previous ones. */
public enum AccessLevel {
    /** Read and query. */
    READ,
    /** Change graphs: create, write, branch, merge, load, warm. */
    WRITE,
    /** Change the node and its fleet, and delete graphs. */
    ADMINISTER;

    public boolean includes(AccessLevel needed) {
        return compareTo(needed) >= 0;
    }
}
