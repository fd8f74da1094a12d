package dev.hedgerow.reviews;

import dev.hedgerow.api.Excerpts;
import dev.hedgerow.api.OfGraph;
import dev.hedgerow.api.Review;
import dev.hedgerow.api.ReviewEndpoints;
import dev.hedgerow.core.Core;
import dev.hedgerow.core.access.MaskedCallers;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.core.access.Privilege;
import dev.hedgerow.core.event.Events;
import dev.hedgerow.core.route.Call;
import dev.hedgerow.core.route.Parameters;
import dev.hedgerow.core.route.Route;
import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.GraphView;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.reviews.ReviewEvent.Kind;
import dev.hedgerow.reviews.ReviewEvent.Version;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * What people say about a review: comments, requests for changes, redactions, unanswered feedback.
 */
record CommentResource(Core core, Events events, ReviewResource reviews, ReviewChanges changes) {
    private static final String COMMENT = "comment on a review";
    private static final String RETURN = "request changes";
    private static final String REDACT = "redact a comment";

    /** Of the group that a comment refers to. */
    private static final int LINES_MAX = 3;

    private static final int TITLE_MAX = 400;

    List<Route> routes() {
        return List.of(
                Route.of(ReviewEndpoints.COMMENT_ON_REVIEW, this::comment)
                        .needs(Privilege.READ, COMMENT)
                        .auditedByItself(),
                Route.of(ReviewEndpoints.REQUEST_CHANGES, this::requestChanges)
                        .needs(Privilege.APPROVE, RETURN)
                        .auditedByItself(),
                Route.of(ReviewEndpoints.REDACT_COMMENT, this::redact)
                        .needs(Privilege.ADMINISTER, REDACT)
                        .auditedByItself(),
                Route.of(ReviewEndpoints.SHOW_FEEDBACK, this::feedback));
    }

    /** Why the caller may not comment; empty for an author and for those who may decide. */
    static Optional<String> objection(Principal principal, Graph graph, StoredReview review) {
        return review.isBy(principal.actor()) || MergeRules.mayDecide(principal, graph, review)
                ? Optional.empty()
                : Optional.of(
                        "%s may not comment on review %s: only its author and those who may merge into %s can"
                                .formatted(principal.actor(), review.id(), review.into()));
    }

    private Review comment(Call call, ReviewEndpoints.CommentRequest request) {
        Principal principal = call.principal();
        core.authorizer().checkChanges(principal, COMMENT);
        core.authorizer().checkStorage(principal);
        Graph graph = core.authorizer().graph(principal, Privilege.READ, COMMENT, request.graph());
        StoredReview review = reviews.find(graph, request.review());
        objection(principal, graph, review)
                .ifPresent(reason -> {
                    throw HedgerowException.of(Failure.FORBIDDEN, reason);
                });
        Review.Comment body = request.body();
        if (body.change().isPresent()) {
            core.authorizer().checkUnmasks(principal, "comment on a single change", graph.entry());
        }
        String act = "%s %s %s %s".formatted(COMMENT, graph.id(), review.id(), body);
        // The change that a repeated request names can be gone.
        if (core.once().of(graph.id()).previousResult(principal, call.key(), act).isEmpty()) {
            ReviewEvent plain =
                    event(
                            principal,
                            graph,
                            review,
                            Kind.COMMENT,
                            body.message(),
                            body.ifFrom(),
                            body.ifInto());
            ReviewEvent event =
                    body.change()
                            .map(id -> about(principal, graph, review, plain, id))
                            .orElseGet(
                                    () -> aboutAll(principal, graph, review, plain, body.ifFrom()));
            var _ =
                    core.once()
                            .of(graph.id())
                            .execute(
                                    call,
                                    act,
                                    tx -> {
                                        ReviewStore.put(
                                                tx,
                                                events,
                                                graph,
                                                ReviewStore.find(tx, graph.id(), review.id())
                                                        .orElseThrow(),
                                                event);
                                        new FeedbackInbox(graph.id(), principal.actor())
                                                .answer(
                                                        tx,
                                                        item -> item.review().equals(review.id()));
                                        new ReviewAudit(core)
                                                .changed(
                                                        tx, principal, COMMENT, graph, review.id());
                                        return review.id();
                                    });
        }
        return reviews.withoutEffect(principal, graph, review.id());
    }

