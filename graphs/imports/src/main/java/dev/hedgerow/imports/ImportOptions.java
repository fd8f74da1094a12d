package dev.hedgerow.imports;

import java.util.Optional;

/**
 * What happens to rows that cannot be loaded as they are.
 *
 * @param repeated which of several rows with the same key counts
 * @param missing what happens to references without a node
 * @param sync whether the load deletes rows that the files lack
 * @param current the rows of the graph, if it exists
 */
public record ImportOptions(
        RepeatedKeys repeated, MissingNodes missing, boolean sync, Optional<TargetGraph> current) {
    /** The last row counts, and referenced nodes are created: no row and no reference is lost. */
    public static final ImportOptions DEFAULT =
            new ImportOptions(RepeatedKeys.LAST, MissingNodes.CREATE, false, Optional.empty());

    /** Which of several rows with the same key counts. */
    public enum RepeatedKeys {
        FIRST,
        LAST
    }

    /** What happens to a reference whose node has no row. */
    public enum MissingNodes {
        /** The node is created with its key alone. */
        CREATE,
        /** The relationship is left out. */
        SKIP
    }
}
