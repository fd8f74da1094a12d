package dev.hedgerow.columns;

import dev.hedgerow.columns.chunk.ChunkTarget;
import dev.hedgerow.columns.table.Tables;
import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.Commit.Difference;
import dev.hedgerow.graph.Edge;
import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.MergePreview;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HeapSize;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.schema.Schema;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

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

    /**
     * Merges into a version of the target branch, so that this branch is read once.
     *
     * @param base of the target branch
     * @throws HedgerowException LIMIT_EXCEEDED if the changes do not fit into the current account
     */
    static MergedVersion of(
            Graph graph, GraphVersion base, MergeRequest request, Clock clock, Deadline deadline) {
        MergePreview preview =
                graph.previewMerge(
                        request,
                        new MergePreview.Page(Difference.Selection.ALL, 0, Optional.empty()),
                        base.commit());
        Tables tables = base.tables();
        if (preview.schema().version() != tables.schema().version()) {
            tables =
                    Layouts.migrated(
                            tables,
                            unsaved(preview.schema()),
                            ChunkTarget.charging(ResourceAccount.current()));
        }
        var result =
                base.with(
                        tables.with(
                                attached(tables, preview.changes()), () -> check(clock, deadline)));
        return new MergedVersion(
                base,
                result,
                preview.with(change -> Schema.isSystem(change.key().type())),
                preview.bytes() + preview.metadataBytes() + HeapSize.of(request.resolutions()));
    }

    /**
     * The changes without new relationships whose ends do not exist. A choice for a conflict can
     * lead to them, and the merge would be refused.
     */
    private static List<Change> attached(Tables tables, List<Change> changes) {
        Map<EntityKey, Boolean> nodes = new HashMap<>();
        for (Change change : changes) {
            if (change instanceof Change.OfNode node) {
                nodes.put(node.key(), node.after().isPresent());
            }
        }
        Predicate<EntityKey.NodeKey> exists =
                key -> nodes.computeIfAbsent(key, _ -> tables.contains(key));
        Predicate<Edge> isAttached =
                edge ->
                        exists.test(end(edge.type().from(), edge.from()))
                                && exists.test(end(edge.type().to(), edge.to()));
        return changes.stream()
                .filter(change ->
                        !(change instanceof Change.OfEdge edge)
                                || edge.kind() != Change.Kind.INSERTED
                                || edge.after().filter(isAttached).isPresent())
                .toList();
    }

    private static EntityKey.NodeKey end(NodeType type, List<Object> key) {
        return new EntityKey.NodeKey(type.name(), key);
    }

    /** Another schema can get the number later that a merge would give to this one. */
    static Schema unsaved(Schema schema) {
        return new Schema(
                PRIVATE_SCHEMA,
                schema.nextNumber(),
                schema.interfaces(),
                schema.nodes(),
                schema.edges());
    }

    private static void check(Clock clock, Deadline deadline) {
        if (deadline.passed(clock)) {
            throw HedgerowException.of(
                    Failure.DEADLINE_EXCEEDED, "Timed out computing the merge. Try again.");
        }
    }
}
