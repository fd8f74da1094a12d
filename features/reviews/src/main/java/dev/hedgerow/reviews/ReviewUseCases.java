package dev.hedgerow.reviews;

import dev.hedgerow.core.Authorizer;
import dev.hedgerow.core.Core;
import dev.hedgerow.core.Events;
import dev.hedgerow.core.IdempotentExecutor;
import dev.hedgerow.core.Parameters;
import dev.hedgerow.core.Principal;
import dev.hedgerow.core.Privilege;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.graph.MergeRequest.Resolution;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Ids;
import dev.hedgerow.store.Transaction;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * Requests to merge a branch, which wait for a caller who may. {@link MergeUseCases} merges, and
 * ends the review of the branches.
 */
public final class ReviewUseCases {
    private static final int TITLE_MAX = 200;
    static final int MESSAGE_MAX = 2_000;
    private static final String PREFIX = "rv_";

    private final Core core;
    private final Authorizer authorizer;
    private final IdempotentExecutor once;
    private final Ids ids;
    private final Events events;
    private final ReviewEffects effects;
    private final Approvals approvals;
    private final ReviewAudit audit;

    ReviewUseCases(
            Core core,
            Authorizer authorizer,
            IdempotentExecutor once,
            Checks checks,
            Events events) {
        this.core = core;
        this.approvals = new Approvals(core);
        this.audit = new ReviewAudit(core);
        this.authorizer = authorizer;
        this.once = once;
        this.events = events;
        this.ids = new Ids(core.environment());
        this.effects = new ReviewEffects(core.queries(), checks, core.environment().clock());
    }

    /** The state of a review. */
    public enum State {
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
    public record Return(String actor, Instant at, String message) {}

    /**
     * The end of a review.
     *
     * @param actor who merged or closed it
     * @param commit of the merge; empty if it was closed or there was nothing to merge
     * @param reason why it was closed; empty for a merge
     */
    public record End(String actor, Instant at, Optional<CommitTimestamp> commit, String reason) {}

    /**
     * A request to merge a branch.
     *
     * @param id {@code rv_…}; sorts by age
     * @param author who asked
     * @param commit the newest commit of {@code from} when the author asked
     * @param intoCommit the newest commit of {@code into} at the first opening, or the last
     *     leave-out
     * @param revised whether the author has asked again with another commit
     */
    public record Review(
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
            Optional<End> end) {
        /** The title of a request without one: the first line of its message. */
        public static String title(String message, String from) {
            String line = message.strip().lines().findFirst().orElse("Merge " + from);
            return line.length() <= TITLE_MAX ? line : line.substring(0, TITLE_MAX - 1) + "…";
        }

        private Review in(State next, Optional<Return> back, Optional<End> ended) {
            return new Review(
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
                    ended);
        }

        /** The review after its merge or closure. */
        public Review ended(State last, End how) {
            return in(last, returned, Optional.of(how));
        }
    }

    /**
     * A decision about a conflict.
     *
     * @param conflict the id of the conflict
     * @param digest of the three values that it had; the decision only applies to them
     */
    public record Decision(
            String conflict, String digest, Resolution.Choice choice, String actor, Instant at) {}

    /** A decision to store; without a choice, the one before is withdrawn. */
    public record DecisionRequest(
            String conflict, String digest, Optional<Resolution.Choice> choice) {}

    /**
     * A request to open a review.
     *
     * @param title empty for the first line of the message
     */
    public record OpenRequest(String from, String into, Optional<String> title, String message) {}

    /**
     * Asks for a merge. Two branches have at most one review that has not ended: a further request
     * replaces its title, message and commit, and opens it again if it was returned.
     *
     * @throws HedgerowException FORBIDDEN if the caller cannot write to {@code from}
     */
    public dev.hedgerow.api.Review open(
            Principal principal, String graph, OpenRequest request, Optional<String> key) {
        return get(principal, graph, ask(principal, graph, request, key));
    }

    /** The same; returns the id. */
    String ask(Principal principal, String graph, OpenRequest request, Optional<String> key) {
        Graph open = authorizer.graph(principal, Privilege.WRITE, "ask for a merge", graph);
        String act = "review %s %s".formatted(open.id(), request);
        // an automatic merge can have deleted the branch since
        Optional<String> earlier = once.of(open.id()).previousResult(principal, key, act);
        if (earlier.isPresent()) {
            return earlier.get();
        }
        var _ = authorizer.branch(principal, "ask for a merge", graph, request.from());
        if (request.from().equals(request.into())) {
            throw invalid("A branch cannot be merged into itself: %s".formatted(request.from()));
        }
        limit("message", request.message(), MESSAGE_MAX);
        String title =
                request.title()
                        .filter(text -> !text.isBlank())
                        .orElseGet(() -> Review.title(request.message(), request.from()));
        limit("title", title, TITLE_MAX);
        var asked =
                new Review(
                        PREFIX + ids.body(),
                        request.from(),
                        request.into(),
                        title,
                        request.message(),
                        principal.actor(),
                        now(),
                        open.head(request.from()),
                        open.head(request.into()),
                        false,
                        State.OPEN,
                        Optional.empty(),
                        Optional.empty());
        return once.of(open.id())
                .execute(
                        principal,
                        key,
                        act,
                        tx -> {
                            String id = ReviewStore.ask(tx, events, open, asked);
                            audit.write(tx, principal, "open a review", open, id, asked.commit());
                            return id;
                        })
                .text();
    }

