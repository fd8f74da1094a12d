package dev.hedgerow.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.hedgerow.api.schema.Constraint;
import dev.hedgerow.api.schema.SchemaName;
import dev.hedgerow.kernel.AppliedMigration;
import dev.hedgerow.kernel.Violation;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Records for branches, commits and differences in the REST API. */
public final class History {
    private History() {}

    /**
     * A branch and its head. Every branch except the first has its parent and the commit at which
     * it starts.
     *
     * @param commit the head of the branch
     * @param parent the parent branch
     * @param forkedAt the commit of the parent at which the branch starts
     * @param isProtected whether only merges of reviews change it
     * @param allowSelfMerge whether authors may merge their own reviews although it is protected
     * @param approvals how many other people must approve a review of it
     * @param owner among tokens with a branch prefix, the only one that may change it
     * @param ahead the number of commits that the parent does not contain, at most 100
     * @param behind the number of commits of the parent that the branch does not contain, at most
     *     100
     * @param last its newest commit
     * @param may what the caller may do: commit to it, merge reviews into it, create branches and
     *     tags, change its schema, its release, or its protection
     * @param expiresAt when its time to live ends, unless it gets a commit
     * @param deleteOnMerge whether its merge deletes it
     */
    public record Branch(
            String graph,
            String name,
            String commit,
            Optional<String> parent,
            Optional<Instant> createdAt,
            Optional<String> forkedAt,
            @JsonProperty("protected") boolean isProtected,
            boolean allowSelfMerge,
            int approvals,
            Optional<String> owner,
            int ahead,
            int behind,
            Optional<Commit> last,
            @Constraint(oneOf = {"write", "merge", "fork", "schema", "release", "protect"})
                    List<String> may,
            Optional<Operation> lastOperation,
            Optional<Instant> expiresAt,
            boolean deleteOnMerge) {}

    /** A page of branches. {@code next} is the position of the next page, empty on the last one. */
    @SchemaName("BranchPage")
    public record Branches(String graph, List<Branch> branches, Optional<String> next)
            implements Paged {}

    /**
     * A branch with all its descendants.
     *
     * @param branches depth first. Among the forks of a branch, the one that changed last is first,
     *     and one that is not indented is last.
     */
    public record BranchTree(String graph, List<TreeEntry> branches) {}

    /**
     * A branch in a tree.
     *
     * @param commit its head; absent if it was deleted while the tree was read
     * @param descendants the number of its forks and of theirs, which are the next entries
     * @param depth the number of forks from the root of the tree to it
     * @param indent its column in a drawing, less than 20. It is that of its parent for a fork that
     *     continues a long line, and otherwise one more.
     */
    public record TreeEntry(
            String name,
            Optional<String> commit,
            Optional<String> parent,
            @JsonProperty("protected") boolean isProtected,
            int descendants,
            int depth,
            int indent) {}

    /**
     * A branch that was deleted with its forks.
     *
     * @param branches how many the request has deleted, with this one
     */
    public record DeletedTree(String graph, String name, int branches) {}

    /** A permanent name for a commit. It can be read wherever a branch can. */
    public record Tag(
            String graph,
            String name,
            String commit,
            Instant createdAt,
            String actor,
            String message) {}

    /** A page of tags. {@code next} is the position of the next page, empty on the last one. */
    @SchemaName("TagPage")
    public record Tags(String graph, List<Tag> tags, Optional<String> next) implements Paged {}

    /**
     * A request to create a tag.
     *
     * @param name the tag's name, unique among the tags and branches of the graph
     * @param at a branch, tag, commit or time. Default: {@code main}.
     */
    public record CreateTag(
            @Constraint(pattern = "^[A-Za-z][A-Za-z0-9._/-]{0,99}$") String name,
            Optional<String> at,
            @Constraint(max = 4096) Optional<String> message) {}

    /** A deleted tag and the commit that it named. */
    public record DeletedTag(String graph, String name, String commit) {}

    /**
     * One commit of a branch.
     *
     * @param mergedFrom the head of the merged branch
     * @param counts the numbers of inserted, changed and deleted rows by type
     * @param readable false if its state is older than the retention of the graph
     * @param origin in a clone, the commit of the origin whose rows, time, actor and message it has
     * @param summary its effect in one line, if it has no message. It names the rows of a small
     *     commit among the first 100 of a log's page, and otherwise has the counts.
     * @param author who wrote all its values, whereas the actor of a merge only merged them. Absent
     *     if several did, or if that is unknown.
     * @param review the review that it merges
     * @param converts whether it is a merge that brings a conversion of a property. It rewrites
     *     that type, so {@code counts} includes rows whose values stay the same. Only a log says
     *     so.
     */
    public record Commit(
            String commit,
            String branch,
            Optional<String> mergedFrom,
            Instant at,
            String actor,
            String message,
            Map<String, Counts> counts,
            boolean readable,
            Optional<String> origin,
            Optional<String> summary,
            Optional<String> author,
            Optional<String> review,
            boolean converts) {}

