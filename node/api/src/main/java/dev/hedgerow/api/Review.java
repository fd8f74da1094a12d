package dev.hedgerow.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.hedgerow.kernel.Violation;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A request to merge a branch, which waits for a caller who may.
 *
 * @param commit the newest commit of {@code from} when the author asked
 * @param state {@code open}, {@code returned}, {@code merged} or {@code closed}
 * @param returned the last time that a reviewer gave it back to its author
 * @param effect what the merge would do now; absent if the review has ended or a branch was
 *     deleted, and in long lists
 * @param endedBy who merged or closed it
 * @param reason why it was closed
 * @param merged the commit of the merge; absent if there was nothing to merge
 */
public record Review(
        String id,
        String graph,
        String from,
        String into,
        String title,
        String message,
        String author,
        Instant createdAt,
        String commit,
        String state,
        Optional<Return> returned,
        Optional<Effect> effect,
        Optional<String> endedBy,
        Optional<Instant> endedAt,
        Optional<String> reason,
        Optional<String> merged) {
    /** A page of reviews, newest first. {@code next} is the position of the next page. */
    public record Reviews(String graph, List<Review> reviews, Optional<String> next) {}

    /** The message of a reviewer to the author. */
    public record Return(String actor, Instant at, String message) {}

    /**
     * What the merge of a review would do now, with its decisions.
     *
     * @param fromCommit the head of the merged branch
     * @param intoCommit the head of the target branch
     * @param openConflicts the number of conflicts without a decision that applies
     * @param violations why the merge would be refused otherwise
     * @param failedChecks the names of the graph's checks that fail on the result
     * @param schema how the merge changes the schema
     * @param brokenQueries the names of the graph's queries that would no longer run
     */
    public record Effect(
            String fromCommit,
            String intoCommit,
            Map<String, Counts> counts,
            long openConflicts,
            List<Violation> violations,
            List<String> failedChecks,
            List<SchemaChange> schema,
            List<String> brokenQueries) {}

    /**
     * One change of the schema.
     *
     * @param kind {@code add}, {@code change} or {@code remove}
     * @param change as in the plan of a schema
     * @param effect what it does to existing rows and queries
     */
    public record SchemaChange(String kind, String change, String effect) {}

    /**
     * A request to merge the branch of a review, with its decisions.
     *
     * @param ifFrom the merge is refused if the branch has another head
     * @param ifInto the merge is refused if the target branch has another head
     * @param reason why it is merged although a check fails
     */
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    public record Merge(
            Optional<String> ifFrom,
            Optional<String> ifInto,
            Optional<String> message,
            Optional<String> reason) {}

    /**
     * A page of the conflicts of a review.
     *
     * @param total the number of all conflicts, with and without a decision
     * @param next the position of the next page, empty on the last one
     */
    public record Conflicts(
            String graph,
            String fromCommit,
            String intoCommit,
            List<ReviewConflict> conflicts,
            long total,
            Optional<String> next) {}

    /** A conflict, and the decision that applies to its present values. */
    public record ReviewConflict(History.Conflict conflict, Optional<Decision> decision) {}

    /**
     * A decision about a conflict.
     *
     * @param take {@code ours}, {@code theirs}, {@code base} or {@code value}
     * @param value the value instead of a side
     */
    public record Decision(
            String take,
            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Object value,
            String actor,
            Instant at) {}
}
