package dev.hedgerow.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.hedgerow.api.schema.Constraint;
import dev.hedgerow.api.schema.SchemaName;
import dev.hedgerow.kernel.Violation;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A request to merge a branch, which waits for a reviewer.
 *
 * @param id its number within the graph, from 1
 * @param title stays the same over all rounds, unless an author sets another
 * @param author who asked for the merge
 * @param commit the newest commit of {@code from} when the author asked
 * @param state {@code open}, {@code changes_requested}, {@code merged} or {@code closed}
 * @param effect what the merge would do now, with the stored resolutions. Absent if the review has
 *     ended, while the server is too busy, and in lists.
 * @param endedBy who merged or closed it
 * @param merged the commit of the merge
 * @param timeline all events, the oldest first; absent in lists
 * @param earlier how a reviewer has rejected earlier work of a branch with this name, or of its
 *     parent
 * @param lastReview the id of the event in which the caller last approved, trimmed, commented on or
 *     requested changes to this open review; send it as {@code since}
 * @param newerFacts the number of facts that a standing branch has proposed since {@code commit}.
 *     They wait for an update or for the next review.
 * @param notAutomatic why the rule of {@code into} has not merged it
 * @param approvals who has approved it; absent if there are none and none are needed, and in lists
 * @param refusals the actions that the caller cannot take, with reasons; absent in lists
 * @param standing whether {@code from} is the standing branch of an agent's memory. The review then
 *     covers it up to {@code commit}, whatever its head is, and a reviewer who closes it reverts
 *     its rows.
 * @param undoing an open review that undoes this one, among the newest 200; absent in lists
 */
