package dev.hedgerow.graph.merge;

import dev.hedgerow.graph.ImportRequest;
import dev.hedgerow.graph.MergeConflict;
import dev.hedgerow.graph.MergeOutcome;
import dev.hedgerow.graph.MergePreview;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.graph.branch.ValueOrigins;
import dev.hedgerow.graph.merge.ToOneRelationships.Dispute;
import dev.hedgerow.graph.merge.ToOneRelationships.Version;
import dev.hedgerow.graph.migration.MergeSchemas;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.BranchSnapshot;
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.Violations;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Merges single rows of an import with the rules, conflict ids and resolutions of a branch merge.
 */
public final class ImportConflicts {
    private final GraphContext context;
    private final BranchSnapshot target;
    private final ThreeWayMerge merge;
    private final MergeSides sides;
    private Function<Ref, @Nullable Map<Integer, Object>> returning = _ -> null;

    public ImportConflicts(
            GraphContext context,
            BranchSnapshot target,
            ImportRequest request,
            Violations violations) {
        this.context = context;
        this.target = target;
        BranchOverlay ours = target.layers();
        var schemas =
                new MergeSchemas(
                        context, target.branch(), ours, ours, context.rows(target.branch()));
        MergeRequest resolving =
                MergeRequest.of("", target.branch().name(), "").resolving(request.resolutions());
        sides =
                new MergeSides(
                        MergeBase.State.of(ours),
                        ours,
                        ours,
                        schemas,
                        Optional.empty(),
                        new SkippedRows(Set.of(), ours, ours, schemas.rows()),
                        ConcurrentUpdates.none(context, ours.top().reader()));
        merge =
                new ThreeWayMerge(
                        sides,
                        new Choices(sides, node -> returning.apply(node)),
                        request.overwrites()
                                ? resolving.otherwise(new MergeRequest.Resolution.Theirs())
                                : request.otherwise().map(resolving::otherwise).orElse(resolving),
                        violations,
                        MergePreview.Page.FIRST);
    }

    /**
     * Says with which row a node that the graph lacks would come for a relationship; null if it
     * cannot, and an empty one if the files insert it anyway.
     */
    public void nodesReturnAs(Function<Ref, @Nullable Map<Integer, Object>> rows) {
        returning = rows;
    }

    /** The merged row, which has our values where a conflict stays open. Null is no row. */
    public @Nullable Map<Integer, Object> merge(
            Ref ref,
            @Nullable Map<Integer, Object> base,
            @Nullable Map<Integer, Object> ours,
            @Nullable Map<Integer, Object> theirs) {
        if (Objects.equals(base, theirs) || Objects.equals(ours, theirs)) {
            return ours;
        }
        if (Objects.equals(base, ours)) {
            return theirs;
        }
        if (ours == null) {
            return choose(
                    ref,
                    base,
                    null,
                    theirs,
                    "it was deleted in the graph and changed in the files");
        }
        return theirs == null
                ? removed(ref, base, ours)
                : merge.merge(new RowVersions(ref, base, ours, theirs));
    }

    /** The version that wins if the files have removed an edited row. */
    public @Nullable Map<Integer, Object> removed(
            Ref ref, @Nullable Map<Integer, Object> base, @Nullable Map<Integer, Object> ours) {
        return choose(
                ref, base, ours, null, "it was changed in the graph and removed from the files");
    }

    /**
     * The version that wins a conflict of whole rows. Without a resolution it records the conflict.
     */
    public @Nullable Map<Integer, Object> choose(
            Ref ref,
            @Nullable Map<Integer, Object> base,
            @Nullable Map<Integer, Object> ours,
            @Nullable Map<Integer, Object> theirs,
            String problem,
            MergeConflict.Mention... mentions) {
        return switch (merge.wholeRow(
                new RowVersions(ref, base, ours, theirs),
                MergeConflict.Kind.DELETED_AND_CHANGED,
                problem,
                mentions)) {
            case MergeRequest.Resolution.Theirs _ -> theirs;
            case MergeRequest.Resolution.Base _ -> base;
            case null, default -> ours;
        };
    }

    /** Whether the request names the conflict of a whole row. */
    public boolean isResolved(Ref ref) {
        return merge.conflicts().isResolved(sides.rows().key(ref).toString());
    }

    /**
     * The side that wins the conflict of a node's single reference. Null is no relationship.
     *
     * @param baseCanReturn false if the files remove the node to which the base refers
     */
    public MergeRequest.Resolution.Choice chooseReference(
            Ref source,
            @Nullable Version base,
            @Nullable Version ours,
            @Nullable Version theirs,
            boolean baseCanReturn) {
        return new ToOneRelationships(sides, merge)
                .settle(
                        new Dispute(sides.stored(source), base, ours, theirs, false),
                        merge,
                        baseCanReturn);
    }

    /**
     * The conflicts without a resolution, each with the commit of the manual edit.
     *
     * @throws HedgerowException INVALID_REQUEST if a resolution names no conflict
     */
    public MergeOutcome.Conflicts open() {
        Conflicts all = merge.conflicts();
        all.requireResolutionsUsed();
        var state = new ValueOrigins.State(target.branch(), target.timestamp());
        List<MergeConflict> listed =
                new ConflictSources(context, List.of(), state, state)
                        .of(all.listed().stream().map(this::withMissingEnd).toList()).stream()
                                .map(ImportConflicts::ofImport)
                                .toList();
        return new MergeOutcome.Conflicts(listed, all.total());
    }

    private Conflicts.ConflictRow withMissingEnd(Conflicts.ConflictRow each) {
        return merge.choices()
                .withMissingEnd(
                        each, merge.conflicts(), end -> !Map.of().equals(returning.apply(end)));
    }

    /** The files have no commit, and are no branch. */
    private static MergeConflict ofImport(MergeConflict conflict) {
        return conflict.withCommits(Optional.empty(), conflict.ours().commit(), Optional.empty())
                .withProblem(
                        conflict.property()
                                .map(name ->
                                        "%s: the graph and the files have set %s to different values"
                                                .formatted(conflict.subject(), name))
                                .orElseGet(conflict::problem));
    }
}
