package dev.hedgerow.reviews;

import dev.hedgerow.api.Review;
import dev.hedgerow.api.Review.CloseReview;
import dev.hedgerow.api.Review.OpenReview;
import dev.hedgerow.api.ReviewEndpoints;
import dev.hedgerow.api.ReviewEndpoints.ApproveReviewRequest;
import dev.hedgerow.api.ReviewEndpoints.CloseReviewRequest;
import dev.hedgerow.api.ReviewEndpoints.ListReviewsRequest;
import dev.hedgerow.api.ReviewEndpoints.OpenReviewRequest;
import dev.hedgerow.core.Core;
import dev.hedgerow.core.access.Authorizer;
import dev.hedgerow.core.access.MaskedCallers;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.core.access.Privilege;
import dev.hedgerow.core.catalog.GraphSettings;
import dev.hedgerow.core.catalog.GraphViews;
import dev.hedgerow.core.event.Events;
import dev.hedgerow.core.route.Call;
import dev.hedgerow.core.route.IdempotentExecutor;
import dev.hedgerow.core.route.Parameters;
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
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.reviews.ReviewEvent.Kind;
import dev.hedgerow.reviews.StoredReview.Decision;
import dev.hedgerow.reviews.StoredReview.End;
import dev.hedgerow.reviews.StoredReview.State;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Transaction;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Requests to merge a branch, which wait for a caller who may. {@link MergeResource} merges, and
 * ends the review of the branches.
 */
public final class ReviewResource {
    private static final String ASK_MERGE = "ask for a merge";

    static final String OPEN_REVIEW = "open a review";
    static final String CLOSE_REVIEW = "close a review";
    static final String READ = "read a review";

    static final int MESSAGE_MAX = 2_000;

    private final Core core;
    private final Checks checks;
    private final Authorizer authorizer;
    private final IdempotentExecutor once;

    private final Events events;
    private final ReviewEffects effects;
    private final Approvals approvals;
    private final ReviewAudit audit;
    private final ChangeInterpreter interpreter;

    ReviewResource(Core core, Checks checks, Events events, ChangeInterpreter interpreter) {
        this.core = core;
        this.checks = checks;
        this.interpreter = interpreter;
        this.approvals = new Approvals(core);
        this.audit = new ReviewAudit(core);
        this.authorizer = core.authorizer();
        this.once = core.once();
        this.events = events;

        this.effects = new ReviewEffects(core, checks);
    }

