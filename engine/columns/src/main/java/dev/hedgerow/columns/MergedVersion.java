package dev.hedgerow.columns;

import dev.hedgerow.graph.MergePreview;
import dev.hedgerow.schema.Schema;

/**
 * The state that a branch would have after a merge. It is private: nothing is stored, and no other
 * query sees it. It shares all chunks that the merge does not change with the branch.
 *
 * @param base the target branch before the merge
 * @param result in a conflict without a resolution, it has the value of the target branch
 * @param preview with the changes of saved queries, and the number of these conflicts
 * @param bytes of the changed values, the schema and the resolutions
 */
public record MergedVersion(
        GraphVersion base, GraphVersion result, MergePreview preview, long bytes) {
    /** The version of a schema that is not stored. */
    private static final int PRIVATE_SCHEMA = 0;

    /** Another schema can get the number later that a merge would give to this one. */
    static Schema unsaved(Schema schema) {
        return new Schema(
                PRIVATE_SCHEMA,
                schema.nextNumber(),
                schema.interfaces(),
                schema.nodes(),
                schema.edges());
    }
}
