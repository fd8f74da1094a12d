package dev.hedgerow.disk;

/** How writes survive a crash. */
public enum Durability {
    /** The storage has a log, which it syncs with every write. */
    OWN_LOG,

    /**
     * The storage has no log. After a crash it is in an earlier state, which has a prefix of all
     * writes. A replicated log repeats the others.
     */
    REPLICATED_LOG
}
