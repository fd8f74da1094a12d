package dev.hedgerow.reviews;

import dev.hedgerow.api.Memory.Proposal;
import dev.hedgerow.api.Review;
import dev.hedgerow.api.ReviewEndpoints;
import dev.hedgerow.core.Core;
import dev.hedgerow.core.access.CommitGuard;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.core.access.Privilege;
import dev.hedgerow.core.event.Events;
import dev.hedgerow.core.route.Call;
import dev.hedgerow.core.route.ResponseFormats;
import dev.hedgerow.core.route.Route;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.GraphView;
import dev.hedgerow.graph.MergePreview;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.reviews.ReviewEvent.Kind;
import dev.hedgerow.reviews.StoredReview.State;
import dev.hedgerow.store.Transaction;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The reviews of standing branches, on which agents keep their memories. docs/internals/reviews.md
 * has the reasons.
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
 *   <li><b>Write,</b> as one commit. Unless the caller opts out, its transaction opens a review if
 *       there is none ({@link #proposeCommit}). So does a write with Cypher, a load or a merge.
 *   <li><b>{@link #propose}</b> opens the review, or moves it to the head. A write proposes if it
 *       has replaced or forgotten a fact. One that only adds leaves a waiting review at its commit,
 *       and the reviewer can add the newer facts. A returned review waits for an answer. A rule of
 *       {@code main} can then merge it ({@link AutomaticMerges}).
 *   <li><b>Decide.</b> A reviewer merges the review, returns it with a message, leaves rows out
 *       ({@code LeaveOuts}), or rejects it, which reverts its rows ({@code Rejections}). Rows that
 *       {@code main} lacks are left out by adding their keys to the part. If one of the rows is in
 *       {@code main}, the review moves to the compensating commit instead, with all that the agent
 *       has written before it.
 *   <li><b>{@link #notices}</b> repeats feedback in the scopes that it concerns, until the agent
 *       responds. After a refusal, no rule merges the branch until a reviewer has merged a review
 *       of it.
 * </ol>
 *
 * <h2>Invariants</h2>
 *
 * <ol>
 *   <li>A branch has at most one open review into {@code main}.
 *   <li>A proposed write that is not merged has an open or returned review: the transaction of a
 *       merge or rejection opens the next one.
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
 *   <li><b>A crash between steps 2 and 3.</b> The write has its review. A rule judges it at the
 *       next write.
 * </ul>
 *
 * <h2>Example</h2>
 *
 * <p>Ada remembers the facts A and B in commit C1, which opens a review up to C1. She remembers D
 * in C2, and the review stays. A reviewer leaves out B: commit C3 deletes B from her branch, and
 * the part becomes C1 without B. The merge brings only A to {@code main}. Ada's next recall follows
 * {@code main}, finds A and D, and has the notice about B. The merge has opened a new review with
 * D. Had she replaced A before the merge, the review would have moved to that commit, with D, and a
 * merge that names C1 would have failed.
 */
public final class StandingBranches {
    /** Ends the actor of the commits with which a reviewer reverts rows. */
    public static final String AS_REVIEWER = " as reviewer";

    private static final String UPDATE = "add newer facts to a review";

    /** Of the reviews that one call offers to a rule. */
    private static final int SUCCESSORS_MAX = 3;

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
        return reviews.read(now ->
                        ReviewStore.list(
                                now, graph.id(), Optional.of(State.OPEN), Optional.empty(), limit))
                .reviews()
                .size();
    }

    List<Route> routes() {
        return List.of(
                Route.of(ReviewEndpoints.UPDATE_REVIEW, this::update)
                        .needs(Privilege.APPROVE, UPDATE)
                        .auditedByItself());
    }

    private Review update(Call call, ReviewEndpoints.OfReview request) {
        Graph graph =
                core.authorizer()
                        .graph(call.principal(), Privilege.APPROVE, UPDATE, request.graph());
        var _ =
                reviews.change(
                        call,
                        request.graph(),
                        request.review(),
                        UPDATE,
                        "",
                        (tx, now) -> {
                            StoredReview review = now.review();
                            if (!ReviewNotes.hasNewerProposal(tx, graph.id(), review)) {
                                throw HedgerowException.of(
                                        Failure.WRONG_STATE,
                                        "Cannot update review %s: it already includes everything that %s has proposed"
                                                .formatted(review.id(), review.from()));
                            }
                            return new ReviewResource.Update(
                                    review.movedTo(graph.head(review.from())),
                                    ReviewEvent.of(
                                            Kind.COMMITS_ADDED,
                                            review.author(),
                                            core.environment().clock().instant()));
                        });
        return reviews.get(call.principal(), request.graph(), request.review());
    }

    /** Whether a review of the branch waits for a reviewer. */
    public boolean isProposed(Graph graph, String branch) {
        return reviews.findOpen(graph, branch, Branch.MAIN)
                .filter(review -> review.state() == State.OPEN)
                .isPresent();
    }

    /** Opens a review in the transaction of a commit to a standing branch, if that has none. */
    void proposeCommit(CommitGuard commit, Transaction tx) {

        Graph graph = commit.graph();
        String branch = commit.branch();
        ReviewNotes.putProposed(tx, graph.id(), branch, StoredReview.THIS_COMMIT);
        if (!ReviewStore.hasOpen(tx, graph.id(), branch, Branch.MAIN)) {
            var version =
                    new ReviewEvent.Version(StoredReview.THIS_COMMIT, graph.head(Branch.MAIN));
            String id =
                    ReviewStore.createStanding(
                            tx,
                            events,
                            graph,
                            branch,
                            version,
                            core.environment().clock().instant());
            new ReviewAudit(core)
                    .changed(tx, commit.principal(), ReviewResource.OPEN_REVIEW, graph, id);
        }
    }

    /**
     * Offers the open review to a rule that has not judged it, and then the reviews that its merge
     * opens.
     */
    public void offerToRule(Principal principal, Graph graph, String branch) {
        Stream.generate(() ->
                        reviews.findOpen(graph, branch, Branch.MAIN)
                                .filter(review -> automatic.isDue(graph, review)))
                .limit(SUCCESSORS_MAX)
                .takeWhile(Optional::isPresent)
                .forEachOrdered(
                        review -> automatic.attempt(principal, graph, review.orElseThrow().id()));
    }

    /**
     * Opens the review of the branch, or moves it to the head if the branch has anything new. A
     * review that would change nothing any more is withdrawn. A returned one is resubmitted only by
     * an answer: a change of its facts, or a message from a scope that has the request for changes.
     */
    public Proposal propose(
            Principal principal,
            Graph graph,
            String branch,
            Optional<String> message,
            Optional<String> scope) {
        if (reviews.withdrawIfEmpty(principal, graph, branch)) {
            return new Proposal(Optional.empty(), Optional.empty(), List.of());
        }
        Optional<StoredReview> open = reviews.findOpen(graph, branch, Branch.MAIN);
        var inbox = new FeedbackInbox(graph.id(), principal.actor());
        List<FeedbackInbox.Item> requests =
                reviews.read(inbox::items).stream()
                        .filter(item -> item.isRequest() && item.branch().equals(branch))
                        .toList();
        boolean isReturned =
                open.filter(review -> review.state() == State.CHANGES_REQUESTED).isPresent();
        List<String> revised =
                open.filter(_ -> isReturned || !requests.isEmpty())
                        .map(review -> revisedScopes(principal, graph, review))
                        .orElse(List.of());
        boolean answers =
                !revised.isEmpty()
                        || (message.isPresent()
                                && (requests.isEmpty()
                                        || requests.stream()
                                                .anyMatch(
                                                        item -> item.concerns(visibleIn(scope)))));
        String id;
        if (isReturned
                && !answers
                && core.store()
                        .transact(tx ->
                                defer(tx, principal, graph, open.orElseThrow().id(), message))) {
            id = open.orElseThrow().id();
        } else if (!isReturned
                && message.isEmpty()
                && open.filter(review -> coversHead(core, principal, graph, review)).isPresent()) {
            id = open.orElseThrow().id();
        } else {
            id =
                    reviews.ask(
                            principal,
                            graph.id().value(),
                            new ReviewResource.OpenRequest(
                                    branch, Branch.MAIN, Optional.empty(), message.orElse("")),
                            Optional.empty());
            answer(
                    inbox,
                    revised.isEmpty() ? List.of() : requests,
                    each -> each.equals(ReviewEvent.EVERYWHERE) || revised.contains(each));
            automatic.attempt(principal, graph, id);
        }
        offerToRule(principal, graph, branch);
        return new Proposal(
                Optional.of(id),
                Optional.of(ResponseFormats.word(reviews.find(graph, id).state())),
                List.of());
    }

    /**
     * Proposes the head without moving an open review, for a write that may have made no commit.
     */
    public void proposeLater(Principal principal, Graph graph, String branch) {
        if (!core.store()
                .transact(tx ->
                        ReviewStore.open(tx, graph.id(), branch, Branch.MAIN)
                                .filter(review ->
                                        defer(tx, principal, graph, review.id(), Optional.empty()))
                                .isPresent())) {
            var _ = propose(principal, graph, branch, Optional.empty(), Optional.empty());
        }
    }

    /** Lets the head wait behind a review. Returns false if that has ended. */
    private boolean defer(
            Transaction tx, Principal principal, Graph graph, String id, Optional<String> message) {
        StoredReview review = ReviewStore.find(tx, graph.id(), id).orElseThrow();
        if (review.state().isOpen()) {
            ReviewNotes.putProposed(tx, graph.id(), review.from(), graph.head(tx, review.from()));
            message.ifPresent(text ->
                    ReviewStore.put(
                            tx,
                            events,
                            graph,
                            review,
                            reviews.event(Kind.COMMENT, principal).withText(text)));
        }
        return review.state().isOpen();
    }

    /**
     * The scopes of the facts and links of a review that the agent has changed since the last
     * feedback.
     */
    private List<String> revisedScopes(Principal principal, Graph graph, StoredReview review) {
        CommitTimestamp since =
                reviews.read(now -> Timeline.of(graph, review).last(now, ReviewEvent::isFeedback))
                        .map(ReviewEvent::stamp)
                        .orElse(review.commit());
        try (GraphView then = graph.view(new ViewAddress.AtTimestamp(review.from(), since));
                GraphView head = graph.view(new ViewAddress.Head(review.from()))) {
            return core.preview(
                    principal,
                    graph,
                    () ->
                            graph.changedBySource(review.merge(Map.of())).stream()
                                    .filter(key ->
                                            !review.part().orElseThrow().without().contains(key)
                                                    && !RowReverts.content(then, key)
                                                            .equals(RowReverts.content(head, key)))
                                    .filter(key -> isFactOrLink(key, then, head))
                                    .map(key ->
                                            RowReverts.scope(reviews.interpreter(), key, then, head)
                                                    .or(() -> Optional.of("")))
                                    .map(ReviewEvent::scope)
                                    .distinct()
                                    .toList());
        } catch (HedgerowException e) {
            if (e.failure() != Failure.HISTORY_GONE) {
                throw e;
            }
            return List.of();
        }
    }

    /** An entity does not count: any new fact that names a deleted one creates it again. */
    private boolean isFactOrLink(EntityKey key, GraphView before, GraphView after) {
        return key instanceof EntityKey.EdgeKey
                || RowReverts.row(key, before, after)
                        .filter(reviews.interpreter()::isFact)
                        .isPresent();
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

    private static Predicate<String> visibleIn(Optional<String> scope) {
        return List.of(ReviewEvent.EVERYWHERE, ReviewEvent.scope(scope))::contains;
    }

    /** The unanswered feedback that concerns a scope. */
    public List<Review.Event> notices(
            Principal agent, Graph graph, String branch, Optional<String> scope) {
        var inbox = new FeedbackInbox(graph.id(), agent.actor());
        return reviews.read(now ->
                inbox.view(
                        now,
                        inbox.shown(
                                now,
                                item ->
                                        item.branch().equals(branch)
                                                && item.concerns(visibleIn(scope))),
                        visibleIn(scope)));
    }

    /**
     * Marks notices as answered in a scope.
     *
     * @param withRequests false if the agent has only gone on writing, which acknowledges decisions
     *     but answers no request
     */
    public void acknowledge(
            Principal agent,
            Graph graph,
            Optional<String> scope,
            List<Review.Event> notices,
            boolean withRequests) {
        var inbox = new FeedbackInbox(graph.id(), agent.actor());
        if (!notices.isEmpty()) {
            answer(
                    inbox,
                    reviews.read(inbox::items).stream()
                            .filter(item ->
                                    (withRequests || !item.isRequest())
                                            && notices.stream()
                                                    .anyMatch(each ->
                                                            each.review().equals(item.review())
                                                                    && each.id() == item.event()))
                            .toList(),
                    visibleIn(scope));
        }
    }

    private void answer(
            FeedbackInbox inbox, List<FeedbackInbox.Item> items, Predicate<String> inScope) {
        try {
            var _ =
                    items.isEmpty()
                            || core.store()
                                    .transact(tx -> {
                                        inbox.answer(tx, items::contains, inScope);
                                        return true;
                                    });
        } catch (HedgerowException _) {
            // The caller's own work is done. It gets the feedback once more.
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
