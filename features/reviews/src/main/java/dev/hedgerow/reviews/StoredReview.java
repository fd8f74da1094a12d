package dev.hedgerow.reviews;

import dev.hedgerow.api.Review;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.core.route.ResponseFormats;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.graph.MergeRequest.Resolution;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.NamedFields;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A request to merge a branch.
 *
 * @param id its number within the graph, from 1
 * @param author who opened it
 * @param submitter who asked for the merge last, and so counts as an author too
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
        String description,
        String author,
        Instant created,
        CommitTimestamp commit,
        CommitTimestamp intoCommit,
        boolean revised,
        State state,
        String submitter,
        Optional<End> end,
        Optional<MergeRequest.Part> part) {
    static final int TITLE_MAX = 200;

    /**
     * In place of {@code commit} or of the merge: the commit of the transaction which stores the
     * review.
     */
    static final CommitTimestamp THIS_COMMIT = NamedFields.THIS_COMMIT;

    /** The state of a review. */
    enum State {
        /** It waits for a reviewer. */
        OPEN,
        /** It waits for its author. */
        CHANGES_REQUESTED,
        MERGED,
        CLOSED;

        /** Whether it has not ended. */
        public boolean isOpen() {
            return this == OPEN || this == CHANGES_REQUESTED;
        }
    }

    /**
     * The end of a review.
     *
     * @param actor who merged or closed it
     * @param commit of the merge; empty if it was closed or there was nothing to merge
     */
    record End(String actor, Instant at, Optional<CommitTimestamp> commit) {}

    /**
     * A decision about a conflict.
     *
     * @param conflict the id of the conflict
     * @param digest of the three values that it had; the decision only applies to them
     */
    record Decision(
            String conflict, String digest, Resolution.Choice choice, String actor, Instant at) {
        Review.Resolution view() {
            String take =
                    switch (choice) {
                        case Resolution.Ours _ -> "ours";
                        case Resolution.Theirs _ -> "theirs";
                        case Resolution.Base _ -> "base";
                        case Resolution.Sum _ -> "sum";
                        case Resolution.Value _ -> "value";
                    };
            return new Review.Resolution(
                    take,
                    choice instanceof Resolution.Value(Object raw) ? raw : null,
                    actor,
                    ResponseFormats.time(at));
        }
    }

    /** The title of a request without one: the first line of its message. */
    public static String title(String message, String from) {
        String line = message.strip().lines().findFirst().orElse("Merge " + from);
        return line.length() <= TITLE_MAX
                ? line
                : line.substring(0, line.offsetByCodePoints(TITLE_MAX, -1)) + "…";
    }

    /** A new review of the heads of two branches. */
    static StoredReview opened(
            String id,
            Graph graph,
            String from,
            String into,
            String title,
            String description,
            String author,
            Instant now) {
        return new StoredReview(
                id,
                from,
                into,
                title,
                description,
                author,
                now,
                graph.head(from),
                graph.head(into),
                false,
                State.OPEN,
                author,
                Optional.empty(),
                Optional.empty());
    }

    /** The title of a review that was opened without any text. */
    static String defaultTitle(String from, Optional<String> agent) {
        return agent.map("What %s has learnt"::formatted).orElseGet(() -> title("", from));
    }

    /** A message without the first line that has become the title. */
    static String description(String message, String title) {
        String text = message.strip();
        return text.lines().findFirst().equals(Optional.of(title))
                ? text.substring(title.length()).strip()
                : text;
    }

    /**
     * This review after another request for the same branches, which does not renew what a merge is
     * bound to.
     */
    StoredReview resubmitted(String actor, CommitTimestamp head, boolean isStanding) {
        return new StoredReview(
                id,
                from,
                into,
                title,
                description,
                author,
                created,
                head,
                intoCommit,
                revised || !commit.equals(head),
                State.OPEN,
                actor,
                end,
                Optional.of(MergeRequest.Part.upTo(head)).filter(_ -> isStanding));
    }

    StoredReview titled(String newTitle, String newDescription) {
        return new StoredReview(
                id,
                from,
                into,
                newTitle,
                newDescription,
                author,
                created,
                commit,
                intoCommit,
                revised,
                state,
                submitter,
                end,
                part);
    }

    Stream<String> authors() {
        return Stream.of(author, submitter).distinct();
    }

    /** Whether an actor has asked for this merge, or is the user whose token or agent has. */
    boolean isBy(String actor) {
        return authors()
                .anyMatch(each -> each.equals(actor) || Principal.person(each).equals(actor));
    }

    StoredReview in(State next, Optional<End> ended) {
        return new StoredReview(
                id,
                from,
                into,
                title,
                description,
                author,
                created,
                commit,
                intoCommit,
                revised,
                next,
                submitter,
                ended,
                next.isOpen() ? part : part.map(_ -> MergeRequest.Part.upTo(commit)));
    }

    boolean isStanding() {
        return part.isPresent();
    }

    /** Binds the merges that name no digest to the effect on another commit of the target. */
    StoredReview boundTo(CommitTimestamp target) {
        return new StoredReview(
                id,
                from,
                into,
                title,
                description,
                author,
                created,
                commit,
                target,
                revised,
                state,
                submitter,
                end,
                part);
    }

    /** The review of a standing branch up to this commit, without these rows. */
    StoredReview covering(MergeRequest.Part covered) {
        return new StoredReview(
                id,
                from,
                into,
                title,
                description,
                author,
                created,
                covered.upTo(),
                intoCommit,
                revised,
                state,
                submitter,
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
                description,
                author,
                created,
                later,
                intoCommit,
                true,
                state,
                submitter,
                end,
                Optional.of(MergeRequest.Part.upTo(later)));
    }

    /** The review after its merge or closure. */
    public StoredReview ended(State last, End how) {
        return in(last, Optional.of(how));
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
