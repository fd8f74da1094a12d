package dev.hedgerow.service;

import dev.hedgerow.graph.Difference;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.MergePreview;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.graph.MergeRequest.Resolution;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Ids;
import dev.hedgerow.service.UseCases.ServiceDependencies;
import dev.hedgerow.service.access.Authorizer;
import dev.hedgerow.service.access.IdempotentExecutor;
import dev.hedgerow.service.review.ReviewEffects;
import dev.hedgerow.service.review.ReviewStore;
import dev.hedgerow.store.Transaction;
import java.time.Duration;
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
    private static final int MESSAGE_MAX = 2_000;
    private static final int DECISIONS_MAX = 10_000;
    private static final String PREFIX = "rv_";

    /** A page of reviews has no effects after this time. */
    private static final Duration PAGE = Duration.ofSeconds(1);

    private final ServiceDependencies serviceDependencies;
    private final Authorizer authorizer;
    private final IdempotentExecutor idempotentExecutor;
    private final Ids ids;
    private final ReviewEffects effects;

    ReviewUseCases(
            ServiceDependencies serviceDependencies,
            Authorizer authorizer,
            IdempotentExecutor idempotentExecutor) {
        this.serviceDependencies = serviceDependencies;
        this.authorizer = authorizer;
        this.idempotentExecutor = idempotentExecutor;
        this.ids = new Ids(serviceDependencies.environment());
        this.effects = new ReviewEffects(serviceDependencies.queries());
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
                    id, from, into, title, message, author, created, commit, next, back, ended);
        }
    }

    /**
     * A review with the name of its graph.
     *
     * @param effect empty if the review has ended, its branch was deleted, or there was no time
     */
    public record ReviewDetails(
            String graph, Review review, Optional<MergeUseCases.Effect> effect) {}

    /** Reviews with the position of the next page; empty on the last one. */
    public record Page(String graph, List<ReviewDetails> reviews, Optional<String> next) {
        public Page {
            reviews = List.copyOf(reviews);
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

    /** A page of what the merge of a review would do, and the decisions of the review. */
    public record PreviewPage(
            String graph, MergePreview preview, Map<String, Decision> decisions) {}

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
    public ReviewDetails open(
            Principal principal, String graph, OpenRequest request, Optional<String> key) {
        Graph open = authorizer.branch(principal, "ask for a merge", graph, request.from());
        if (request.from().equals(request.into())) {
            throw invalid("A branch cannot be merged into itself: %s".formatted(request.from()));
        }
        limit("message", request.message(), MESSAGE_MAX);
        String title =
                request.title()
                        .filter(text -> !text.isBlank())
                        .orElseGet(() -> Review.title(request.message(), request.from()));
        limit("title", title, TITLE_MAX);
        CommitTimestamp commit = open.head(request.from());
        var _ = open.head(request.into());
        String fresh = PREFIX + ids.body();
        String id =
                idempotentExecutor
                        .execute(
                                principal,
                                key,
                                "review %s %s".formatted(open.id(), request),
                                tx -> {
                                    Optional<Review> known =
                                            ReviewStore.open(
                                                    tx, open.id(), request.from(), request.into());
                                    var review =
                                            new Review(
                                                    known.map(Review::id).orElse(fresh),
                                                    request.from(),
                                                    request.into(),
                                                    title,
                                                    request.message(),
                                                    principal.actor(),
                                                    now(),
                                                    commit,
                                                    State.OPEN,
                                                    known.flatMap(Review::returned),
                                                    Optional.empty());
                                    ReviewStore.put(tx, open.id(), review);
                                    return review.id();
                                })
                        .text();
        return get(principal, graph, id);
    }

    private static void limit(String what, String text, int max) {
        if (text.length() > max) {
            throw invalid("The %s has at most %,d characters".formatted(what, max));
        }
    }

    /**
     * The reviews before the given one, newest first.
     *
     * @param state empty for all
     */
    public Page list(
            Principal principal,
            String graph,
            Optional<State> state,
            Optional<String> before,
            int limit) {
        Graph open = authorizer.graph(principal, AccessLevel.READ, "list reviews", graph);
        ReviewStore.Found found;
        try (var snapshot = serviceDependencies.store().snapshot()) {
            found = ReviewStore.list(snapshot, open.id(), state, before, limit);
        }
        var clock = serviceDependencies.environment().clock();
        var deadline = clock.deadline(PAGE);
        var reviews = new ArrayList<ReviewDetails>();
        for (Review review : found.reviews()) {
            Optional<MergeUseCases.Effect> effect =
                    deadline.passed(clock)
                            ? Optional.empty()
                            : ReviewEffects.available(() -> effect(open, review));
            reviews.add(new ReviewDetails(open.entry().name(), review, effect));
        }
        return new Page(open.entry().name(), reviews, found.next());
    }

    public ReviewDetails get(Principal principal, String graph, String id) {
        Graph open = authorizer.graph(principal, AccessLevel.READ, "read a review", graph);
        Review review = find(open, id);
        var effect = ReviewEffects.available(() -> effect(open, review));
        return new ReviewDetails(open.entry().name(), review, effect);
    }

    /**
     * @throws HedgerowException NOT_FOUND
     */
    Review find(Graph graph, String id) {
        try (var snapshot = serviceDependencies.store().snapshot()) {
            return ReviewStore.find(snapshot, graph.id(), id).orElseThrow(() -> missing(graph, id));
        }
    }

    /** What the merge would do now; empty if it cannot be made. */
    Optional<MergeUseCases.Effect> effect(Graph graph, Review review) {
        return review.state().isOpen()
                ? effects.of(graph, review.id(), merge(graph, review))
                : Optional.empty();
    }

    /** The merge that a review asks for, with its decisions. */
    MergeRequest merge(Graph graph, Review review) {
        try (var snapshot = serviceDependencies.store().snapshot()) {
            var decisions = ReviewStore.decisions(snapshot, graph.id(), review.id());
            return MergeRequest.of(review.from(), review.into(), review.author())
                    .resolving(ReviewStore.resolutions(decisions));
        }
    }

    /** A page of the conflicts of a review, each with its decision. */
    public PreviewPage conflicts(
            Principal principal, String graph, String id, Optional<String> after, int limit) {
        Graph open = authorizer.graph(principal, AccessLevel.READ, "read a review", graph);
        Review review = requireOpen(find(open, id));
        var listing = new MergePreview.Page(Difference.Selection.first(0), limit, after);
        var request = MergeRequest.of(review.from(), review.into(), principal.actor());
        try (var snapshot = serviceDependencies.store().snapshot()) {
            return new PreviewPage(
                    open.entry().name(),
                    open.previewMerge(request, listing),
                    ReviewStore.decisions(snapshot, open.id(), id));
        }
    }

    /** A page of the changes that the merge would make, with the decisions of the review. */
    public PreviewPage changes(
            Principal principal, String graph, String id, Difference.Selection selection) {
        Graph open = authorizer.graph(principal, AccessLevel.READ, "read a review", graph);
        Review review = requireOpen(find(open, id));
        var listing = new MergePreview.Page(selection, 0, Optional.empty());
        return new PreviewPage(
                open.entry().name(), open.previewMerge(merge(open, review), listing), Map.of());
    }

    /**
     * Stores decisions about conflicts. Each replaces the one before for the same conflict.
     *
     * @throws HedgerowException FORBIDDEN if the caller cannot write to the target branch
     */
    public ReviewDetails decide(
            Principal principal,
            String graph,
            String id,
            List<DecisionRequest> decisions,
            Optional<String> key) {
        return change(
                principal,
                graph,
                id,
                new Action("decide about conflicts", decisions.toString(), key),
                (tx, changed) -> {
                    for (DecisionRequest each : decisions) {
                        if (each.choice().isEmpty()) {
                            ReviewStore.delete(tx, changed.graph(), id, each.conflict());
                        } else {
                            var decision =
                                    new Decision(
                                            each.conflict(),
                                            each.digest(),
                                            each.choice().get(),
                                            principal.actor(),
                                            now());
                            ReviewStore.put(tx, changed.graph(), id, decision);
                        }
                    }
                    if (ReviewStore.decisions(tx, changed.graph(), id).size() > DECISIONS_MAX) {
                        throw HedgerowException.of(
                                Failure.LIMIT_EXCEEDED,
                                "A review has at most %,d decisions: merge with a policy for the others"
                                        .formatted(DECISIONS_MAX));
                    }
                    return changed.review();
                });
    }

    /**
     * Gives a review back to its author, with a message that says what to change.
     *
     * @throws HedgerowException FORBIDDEN if the caller cannot write to the target branch
     */
    public ReviewDetails giveBack(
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
    public ReviewDetails close(
            Principal principal, String graph, String id, String reason, Optional<String> key) {
        limit("reason", reason, MESSAGE_MAX);
        return change(
                principal,
                graph,
                id,
                new Action("close a review", reason, key),
                (_, changed) ->
                        changed.review()
                                .in(
                                        State.CLOSED,
                                        changed.review().returned(),
                                        Optional.of(
                                                new End(
                                                        principal.actor(),
                                                        now(),
                                                        Optional.empty(),
                                                        reason.strip()))));
    }

    /** An action on a review, with its arguments as text. */
    private record Action(String name, String arguments, Optional<String> key) {}

    private record Changed(GraphId graph, Review review) {}

    /**
     * Changes a review that has not ended.
     *
     * @throws HedgerowException FORBIDDEN if the caller can write neither to the target branch nor,
     *     to close the review, to the other one; WRONG_STATE if the review has ended
     */
    private ReviewDetails change(
            Principal principal,
            String graph,
            String id,
            Action action,
            BiFunction<Transaction, Changed, Review> change) {
        Graph open = authorizer.graph(principal, AccessLevel.WRITE, action.name(), graph);
        var _ =
                idempotentExecutor.execute(
                        principal,
                        action.key(),
                        "%s %s %s %s".formatted(action.name(), open.id(), id, action.arguments()),
                        tx -> {
                            Review review =
                                    ReviewStore.find(tx, open.id(), id)
                                            .orElseThrow(() -> missing(open, id));
                            boolean own =
                                    action.name().startsWith("close")
                                            && principal.scope().includesBranch(review.from());
                            if (!own) {
                                authorizer.checkBranch(principal, action.name(), review.into());
                            }
                            var changed = new Changed(open.id(), requireOpen(review));
                            ReviewStore.put(tx, open.id(), change.apply(tx, changed));
                            return id;
                        });
        return new ReviewDetails(open.entry().name(), find(open, id), Optional.empty());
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

    /** Ends the review of two branches after their merge. */
    void merged(
            Principal principal,
            GraphId graph,
            String from,
            String into,
            Optional<CommitTimestamp> commit) {
        try (var snapshot = serviceDependencies.store().snapshot()) {
            if (ReviewStore.open(snapshot, graph, from, into).isEmpty()) {
                return;
            }
        }
        var end = new End(principal.actor(), now(), commit, "");
        var _ =
                serviceDependencies
                        .store()
                        .transact(tx -> {
                            ReviewStore.open(tx, graph, from, into)
                                    .map(review ->
                                            review.in(
                                                    State.MERGED,
                                                    review.returned(),
                                                    Optional.of(end)))
                                    .ifPresent(review -> ReviewStore.put(tx, graph, review));
                            return graph;
                        });
    }

    private Instant now() {
        return serviceDependencies.environment().clock().instant();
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
