package dev.hedgerow.reviews;

import dev.hedgerow.api.Review;
import dev.hedgerow.core.ResponseFormats;
import dev.hedgerow.core.rest.GraphViews;
import dev.hedgerow.graph.MergeConflict;
import dev.hedgerow.graph.MergePreview;
import dev.hedgerow.graph.MergeRequest.Resolution;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.reviews.ReviewUseCases.End;
import dev.hedgerow.reviews.ReviewUseCases.ReviewDetails;
import java.util.List;
import java.util.Optional;

/** Converts reviews and their conflicts to records of the API. */
final class ReviewViews {
    private ReviewViews() {}

    public static Review review(ReviewDetails details) {
        ReviewUseCases.Review review = details.review();
        return new Review(
                review.id(),
                details.graph(),
                review.from(),
                review.into(),
                review.title(),
                review.message(),
                review.author(),
                ResponseFormats.time(review.created()),
                review.commit().toString(),
                ResponseFormats.word(review.state()),
                review.returned()
                        .map(back ->
                                new Review.Return(
                                        back.actor(),
                                        ResponseFormats.time(back.at()),
                                        back.message())),
                details.effect().map(effect -> effect(effect, details)),
                review.end().map(End::actor),
                review.end().map(end -> ResponseFormats.time(end.at())),
                review.end().map(End::reason).filter(reason -> !reason.isEmpty()),
                review.end().flatMap(End::commit).map(CommitTimestamp::toString));
    }

    private static Review.Effect effect(MergeUseCases.Effect effect, ReviewDetails details) {
        return new Review.Effect(
                effect.from().toString(),
                effect.into().toString(),
                details.decisions(),
                GraphViews.counts(effect.counts()),
                effect.conflicts(),
                effect.violations(),
                effect.failedChecks(),
                effect.checksNotRun(),
                effect.changedChecks(),
                details.objection(),
                effect.schema().stream()
                        .map(step ->
                                new Review.SchemaChange(
                                        ResponseFormats.word(step.kind()),
                                        step.toString(),
                                        step.effect()))
                        .toList(),
                effect.brokenQueries());
    }

    /**
     * @param limit of the page
     */
    public static Review.Conflicts conflicts(ReviewUseCases.PreviewPage page, int limit) {
        MergePreview preview = page.preview();
        List<MergeConflict> conflicts = preview.conflicts();
        return new Review.Conflicts(
                page.graph(),
                preview.from().toString(),
                preview.into().toString(),
                conflicts.stream().map(each -> conflict(each, page)).toList(),
                preview.inConflict(),
                conflicts.size() == limit
                        ? Optional.of(conflicts.getLast().id())
                        : Optional.empty());
    }

    private static Review.ReviewConflict conflict(
            MergeConflict conflict, ReviewUseCases.PreviewPage page) {
        return new Review.ReviewConflict(
                ConflictViews.conflict(conflict),
                Optional.ofNullable(page.decisions().get(conflict.id()))
                        .filter(decision -> decision.digest().equals(conflict.digest()))
                        .map(ReviewViews::decision));
    }

    private static Review.Decision decision(ReviewUseCases.Decision decision) {
        String take =
                switch (decision.choice()) {
                    case Resolution.Ours _ -> "ours";
                    case Resolution.Theirs _ -> "theirs";
                    case Resolution.Base _ -> "base";
                    case Resolution.Value _ -> "value";
                };
        return new Review.Decision(
                take,
                decision.choice() instanceof Resolution.Value(Object raw) ? raw : null,
                decision.actor(),
                ResponseFormats.time(decision.at()));
    }
}
