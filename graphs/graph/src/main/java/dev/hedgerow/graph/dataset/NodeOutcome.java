package dev.hedgerow.graph.dataset;

/** What an import does with a node that the files and the graph disagree about. */
enum NodeOutcome {
    /** A user has deleted it. */
    DELETED,
    /** A user has deleted it, and it returns for a relationship. */
    NEEDED,
    /** A user has deleted it, and it returns with its relationships. */
    RESTORED,
    /** The files have removed it, and it stays with its relationships. */
    KEPT,
    /** The files have removed it, and it stays because it is not theirs alone. */
    RELEASED,
    /** The files have removed it, and have won against the edits of it and its relationships. */
    DISCARDED
}
