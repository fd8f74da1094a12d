package dev.hedgerow.graph;

import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.schema.SchemaStep;
import java.util.List;

/**
 * The effect that a load or restore would have now.
 *
 * @param head the newest commit of the branch
 * @param counts what it would change
 * @param changes the first {@link MergePreview#CHANGES_MAX} changes
 * @param schema what a restore changes in the schema
 */
public record LoadPreview(
        CommitTimestamp head, Counts counts, List<Change> changes, List<SchemaStep> schema) {
    public LoadPreview {
        changes = List.copyOf(changes);
        schema = List.copyOf(schema);
    }

    public LoadPreview(CommitTimestamp head, Counts counts, List<Change> changes) {
        this(head, counts, changes, List.of());
    }
}
