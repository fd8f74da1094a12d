package dev.hedgerow.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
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
     * @param isProtected whether only merges of reviews change it
     * @param ahead the number of commits that the parent does not contain, at most 1,000
     * @param behind the number of commits of the parent that the branch does not contain
     * @param last its newest commit
     * @param may what the caller may do: {@code write}, {@code merge}
     */
    public record Branch(
            String graph,
            String name,
            String commit,
            Optional<String> parent,
            Optional<Instant> createdAt,
            Optional<String> forkedAt,
            @JsonProperty("protected") boolean isProtected,
            int ahead,
            int behind,
            Optional<Commit> last,
            List<String> may) {}

    /** A page of branches. {@code next} is the position of the next page, empty on the last one. */
    public record Branches(String graph, List<Branch> branches, Optional<String> next) {}

    /** One commit of a branch. */
    public record Commit(
            String commit,
            String branch,
            Optional<String> mergedFrom,
            Instant at,
            String actor,
            String message,
            Map<String, Counts> counts) {}

    /**
     * A page of commits of a branch, newest first. {@code next} is the position of the next page,
     * with older commits.
     */
    public record Log(String graph, String branch, List<Commit> commits, Optional<String> next) {}

    /** A changed row: {@code data} has the new values and {@code before} the old ones. */
    public record Change(
            String op,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) String type,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) String edge,
            @Nullable Object key,
            @Nullable Object from,
            @Nullable Object to,
            Optional<Map<String, @Nullable Object>> before,
            Optional<Map<String, @Nullable Object>> data) {}

    /**
     * The difference between two views.
     *
     * @param counts of all changes, also of those that the request does not select
     * @param counted whether the counts are complete
     * @param next the position of the next page, empty on the last one
     */
    public record Diff(
            String graph,
            String from,
            String to,
            Map<String, Counts> counts,
            boolean counted,
            List<Change> changes,
            boolean truncated,
            Optional<String> next) {}

    /**
     * The preview of a merge. With violations, the merge would be refused.
     *
     * @param conflicts a page of the conflicts, ordered by id
     * @param inConflict the number of all conflicts
     * @param next the position of the next page of conflicts, empty on the last one
     */
    public record MergePreview(
            String graph,
            String from,
            String into,
            String fromCommit,
            String intoCommit,
            Map<String, Counts> counts,
            List<Change> changes,
            List<String> schema,
            List<Conflict> conflicts,
            long inConflict,
            List<Violation> violations,
            boolean truncated,
            Optional<String> next) {}

    /**
     * A conflict: both branches changed the same row or property in different ways.
     *
     * @param base the state before both changes
     * @param ours the branch that gets the merge
     * @param theirs the merged branch
     * @param digest of the three values; a decision with it only applies to these values
     */
    public record Conflict(
            String id,
            String entity,
            String kind,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) String property,
            Side base,
            Side ours,
            Side theirs,
            String digest,
            String problem) {}

    /** One side of a conflict: the value, and the commit that set it if that is known. */
    public record Side(
            @JsonInclude @Nullable Object value,
            Optional<String> commit,
            Optional<String> actor,
            Optional<Instant> at,
            Optional<String> message) {}

    /**
     * How to settle a conflict.
     *
     * @param entity as the conflict names it
     * @param take {@code ours}, {@code theirs} or {@code base}
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Resolution(String entity, @Nullable String property, String take) {}

    /**
     * A request to restore the nodes and edges that a branch had earlier.
     *
     * @param at a commit in the history of the branch, or a time
     * @param on the branch
     * @param ifHead the restore is refused if the branch has another head
     */
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    public record Restore(
            String at,
            String on,
            Optional<String> ifHead,
            Optional<String> message,
            boolean preview) {}

    /**
     * A request to merge a branch into another one.
     *
     * @param ifFrom the merge is refused if {@code from} has another head
     * @param ifHead the merge is refused if {@code into} has another head
     */
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    public record Merge(
            String from,
            String into,
            List<Resolution> resolutions,
            Optional<String> policy,
            Optional<String> ifFrom,
            Optional<String> ifHead,
            Optional<String> message) {
        /** A merge without conditions. */
        public Merge(
                String from,
                String into,
                List<Resolution> resolutions,
                Optional<String> policy,
                Optional<String> message) {
            this(from, into, resolutions, policy, Optional.empty(), Optional.empty(), message);
        }
    }

    /**
     * A page of commits after a given one with their changed rows, oldest first. {@code next} is
     * the position of the next page.
     */
    public record Feed(String graph, String branch, List<Delta> commits, String next) {}

    /**
     * A page of commits that changed one node, newest first, each with this change.
     *
     * @param complete false if the store no longer keeps older changes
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
     * @param changes the one change
     * @param merged for a merge, the changes on other branches that it contains, newest first
     */
    public record NodeChange(
            String commit,
            String branch,
            Instant at,
            String actor,
            String message,
            List<Change> changes,
            List<NodeChange> merged) {}

    /** One commit of a feed, with its changed rows. */
    public record Delta(
            String commit, Instant at, String actor, String message, List<Change> changes) {}
}