    private Review requestChanges(Call call, ReviewEndpoints.RequestChangesRequest request) {
        Principal principal = call.principal();
        Graph graph =
                core.authorizer().graph(principal, Privilege.APPROVE, RETURN, request.graph());
        StoredReview review = reviews.find(graph, request.review());
        Review.RequestChanges body = request.body();
        ReviewEvent event =
                aboutAll(
                        principal,
                        graph,
                        review,
                        event(
                                principal,
                                graph,
                                review,
                                Kind.CHANGES_REQUESTED,
                                body.message(),
                                body.ifFrom(),
                                body.ifInto()),
                        body.ifFrom());
        return reviews.change(
                call,
                request.graph(),
                review.id(),
                RETURN,
                body.toString(),
                (tx, now) -> {
                    ReviewNotes.putApprovals(tx, graph.id(), review.id(), List.of());
                    return new ReviewResource.Update(
                            now.review().in(StoredReview.State.CHANGES_REQUESTED, Optional.empty()),
                            event);
                });
    }

    private ReviewEvent event(
            Principal principal,
            Graph graph,
            StoredReview review,
            Kind kind,
            String message,
            Optional<String> from,
            Optional<String> into) {
        if (message.isBlank()) {
            throw Call.invalid("The message must not be empty");
        }
        ReviewResource.limit("message", message, ReviewResource.MESSAGE_MAX);
        ReviewEvent event =
                reviews.event(kind, principal)
                        .withText(message)
                        .byReviewer(MergeRules.mayDecide(principal, graph, review));
        if (!review.state().isOpen()) {
            return event;
        }
        Optional<CommitTimestamp> source = from.map(text -> commit(graph, review.from(), text));
        return seen(
                        principal,
                        graph,
                        review,
                        source,
                        into.map(text -> commit(graph, review.into(), text)))
                .map(event::withSeen)
                .orElse(event);
    }

    private static CommitTimestamp commit(Graph graph, String branch, String text) {
        CommitTimestamp commit = Parameters.commit(text);
        if (!graph.hasInLog(branch, commit)) {
            throw Call.invalid(
                    "The commit that you reviewed must belong to the branch %s, got %s"
                            .formatted(branch, commit));
        }
        return commit;
    }

    /**
     * The version that the caller has read. As for a merge, they need not name a commit while the
     * review is as it was opened. Any guess beyond that would hide changes from their next round.
     */
    private Optional<Version> seen(
            Principal principal,
            Graph graph,
            StoredReview review,
            Optional<CommitTimestamp> from,
            Optional<CommitTimestamp> into) {
        MergeRequest merge = review.merge(reviews.decisions(graph, review));
        Optional<CommitTimestamp> source =
                from.or(() ->
                        Optional.of(review.commit())
                                .filter(opened ->
                                        !review.revised()
                                                && opened.equals(graph.sourceCommit(merge))));
        return source.flatMap(commit ->
                into.or(() ->
                                Optional.of(review.intoCommit())
                                        .filter(graph.head(review.into())::equals))
                        .or(() ->
                                reviews.effects()
                                        .of(principal, graph, review.id(), merge)
                                        .filter(effect ->
                                                effect.from().equals(commit)
                                                        && reviews.effects()
                                                                .isAsOpened(
                                                                        principal, graph, review,
                                                                        merge, effect))
                                        .map(Effect::into))
                        .map(target -> new Version(commit, target)));
    }

    /** The change can also be one that only the comparison with the caller's last round has. */
    private ReviewEvent about(
            Principal principal,
            Graph graph,
            StoredReview review,
            ReviewEvent event,
            String change) {
        Function<Optional<String>, ReviewEvent> quoted =
                since ->
                        changes.with(
                                principal,
                                graph,
                                review.id(),
                                Optional.empty(),
                                since,
                                (opened, _) -> quoting(graph, review, opened, event, change));
        try {
            return quoted.apply(Optional.empty());
        } catch (HedgerowException e) {
            if (e.failure() != Failure.NOT_FOUND || !review.state().isOpen()) {
                throw e;
            }
            CommitTimestamp head = graph.sourceCommit(review.merge(Map.of()));
            ReviewEvent round =
                    reviews.read(now ->
                                    Timeline.of(graph, review)
                                            .last(
                                                    now,
                                                    each ->
                                                            each.actor().equals(principal.actor())
                                                                    && each.seen()
                                                                            .filter(seen ->
                                                                                    !seen.from()
                                                                                            .equals(
                                                                                                    head))
                                                                            .isPresent()))
                            .orElseThrow(() -> e);
            return quoted.apply(Optional.of(Integer.toString(round.id())));
        }
    }

