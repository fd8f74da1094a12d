package dev.hedgerow.reviews;

import dev.hedgerow.api.Rules;
import dev.hedgerow.core.Core;
import dev.hedgerow.core.access.Authorizer;
import dev.hedgerow.core.access.MaskedCallers;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.core.access.Privilege;
import dev.hedgerow.core.branch.TagResource;
import dev.hedgerow.core.route.ResponseFormats;
import dev.hedgerow.cypher.Dbms;
import dev.hedgerow.database.host.VersionControl;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.Commit;
import dev.hedgerow.graph.Counts;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.MergeConflict;
import dev.hedgerow.graph.MergeOutcome;
import dev.hedgerow.graph.MergePreview;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.Reader;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * What the procedures for versions do for a token: the use cases of the routes, with their rights
 * and audit entries.
 */
record TokenVersions(
        Core core,
        ReviewResource reviews,
        MergeResource merges,
        AutomaticMerges automatic,
        Principal principal,
        Graph graph)
        implements VersionControl {
    private static final int PAGE = 256;

    /**
     * A stored query lends its runner the right to read what the query reads of one version. That
     * is not a right to the others.
     */
    @Override
    public void checkRead() {
        if (!Authorizer.allows(principal.outsideQueries(), Privilege.READ, graph.entry())) {
            throw HedgerowException.of(
                    Failure.FORBIDDEN,
                    "The token of %s may not read other branches or the history of the graph %s: it is limited to stored queries"
                            .formatted(principal.actor(), graph.entry().name()));
        }
    }

    @Override
    public void checkPreview() {
        core.authorizer().checkUnmasks(principal, "preview a merge", graph.entry());
    }

    @Override
    public List<Dbms.Review> reviews(Optional<String> before) {
        try (var now = core.store().snapshot()) {
            return ReviewStore.list(now, graph.id(), Optional.empty(), before, PAGE)
                    .reviews()
                    .stream()
                    .map(review -> shown(now, review))
                    .toList();
        }
    }

    private Dbms.Review shown(Reader now, StoredReview review) {
        Optional<ReviewEvent> decision =
                Timeline.of(graph, review)
                        .last(
                                now,
                                event ->
                                        switch (event.kind()) {
                                            case CHANGES_REQUESTED, REJECTED, CLOSED, MERGED ->
                                                    true;
                                            default -> false;
                                        });
        Optional<StoredReview.End> end = review.end();
        return new Dbms.Review(
                review.id(),
                ResponseFormats.word(review.state()),
                review.from(),
                review.into(),
                review.title(),
                review.author(),
                end.flatMap(StoredReview.End::commit).map(CommitTimestamp::toString),
                decision.map(ReviewEvent::actor),
                decision.filter(event ->
                                event.isByReviewer() || event.kind() == ReviewEvent.Kind.CLOSED)
                        .flatMap(ReviewEvent::text));
    }

    private String id() {
        return graph.id().value();
    }

    @Override
    public void createBranch(
            String name, ViewAddress from, Lifetime lifetime, Predicate<Branch> isRetry) {
        Optional<Rules.Lifetime> own =
                Optional.of(new Rules.Lifetime(lifetime.ttlSeconds(), lifetime.deleteOnMerge()))
                        .filter(_ ->
                                lifetime.ttlSeconds().isPresent()
                                        || lifetime.deleteOnMerge().isPresent());
        core.branches().create(principal, id(), name, from, own, isRetry);
    }

    @Override
    public void createTag(String name, ViewAddress at) {
        var _ =
                new TagResource(core.authorizer(), core.once())
                        .create(principal, id(), name, at, "", Optional.empty());
    }

    @Override
    public Result merge(MergeRequest request, String reason, MergeRequest.Progress progress) {
        if (request.source() != MergeRequest.Source.BRANCH) {
            return directly(request, reason, progress);
        }
        Optional<StoredReview> review = reviews.findOpen(graph, request.from(), request.into());
        if (!reason.isEmpty()) {
            if (review.isPresent()) {
                throw HedgerowException.of(
                        Failure.WRONG_STATE,
                        "Cannot merge with a reason: the review %s asks for this merge. Give the reason to 'hedgerow review merge'"
                                .formatted(review.get().id()));
            }
            return directly(request, reason, progress);
        }
        if (review.isPresent()) {
            return askAgain(request, review.get());
        }
        if (MaskedCallers.includes(principal, graph.entry())) {
            return propose(request);
        }
        if (Authorizer.allows(
                        principal, Privilege.WRITE, graph.entry(), graph.branch(request.into()))
                && Authorizer.mayCommit(principal, graph, request.into())) {
            try {
                return directly(request, reason, progress);
            } catch (HedgerowException e) {
                // The merge can need a further right, such as that to change the schema.
                if (e.failure() != Failure.FORBIDDEN) {
                    throw e;
                }
            }
        }
        return ask(request);
    }

    private Result directly(MergeRequest request, String reason, MergeRequest.Progress progress) {
        String verb = request.source().verb();
        core.authorizer().checkUnmasks(principal, verb, graph.entry());
        return Result.of(
                new ReviewAudit(core)
                        .refusable(
                                principal,
                                verb,
                                id(),
                                request.into(),
                                () ->
                                        merges.mergeWithoutReview(
                                                principal,
                                                core.authorizer()
                                                        .commit(
                                                                principal,
                                                                verb,
                                                                id(),
                                                                request.into()),
                                                request,
                                                reason,
                                                progress)));
    }

    private Result ask(MergeRequest request) {
        var page =
                new MergePreview.Page(
                        Commit.Difference.Selection.first(0),
                        MergeConflict.LISTED_MAX,
                        Optional.empty());
        MergePreview preview =
                core.preview(principal, graph, () -> graph.previewMerge(request, page));
        requireHead(request, preview.from());
        if (preview.counts().total() == 0
                && preview.schemaSteps().isEmpty()
                && preview.datasets().isEmpty()
                && preview.inConflict() == 0) {
            return Result.of(new MergeOutcome.UpToDate(preview.into()));
        }
        String id = open(request);
        Optional<MergeOutcome> outcome =
                reviews.find(graph, id)
                        .end()
                        .flatMap(StoredReview.End::commit)
                        .<MergeOutcome>map(commit ->
                                new MergeOutcome.Merged(
                                        commit, preview.counts(), false, Optional.empty()))
                        .or(() ->
                                Optional.of(
                                                new MergeOutcome.Conflicts(
                                                        preview.conflicts(), preview.inConflict()))
                                        .filter(each -> each.total() > 0));
        return new Result(outcome, Optional.of(id));
    }

    private String open(MergeRequest request) {
        String id =
                reviews.ask(
                        principal,
                        id(),
                        new ReviewResource.OpenRequest(
                                request.from(),
                                request.into(),
                                Optional.empty(),
                                request.message()),
                        Optional.empty());
        // A rule must not merge a commit that has arrived since the condition was tested.
        if (request.ifHeads().from().stream().allMatch(reviews.find(graph, id).commit()::equals)) {
            automatic.attempt(principal, graph, id);
        }
        return id;
    }

    /** Asks without a preview, whose conflicts and counts depend on hidden values. */
    private Result propose(MergeRequest request) {
        requireHead(request, graph.head(request.from()));
        String id = open(request);
        return new Result(
                reviews.find(graph, id)
                        .end()
                        .flatMap(StoredReview.End::commit)
                        .map(commit ->
                                new MergeOutcome.Merged(
                                        commit, Counts.NONE, false, Optional.empty())),
                Optional.of(id));
    }

    /** The author's new commits join the review, which answers a reviewer who has returned it. */
    private Result askAgain(MergeRequest request, StoredReview review) {
        CommitTimestamp head = graph.head(request.from());
        requireHead(request, head);
        if (!review.isStanding()
                && !head.equals(review.commit())
                && review.author().equals(principal.actor())) {

            var again =
                    new ReviewResource.OpenRequest(
                            request.from(), request.into(), Optional.empty(), request.message());
            return new Result(
                    Optional.empty(),
                    Optional.of(reviews.ask(principal, id(), again, Optional.empty())));
        }
        return new Result(Optional.empty(), Optional.of(review.id()));
    }

    private static void requireHead(MergeRequest request, CommitTimestamp head) {
        if (!request.ifHeads().from().orElse(head).equals(head)) {
            throw new MergeOutcome.HeadMoved(request.from(), head).failure();
        }
    }
}