    /**
     * A page of commits of a branch, newest first. {@code next} is the position of the next page,
     * with older commits.
     */
    @SchemaName("CommitPage")
    public record Log(String graph, String branch, List<Commit> commits, Optional<String> next)
            implements Paged {}

    /**
     * A changed row: {@code data} has the new values and {@code before} the old ones. In an open
     * graph they have the properties, {@code type} is the first label, and {@code key} is the
     * element id.
     *
     * @param entity only for a node of an open graph
     */
    public record Change(
            @Constraint(oneOf = {"insert", "update", "delete"}) String op,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) String type,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) String edge,
            @Nullable Object key,
            @Nullable Object from,
            @Nullable Object to,
            Optional<Map<String, @Nullable Object>> before,
            Optional<Map<String, @Nullable Object>> data,
            Optional<ChangedEntity> entity,
            ChangeView view) {
        /** The change as one line of text. */
        public String line() {
            return view.line(op);
        }
    }

    /**
     * A changed node of an open graph.
     *
     * @param labelsBefore of a node that existed
     * @param labels of a node that exists afterwards
     */
    public record ChangedEntity(
            Optional<List<String>> labelsBefore, Optional<List<String>> labels) {}

    /**
     * A request to unify the duplicates of a merge.
     *
     * @param from the merged branch, which gets the commit
     * @param into the target branch; default: {@code main}
     */
    public record Unify(String from, Optional<String> into, Optional<String> message) {}

    /**
     * The difference between two views.
     *
     * @param counts the numbers of inserted, changed and deleted rows by type
     * @param counted whether {@code counts} is complete. It is not if more than 250,000 rows
     *     differ.
     * @param changes nodes before relationships, ordered by type and key
     * @param truncated whether there are more changes after this page
     * @param next the {@code after} of the next page; absent on the last one
     * @param schema the steps from the schema of one view to that of the other. Absent if there are
     *     none, in a review, and for a caller from whom properties are hidden.
     */
    public record Diff(
            String graph,
            String from,
            String to,
            Map<String, Counts> counts,
            boolean counted,
            List<Change> changes,
            boolean truncated,
            Optional<String> next,
            Optional<List<String>> schema) {}

    /**
     * The preview of a merge. With violations, the merge would be rejected.
     *
     * @param counts the numbers of inserted, changed and deleted rows by type
     * @param recreated the number of nodes and relationships that were deleted and created again
     *     with the same element id and equal values. They are merged too, but are neither in {@code
     *     counts} nor in {@code changes}.
     * @param schema what changes in the schema
     * @param conflicts ordered by id
     * @param inConflict the number of all conflicts
     * @param violations the constraints that the merged rows violate. The merge is rejected.
     * @param truncated whether there are more changes or conflicts than the response lists
     * @param next the {@code after} of the next page of conflicts; absent on the last one
     * @param warnings that the target has checks, which a dry run does not run
     */
    public record MergePreview(
            String graph,
            String from,
            String into,
            String fromCommit,
            String intoCommit,
            Map<String, Counts> counts,
            long recreated,
            List<Change> changes,
            List<String> schema,
            List<Conflict> conflicts,
            long inConflict,
            List<Violation> violations,
            boolean truncated,
            Optional<String> next,
            Optional<List<String>> warnings) {}

    /**
     * The checks that would block a merge or its review.
     *
     * @param failedChecks those that have rows on the result, or cannot run on it
     * @param checksNotRun why some of them could not run, by name
     */
    public record MergeChecks(List<String> failedChecks, Map<String, String> checksNotRun) {}

    /**
     * A conflict: both branches changed the same row or property, and one change would be lost.
     *
     * @param id the id of the conflict: the row, and the property after a dot
     * @param entity the row. Repeat it in a resolution.
     * @param type the stored type of the row
     * @param keys as text: the key of a node, or those of a relationship's source and target,
     *     followed by its own if it has one
     * @param caption the row for people, as a review names it. Absent if only keys name it.
     * @param label in an open graph, the first label of a node, or the type of a relationship
     * @param kind {@code duplicate} has no resolution: its nodes must be unified
     * @param base the state before both changes
     * @param ours the branch that gets the merge
     * @param theirs the merged branch
     * @param digest a digest of the three values. A stored resolution applies while it stays the
     *     same.
     * @param choices the resolutions that can be merged, of {@code ours}, {@code theirs}, {@code
     *     base}, {@code sum} (the differences of both sides) and {@code value}
     */
    public record Conflict(
            String id,
            @Constraint(examples = "Airport ABE") String entity,
            String type,
            List<String> keys,
            Optional<String> caption,
            Optional<String> label,
            @Constraint(examples = {"property", "deleted-and-changed", "duplicate", "id-collision"})
                    String kind,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) String property,
            Side base,
            Side ours,
            Side theirs,
            String digest,
            String problem,
            List<String> choices) {}

    /**
     * One side of a conflict: the state before both changes, the branch that gets the merge ({@code
     * ours}), or the merged branch ({@code theirs}). It has the commit that set the value, if that
     * is known, also if a merge brought it to the branch.
     *
     * @param value the value, or all properties of a row; null if there is none
     * @param text the same in short, as a word diff against the base if it can
     */
    @SchemaName("ConflictSide")
    public record Side(
            @JsonInclude @Nullable Object value,
            String text,
            Optional<String> commit,
            Optional<String> actor,
            Optional<Instant> at,
            Optional<String> message) {}

    /**
     * A page of the change feed. Take a new snapshot if {@code graphId} or {@code epoch} differs
     * from the previous page.
     *
     * @param graphId the id of the graph, which differs if another graph has taken its name
     * @param epoch changes when an erasure removes data from earlier commits. The feed does not
     *     list what was erased.
     * @param head the newest commit of the branch
     * @param release the commit that readers see, if the branch has a pinned release
     * @param commits oldest first; empty if there is no commit after the position
     * @param next the {@code after} of the next request
     * @param seed the seed from which an open graph derives ids; only for callers who may write
     * @param captions by label, the property that names its nodes now. They belong to no commit.
     * @param datasets the names of the branch's datasets now. Their baselines are not in the feed.
     * @param hidden the marks of the graph's hidden properties now. The feed has their values.
     */
    public record Feed(
            String graph,
            String graphId,
            String branch,
            long epoch,
            String head,
            Optional<String> release,
            List<Delta> commits,
            String next,
            Optional<String> seed,
            Map<String, String> captions,
            List<String> datasets,
            List<String> hidden) {}

    /**
     * A page of commits that changed one node, newest first, each with this change.
     *
     * @param complete whether the server keeps all of its changes; older ones can be gone
     * @param next the position of the next page, empty on the last one
     */
    public record NodeHistory(
            String graph,
            String branch,
            List<NodeChange> commits,
            boolean complete,
            Optional<String> next) {}

    /**
     * A commit that changed a node.
     *
     * @param branch the branch of the commit
     * @param changes the change of the node
     * @param merged for a merge, up to 20 changes on other branches that it contains, newest first
     * @param mergedTruncated whether it contains more
     * @param author who wrote all of the change, whereas the actor of a merge only merged it.
     *     Absent if several did, if that is unknown, and within {@code merged}.
     * @param blame who wrote each part of the change; empty within {@code merged}
     * @param review the review that the commit merges
     */
    public record NodeChange(
            String commit,
            String branch,
            Instant at,
            String actor,
            String message,
            List<Change> changes,
            List<NodeChange> merged,
            boolean mergedTruncated,
            Optional<String> author,
            List<ValueOrigin> blame,
            Optional<String> review) {}

    /**
     * Who wrote each value of a node or relationship.
     *
     * @param commit the commit that was read
     */
    public record Blame(String graph, String commit, List<ValueOrigin> values) {}

    /**
     * Who wrote a value. The author, commit, time and message are absent if they are unknown.
     *
     * @param kind {@code entity} stands for the creation or deletion of the node or relationship
     * @param name the name of the label or property; empty for the entity
     * @param text the value of a property in short, safe to print
     * @param author the actor of the commit, or who entered the value to resolve a conflict
     * @param commit the commit that wrote the value. Its branch may have been deleted.
     * @param message the first line of its message, cut to 72 characters
     * @param merge the last merge that brought the value
     * @param review the last review that the value passed on its way
     */
    public record ValueOrigin(
            @Constraint(oneOf = {"entity", "label", "property"}) String kind,
            String name,
            Optional<String> text,
            Optional<String> author,
            Optional<String> commit,
            Optional<Instant> at,
            Optional<String> message,
            Optional<String> merge,
            Optional<String> review) {}

    /**
     * A commit in the change feed, or the part of it that fits on the page. To follow it, apply its
     * schema, and then load the changes of all its parts together.
     *
     * @param author who wrote all its values. It differs from the actor in a merge, and is absent
     *     if several did or it is unknown.
     * @param schema the text of the new schema, with {@code @rename_from} for what the commit
     *     renames. Only the first part of a commit that creates the graph or changes its schema has
     *     it.
     * @param needsSnapshot true in the first part of a commit that changes values which neither its
     *     schema nor its changes express, as a conversion does. Export this or a later commit, and
     *     continue after that one.
     * @param migrations all migration records after the commit. Only the first part of a commit
     *     that changes them has them.
     * @param ranMigration the number of the one among {@code migrations} that the commit has run. A
     *     merge that brings a migration has none.
     * @param changes rows as a load reads them, with the {@code op} {@code insert}, {@code upsert}
     *     for a changed row with all its values, or {@code delete}
     * @param last false if the commit continues on the next page
     */
    public record Delta(
            String commit,
            Instant at,
            String actor,
            Optional<String> author,
            String message,
            Optional<String> schema,
            boolean needsSnapshot,
            Optional<List<AppliedMigration>> migrations,
            Optional<Long> ranMigration,
            @Constraint(elements = Row.class) List<Map<String, @Nullable Object>> changes,
            boolean last) {}

    /**
     * A {@link Delta} without the fields that only an origin can state, as a push sends it. Its
     * author is the caller.
     *
     * @param message that of the first patch is the message for the review
     * @param ranMigration the number of the one among {@code migrations} whose changes these are. A
     *     merge with another run of it applies them once.
     * @param changes strict rows: {@code insert}, {@code delete}, or {@code update} with the
     *     changed values. In an open graph, {@code labels} and {@code properties} are one value
     *     each, and replace the stored one. New nodes come before their relationships.
     * @param last false if the commit continues in the next patch
     * @param computed the properties that the commit has computed from their old values, or {@code
     *     *} for all. An equal change of them on another branch is then a conflict. That of its
     *     first patch counts.
     */
    public record Patch(
            String message,
            Optional<String> schema,
            Optional<List<AppliedMigration>> migrations,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) Optional<Long> ranMigration,
            @Constraint(elements = Row.class) List<Map<String, @Nullable Object>> changes,
            boolean last,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> computed) {}

    /**
     * An event about a branch or a review. It only names what has changed; clients read it again.
     *
     * @param commit the head of the branch; absent if the branch was deleted
     */
    public record GraphChange(
            String graph,
            Optional<String> branch,
            Optional<String> review,
            Optional<String> commit) {
        public static GraphChange ofBranch(String graph, String branch, Optional<String> commit) {
            return new GraphChange(graph, Optional.of(branch), Optional.empty(), commit);
        }

        /** Some branch was created or deleted. */
        public static GraphChange ofGraph(String graph) {
            return new GraphChange(graph, Optional.empty(), Optional.empty(), Optional.empty());
        }

        public static GraphChange ofReview(String graph, String review) {
            return new GraphChange(graph, Optional.empty(), Optional.of(review), Optional.empty());
        }
    }

    /**
     * A request to create a branch.
     *
     * @param name the name of the new branch; default: one that the caller may create, such as
     *     {@code draft/3f9c0a1b7d2e} after the branch prefix of its token
     * @param from the branch, tag, commit or time to start from. Default: {@code main}.
     * @param lifetime when the branch is deleted automatically; default: the graph's rule for its
     *     prefix, or never
     */
    public record CreateBranch(
            @Constraint(pattern = "^[A-Za-z][A-Za-z0-9._/-]{0,99}$") Optional<String> name,
            Optional<String> from,
            Optional<Rules.Lifetime> lifetime) {}

    /**
     * A request to change a branch.
     *
     * @param allowSelfMerge whether authors may merge their own reviews into the protected branch
     * @param approvals how many users who are not its authors must approve a review. Then
     *     administrators cannot commit directly either. Default: as before.
     */
    public record ChangeBranch(
            @JsonProperty("protected") boolean isProtected,
            @Constraint(byDefault = "false") Optional<Boolean> allowSelfMerge,
            @Constraint(min = 0, max = 10) Optional<Integer> approvals) {
        public ChangeBranch(boolean isProtected, Optional<Boolean> allowSelfMerge) {
            this(isProtected, allowSelfMerge, Optional.empty());
        }
    }

    /**
     * A request to revert a branch to an earlier state.
     *
     * @param at a commit or tag in the history of the branch, or a time
     * @param on the branch to revert. Default: {@code main}.
     * @param ifHead the revert is rejected if the branch has another head
     * @param dryRun whether to write nothing and list the first 1,000 changes
     * @param revertChecks whether to delete or change back the checks that are newer than {@code
     *     at}. Otherwise the branch keeps the checks that it has
     * @param reason why an administrator reverts although a check fails
     */
    public record RevertTo(
            @Constraint(examples = "2026-01-31T12:00:00Z") String at,
            Optional<String> on,
            Optional<String> ifHead,
            @Constraint(max = 4096) Optional<String> message,
            Optional<Boolean> dryRun,
            @Constraint(byDefault = "false") Optional<Boolean> revertChecks,
            Optional<String> reason) {
        /** A revert without a reason. */
        public RevertTo(
                String at,
                Optional<String> on,
                Optional<String> ifHead,
                Optional<String> message,
                Optional<Boolean> dryRun,
                Optional<Boolean> revertChecks) {
            this(at, on, ifHead, message, dryRun, revertChecks, Optional.empty());
        }
    }

    /**
     * A request for a dry run of a merge. {@code limit} and {@code after} select conflicts.
     *
     * @param into the target branch; default: {@code main}
     * @param ifFrom the request is rejected if {@code from} has another head
     * @param ifHead the request is rejected if {@code into} has another head
     * @param limit the maximum number of listed conflicts
     * @param after {@code next} of the previous page of conflicts
     */
    public record DryRunMerge(
            String from,
            Optional<String> into,
            Optional<String> ifFrom,
            Optional<String> ifHead,
            @Constraint(min = 0, max = 1000, byDefault = "1000") Optional<Integer> limit,
            Optional<String> after) {}

    /**
     * A request to merge a branch into another one.
     *
     * @param into the target branch; default: {@code main}
     * @param take the default for conflicts without a resolution. {@code manual} rejects the merge.
     * @param ifFrom the merge is rejected if {@code from} has another head, so that it has no
     *     commit that you did not see
     * @param ifHead the merge is rejected if {@code into} has another head
     * @param reason why an administrator merges although the branch brings commits of another
     *     owner, or a check fails
     */
    public record Merge(
            String from,
            Optional<String> into,
            Optional<List<Resolution>> resolutions,
            @Constraint(oneOf = {"manual", "ours", "theirs", "sum"}) Optional<String> take,
            Optional<String> ifFrom,
            Optional<String> ifHead,
            @Constraint(max = 4096) Optional<String> message,
            @Constraint(max = 1000) Optional<String> reason) {

        /** A merge without preconditions. */
        public Merge(
                String from,
                String into,
                List<Resolution> resolutions,
                Optional<String> take,
                Optional<String> message) {
            this(
                    from,
                    Optional.of(into),
                    Optional.of(resolutions),
                    take,
                    Optional.empty(),
                    Optional.empty(),
                    message,
                    Optional.empty());
        }
    }

    /**
     * A request to revert or to cherry-pick one commit. In conflicts, {@code ours} is the branch,
     * and {@code theirs} what the request would set.
     *
     * @param on the branch that gets the new commit. Default: {@code main}.
     * @param take the default for conflicts without a resolution. {@code manual} rejects the
     *     request.
     * @param ifHead the request is rejected if the branch has another head
     * @param reason why an administrator commits although a check fails
     */
    public record Pick(
            String commit,
            Optional<String> on,
            Optional<List<Resolution>> resolutions,
            @Constraint(oneOf = {"manual", "ours", "theirs", "sum"}) Optional<String> take,
            Optional<String> ifHead,
            @Constraint(max = 4096) Optional<String> message,
            @Constraint(max = 1000) Optional<String> reason) {}

    /**
     * A request for a dry run of a revert or a cherry-pick. {@code limit} and {@code after} select
     * conflicts.
     *
     * @param on the target branch; default: {@code main}
     * @param limit the maximum number of listed conflicts
     * @param after {@code next} of the previous page of conflicts
     */
    public record DryRunPick(
            String commit,
            Optional<String> on,
            @Constraint(min = 0, max = 1000, byDefault = "1000") Optional<Integer> limit,
            Optional<String> after) {}

    /**
     * A request to fork a graph.
     *
     * @param name the name of the new graph
     * @param at a branch, tag, commit or time. Default: {@code main}.
     */
    public record Fork(
            @Constraint(pattern = "^[A-Za-z][A-Za-z0-9._/-]{0,99}$") String name,
            Optional<String> at) {}

    /**
     * The resolution of one conflict.
     *
     * @param value a value, instead of {@code take}
     */
    public record Resolution(
            String entity,
            Optional<String> property,
            @Constraint(oneOf = {"ours", "theirs", "base", "sum"}) Optional<String> take,
            Optional<Object> value) {}
}
