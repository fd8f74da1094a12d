package dev.hedgerow.api;

import dev.hedgerow.api.schema.Constraint;
import java.util.Optional;

/** Three-way merges: of a branch, and to undo or repeat a commit. */
public interface MergeEndpoints {

    /**
     * Merges one branch into another, with any number of changes. Conflicts without a resolution
     * are the problem {@code merge_conflict}, which lists the first 1,000. Into main or a protected
     * branch, a merge, revert or cherry-pick whose result fails a check is rejected with {@code
     * check_failed}, unless an administrator gives a reason. During a large merge, other writers of
     * {@code into} are rejected with {@code locked}. A client that disconnects from its events
     * cancels it.
     */
    Endpoint<MergeInGraph, WriteResult> MERGE =
            Endpoint.post("/v1/graphs/{graph}/merge", MergeInGraph.class, WriteResult.class)
                    .withProgress();

    record MergeInGraph(String graph, History.Merge body) {}

    /**
     * Shows the first 1,000 changes that a merge would make, and a page of its conflicts. Writes
     * nothing.
     */
    Endpoint<DryRunMergeRequest, History.MergePreview> DRY_RUN_MERGE =
            Endpoint.post(
                            "/v1/graphs/{graph}/merge/dry-run",
                            DryRunMergeRequest.class,
                            History.MergePreview.class)
                    .readOnly();

    record DryRunMergeRequest(String graph, History.DryRunMerge body) {}

    /** Runs the checks of {@code into} on the result of a merge, as its review would. */
    Endpoint<CheckMergeRequest, History.MergeChecks> CHECK_MERGE =
            Endpoint.get(
                    "/v1/graphs/{graph}/merge/checks",
                    CheckMergeRequest.class,
                    History.MergeChecks.class);

    record CheckMergeRequest(
            String graph, String from, @Constraint(byDefault = "main") Optional<String> into) {}

    /**
     * Resolves conflicts of the kind {@code duplicate} in an open graph, with one commit on the
     * merged branch: its nodes take the ids of the target branch's nodes, with their relationships.
     * An entity with an {@code id-collision} gets a new id, so that the merge keeps both. It takes
     * up to 1,000; repeat it until {@code counts} is empty.
     */
    Endpoint<UnifyDuplicatesRequest, WriteResult> UNIFY_DUPLICATES =
            Endpoint.post(
                    "/v1/graphs/{graph}/merge/unify",
                    UnifyDuplicatesRequest.class,
                    WriteResult.class);

    record UnifyDuplicatesRequest(String graph, History.Unify body) {}

    /**
     * Undoes the rows of one commit of the branch, with a new commit. It is a three-way merge whose
     * base is the commit, so later changes stay. Conflicts fail with {@code merge_conflict}. A
     * merge is undone against the commit before it on its branch.
     */
    Endpoint<PickRequest, WriteResult> REVERT =
            Endpoint.post("/v1/graphs/{graph}/revert", PickRequest.class, WriteResult.class)
                    .withProgress();

    record PickRequest(String graph, History.Pick body) {}

    /** Shows what a revert would change, and its conflicts. Writes nothing. */
    Endpoint<DryRunPickRequest, History.MergePreview> DRY_RUN_REVERT =
            Endpoint.post(
                            "/v1/graphs/{graph}/revert/dry-run",
                            DryRunPickRequest.class,
                            History.MergePreview.class)
                    .readOnly();

    record DryRunPickRequest(String graph, History.DryRunPick body) {}

    /**
     * Repeats the rows of one commit of any branch, with a new commit. Conflicts fail with {@code
     * merge_conflict}.
     */
    Endpoint<PickRequest, WriteResult> CHERRY_PICK =
            Endpoint.post("/v1/graphs/{graph}/cherry-pick", PickRequest.class, WriteResult.class)
                    .withProgress();

    /** Shows what a cherry-pick would change, and its conflicts. Writes nothing. */
    Endpoint<DryRunPickRequest, History.MergePreview> DRY_RUN_CHERRY_PICK =
            Endpoint.post(
                            "/v1/graphs/{graph}/cherry-pick/dry-run",
                            DryRunPickRequest.class,
                            History.MergePreview.class)
                    .readOnly();
}