    /**
     * A request to open a review.
     *
     * @param title empty for the first line of the message
     * @param undoes the review whose merge it undoes
     */
    public record OpenRequest(
            String from,
            String into,
            Optional<String> title,
            String message,
            Optional<String> undoes) {
        public OpenRequest(String from, String into, Optional<String> title, String message) {
            this(from, into, title, message, Optional.empty());
        }
    }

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
        String id = automatic.propose(principal, request.graph(), wanted, call.key(), (_, _) -> {});
        return get(principal, request.graph(), id);
    }

    /**
     * Asks for a merge. Two branches have at most one review that has not ended: a further request
     * adds its commits and a comment, and opens it again if it was returned.
     *
     * @throws HedgerowException FORBIDDEN if the caller cannot write to {@code from}
     */
    public Review open(
            Principal principal, String graph, OpenRequest request, Optional<String> key) {
        return get(principal, graph, ask(principal, graph, request, key));
    }

    /** Opens a review, and returns its id. */
    String ask(Principal principal, String graph, OpenRequest request, Optional<String> key) {
        return ask(principal, graph, request, key, (_, _) -> {});
    }

    String ask(
            Principal principal,
            String graph,
            OpenRequest request,
            Optional<String> key,
            BiConsumer<Transaction, String> joined) {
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
        limit("title", request.title().orElse(""), StoredReview.TITLE_MAX);
        return once.of(open.id())
                .execute(
                        principal,
                        key,
                        act,
                        tx -> {
                            String id = ask(tx, principal, open, request);
                            joined.accept(tx, id);
                            return id;
                        })
                .text();
    }

    private String ask(Transaction tx, Principal principal, Graph graph, OpenRequest request) {
        requireBranches(tx, graph, request);
        Optional<String> agent =
                GraphSettings.standingFor(tx, graph.id(), request.from())
                        .filter(_ -> request.into().equals(Branch.MAIN));
        // An older head of a standing branch could have rows that a reviewer has just reverted.
        CommitTimestamp head =
                agent.isPresent() ? graph.head(tx, request.from()) : graph.head(request.from());
        String untitled = StoredReview.defaultTitle(request.from(), agent);
        Optional<String> given = request.title().filter(text -> !text.isBlank());
        String title =
                given.orElse(
                        request.message().isBlank()
                                ? untitled
                                : StoredReview.title(request.message(), request.from()));
        String description = StoredReview.description(request.message(), title);
        Optional<StoredReview> known =
                ReviewStore.open(tx, graph.id(), request.from(), request.into());
        String id = known.map(StoredReview::id).orElseGet(() -> ReviewStore.nextId(tx, graph.id()));
        StoredReview review =
                known.orElseGet(() ->
                                StoredReview.opened(
                                        id,
                                        graph,
                                        request.from(),
                                        request.into(),
                                        title,
                                        description,
                                        agent.orElse(principal.actor()),
                                        now()))
                        .resubmitted(principal.actor(), head, agent.isPresent());
        if (known.isEmpty()) {
            ReviewStore.create(tx, events, graph, review, request.undoes());
        } else {
            StoredReview next =
                    hasNoText(tx, graph, review, untitled)
                            ? review.titled(title, description)
                            : review.titled(given.orElse(review.title()), review.description());
            ReviewStore.put(
                    tx,
                    events,
                    graph,
                    next,
                    resubmission(principal, known.get(), next, request.message()));
        }
        if (agent.isEmpty()) {
            new FeedbackInbox(graph.id(), principal.actor()).resubmitted(tx, review);
        }
        audit.write(tx, principal, OPEN_REVIEW, graph, id, head);
        return id;
    }

    /** The first message names a review that has none, unless it answers a reviewer. */
    private static boolean hasNoText(
            Transaction tx, Graph graph, StoredReview review, String untitled) {
        return review.title().equals(untitled)
                && review.description().isEmpty()
                && Timeline.of(graph, review).events(tx).noneMatch(ReviewEvent::isByReviewer);
    }

    /** The reads conflict with a deletion, which closes the reviews of the branch. */
    private static void requireBranches(Transaction tx, Graph graph, OpenRequest request) {
        for (String branch : List.of(request.from(), request.into())) {
            if (graph.findBranch(tx, branch).isEmpty()) {
                throw HedgerowException.of(
                        Failure.BRANCH_NOT_FOUND, "The graph has no branch '%s'".formatted(branch));
            }
        }
    }

    private ReviewEvent[] resubmission(
            Principal principal, StoredReview old, StoredReview next, String message) {
        var added = new ArrayList<ReviewEvent>();
        if (next.isStanding() && !next.commit().equals(old.commit())) {
            added.add(ReviewEvent.of(Kind.COMMITS_ADDED, next.author(), now()));
        }
        if (!next.title().equals(old.title())) {
            added.add(event(Kind.RETITLED, principal).withText(old.title()));
        }
        if (!message.isBlank()
                && !StoredReview.description(message, next.title()).equals(next.description())) {
            added.add(event(Kind.COMMENT, principal).withText(message));
        }
        if (old.state() == State.CHANGES_REQUESTED) {
            added.add(event(Kind.RESUBMITTED, principal));
        }
        return added.toArray(ReviewEvent[]::new);
    }

    ReviewEvent event(Kind kind, Principal principal) {
        return ReviewEvent.of(kind, principal.actor(), now());
    }

    <T> T read(Function<Reader, T> work) {
        try (var now = core.store().snapshot()) {
            return work.apply(now);
        }
    }

    static void limit(String what, String text, int max) {
        if (text.length() > max) {
            throw Call.invalid(
                    "The %s must have at most %,d characters, got %,d"
                            .formatted(what, max, text.length()));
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
                        .map(review ->
                                view(call.principal(), open, review, Optional.empty(), false))
                        .toList();
        return new Review.Reviews(open.entry().name(), reviews, found.next());
    }

    private static State state(String word) {
        return Stream.of(State.values())
                .filter(state -> state.name().toLowerCase(Locale.ROOT).equals(word))
                .findFirst()
                .orElseThrow(() ->
                        Call.invalid(
                                "Invalid value '%s' for 'state': expected open, changes_requested, merged or closed"
                                        .formatted(word)));
    }

    Review get(Principal principal, String graph, String id) {
        Graph open = authorizer.graph(principal, Privilege.READ, READ, graph);
        StoredReview review = find(open, id);
        return view(principal, open, review, effect(principal, open, review), true);
    }

    Review withoutEffect(Principal principal, Graph graph, String id) {
        return view(principal, graph, find(graph, id), Optional.empty(), true);
    }

    /** The number of facts that a standing branch has changed since the commit of its review. */
    private long newerFacts(Principal principal, Graph graph, StoredReview review) {
        if (!read(now -> ReviewNotes.isBehind(now, graph.id(), review))) {
            return 0;
        }
        try (GraphView proposed = graph.view(new ViewAddress.AtCommit(review.commit()));
                GraphView head = graph.view(new ViewAddress.Head(review.from()))) {
            return core.preview(
                    principal,
                    graph,
                    () ->
                            graph
                                    .changedBySource(review.merge(Map.of()).part(Optional.empty()))
                                    .stream()
                                    .filter(key ->
                                            key instanceof EntityKey.NodeKey
                                                    && !review.part()
                                                            .orElseThrow()
                                                            .without()
                                                            .contains(key)
                                                    && !RowReverts.content(proposed, key)
                                                            .equals(RowReverts.content(head, key)))
                                    .filter(key ->
                                            RowReverts.row(key, proposed, head)
                                                    .filter(interpreter::isFact)
                                                    .isPresent())
                                    .count());
        }
    }

    private Review view(
            Principal principal,
            Graph graph,
            StoredReview review,
            Optional<Review.Effect> effect,
            boolean isWhole) {
        Review whole = wholeView(principal, graph, review, effect, isWhole);
        return MaskedCallers.includes(principal, graph.entry())
                ? new MaskedReviews(core, graph).of(review, whole)
                : whole;
    }

    private Review wholeView(
            Principal principal,
            Graph graph,
            StoredReview review,
            Optional<Review.Effect> effect,
            boolean isWhole) {
        try (var now = core.store().snapshot()) {
            return ReviewViews.review(
                    now,
                    graph,
                    review,
                    effect,
                    Optional.of(principal).filter(_ -> isWhole),
                    effect.filter(each -> each.violations().isEmpty())
                            .map(_ -> newerFacts(principal, graph, review))
                            .filter(count -> count > 0),
                    effect.filter(_ -> isWhole)
                            .flatMap(each ->
                                    approvals.view(
                                            now,
                                            graph,
                                            review,
                                            Parameters.commit(each.fromCommit()),
                                            each.resolutions())));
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

    /**
     * How far a review is.
     *
     * @param state as the API names it
     * @param commit the newest one of its branch that it covers
     */
    public record Status(String state, boolean isOpen, String branch, CommitTimestamp commit) {
        public boolean isMerged() {
            return state.equals("merged");
        }
    }

    /** The status of a review, for a caller who may read it. Fails with NOT_FOUND. */
    public Status status(Reader reader, Graph graph, String id) {
        StoredReview review =
                ReviewStore.find(reader, graph.id(), id).orElseThrow(() -> missing(graph, id));
        return new Status(
                review.state().name().toLowerCase(Locale.ROOT),
                review.state().isOpen(),
                review.from(),
                review.commit());
    }

    /** The review of two branches that has not ended. */
    Optional<StoredReview> findOpen(Graph graph, String from, String into) {
        try (var snapshot = core.store().snapshot()) {
            return ReviewStore.open(snapshot, graph.id(), from, into);
        }
    }

    /** The id of that review. */
    public Optional<String> idOfOpen(Graph graph, String from, String into) {
        return findOpen(graph, from, into).map(StoredReview::id);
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
                        (tx, now) -> new Update(now.review(), approval.apply(tx, now.review())));
        return get(principal, graph, id);
    }

    /** Closes a review without a merge. Its author can do that too. */
    private Review close(Call call, CloseReviewRequest request, Rejections rejections) {
        String reason = request.body().flatMap(CloseReview::reason).orElse("");
        limit("reason", reason, MESSAGE_MAX);
        Optional<CommitTimestamp> seen =
                request.body().flatMap(CloseReview::ifFrom).map(Parameters::commit);
        var end = new End(call.principal().actor(), now(), Optional.empty());
        authorizer.checkChanges(call.principal(), CLOSE_REVIEW);
        Graph graph =
                authorizer.graph(call.principal(), Privilege.READ, CLOSE_REVIEW, request.graph());
        StoredReview review = find(graph, request.review());
        if (review.isStanding()) {
            authorizer.checkUnmasks(
                    call.principal(), "reject the review of a memory", graph.entry());
        }
        if (rejections.tryReject(call, graph, review, seen, end, reason.strip())) {
            withdrawEmptySuccessor(call.principal(), graph, review);
            return withoutEffect(call.principal(), graph, review.id());
        }
        boolean mayDecide = MergeRules.mayDecide(call.principal(), graph, review);
        boolean isOwn =
                review.author().equals(end.actor())
                        && graph.findBranch(review.from())
                                .filter(from -> mayDecide && !from.actor().equals(end.actor()))
                                .isEmpty();
        ReviewEvent event =
                event(isOwn ? Kind.CLOSED : Kind.REJECTED, call.principal())
                        .withText(reason)
                        .byReviewer(mayDecide);
        Review closed =
                change(
                        call,
                        request.graph(),
                        request.review(),
                        CLOSE_REVIEW,
                        reason + seen.map(commit -> " " + commit).orElse(""),
                        (_, changed) -> {
                            MergeRules.requireCommit(
                                    changed.review(), seen.orElse(changed.review().commit()));
                            return new Update(changed.review().ended(State.CLOSED, end), event);
                        });
        core.branches().expiry().reviewed(graph, review.from());
        return closed;
    }

    record Changed(GraphId graph, StoredReview review) {}

    /** The next state of a review, and the event that explains it. */
    record Update(StoredReview review, ReviewEvent event) {}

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
            BiFunction<Transaction, Changed, Update> change) {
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
                    Update update = change.apply(tx, new Changed(open.id(), review));
                    ReviewStore.put(tx, events, open, update.review(), update.event());
                    audit.changed(tx, principal, action, open, id);
                    return id;
                };
        String act = "%s %s %s %s".formatted(action, open.id(), id, arguments);
        var _ = once.of(open.id()).execute(call, act, work);
        return withoutEffect(principal, open, id);
    }

    private static boolean writesSource(
            Transaction tx, Principal principal, Graph graph, StoredReview review) {
        return graph.findBranch(tx, review.from())
                .filter(from -> Authorizer.allows(principal, Privilege.WRITE, graph.entry(), from))
                .isPresent();
    }

    /**
     * Whether a standing branch has nothing to merge. Its review is then closed without a revert.
     */
    boolean withdrawIfEmpty(Principal principal, Graph graph, String branch) {
        MergePreview preview =
                core.preview(
                        principal,
                        graph,
                        () ->
                                graph.previewMerge(
                                        MergeRequest.of(branch, Branch.MAIN, principal.actor()),
                                        ReviewEffects.NONE));
        return preview.inConflict() == 0
                && GraphViews.counts(preview.counts()).isEmpty()
                && core.store()
                        .transact(tx -> {
                            // A later write relies on this review.
                            if (!graph.head(tx, branch).equals(preview.from())) {
                                return false;
                            }
                            ReviewStore.open(tx, graph.id(), branch, Branch.MAIN)
                                    .ifPresent(review ->
                                            withdraw(
                                                    tx,
                                                    principal,
                                                    graph,
                                                    review,
                                                    "The branch has nothing left to merge."));
                            return true;
                        });
    }

    /**
     * Closes the caller's review of a branch into main, if the branch still has this head and
     * nobody has resolved a conflict.
     */
    public void withdrawIfUntouched(
            Principal principal, Graph graph, String branch, CommitTimestamp head, String reason) {
        var _ =
                core.store()
                        .transact(tx -> {
                            ReviewStore.open(tx, graph.id(), branch, Branch.MAIN)
                                    .filter(review ->
                                            review.author().equals(principal.actor())
                                                    && graph.head(tx, branch).equals(head)
                                                    && ReviewStore.decisions(
                                                                    tx, graph.id(), review.id())
                                                            .isEmpty())
                                    .ifPresent(review ->
                                            withdraw(tx, principal, graph, review, reason));
                            return branch;
                        });
    }

    private void withdraw(
            Transaction tx, Principal principal, Graph graph, StoredReview review, String reason) {
        var end = new End(principal.actor(), now(), Optional.empty());
        ReviewStore.put(
                tx,
                events,
                graph,
                review.ended(State.CLOSED, end),
                event(Kind.CLOSED, principal).withText(reason));
        audit.changed(tx, principal, CLOSE_REVIEW, graph, review.id());
    }

    /**
     * The later writes for which a decision has opened the next review can cancel each other out.
     */
    void withdrawEmptySuccessor(Principal principal, Graph graph, StoredReview ended) {
        try {
            var _ =
                    ended.isStanding()
                            && findOpen(graph, ended.from(), ended.into())
                                    .filter(next -> !next.id().equals(ended.id()))
                                    .isPresent()
                            && withdrawIfEmpty(principal, graph, ended.from());
        } catch (HedgerowException _) {
            // The decision is committed, and an empty review does no harm.
        }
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
        var end = new End(principal.actor(), now(), Optional.of(StoredReview.THIS_COMMIT));
        ReviewStore.merged(tx, events, graph, now, end);
    }

    /** Ends a review whose target has all of it, unless it has ended or got more rows. */
    void mergedWithoutCommit(Principal principal, Graph graph, StoredReview seen) {
        String id = seen.id();
        var end = new End(principal.actor(), now(), Optional.empty());
        var _ =
                core.store()
                        .transact(tx -> {
                            ReviewStore.find(tx, graph.id(), id)
                                    .filter(review ->
                                            review.state().isOpen()
                                                    && review.part().equals(seen.part()))
                                    .ifPresent(review -> {
                                        audit.merged(
                                                tx, principal, graph, id, List.of(), "no commit");
                                        ReviewStore.merged(tx, events, graph, review, end);
                                    });
                            return id;
                        });
    }

    public Checks checks() {
        return checks;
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
                "The graph %s has no review '%s'; 'hedgerow review list' shows reviews by their numbers"
                        .formatted(graph.entry().name(), id));
    }
}
