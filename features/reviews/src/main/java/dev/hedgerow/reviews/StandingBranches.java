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
 * The reviews of standing branches, on which agents keep their memories. Decision 0121 has the
 * reasons.
 *
 * <h2>Model</h2>
 *
 * <p>An agent that may not write {@code main} directly gets one long-lived branch, such as {@code
 * agent/ada}, which a row of {@code GraphSettings} marks as standing. It outlives its reviews and
 * has no lifetime. An ordinary review merges the head of its branch, but an agent goes on writing
 * while its review waits. So this review stores a {@link MergeRequest.Part}: the <em>proposed
 * commit</em>, and the keys of the rows that were left out. Its merge takes only that part.
 *
 * <p>What a reviewer refuses must also leave the branch, or the next review would offer it again.
 * So a refusal is a compensating commit at the head ({@code RowReverts}), which gives the rows the
 * versions that {@code main} has.
 *
 * <h2>Order of calls</h2>
 *
 * <ol>
 *   <li><b>Follow.</b> Before it reads, writes or proposes, {@code features/memory} merges {@code
 *       main} into the branch ({@code MainMerge}). The first write creates the branch.
 *   <li><b>Write,</b> as one commit.
 *   <li><b>{@link #propose}</b> opens the review, or moves it to the head. Unless its request says
 *       otherwise, a write proposes if no review waits, or if the write has replaced or forgotten a
 *       fact. A write that only adds leaves a waiting review at its commit. A rule of {@code main}
 *       can then merge it ({@link AutomaticMerges}).
 *   <li><b>Decide.</b> A reviewer merges the review, returns it with a message, leaves rows out
 *       ({@code LeaveOuts}), or rejects it, which reverts its rows ({@code Rejections}). Rows that
 *       {@code main} lacks are left out by adding their keys to the part. If one of the rows is in
 *       {@code main}, the review moves to the compensating commit instead, with all that the agent
 *       has written before it.
 *   <li><b>{@link #takeNotices}</b> tells the agent of each return, leave-out and rejection. After
 *       one of these, no rule merges the branch until a reviewer has merged a review of it.
 * </ol>
 *
 * <h2>Invariants</h2>
 *
 * <ol>
 *   <li>A branch has at most one open review into {@code main}.
 *   <li>A merge, leave-out or rejection applies to the commit that its reviewer has read.
 *   <li>A decision is one transaction: its commit, the state of the review and the notice.
 *   <li>A refusal does not undo a later change of a proposed node. Later facts stay, but a
 *       leave-out takes their relationships to the nodes that it removes. A rejection keeps a node
 *       that later facts refer to, and the next review has it.
 * </ol>
 *
 * <h2>Races and failures</h2>
 *
 * <ul>
 *   <li><b>Two decisions, or a decision and a proposal.</b> Not all of them move the head of the
 *       branch, so each merge, leave-out and rejection calls {@link #requireUnchanged} in its
 *       transaction. If the review has moved or lost rows, it fails with PRECONDITION_FAILED, and
 *       if it has ended, with WRONG_STATE. A proposal reads the head in its own transaction, so it
 *       never offers rows that were just reverted.
 *   <li><b>The agent commits during a refusal.</b> The revert is conditional on the head, and is
 *       computed again, at most ten times.
 *   <li><b>The agent has changed a refused node again,</b> and has not proposed that. Nothing is
 *       reverted. The review moves to the head, and the reviewer gets PRECONDITION_FAILED and reads
 *       it again.
 *   <li><b>{@code main} conflicts with the branch.</b> Entities of the same name are joined. With
 *       any other conflict step 1 commits nothing: the agent reads a preview of the merge with its
 *       own side, writes to its branch, and a reviewer decides the conflict.
 *   <li><b>A crash between steps 2 and 3.</b> The write is durable, and not in the review until the
 *       next proposal. Nothing proposes in the background.
 *   <li><b>The answer with a notice is lost.</b> Notices are delivered at most once. The review
 *       still has the decision.
 * </ul>
 *
 * <h2>Example</h2>
 *
 * <p>Ada remembers the facts A and B in commit C1, which opens a review up to C1. She remembers D
 * in C2, and the review stays. A reviewer leaves out B: commit C3 deletes B from her branch, and
 * the part becomes C1 without B. The merge brings only A to {@code main}. Ada's next recall follows
 * {@code main}, finds A and D, and has the notice about B. Her next proposal opens a new review
 * with D. Had she replaced A before the merge, the review would have moved to that commit, with D,
 * and a merge that names C1 would have failed.
 */
public final class StandingBranches {
    /** Ends the actor of the commits with which a reviewer reverts rows. */
    public static final String AS_REVIEWER = " as reviewer";

    // The kinds of notices, as they are stored and sent.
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
        MergePreview ofHead =
                preview(
                        core,
                        principal,
                        graph,
                        MergeRequest.of(branch, Branch.MAIN, principal.actor()));
        if (changesNothing(ofHead)) {
            open.ifPresent(review -> withdraw(principal, graph, review));
            return new Proposal(Optional.empty(), Optional.empty(), List.of());
        }
        String id;
        if (message.isEmpty()
                && open.filter(review -> coversHead(core, principal, graph, review)).isPresent()) {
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

    private static boolean changesNothing(MergePreview merge) {
        return merge.inConflict() == 0 && GraphViews.counts(merge.counts()).isEmpty();
    }

    private static MergePreview preview(
            Core core, Principal principal, Graph graph, MergeRequest merge) {
        return core.preview(principal, graph, () -> graph.previewMerge(merge, ReviewEffects.NONE));
    }

    /** Whether a review has all that the merge of the head of its branch would do. */
    static boolean coversHead(Core core, Principal principal, Graph graph, StoredReview review) {
        if (review.commit().equals(graph.head(review.from()))) {
            return true;
        }
        try {
            MergeRequest merge = review.merge(Map.of());
            MergePreview proposed = preview(core, principal, graph, merge);
            MergePreview ofHead = preview(core, principal, graph, merge.part(Optional.empty()));
            // The digest does not cover the values in a conflict.
            return proposed.digest().equals(ofHead.digest())
                    && proposed.inConflict() + ofHead.inConflict() == 0;
        } catch (HedgerowException e) {
            if (e.failure() != Failure.HISTORY_GONE) {
                throw e;
            }
            return false;
        }
    }

    /** Closes a review without a revert, unless someone has changed it since it was read. */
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
    static StoredReview requireUnchanged(Transaction tx, Graph graph, StoredReview review) {
        assert review.part().filter(part -> part.upTo().equals(review.commit())).isPresent()
                : "the review of a standing branch has a part that ends at its commit";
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
