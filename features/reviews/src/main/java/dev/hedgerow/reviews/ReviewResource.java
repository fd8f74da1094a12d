package dev.hedgerow.reviews;

import dev.hedgerow.api.Review;
import dev.hedgerow.api.Review.CloseReview;
import dev.hedgerow.api.Review.OpenReview;
import dev.hedgerow.api.ReviewEndpoints;
import dev.hedgerow.api.ReviewEndpoints.ApproveReviewRequest;
import dev.hedgerow.api.ReviewEndpoints.CloseReviewRequest;
import dev.hedgerow.api.ReviewEndpoints.ListReviewsRequest;
import dev.hedgerow.api.ReviewEndpoints.OpenReviewRequest;
import dev.hedgerow.api.ReviewEndpoints.ReturnReviewRequest;
import dev.hedgerow.core.Core;
import dev.hedgerow.core.access.Authorizer;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.core.access.Privilege;
import dev.hedgerow.core.event.Events;
import dev.hedgerow.core.route.Call;
import dev.hedgerow.core.route.IdempotentExecutor;
import dev.hedgerow.core.route.Parameters;
import dev.hedgerow.core.route.Route;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Ids;
import dev.hedgerow.reviews.StoredReview.Decision;
import dev.hedgerow.reviews.StoredReview.End;
import dev.hedgerow.reviews.StoredReview.Return;
import dev.hedgerow.reviews.StoredReview.State;
import dev.hedgerow.store.Transaction;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Requests to merge a branch, which wait for a caller who may. {@link MergeResource} merges, and
 * ends the review of the branches.
 */
public final class ReviewResource {
    private static final String ASK_MERGE = "ask for a merge";
    private static final String RETURN_REVIEW = "return a review";
    static final String CLOSE_REVIEW = "close a review";
    static final String READ = "read a review";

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
    private final ChangeInterpreter interpreter;

    ReviewResource(Core core, Checks checks, Events events, ChangeInterpreter interpreter) {
        this.core = core;
        this.interpreter = interpreter;
        this.approvals = new Approvals(core);
        this.audit = new ReviewAudit(core);
        this.authorizer = core.authorizer();
        this.once = core.once();
        this.events = events;
        this.ids = new Ids(core.environment());
        this.effects = new ReviewEffects(core, checks);
    }

    /**
     * A request to open a review.
     *
     * @param title empty for the first line of the message
     */
    public record OpenRequest(String from, String into, Optional<String> title, String message) {}

    List<Route> routes(AutomaticMerges automatic, Rejections rejections) {
        return List.of(
                Route.of(ReviewEndpoints.LIST_REVIEWS, this::list),
                Route.of(
                                ReviewEndpoints.OPEN_REVIEW,
                                (call, request) -> open(call, request, automatic))
                        .needs(Privilege.WRITE, ASK_MERGE)
                        .auditedByItself(),
                Route.of(
                        ReviewEndpoints.SHOW_REVIEW,
                        (call, request) ->
                                get(call.principal(), request.graph(), request.review())),
                Route.of(ReviewEndpoints.RETURN_REVIEW, this::giveBack)
                        .needs(Privilege.APPROVE, RETURN_REVIEW)
                        .auditedByItself(),
                Route.of(ReviewEndpoints.APPROVE_REVIEW, this::approve)
                        .needs(Privilege.APPROVE, ReviewAudit.APPROVE)
                        .auditedByItself(),
                Route.of(
                                ReviewEndpoints.CLOSE_REVIEW,
                                (call, request) -> close(call, request, rejections))
                        .needs(Privilege.READ, CLOSE_REVIEW)
                        .auditedByItself());
    }

    private Review open(Call call, OpenReviewRequest request, AutomaticMerges automatic) {
        Principal principal = call.principal();
        OpenReview body = request.body();
        var wanted =
                new OpenRequest(
                        body.from(),
                        Parameters.branch(body.into()),
                        body.title(),
                        body.message().orElse(""));
        String id = ask(principal, request.graph(), wanted, call.key());
        automatic.attempt(
                principal, authorizer.graph(principal, Privilege.READ, READ, request.graph()), id);
        return get(principal, request.graph(), id);
    }