public record Review(
        String id,
        String graph,
        String from,
        String into,
        String title,
        String description,
        String author,
        Instant createdAt,
        String commit,
        @Constraint(oneOf = {"open", "changes_requested", "merged", "closed"}) String state,
        Optional<Effect> effect,
        Optional<String> endedBy,
        Optional<Instant> endedAt,
        Optional<String> merged,
        Optional<List<Event>> timeline,
        Optional<Event> earlier,
        Optional<Integer> lastReview,
        Optional<Long> newerFacts,
        Optional<String> notAutomatic,
        Optional<Approvals> approvals,
        Optional<Refusals> refusals,
        boolean standing,
        Optional<String> undoing) {
    /**
     * Why the caller's rights or the state of the review rule out an action; absent if they do not.
     * A request can still fail for its arguments.
     *
     * @param merge absent if an administrator's reason would allow it. Without an {@code effect},
     *     it covers only the rights.
     * @param resolve applies to requesting changes, resolving conflicts and adding newer facts
     */
    @SchemaName("ReviewRefusals")
    public record Refusals(
            Optional<String> merge,
            Optional<String> approve,
            Optional<String> resolve,
            Optional<String> leaveOut,
            Optional<String> close,
            Optional<String> resubmit,
            Optional<String> comment,
            Optional<String> redact,
            Optional<String> undo) {}

    /**
     * Who has approved what would be merged now, or what was merged.
     *
     * @param needed the number of approvals required by the target branch
     * @param overridden whether an administrator has merged it with fewer
     */
    public record Approvals(int needed, List<String> users, boolean overridden) {
        public Approvals(int needed, List<String> users) {
            this(needed, users, false);
        }
    }

    /**
     * A request to approve a review. Another commit, resolution or change voids the approval.
     *
     * @param ifFrom the {@code fromCommit} that the caller has seen. It is needed if the review was
     *     updated.
     * @param ifResolutions the {@code resolutions} that the caller has seen. It is needed if the
     *     effect has changed since the review was opened, or if others have resolved conflicts.
     */
    public record ApproveReview(Optional<String> ifFrom, Optional<String> ifResolutions) {}

    /** A page of reviews, newest first. {@code next} is the position of the next page. */
    @SchemaName("ReviewPage")
    public record Reviews(String graph, List<Review> reviews, Optional<String> next)
            implements Paged {}

    /**
     * One entry of a review's timeline.
     *
     * @param id its position, from 1
     * @param byReviewer whether its actor could merge or reject the review. Only such texts reach
     *     agents.
     * @param text a comment or reason, as unescaped plain text; for {@code retitled}, the former
     *     title
     * @param commit the commit of the branch that its actor had read, or that of the merge
     * @param change the id of the row or group that a comment refers to
     * @param count the number of the rows or conflicts that it concerns
     * @param changes the first of them, an escaped line each; none after an erasure in the graph
     * @param quotes the same changes as structured data
     * @param related the review that undoes this one; for {@code opened}, the one that this undoes
     * @param redactedBy who has removed its text
     */
    @SchemaName("ReviewEvent")
    public record Event(
            String review,
            int id,
            @Constraint(
                            oneOf = {
                                "opened",
                                "commits-added",
                                "retitled",
                                "comment",
                                "changes-requested",
                                "resubmitted",
                                "left-out",
                                "conflict-resolved",
                                "approved",
                                "rejected",
                                "closed",
                                "merged",
                                "undone"
                            })
                    String kind,
            String actor,
            Instant at,
            boolean byReviewer,
            Optional<String> text,
            Optional<String> commit,
            Optional<String> change,
            long count,
            List<String> changes,
            List<ChangeView.Quote> quotes,
            Optional<String> related,
            Optional<String> redactedBy) {
        /** Who did what, such as {@code mia requested changes}. */
        public String headline() {
            return actor
                    + " "
                    + switch (kind) {
                        case "opened" ->
                                "opened it" + related.map(" to undo review "::concat).orElse("");
                        case "commits-added" -> "added commits";
                        case "retitled" -> "changed the title, which was";
                        case "comment" -> "commented";
                        case "changes-requested" -> "requested changes";
                        case "left-out" -> "left out " + count + (count == 1 ? " row" : " rows");
                        case "conflict-resolved" ->
                                "resolved " + count + (count == 1 ? " conflict" : " conflicts");
                        case "merged" -> "merged it" + commit.map(" as "::concat).orElse("");
                        case "undone" -> "undid it with review " + related.orElseThrow();
                        default -> kind + " it";
                    };
        }
    }

    /**
     * What reviewers have told the caller, who has not answered it.
     *
     * @param events the first 20; those of open reviews come first
     * @param total the number of all, at most 200
     */
    @SchemaName("ReviewFeedback")
    public record Feedback(List<Event> events, int total) {}

    /**
     * A comment on a review.
     *
     * @param message the comment, in plain text
     * @param change the id of the row or group that it refers to
     * @param ifFrom the {@code fromCommit} that you have read, for {@code lastReview}
     * @param ifInto the {@code intoCommit} that you have read
     */
    @SchemaName("ReviewComment")
    public record Comment(
            @Constraint(max = 2000) String message,
            Optional<String> change,
            Optional<String> ifFrom,
            Optional<String> ifInto) {}

    /**
     * A request to remove the text of an event.
     *
     * @param comment the comment's number in the timeline; 1 for the title and description
     */
    public record RedactComment(int comment) {}

    /**
     * What the merge of a review would do now, with its resolutions.
     *
     * @param fromCommit the newest merged commit of {@code from}
     * @param intoCommit the head of {@code into}
     * @param resolutions a digest of the changes and the stored resolutions
     * @param version these three as {@code RESOLUTIONS.FROM.INTO}, for the option {@code
     *     --if-version} of commands and {@code if_version} in Python
     * @param counts the numbers of rows that queries read differently afterwards, by type
     * @param recreated the number of nodes and relationships that were deleted and created again
     *     with the same element id and equal values. They are merged too, but are not in {@code
     *     counts}.
     * @param openConflicts the number of conflicts without a resolution that applies
     * @param violations why the merge would be rejected otherwise
     * @param failedChecks checks of {@code into} that have rows on the result, or cannot run on it
     * @param checksNotRun why some of {@code failedChecks} could not run, by name
     * @param changedChecks checks that the merge adds, alters or removes, or whose names or search
     *     indexes it changes
     * @param objection why the protection of {@code into} does not let the caller merge
     * @param schema how the merge changes the schema
     * @param datasets how the merge changes what later imports or migrations do, one sentence for
     *     each change
     * @param datasetWarning whether {@code datasets} has more than the routine of a release
     * @param brokenQueries names of the graph's queries that run now, and would fail after the
     *     merge
     * @param otherBranches the first 100 branches besides {@code from}, live or deleted, whose
     *     commits the merge brings
     * @param otherBranchCount the number of all such branches
     * @param foreignCommits why commits of another owner block the merge, unless an administrator
     *     gives a reason
     * @param stale the changes whose nodes {@code into} has changed since they were written; absent
     *     if there are none
     * @param masked present if the caller may not read the graph's hidden properties. The counts
     *     are then those of the branch itself, and conflicts, violations, stale changes, digests
     *     and changes of the schema are left out.
     */
    @SchemaName("ReviewEffect")
    public record Effect(
            String fromCommit,
            String intoCommit,
            String resolutions,
            String version,
            Map<String, Counts> counts,
            long recreated,
            long openConflicts,
            List<Violation> violations,
            List<String> failedChecks,
            Map<String, String> checksNotRun,
            List<String> changedChecks,
            Optional<String> objection,
            List<SchemaChange> schema,
            List<String> datasets,
            boolean datasetWarning,
            List<String> brokenQueries,
            List<String> otherBranches,
            int otherBranchCount,
            Optional<String> foreignCommits,
            Optional<StaleChanges> stale,
            Optional<Boolean> masked) {
        /** The places of violations that prevent even a preview. */
        public static final Set<String> WHOLE_MERGE = Set.of("schema", "history");
    }

    /**
     * The stale changes of a review. No rule merges it, and its digest covers which they are.
     *
     * @param total the number of them, at most 10,000
     * @param complete false if there can be more than {@code total}; {@code summary} says why
     * @param summary their number and meaning, as a sentence
     * @param changes the first 100
     */
    public record StaleChanges(
            int total, boolean complete, String summary, List<StaleChange> changes) {}

    /**
     * A change that was written before the target changed its node, its relationship, or an end of
     * that.
     *
     * @param id the id of its row, to comment on it or leave it out
     * @param change what the review does
     * @param onTarget what the target has done to those rows since, with the old and the new values
     * @param text both, formatted for a terminal
     */
    public record StaleChange(
            String id, ChangeView.Quote change, List<ChangeView.Quote> onTarget, String text) {}

    /**
     * One change of the schema.
     *
     * @param kind {@code add}, {@code change} or {@code remove}
     * @param change as in the plan of a schema
     * @param effect what it does to existing rows and queries
     */
    public record SchemaChange(
            @Constraint(oneOf = {"add", "change", "remove"}) String kind,
            @Constraint(examples = "add Part.colour: String?") String change,
            String effect) {}

    /**
     * A page of the conflicts of a review.
     *
     * @param total the number of all conflicts, with and without a resolution
     * @param next the position of the next page, empty on the last one
     */
    @SchemaName("ReviewConflictPage")
    public record Conflicts(
            String graph,
            String fromCommit,
            String intoCommit,
            List<ReviewConflict> conflicts,
            long total,
            Optional<String> next)
            implements Paged {}

    /** A conflict, and the resolution that applies to its current values. */
    public record ReviewConflict(History.Conflict conflict, Optional<Resolution> resolution) {}

    /**
     * The resolution of a conflict.
     *
     * @param take {@code ours}, {@code theirs}, {@code base}, {@code sum} or {@code value}
     * @param value the value instead of a side
     */
    @SchemaName("ReviewResolution")
    public record Resolution(
            @Constraint(oneOf = {"ours", "theirs", "base", "sum", "value"}) String take,
            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Object value,
            String actor,
            Instant at) {}

    /**
     * A request to open a review.
     *
     * @param from the branch to merge
     * @param title the review's title; default: the first line of the message
     * @param message the description; a comment if the review exists
     */
    public record OpenReview(
            String from,
            @Constraint(byDefault = "main") Optional<String> into,
            @Constraint(max = 200) Optional<String> title,
            @Constraint(max = 2000) Optional<String> message) {}

    /** A request to resolve conflicts. */
    public record ResolveReview(List<ResolveConflict> resolutions) {}

    /**
     * The resolution of a conflict; {@code take: none} withdraws it.
     *
     * @param conflict the id of the conflict
     * @param digest the conflict's {@code digest} when you read it
     * @param take the side to take; {@code none} withdraws the resolution
     * @param value a value, instead of {@code take}
     */
    public record ResolveConflict(
            String conflict,
            String digest,
            @Constraint(oneOf = {"ours", "theirs", "base", "sum", "none"}) Optional<String> take,
            Optional<Object> value) {}

    /**
     * A message for the author.
     *
     * @param message what the author should change
     * @param ifFrom the {@code fromCommit} that you have read, for {@code lastReview}
     * @param ifInto the {@code intoCommit} that you have read
     */
    public record RequestChanges(
            @Constraint(max = 2000) String message,
            Optional<String> ifFrom,
            Optional<String> ifInto) {}

    /**
     * A request to leave rows out of a review.
     *
     * @param ids the ids of the rows or groups to leave out
     * @param ifFrom the head of the merged branch that you have seen
     * @param ifResolutions the {@code resolutions} that you have seen. A merge without a digest is
     *     then bound to the rest of that effect, and no longer to that of the opening.
     * @param reason an explanation for the author
     * @param withDependents whether to also leave out the rows that depend on these
     * @param erase whether the facts are also erased from all commits and files. The ids must be
     *     those of at most 20 entries that are {@code erasable}.
     * @param splitMoves whether to proceed although this may leave out only half of a moved
     *     relationship. With {@code withDependents}, the moves that the review has paired still
     *     stay whole.
     */
    public record LeaveOut(
            @Constraint(min = 1, max = 1000) List<String> ids,
            String ifFrom,
            Optional<String> ifResolutions,
            @Constraint(max = 2000) Optional<String> reason,
            @Constraint(byDefault = "false") Optional<Boolean> withDependents,
            @Constraint(byDefault = "false") Optional<Boolean> erase,
            @Constraint(byDefault = "false") Optional<Boolean> splitMoves) {}

    /**
     * The result of a request to leave rows out.
     *
     * @param commit the {@code ifFrom} for the merge of the rest, which fails if the review has got
     *     later facts; absent if nothing was left out, because the request needs {@code
     *     withDependents} or {@code splitMoves}
     * @param version that of the rest, as in an effect. Absent without {@code ifResolutions}, for a
     *     repeated request, and while the server is too busy.
     * @param rows the number of rows left out, including dependents
     * @param changes the first 100 dependents
     * @param counterpartCount the number of relationships that stay in the review, although each
     *     may be the other half of a move that is left out
     * @param counterparts the first 100 of them
     * @param erasures the ids of the operations that erase the facts; none for a repeated request
     */
    @SchemaName("LeaveOutResult")
    public record Trimmed(
            Optional<String> commit,
            Optional<String> version,
            long rows,
            long dependents,
            List<ChangeView.Outline> changes,
            long counterpartCount,
            List<ChangeView.Outline> counterparts,
            List<String> erasures) {}

    /**
     * A request to end a review without a merge.
     *
     * @param ifFrom the request is rejected if the review has another {@code commit}. It is needed
     *     to reject the review of a standing branch that was updated.
     */
    public record CloseReview(
            @Constraint(max = 2000) Optional<String> reason, Optional<String> ifFrom) {}

    /**
     * A request to merge the branch of a review.
     *
     * @param ifFrom the merge is rejected if {@code from} has another head. Default: the commit of
     *     the review. Required once the review has been updated with other commits.
     * @param ifInto the merge is rejected if {@code into} has another head
     * @param ifResolutions the merge is rejected if changes and resolutions have another digest.
     *     Without it, the effect must be that from the opening of the review, and all resolutions
     *     the caller's own.
     * @param message the commit message; default: title and description of the review
     * @param reason why an administrator merges although a check fails, approvals are missing, or
     *     the branch brings commits of another owner
     */
    public record MergeReview(
            Optional<String> ifFrom,
            Optional<String> ifInto,
            Optional<String> ifResolutions,
            @Constraint(max = 2000) Optional<String> message,
            @Constraint(max = 1000) Optional<String> reason) {}
}
