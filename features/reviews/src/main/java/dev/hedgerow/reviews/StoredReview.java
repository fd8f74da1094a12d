package dev.hedgerow.reviews;

import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.graph.MergeRequest.Resolution;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/**
 * A request to merge a branch.
 *
 * @param id {@code rv_…}; sorts by age
 * @param author who asked
 * @param commit the newest commit of {@code from} when the author asked
 * @param intoCommit the newest commit of {@code into} at the first opening, or the last leave-out
 * @param revised whether the author has asked again with another commit
 * @param part for a standing branch: {@code commit}, and the rows that were left out since
 */
record StoredReview(
        String id,
        String from,
        String into,
        String title,
        String message,
        String author,
        Instant created,
        CommitTimestamp commit,
        CommitTimestamp intoCommit,
        boolean revised,
        State state,
        Optional<Return> returned,
        Optional<End> end,
        Optional<MergeRequest.Part> part) {
    static final int TITLE_MAX = 200;

    /**
     * In place of {@code commit} or of the merge: the commit of the transaction which stores the
     * review.
     */
    static final CommitTimestamp THIS_COMMIT = CommitTimestamp.MAX;

    /** The state of a review. */
    enum State {
        /** It waits for a reviewer. */
        OPEN,
        /** It waits for its author. */
        RETURNED,
        MERGED,
        CLOSED;

        /** Whether it has not ended. */
        public boolean isOpen() {
            return this == OPEN || this == RETURNED;
        }
    }

    /** The last time that a reviewer gave the review back to its author. */
    record Return(String actor, Instant at, String message) {}

    /**
     * The end of a review.
     *
     * @param actor who merged or closed it
     * @param commit of the merge; empty if it was closed or there was nothing to merge
     * @param reason why it was closed; empty for a merge
     */
    record End(String actor, Instant at, Optional<CommitTimestamp> commit, String reason) {}

    /**
     * A decision about a conflict.
     *
     * @param conflict the id of the conflict
     * @param digest of the three values that it had; the decision only applies to them
     */
    record Decision(
            String conflict, String digest, Resolution.Choice choice, String actor, Instant at) {}

    /** The title of a request without one: the first line of its message. */
    public static String title(String message, String from) {
        String line = message.strip().lines().findFirst().orElse("Merge " + from);
        return line.length() <= TITLE_MAX ? line : line.substring(0, TITLE_MAX - 1) + "…";
    }

    /** A new review of the heads of two branches. */
    static StoredReview opened(
            String id,
            Graph graph,
            String from,
            String into,
            String title,
            String message,
            String author,
            Instant now) {
        return new StoredReview(
                id,
                from,
                into,
                title,
                message,
                author,
                now,
                graph.head(from),
                graph.head(into),
                false,
                State.OPEN,
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    /**
     * This review after another request for the same branches, which does not renew what a merge is
     * bound to.
     */
    StoredReview updatedBy(StoredReview asked) {
        return new StoredReview(
                id,
                from,
                into,
                asked.title,
                asked.message,
                asked.author,
                asked.created,
                asked.commit,
                intoCommit,
                revised || !commit.equals(asked.commit),
                State.OPEN,
                returned,
                Optional.empty(),
                asked.part);
    }

    StoredReview in(State next, Optional<Return> back, Optional<End> ended) {
        return new StoredReview(
                id,
                from,
                into,
                title,
                message,
                author,
                created,
                commit,
                intoCommit,
                revised,
                next,
                back,
                ended,
                next.isOpen() ? part : part.map(_ -> MergeRequest.Part.upTo(commit)));
    }

    boolean isStanding() {
        return part.isPresent();
    }

    /** Binds the merges that name no digest to the effect on another commit of the target. */
    StoredReview boundTo(CommitTimestamp target) {
        return new StoredReview(
                id, from, into, title, message, author, created, commit, target, revised, state,
                returned, end, part);
    }

    /** The review of a standing branch up to this commit, without these rows. */
    StoredReview covering(MergeRequest.Part covered) {
        return new StoredReview(
                id,
                from,
                into,
                title,
                message,
                author,
                created,
                covered.upTo(),
                intoCommit,
                revised,
                state,
                returned,
                end,
                Optional.of(covered));
    }

    /** The review of a standing branch, moved to a later commit that its reviewer has not named. */
    StoredReview movedTo(CommitTimestamp later) {
        return new StoredReview(
                id,
                from,
                into,
                title,
                message,
                author,
                created,
                later,
                intoCommit,
                true,
                state,
                returned,
                end,
                Optional.of(MergeRequest.Part.upTo(later)));
    }

    /** The review after its merge or closure. */
    public StoredReview ended(State last, End how) {
        return in(last, returned, Optional.of(how));
    }

    /** Returns the merge that this review asks for, with its decisions. */
    MergeRequest merge(Map<String, Decision> decisions) {
        return MergeRequest.of(from, into, author)
                .resolving(ReviewStore.resolutions(decisions))
                .part(part);
    }

    /**
     * Returns this review if it has not ended.
     *
     * @throws HedgerowException WRONG_STATE
     */
    StoredReview requireOpen() {
        if (!state.isOpen()) {
            throw HedgerowException.of(
                    Failure.WRONG_STATE,
                    "The review %s is not open: it was %s by %s"
                            .formatted(
                                    id,
                                    state == State.MERGED ? "merged" : "closed",
                                    end.map(End::actor).orElse("?")));
        }
        return this;
    }

    /** Fails with BRANCH_NOT_FOUND if another branch has taken the name of the merge's target. */
    void requireSameTarget(Graph graph, CommitTimestamp merge) {
        if (!graph.hasInLog(into, merge)) {
            throw HedgerowException.of(
                    Failure.BRANCH_NOT_FOUND,
                    "The review %s was merged into a branch '%s' that was deleted; the current branch of that name does not have the commit %s"
                            .formatted(id, into, merge));
        }
    }
}