    /**
     * Asks for a merge. Two branches have at most one review that has not ended: a further request
     * replaces its commit and the texts that it has, and opens it again if it was returned.
     *
     * @throws HedgerowException FORBIDDEN if the caller cannot write to {@code from}
     */
    public Review open(
            Principal principal, String graph, OpenRequest request, Optional<String> key) {
        return get(principal, graph, ask(principal, graph, request, key));
    }

    /** Opens a review, and returns its id. */
    String ask(Principal principal, String graph, OpenRequest request, Optional<String> key) {
        Graph open = authorizer.graph(principal, Privilege.WRITE, ASK_MERGE, graph);
        String act = "review %s %s".formatted(open.id(), request);
        // An automatic merge can have deleted the branch since.
        Optional<String> earlier = once.of(open.id()).previousResult(principal, key, act);
        if (earlier.isPresent()) {
            return earlier.get();
        }
        var _ = authorizer.branch(principal, ASK_MERGE, graph, request.from());
        if (request.from().equals(request.into())) {
            throw Call.invalid(
                    "A branch cannot be merged into itself: %s".formatted(request.from()));
        }
        limit("message", request.message(), MESSAGE_MAX);
        // Opening it again is how its author resubmits it, so a request without a text keeps the
        // old one.
        Optional<StoredReview> known =
                findOpen(open, request.from(), request.into())
                        .filter(each ->
                                request.message().isEmpty()
                                        && each.author().equals(principal.actor()));
        String title =
                request.title()
                        .filter(text -> !text.isBlank())
                        .or(() -> known.map(StoredReview::title))
                        .orElseGet(() -> StoredReview.title(request.message(), request.from()));
        limit("title", title, StoredReview.TITLE_MAX);
        var asked =
                StoredReview.opened(
                        PREFIX + ids.body(),
                        open,
                        request.from(),
                        request.into(),
                        title,
                        known.map(StoredReview::message).orElse(request.message()),
                        principal.actor(),
                        now());
        return once.of(open.id())
                .execute(principal, key, act, tx -> ask(tx, principal, open, asked))
                .text();
    }

    private String ask(Transaction tx, Principal principal, Graph graph, StoredReview asked) {
        String id = ReviewStore.ask(tx, events, graph, asked);
        CommitTimestamp commit = ReviewStore.find(tx, graph.id(), id).orElseThrow().commit();
        audit.write(tx, principal, "open a review", graph, id, commit);
        return id;
    }

    static void limit(String what, String text, int max) {
        if (text.length() > max) {
            throw Call.invalid("The %s has at most %,d characters".formatted(what, max));
        }
    }

    private Review.Reviews list(Call call, ListReviewsRequest request) {
        Optional<State> state = request.state().map(ReviewResource::state);
        Graph open =
                authorizer.graph(call.principal(), Privilege.READ, "list reviews", request.graph());
        ReviewStore.Found found;
        try (var snapshot = core.store().snapshot()) {
            found =
                    ReviewStore.list(
                            snapshot,
                            open.id(),
                            state,
                            request.page().after(),
                            request.page().limit());
        }
        // An effect is the work of a merge and of checks, which whoever lists has not asked for.
        List<Review> reviews =
                found.reviews().stream()
                        .map(review -> view(open, review, Optional.empty(), false))
                        .toList();
        return new Review.Reviews(open.entry().name(), reviews, found.next());
    }

    private static State state(String word) {
        return Stream.of(State.values())
                .filter(state -> state.name().toLowerCase(Locale.ROOT).equals(word))
                .findFirst()
                .orElseThrow(() ->
                        Call.invalid(
                                "'%s' is not a value of 'state': expected open, returned, merged or closed"
                                        .formatted(word)));
    }

    private Review get(Principal principal, String graph, String id) {
        Graph open = authorizer.graph(principal, Privilege.READ, READ, graph);
        StoredReview review = find(open, id);
        return view(open, review, effect(principal, open, review), true);
    }