    static void limit(String what, String text, int max) {
        if (text.length() > max) {
            throw invalid("The %s has at most %,d characters".formatted(what, max));
        }
    }

    /**
     * The reviews before the given one, newest first.
     *
     * @param state empty for all
     */
    public dev.hedgerow.api.Review.Reviews list(
            Principal principal,
            String graph,
            Optional<State> state,
            Optional<String> before,
            int limit) {
        Graph open = authorizer.graph(principal, Privilege.READ, "list reviews", graph);
        ReviewStore.Found found;
        try (var snapshot = core.store().snapshot()) {
            found = ReviewStore.list(snapshot, open.id(), state, before, limit);
        }
        var clock = core.environment().clock();
        var deadline = clock.deadline(ReviewEffects.LISTED);
        var reviews = new ArrayList<dev.hedgerow.api.Review>();
        for (Review review : found.reviews()) {
            reviews.add(
                    deadline.passed(clock) || effects.isCostly(open, review)
                            ? view(open, review, Optional.empty(), false)
                            : view(open, review, effect(principal, open, review), false));
        }
        return new dev.hedgerow.api.Review.Reviews(open.entry().name(), reviews, found.next());
    }

    public dev.hedgerow.api.Review get(Principal principal, String graph, String id) {
        Graph open = authorizer.graph(principal, Privilege.READ, "read a review", graph);
        Review review = find(open, id);
        return view(open, review, effect(principal, open, review), true);
    }

    private dev.hedgerow.api.Review view(
            Graph graph,
            Review review,
            Optional<dev.hedgerow.api.Review.Effect> effect,
            boolean isWhole) {
        try (var now = core.store().snapshot()) {
            return ReviewViews.review(
                    now,
                    graph,
                    review,
                    effect,
                    isWhole,
                    effect.filter(_ -> isWhole)
                            .flatMap(each ->
                                    approvals.view(
                                            now,
                                            graph,
                                            review,
                                            Parameters.commit(each.fromCommit()),
                                            each.decisions())));
        }
    }

    private Optional<dev.hedgerow.api.Review.Effect> effect(
            Principal principal, Graph graph, Review review) {
        if (!review.state().isOpen()) {
            return Optional.empty();
        }
        Map<String, Decision> decisions = decisions(graph, review);
        return ReviewEffects.available(
                        () -> effects.of(principal, graph, review.id(), merge(review, decisions)))
                .map(each ->
                        ReviewViews.effect(
                                each,
                                ReviewStore.digest(decisions, each.changes()),
                                MergeRules.objection(principal, graph, review, each)));
    }

    /**
     * @throws HedgerowException NOT_FOUND
     */
    Review find(Graph graph, String id) {
        try (var snapshot = core.store().snapshot()) {
            return ReviewStore.find(snapshot, graph.id(), id).orElseThrow(() -> missing(graph, id));
        }
    }

    /** The review of two branches that has not ended. */
    Optional<Review> findOpen(Graph graph, String from, String into) {
        try (var snapshot = core.store().snapshot()) {
            return ReviewStore.open(snapshot, graph.id(), from, into);
        }
    }

    Map<String, Decision> decisions(Graph graph, Review review) {
        try (var snapshot = core.store().snapshot()) {
            return ReviewStore.decisions(snapshot, graph.id(), review.id());
        }
    }

    /** The merge that a review asks for, with its decisions. */
    static MergeRequest merge(Review review, Map<String, Decision> decisions) {
        return MergeRequest.of(review.from(), review.into(), review.author())
                .resolving(ReviewStore.resolutions(decisions));
    }

    /**
     * Approves the commits and decisions that the caller has seen.
     *
     * @throws HedgerowException FORBIDDEN for a token or an author; PRECONDITION_FAILED
     */
    dev.hedgerow.api.Review approve(
            Principal principal,
            String graph,
            String id,
            dev.hedgerow.api.Review.ApproveReview seen,
            Optional<String> key) {
        Graph open = authorizer.graph(principal, Privilege.APPROVE, "approve a review", graph);
        Review review = find(open, id);
        var approval =
                approvals.of(effects, principal, open, review, decisions(open, review), seen);
        var action = new Action("approve a review", seen.toString(), key);
        var _ = change(principal, graph, id, action, (tx, now) -> approval.apply(tx, now.review()));
        return get(principal, graph, id);
    }

