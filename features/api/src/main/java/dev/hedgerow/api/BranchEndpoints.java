package dev.hedgerow.api;

import java.util.Optional;

/** Branches, tags and commits. */
public interface BranchEndpoints {

    /** Lists the branches, ordered by name. */
    Endpoint<PageOfGraph, History.Branches> LIST_BRANCHES =
            Endpoint.get("/v1/graphs/{graph}/branches", PageOfGraph.class, History.Branches.class);

    record PageOfGraph(String graph, PageRequest page) {}

    /** Shows a branch, with its relation to its parent. */
    Endpoint<OfBranch, History.Branch> SHOW_BRANCH =
            Endpoint.get(
                    "/v1/graphs/{graph}/branches/{branch}", OfBranch.class, History.Branch.class);

    /**
     * Lists a branch with all its descendants, in one response. The tree of {@code main} has every
     * branch. It compares no branches, so it is much cheaper than their list.
     */
    Endpoint<OfBranch, History.BranchTree> SHOW_BRANCH_TREE =
            Endpoint.get(
                    "/v1/graphs/{graph}/branches/{branch}/tree",
                    OfBranch.class,
                    History.BranchTree.class);

    /** Creates a branch. No rows are copied. */
    Endpoint<CreateBranchRequest, History.Branch> CREATE_BRANCH =
            Endpoint.post(
                            "/v1/graphs/{graph}/branches",
                            CreateBranchRequest.class,
                            History.Branch.class)
                    .withStatus(201);

    record CreateBranchRequest(String graph, History.CreateBranch body) {}

    /**
     * Protects or unprotects a branch. Only merged reviews and administrators can change a
     * protected branch. Requires the right to administer.
     */
    Endpoint<ChangeBranchRequest, History.Branch> CHANGE_BRANCH =
            Endpoint.put(
                    "/v1/graphs/{graph}/branches/{branch}",
                    ChangeBranchRequest.class,
                    History.Branch.class);

    record ChangeBranchRequest(String graph, String branch, History.ChangeBranch body) {}

    /**
     * Deletes a branch, and closes the reviews from and into it. Its forks keep their rows and
     * history, and get its parent as theirs. The response has its last commit.
     */
    Endpoint<OfBranch, History.Branch> DELETE_BRANCH =
            Endpoint.delete(
                    "/v1/graphs/{graph}/branches/{branch}", OfBranch.class, History.Branch.class);

    /**
     * Deletes a branch with all its descendants, but nothing unless the caller may delete each, and
     * none is protected, standing or under review. A tree that does not fit into one transaction is
     * deleted leaves first. An obstacle that arises meanwhile stops that, and the problem has the
     * number of branches that are gone in {@code deleted}.
     */
    Endpoint<OfBranch, History.DeletedTree> DELETE_BRANCH_TREE =
            Endpoint.delete(
                    "/v1/graphs/{graph}/branches/{branch}/tree",
                    OfBranch.class,
                    History.DeletedTree.class);

    record OfBranch(String graph, String branch) {}

    /** Lists the tags, ordered by name. */
    Endpoint<PageOfGraph, History.Tags> LIST_TAGS =
            Endpoint.get("/v1/graphs/{graph}/tags", PageOfGraph.class, History.Tags.class);

    /**
     * Names a commit. The tag keeps it readable, also beyond the retention and after its branch is
     * deleted.
     */
    Endpoint<CreateTagRequest, History.Tag> CREATE_TAG =
            Endpoint.post("/v1/graphs/{graph}/tags", CreateTagRequest.class, History.Tag.class)
                    .withStatus(201);

    record CreateTagRequest(String graph, History.CreateTag body) {}

    /** Deletes a tag. Requires the right to administer. */
    Endpoint<OfTag, History.DeletedTag> DELETE_TAG =
            Endpoint.delete("/v1/graphs/{graph}/tags/{tag}", OfTag.class, History.DeletedTag.class);

    record OfTag(String graph, String tag) {}

    /** Lists the commits of a branch, newest first. */
    Endpoint<ShowLogRequest, History.Log> SHOW_LOG =
            Endpoint.get("/v1/graphs/{graph}/log", ShowLogRequest.class, History.Log.class);

    /**
     * The request of {@link #SHOW_LOG}.
     *
     * @param on a branch, tag, commit or time, at which the log ends. Default: {@code main}.
     */
    record ShowLogRequest(String graph, Optional<String> on, PageRequest page) {}

    /**
     * Reverts a branch to the nodes and relationships that it had at a commit or time, as one new
     * commit. Later commits stay in the history, and the branch keeps its schema: properties that
     * were added since then get their default. During a large revert, other writers of the branch
     * are rejected with {@code locked}. If no row differs, the response has the head. A client that
     * disconnects from its events cancels it.
     */
    Endpoint<RevertToRequest, WriteResult> REVERT_TO =
            Endpoint.post("/v1/graphs/{graph}/revert-to", RevertToRequest.class, WriteResult.class)
                    .withProgress();

    record RevertToRequest(String graph, History.RevertTo body) {}
}
