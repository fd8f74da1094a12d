package dev.hedgerow.reviews;

import dev.hedgerow.api.History;
import dev.hedgerow.api.Review;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.core.catalog.GraphViews;
import dev.hedgerow.core.change.ValueTexts;
import dev.hedgerow.core.route.ResponseFormats;
import dev.hedgerow.graph.Dataset;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.MergeConflict;
import dev.hedgerow.graph.MergePreview;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.HeapSize;
import dev.hedgerow.kernel.MemoryReservation;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.reviews.StoredReview.End;
import dev.hedgerow.schema.DescribedStep;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Store;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Converts reviews and their conflicts to records of the API. */
final class ReviewViews {
    private static final int BRANCHES_MAX = 100;

    private ReviewViews() {}

    /**
     * @param effect empty if the review has ended, or there was no time
     * @param reader the caller; empty in a list, which has no timelines
     */
    static Review review(
            Reader now,
            Graph graph,
            StoredReview review,
            Optional<Review.Effect> effect,
            Optional<Principal> reader,
            Optional<Long> newerFacts,
            Optional<Review.Approvals> approvals) {
        var timeline = Timeline.of(graph, review);
        return new Review(
                review.id(),
                graph.entry().name(),
                review.from(),
                review.into(),
                review.title(),
                review.description(),
                review.author(),
                ResponseFormats.time(review.created()),
                review.commit().toString(),
                ResponseFormats.word(review.state()),
                effect,
                review.end().map(End::actor),
                review.end().map(end -> ResponseFormats.time(end.at())),
                review.end().flatMap(End::commit).map(CommitTimestamp::toString),
                reader.map(_ -> events(now, graph, review)),
                reader.flatMap(_ -> timeline.find(now, 1))
                        .flatMap(ReviewEvent::earlier)
                        .flatMap(id -> refusal(now, new Timeline(graph.id(), id))),
                reader.flatMap(caller -> timeline.lastReview(now, caller.actor()))
                        .filter(event -> event.isByReviewer() && review.state().isOpen())
                        .map(ReviewEvent::id),
                newerFacts,
                review.state().isOpen()
                        ? ReviewNotes.notAutomatic(now, graph.id(), review.id())
                        : Optional.empty(),
                reader.isPresent() && review.state() == StoredReview.State.MERGED
                        ? ReviewNotes.merged(now, graph.id(), review.id())
                        : approvals,
                reader.map(caller ->
                        new RefusedActions(now, caller, graph, review).view(effect, approvals)),
                review.isStanding(),
                reader.flatMap(_ -> Undos.pending(now, graph, review)));
    }

    private static List<Review.Event> events(Reader now, Graph graph, StoredReview review) {
        try (var memory = new MemoryReservation()) {
            return Stream.concat(
                            Timeline.of(graph, review).events(now),
                            Timeline.unrecordedCommits(now, graph, review).stream())
                    .map(event -> event.view(review.id()))
                    .peek(event ->
                            memory.accept(
                                    HeapSize.of(
                                            List.of(
                                                    event.text().orElse(""),
                                                    event.changes(),
                                                    event.quotes()))))
                    .toList();
        }
    }

    /** The last refusal that gives a reason, or else the last one. */
    private static Optional<Review.Event> refusal(Reader now, Timeline timeline) {
        return timeline.events(now)
                .filter(event -> event.kind().isRefusal())
                .reduce((earlier, later) ->
                        later.text().isEmpty() && earlier.text().isPresent() ? earlier : later)
                .map(event -> event.view(timeline.review()));
    }

    /**
     * @param decisions the digest of the decisions that the effect includes
     * @param objection why the protection of the target branch does not let the caller merge
     */
    static Review.Effect effect(
            Effect effect,
            String decisions,
            Optional<String> objection,
            Graph graph,
            MergeRequest merge) {
        List<String> others =
                effect.isRefused() ? List.of() : ForeignCommits.branches(graph, merge);
        return new Review.Effect(
                effect.from().toString(),
                effect.into().toString(),
                decisions,
                version(decisions, effect.from(), effect.into()),
                GraphViews.counts(effect.counts().minus(effect.recreated())),
                effect.recreated().total(),
                effect.conflicts(),
                effect.violations(),
                effect.failedChecks(),
                effect.checksNotRun(),
                effect.changedChecks(),
                objection,
                effect.schema(),
                effect.datasets().stream()
                        .map(Dataset.Consequence::sentence)
                        .map(ValueTexts::escaped)
                        .toList(),
                effect.datasets().stream()
                        .anyMatch(each -> each.weight() == Dataset.Consequence.Weight.WARNING),
                effect.brokenQueries(),
                others.stream().limit(BRANCHES_MAX).toList(),
                others.size(),
                effect.isRefused() ? Optional.empty() : ForeignCommits.obstacle(graph, merge, true),
                effect.stale(),
                Optional.empty());
    }

    /** A step as text, which does not keep its schemas in memory. Charges the current account. */
    static Review.SchemaChange schemaChange(DescribedStep step) {
        return new Review.SchemaChange(
                ResponseFormats.word(step.step().kind()),
                text(step),
                ValueTexts.visible(step.step().effect()));
    }

    /** The escaped text of a step. Charges the current account. */
    static String text(DescribedStep step) {
        String text = ValueTexts.visible(step.text());
        ResourceAccount.current().reserve(HeapSize.of(text));
        return text;
    }

    /**
     * @param limit of the page
     */
    static Review.Conflicts conflicts(
            Store store,
            Graph graph,
            MergePreview preview,
            Map<String, StoredReview.Decision> decisions,
            int limit) {
        List<MergeConflict> conflicts = preview.conflicts();
        return new Review.Conflicts(
                graph.entry().name(),
                preview.from().toString(),
                preview.into().toString(),
                ConflictViews.conflicts(
                                store, graph, new ViewAddress.AtCommit(preview.into()), conflicts)
                        .stream()
                        .map(each -> conflict(each, decisions))
                        .toList(),
                preview.inConflict(),
                conflicts.size() == limit
                        ? Optional.of(conflicts.getLast().id())
                        : Optional.empty());
    }

    private static Review.ReviewConflict conflict(
            History.Conflict conflict, Map<String, StoredReview.Decision> decisions) {
        return new Review.ReviewConflict(
                conflict,
                Optional.ofNullable(decisions.get(conflict.id()))
                        .filter(decision -> decision.digest().equals(conflict.digest()))
                        .map(StoredReview.Decision::view));
    }

    /** What a reviewer has read, as one word (docs/internals/reviews.md). */
    static String version(String digest, CommitTimestamp from, CommitTimestamp into) {
        return "%s.%s.%s".formatted(digest, from, into);
    }
}