    private Review view(
            Graph graph, StoredReview review, Optional<Review.Effect> effect, boolean isWhole) {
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

    private Optional<Review.Effect> effect(Principal principal, Graph graph, StoredReview review) {
        if (!review.state().isOpen()) {
            return Optional.empty();
        }
        Map<String, Decision> decisions = decisions(graph, review);
        MergeRequest merge = review.merge(decisions);
        return ReviewEffects.available(() -> effects.of(principal, graph, review.id(), merge))
                .map(each ->
                        ReviewViews.effect(
                                each,
                                ReviewStore.digest(decisions, each.changes()),
                                MergeRules.objection(principal, graph, review, each),
                                graph,
                                merge));
    }

    /** Finds a review, or fails with NOT_FOUND. */
    StoredReview find(Graph graph, String id) {
        try (var snapshot = core.store().snapshot()) {
            return ReviewStore.find(snapshot, graph.id(), id).orElseThrow(() -> missing(graph, id));
        }
    }

    /** The review of two branches that has not ended. */
    Optional<StoredReview> findOpen(Graph graph, String from, String into) {
        try (var snapshot = core.store().snapshot()) {
            return ReviewStore.open(snapshot, graph.id(), from, into);
        }
    }

    Map<String, Decision> decisions(Graph graph, StoredReview review) {
        try (var snapshot = core.store().snapshot()) {
            return ReviewStore.decisions(snapshot, graph.id(), review.id());
        }
    }

    private Review approve(Call call, ApproveReviewRequest request) {
        return audit.refusable(
                call.principal(),
                ReviewAudit.APPROVE,
                request.graph(),
                request.review(),
                () -> approve(call, request.graph(), request.review(), request.body()));
    }

    /**
     * Approves the commits and decisions that the caller has seen.
     *
     * @throws HedgerowException FORBIDDEN for a token or an author; PRECONDITION_FAILED
     */
    private Review approve(Call call, String graph, String id, Review.ApproveReview seen) {
        Principal principal = call.principal();
        Graph open = authorizer.graph(principal, Privilege.APPROVE, ReviewAudit.APPROVE, graph);
        StoredReview review = find(open, id);
        var approval =
                approvals.of(effects, principal, open, review, decisions(open, review), seen);

        var _ =
                change(
                        call,
                        graph,
                        id,
                        ReviewAudit.APPROVE,
                        seen.toString(),
                        (tx, now) -> approval.apply(tx, now.review()));
        return get(principal, graph, id);
    }

    /**
     * Gives a review back to its author, with a message that says what to change.
     *
     * @throws HedgerowException FORBIDDEN if the caller cannot write to the target branch
     */
    private Review giveBack(Call call, ReturnReviewRequest request) {
        String message = request.body().message();
        if (message.isBlank()) {
            throw Call.invalid("The message is empty: say what the author should change");
        }
        limit("message", message, MESSAGE_MAX);
        return change(
                call,
                request.graph(),
                request.review(),
                RETURN_REVIEW,
                message,
                (tx, changed) -> {
                    ReviewNotes.putUnread(
                            tx, changed.graph(), changed.review(), StandingBranches.RETURNED);
                    return changed.review()
                            .in(
                                    State.RETURNED,
                                    Optional.of(
                                            new Return(call.principal().actor(), now(), message)),
                                    Optional.empty());
                });
    }

    /** Closes a review without a merge. Its author can do that too. */
    private Review close(Call call, CloseReviewRequest request, Rejections rejections) {
        String reason = request.body().flatMap(CloseReview::reason).orElse("");
        limit("reason", reason, MESSAGE_MAX);
        Optional<CommitTimestamp> seen =
                request.body().flatMap(CloseReview::ifFrom).map(Parameters::commit);
        var end = new End(call.principal().actor(), now(), Optional.empty(), reason.strip());
        authorizer.checkChanges(call.principal(), CLOSE_REVIEW);
        Graph graph =
                authorizer.graph(call.principal(), Privilege.READ, CLOSE_REVIEW, request.graph());
        if (rejections.tryReject(call, graph, find(graph, request.review()), seen, end)) {
            return view(graph, find(graph, request.review()), Optional.empty(), true);
        }
        return change(
                call,
                request.graph(),
                request.review(),
                CLOSE_REVIEW,
                reason + seen.map(commit -> " " + commit).orElse(""),
                (_, changed) -> {
                    MergeRules.requireCommit(
                            changed.review(), seen.orElse(changed.review().commit()));
                    return changed.review().ended(State.CLOSED, end);
                });
    }

    record Changed(GraphId graph, StoredReview review) {}

    /**
     * Changes a review that has not ended.
     *
     * @throws HedgerowException FORBIDDEN if the caller can write neither to the target branch nor,
     *     to close the review, to the other one; WRONG_STATE if the review has ended
     */
    Review change(
            Call call,
            String graph,
            String id,
            String action,
            String arguments,
            BiFunction<Transaction, Changed, StoredReview> change) {
        Principal principal = call.principal();
        authorizer.checkChanges(principal, action);
        Graph open = authorizer.graph(principal, Privilege.READ, action, graph);
        Function<Transaction, String> work =
                tx -> {
                    StoredReview review =
                            ReviewStore.find(tx, open.id(), id)
                                    .orElseThrow(() -> missing(open, id))
                                    .requireOpen();
                    if (!action.equals(CLOSE_REVIEW)
                            || !writesSource(tx, principal, open, review)) {
                        var _ =
                                authorizer.branch(
                                        principal, Privilege.APPROVE, action, graph, review.into());
                    }
                    store(tx, principal, open, change.apply(tx, new Changed(open.id(), review)));
                    audit.changed(tx, principal, action, open, id);
                    return id;
                };
        String act = "%s %s %s %s".formatted(action, open.id(), id, arguments);
        var _ = once.of(open.id()).execute(call, act, work);
        return view(open, find(open, id), Optional.empty(), true);
    }

    private static boolean writesSource(
            Transaction tx, Principal principal, Graph graph, StoredReview review) {
        return graph.findBranch(tx, review.from())
                .filter(from -> Authorizer.allows(principal, Privilege.WRITE, graph.entry(), from))
                .isPresent();
    }

    /**
     * A review that somebody else has returned or closed holds its branch back from automatic
     * merges.
     */
    private void store(Transaction tx, Principal principal, Graph graph, StoredReview review) {
        if (review.state() == State.RETURNED
                || (review.state() == State.CLOSED && !review.author().equals(principal.actor()))) {
            ReviewNotes.hold(tx, graph.id(), review.from(), Optional.of(principal.actor()));
        }
        if (review.state() == State.RETURNED) {
            ReviewNotes.putApprovals(tx, graph.id(), review.id(), List.of());
        }
        ReviewStore.put(tx, events, graph.id(), review);
    }

    /**
     * Ends a review in the transaction that publishes its merge.
     *
     * @throws HedgerowException WRONG_STATE if it has ended; PRECONDITION_FAILED if a standing
     *     branch's review covers other rows now
     */
    void merged(
            Transaction tx, Principal principal, Graph graph, StoredReview review, Effect effect) {
        StoredReview now =
                review.isStanding()
                        ? StandingBranches.requireUnchanged(tx, graph, review)
                        : ReviewStore.find(tx, graph.id(), review.id()).orElseThrow().requireOpen();
        audit.merged(tx, principal, graph, review.id(), effect.failedChecks(), effect.from());
        var end = new End(principal.actor(), now(), Optional.of(StoredReview.THIS_COMMIT), "");
        ReviewStore.merged(tx, events, graph, now, end);
    }

    /** Ends a review whose target has all of it, unless it has ended otherwise. */
    void mergedWithoutCommit(Principal principal, Graph graph, String id) {
        var end = new End(principal.actor(), now(), Optional.empty(), "");
        var _ =
                core.store()
                        .transact(tx -> {
                            ReviewStore.find(tx, graph.id(), id)
                                    .filter(review -> review.state().isOpen())
                                    .ifPresent(review -> {
                                        audit.merged(
                                                tx, principal, graph, id, List.of(), "no commit");
                                        ReviewStore.merged(tx, events, graph, review, end);
                                    });
                            return id;
                        });
    }

    ChangeInterpreter interpreter() {
        return interpreter;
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
}
