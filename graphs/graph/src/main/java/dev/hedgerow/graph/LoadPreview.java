package dev.hedgerow.graph;

import dev.hedgerow.kernel.CommitTimestamp;
import java.util.List;

/**
 * The effect that a load or restore would have now.
 *
 * @param head the newest commit of the branch
 * @param counts what it would change
 * @param changes the first {@link MergePreview#CHANGES_MAX} changes
 */
public record LoadPreview(CommitTimestamp head, Counts counts, List<Change> changes) {
    public LoadPreview {
        changes = List.copyOf(changes);
    }
}
