package dev.hedgerow.memory;

import dev.hedgerow.core.Core;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.database.host.CheckedMerges;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.Commit.Difference;
import dev.hedgerow.graph.CommitPolicy;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.MergeConflict;
import dev.hedgerow.graph.MergeOutcome;
import dev.hedgerow.graph.MergePreview;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.graph.MergeRequest.Resolution;
import dev.hedgerow.graph.Node;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.query.QueryRequest;
import dev.hedgerow.schema.OpenRow;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The merge by which a standing branch follows {@code main} (docs/internals/reviews.md). */
record MainMerge(MemoryBranch memory) {
    /** See {@link MemoryBranch#follow}. */
    Optional<QueryRequest.Merged> run() {
        Graph graph = memory.graph();
        if (graph.missingCommits(memory.name(), Branch.MAIN) == 0) {
            return Optional.empty();
        }
        MergeRequest merge =
                MergeRequest.of(Branch.MAIN, memory.name(), memory.principal().actor());
        var resolutions = new HashMap<String, Resolution>();
        try {
            if (merge(merge)) {
                return Optional.empty();
            }
            var conflicts =
                    new MergePreview.Page(
                            Difference.Selection.first(0),
                            MergeConflict.LISTED_MAX,
                            Optional.empty());
            resolutions.putAll(
                    joins(
                            memory.core()
                                    .preview(
                                            memory.principal(),
                                            graph,
                                            () -> graph.previewMerge(merge, conflicts))
                                    .conflicts()));
        } catch (HedgerowException _) {
            // A read goes on with the preview, and a write meets the same obstacle with its own
            // error.
        }
        return Optional.of(new QueryRequest.Merged(Branch.MAIN, Optional.of(resolutions)));
    }

    private boolean merge(MergeRequest merge) {
        Core core = memory.core();
        Principal principal = memory.principal();
        Graph graph = memory.graph();
        var _ = core.authorizer().commit(principal, "merge", graph.id().value(), merge.into());
        CommitPolicy policy =
                core.authorizer().guard(principal, graph, merge.into()).proposing(false).ofMerge();
        MergeOutcome outcome =
                core.engine()
                        .merges()
                        .merge(
                                policy,
                                principal.origin(),
                                principal.account(),
                                graph,
                                merge,
                                CheckedMerges.Gate.ofProgram(merge, ""),
                                _ -> {});
        if (outcome instanceof MergeOutcome.Conflicts(var conflicts, _)
                && merge.resolutions().isEmpty()
                && !joins(conflicts).isEmpty()) {
            return merge(merge.resolving(joins(conflicts)));
        }
        return outcome instanceof MergeOutcome.Merged || outcome instanceof MergeOutcome.UpToDate;
    }

    /**
     * An entity of a memory is its name, so one that was forgotten and mentioned again is no other
     * entity. A writer can choose an id and an identity, so only equal names are joined.
     */
    private Map<String, Resolution> joins(List<MergeConflict> conflicts) {
        return conflicts.stream()
                .filter(each ->
                        each.kind() == MergeConflict.Kind.ID_COLLISION
                                && entity(each.ours()).isPresent()
                                && entity(each.ours()).equals(entity(each.theirs())))
                .collect(
                        Collectors.toMap(
                                MergeConflict::id,
                                each ->
                                        new Resolution.Decision(
                                                each.digest(),
                                                new Resolution.Theirs(),
                                                memory.principal().actor())));
    }

    /** The name and the scope of the entity on one side of a conflict. */
    private static Optional<Object> entity(MergeConflict.Side side) {
        if (!(side.value() instanceof Node node)) {
            return Optional.empty();
        }
        OpenRow row = OpenRow.of(node.values());
        return Optional.ofNullable(row.properties().get(MemorySchema.NAME))
                .filter(_ -> MemorySchema.isEntity(row.labels()))
                .map(name ->
                        List.of(
                                name,
                                Optional.ofNullable(row.properties().get(MemorySchema.SCOPE))));
    }
}