    private ReviewEvent quoting(
            Graph graph,
            StoredReview review,
            ReviewChanges.Opened opened,
            ReviewEvent event,
            String change) {
        List<EntityKey> keys =
                opened.index().select(List.of(change)).stream().map(ReviewIndex.Row::key).toList();
        // Samples of a large group would point at the wrong rows.
        List<ReviewEvent.Line> lines =
                opened.index().groups().stream()
                        .filter(group -> group.isMany() && group.id().equals(change))
                        .findFirst()
                        .flatMap(ChangeGroups.Group::title)
                        .map(title -> Excerpts.cut(title, TITLE_MAX))
                        .map(title ->
                                List.of(
                                        new ReviewEvent.Line(
                                                title,
                                                ChangeQuotes.ofGroup(title),
                                                ReviewEvent.EVERYWHERE)))
                        .orElseGet(() ->
                                RowReverts.describe(
                                        core,
                                        reviews.interpreter(),
                                        graph,
                                        keys.stream(),
                                        opened.target(),
                                        opened.source()));
        return event.about(change)
                .withChanges(keys.size(), lines.stream().limit(LINES_MAX).toList())
                .withScopes(
                        RowReverts.scopes(
                                reviews.interpreter(),
                                review,
                                keys,
                                opened.target(),
                                opened.source()));
    }

    /** Gives a reviewer's text the scopes of all facts that they have read. */
    private ReviewEvent aboutAll(
            Principal principal,
            Graph graph,
            StoredReview review,
            ReviewEvent event,
            Optional<String> seen) {
        if (!review.isStanding() || !event.isByReviewer()) {
            return event;
        }
        if (review.end().flatMap(StoredReview.End::commit).isPresent()) {
            return event.withScopes(
                    changes.with(
                            principal,
                            graph,
                            review.id(),
                            Optional.empty(),
                            Optional.empty(),
                            (opened, _) ->
                                    RowReverts.scopes(
                                            reviews.interpreter(),
                                            review,
                                            opened.index().rows().orElse(List.of()).stream()
                                                    .map(ReviewIndex.Row::key)
                                                    .toList(),
                                            opened.target(),
                                            opened.source())));
        }
        CommitTimestamp commit = seen.map(Parameters::commit).orElse(review.commit());
        MergeRequest merge =
                review.merge(Map.of()).part(Optional.of(MergeRequest.Part.upTo(commit)));
        try (GraphView target = graph.view(new ViewAddress.Head(review.into()));
                GraphView source = graph.view(new ViewAddress.AtCommit(commit))) {
            return event.withScopes(
                    core.preview(
                            principal,
                            graph,
                            () ->
                                    RowReverts.scopes(
                                            reviews.interpreter(),
                                            review,
                                            graph.changedBySource(merge),
                                            target,
                                            source)));
        } catch (HedgerowException e) {
            if (!List.of(Failure.HISTORY_GONE, Failure.COMMIT_NOT_FOUND, Failure.BRANCH_NOT_FOUND)
                    .contains(e.failure())) {
                throw e;
            }
            return event;
        }
    }

    private Review redact(Call call, ReviewEndpoints.RedactRequest request) {
        Principal principal = call.principal();
        Graph graph =
                core.authorizer().graph(principal, Privilege.ADMINISTER, REDACT, request.graph());
        var _ = core.authorizer().checkAllBranches(principal, REDACT, graph.entry());
        String id = reviews.find(graph, request.review()).id();
        int comment = request.body().comment();
        var _ =
                core.once()
                        .of(graph.id())
                        .execute(
                                call,
                                "%s %s %s %d".formatted(REDACT, graph.id(), id, comment),
                                tx -> {
                                    var timeline = new Timeline(graph.id(), id);
                                    ReviewEvent event =
                                            timeline.find(tx, comment)
                                                    .filter(each ->
                                                            each.text().isPresent() || comment == 1)
                                                    .orElseThrow(() ->
                                                            HedgerowException.of(
                                                                    Failure.NOT_FOUND,
                                                                    "Review %s has no comment %d, or it is already redacted: see 'hedgerow review show'"
                                                                            .formatted(
                                                                                    id, comment)));
                                    timeline.put(tx, event.redactedBy(principal.actor()));
                                    StoredReview review =
                                            ReviewStore.find(tx, graph.id(), id).orElseThrow();
                                    // It is written in any case, because open pages watch its row.
                                    ReviewStore.put(
                                            tx,
                                            events,
                                            graph,
                                            comment == 1
                                                    ? review.titled(
                                                            StoredReview.title("", review.from()),
                                                            "")
                                                    : review);
                                    new ReviewAudit(core)
                                            .write(tx, principal, REDACT, graph, id, comment);
                                    return id;
                                });
        return reviews.withoutEffect(principal, graph, id);
    }

    private Review.Feedback feedback(Call call, OfGraph request) {
        Graph graph =
                core.authorizer()
                        .graph(
                                call.principal(),
                                Privilege.READ,
                                ReviewResource.READ,
                                request.graph());
        var inbox = new FeedbackInbox(graph.id(), call.principal().actor());
        return reviews.read(now -> {
            List<Review.Event> events = inbox.view(now, inbox.shown(now, _ -> true), _ -> true);
            return new Review.Feedback(
                    MaskedCallers.includes(call.principal(), graph.entry())
                            ? MaskedReviews.events(events)
                            : events,
                    inbox.items(now).size());
        });
    }
}