    /**
     * Gives a review back to its author, with a message that says what to change.
     *
     * @throws HedgerowException FORBIDDEN if the caller cannot write to the target branch
     */
    public dev.hedgerow.api.Review giveBack(
            Principal principal, String graph, String id, String message, Optional<String> key) {
        if (message.isBlank()) {
            throw invalid("The message is empty: say what the author should change");
        }
        limit("message", message, MESSAGE_MAX);
        return change(
                principal,
                graph,
                id,
                new Action("return a review", message, key),
                (_, changed) ->
                        changed.review()
                                .in(
                                        State.RETURNED,
                                        Optional.of(new Return(principal.actor(), now(), message)),
                                        Optional.empty()));
    }

    /**
     * Closes a review without a merge. Its author can do that too.
     *
     * @param reason for the author; may be empty
     */
    public dev.hedgerow.api.Review close(
            Principal principal, String graph, String id, String reason, Optional<String> key) {
        limit("reason", reason, MESSAGE_MAX);
        var end = new End(principal.actor(), now(), Optional.empty(), reason.strip());
        return change(
                principal,
                graph,
                id,
                new Action("close a review", reason, key),
                (_, changed) -> changed.review().ended(State.CLOSED, end));
    }

    /** An action on a review, with its arguments as text. */
    record Action(String name, String arguments, Optional<String> key) {}

    record Changed(GraphId graph, Review review) {}

    /**
     * Changes a review that has not ended.
     *
     * @throws HedgerowException FORBIDDEN if the caller can write neither to the target branch nor,
     *     to close the review, to the other one; WRONG_STATE if the review has ended
     */
    dev.hedgerow.api.Review change(
            Principal principal,
            String graph,
            String id,
            Action action,
            BiFunction<Transaction, Changed, Review> change) {
        authorizer.checkChanges(principal, action.name());
        Graph open = authorizer.graph(principal, Privilege.READ, action.name(), graph);
        var keys = once.of(open.id());
        keys.execute(
                principal,
                action.key(),
                "%s %s %s %s".formatted(action.name(), open.id(), id, action.arguments()),
                tx -> {
                    Review review =
                            ReviewStore.find(tx, open.id(), id)
                                    .orElseThrow(() -> missing(open, id));
                    var _ = requireOpen(review);
                    boolean own =
                            action.name().startsWith("close")
                                    && open.findBranch(tx, review.from())
                                            .filter(from ->
                                                    Authorizer.allows(
                                                            principal,
                                                            Privilege.WRITE,
                                                            open.entry(),
                                                            from))
                                            .isPresent();
                    if (!own) {
                        var _ =
                                authorizer.branch(
                                        principal,
                                        Privilege.APPROVE,
                                        action.name(),
                                        graph,
                                        review.into());
                    }
                    Review next = change.apply(tx, new Changed(open.id(), review));
                    if (next.state() == State.RETURNED
                            || (next.state() == State.CLOSED
                                    && !review.author().equals(principal.actor()))) {
                        ReviewNotes.hold(
                                tx, open.id(), review.from(), Optional.of(principal.actor()));
                    }
                    if (next.state() == State.RETURNED) {
                        ReviewNotes.putApprovals(tx, open.id(), id, List.of());
                    }
                    ReviewStore.put(tx, events, open.id(), next);
                    audit.changed(tx, principal, action.name(), open, id);
                    return id;
                });
        return view(open, find(open, id), Optional.empty(), true);
    }

    /**
     * @throws HedgerowException WRONG_STATE
     */
    static Review requireOpen(Review review) {
        if (!review.state().isOpen()) {
            throw HedgerowException.of(
                    Failure.WRONG_STATE,
                    "The review %s is not open: it was %s by %s"
                            .formatted(
                                    review.id(),
                                    review.state() == State.MERGED ? "merged" : "closed",
                                    review.end().map(End::actor).orElse("?")));
        }
        return review;
    }

    /** Ends a review after the merge of its branches, unless it has ended otherwise. */
    void merged(Principal principal, Graph graph, String id, Optional<CommitTimestamp> commit) {
        var end = new End(principal.actor(), now(), commit, "");
        var _ = core.store().transact(tx -> audit.ended(tx, principal, events, graph, id, end));
    }

    ReviewEffects effects() {
        return effects;
    }

    private Instant now() {
        return core.environment().clock().instant();
    }

    private static HedgerowException missing(Graph graph, String id) {
        return HedgerowException.of(
                Failure.NOT_FOUND,
                "The graph %s has no review '%s'".formatted(graph.entry().name(), id));
    }

    private static HedgerowException invalid(String sentence) {
        return HedgerowException.of(Failure.INVALID_REQUEST, sentence);
    }
}
