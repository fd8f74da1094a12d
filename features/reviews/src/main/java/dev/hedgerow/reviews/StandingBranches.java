package dev.hedgerow.reviews;

import dev.hedgerow.api.Memory.Notice;
import dev.hedgerow.api.Memory.Proposal;
import dev.hedgerow.core.Core;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.core.catalog.GraphViews;
import dev.hedgerow.core.event.Events;
import dev.hedgerow.core.route.ResponseFormats;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.MergePreview;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.reviews.StoredReview.State;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Transaction;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * The branches on which agents keep their memories (decision 0121). A standing branch follows
 * {@code main}, and its agent goes on writing while a review is open. So its review covers it only
 * up to the proposed commit.
 */
public final class StandingBranches {
    /** Ends the actor of the commits with which a reviewer reverts rows. */
    public static final String AS_REVIEWER = " as reviewer";

    static final String LEFT_OUT = "left-out";
    static final String REJECTED = "rejected";
    static final String RETURNED = "returned";

    private static final int NOTICES_MAX = 5;

    private final Core core;
    private final Events events;
    private final ReviewResource reviews;
    private final AutomaticMerges automatic;

    StandingBranches(Core core, Events events, ReviewResource reviews, AutomaticMerges automatic) {
        this.core = core;
        this.events = events;
        this.reviews = reviews;
        this.automatic = automatic;
    }

    /** The number of reviews that wait for a reviewer, up to a limit. */
    public int countOpen(Graph graph, int limit) {
        return read(now ->
                        ReviewStore.list(
                                now, graph.id(), Optional.of(State.OPEN), Optional.empty(), limit))
                .reviews()
                .size();
    }

    /** Whether a review of the branch waits for a reviewer. */
    public boolean isProposed(Graph graph, String branch) {
        return reviews.findOpen(graph, branch, Branch.MAIN)
                .filter(review -> review.state() == State.OPEN)
                .isPresent();
    }

    /**
     * Opens the review of the branch, or moves it to the head if the branch has anything new. A
     * review that would change nothing any more is withdrawn.
     *
     * @param message if empty, the review keeps its message
     */
    public Proposal propose(
            Principal principal, Graph graph, String branch, Optional<String> message) {
        Optional<StoredReview> open = reviews.findOpen(graph, branch, Branch.MAIN);
        MergePreview whole =
                preview(
                        core,
                        principal,
                        graph,
                        MergeRequest.of(branch, Branch.MAIN, principal.actor()));
        if (whole.inConflict() == 0 && GraphViews.counts(whole.counts()).isEmpty()) {
            open.ifPresent(review -> withdraw(principal, graph, review));
            return new Proposal(Optional.empty(), Optional.empty(), List.of());
        }
        String id;
        if (message.isEmpty()
                && open.filter(review -> covers(core, principal, graph, review)).isPresent()) {
            id = open.get().id();
        } else {
            String text =
                    message.or(() -> open.map(StoredReview::message))
                            .orElse("What %s has learnt".formatted(principal.actor()));
            id =
                    reviews.ask(
                            principal,
                            graph.id().value(),
                            new ReviewResource.OpenRequest(
                                    branch, Branch.MAIN, Optional.empty(), text),
                            Optional.empty());
            automatic.attempt(principal, graph, id);
        }
        return new Proposal(
                Optional.of(id),
                Optional.of(ResponseFormats.word(reviews.find(graph, id).state())),
                List.of());
    }

    private static MergePreview preview(
            Core core, Principal principal, Graph graph, MergeRequest merge) {
        return core.preview(principal, graph, () -> graph.previewMerge(merge, ReviewEffects.NONE));
    }

    /** Whether a review has all that the merge of the head of its branch would do. */
    static boolean covers(Core core, Principal principal, Graph graph, StoredReview review) {
        if (review.commit().equals(graph.head(review.from()))) {
            return true;
        }
        try {
            MergeRequest merge = review.merge(Map.of());
            MergePreview proposed = preview(core, principal, graph, merge);
            MergePreview whole = preview(core, principal, graph, merge.part(Optional.empty()));
            // The digest does not cover the values in a conflict.
            return proposed.digest().equals(whole.digest())
                    && proposed.inConflict() + whole.inConflict() == 0;
        } catch (HedgerowException e) {
            if (e.failure() != Failure.HISTORY_GONE) {
                throw e;
            }
            return false;
        }
    }

    private void withdraw(Principal principal, Graph graph, StoredReview review) {
        var end =
                new StoredReview.End(
                        principal.actor(),
                        core.environment().clock().instant(),
                        Optional.empty(),
                        "The branch has nothing left to merge.");
        var _ =
                core.store()
                        .transact(tx -> {
                            if (ReviewStore.find(tx, graph.id(), review.id())
                                    .equals(Optional.of(review))) {
                                ReviewStore.put(
                                        tx, events, graph.id(), review.ended(State.CLOSED, end));
                                new ReviewAudit(core)
                                        .changed(
                                                tx,
                                                principal,
                                                ReviewResource.CLOSE_REVIEW,
                                                graph,
                                                review.id());
                            }
                            return end;
                        });
    }

    /**
     * Returns the oldest decisions that the agent of the branch has not been told, and forgets
     * them.
     */
    public List<Notice> takeNotices(Graph graph, String branch) {
        Function<Reader, List<Reader.Entry>> unread =
                reader ->
                        reader.scan(
                                ReviewNotes.unread(graph.id(), branch),
                                NOTICES_MAX,
                                Reader.Direction.ASCENDING);
        if (read(unread).isEmpty()) {
            return List.of();
        }
        try {
            return core.store()
                    .transact(tx -> {
                        List<Reader.Entry> rows = unread.apply(tx);
                        rows.forEach(row -> tx.delete(row.key()));
                        return rows.stream()
                                .map(row -> ReviewNotes.notice(tx, graph.id(), row))
                                .toList();
                    });
        } catch (HedgerowException _) {
            // The caller's own work is done, and a later answer has the notices.
            return List.of();
        }
    }

    private <T> T read(Function<Reader, T> reading) {
        try (var now = core.store().snapshot()) {
            return reading.apply(now);
        }
    }

    /**
     * Reads a review in the transaction of a decision, so that decisions about it are serializable.
     * For an ordinary review, the head of its branch does that.
     *
     * @throws HedgerowException WRONG_STATE if it has ended; PRECONDITION_FAILED if it covers other
     *     rows now
     */
    static StoredReview requireSame(Transaction tx, Graph graph, StoredReview review) {
        StoredReview now =
                ReviewStore.find(tx, graph.id(), review.id()).orElseThrow().requireOpen();
        MergeRules.requireCommit(now, review.commit());

        if (!now.part().equals(review.part())) {
            throw HedgerowException.of(
                    Failure.PRECONDITION_FAILED,
                    "Someone has left rows out of the review %s meanwhile; nothing was changed. Read it again"
                            .formatted(review.id()));
        }
        return now;
    }
}
