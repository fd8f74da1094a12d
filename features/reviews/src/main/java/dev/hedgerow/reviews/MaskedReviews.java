package dev.hedgerow.reviews;

import dev.hedgerow.api.ChangeView;
import dev.hedgerow.api.History;
import dev.hedgerow.api.Review;
import dev.hedgerow.core.Core;
import dev.hedgerow.core.access.MaskedCallers;
import dev.hedgerow.core.row.MaskedDiff;
import dev.hedgerow.graph.Commit.Difference;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A review for a caller who may not read hidden properties. Conflicts, violations and digests
 * depend on those, so it gets what the branch itself has changed, and which checks fail.
 */
record MaskedReviews(Core core, Graph graph) {
    static final String OBJECTION =
            "The graph has hidden properties, so merging, and seeing conflicts and violations, needs the right 'unmask'";

    History.Diff changes(StoredReview review, Difference.Selection page) {
        var diff = new MaskedDiff(core.store(), core.engine().graphs(), graph);
        Optional<CommitTimestamp> merged = review.end().flatMap(StoredReview.End::commit);
        if (merged.isPresent()) {
            return diff.between(
                    new ViewAddress.AtTimestamp(
                            review.into(), new CommitTimestamp(merged.get().value() - 1)),
                    new ViewAddress.AtCommit(merged.get()),
                    page);
        }
        return diff.between(
                graph.mergeBase(review.from(), review.into())
                        .orElseThrow(() ->
                                HedgerowException.of(
                                        Failure.WRONG_STATE,
                                        "The branches of review %s have no single merge base, so its changes need the right 'unmask'"
                                                .formatted(review.id()))),
                review.state().isOpen()
                        ? new ViewAddress.Head(review.from())
                        : new ViewAddress.AtCommit(review.commit()),
                page);
    }

    /** Each row is a group of its own. */
    ChangeView.Groups groups(StoredReview review, Difference.Selection page) {
        History.Diff diff = changes(review, page);
        return new ChangeView.Groups(
                diff.to(),
                review.state().isOpen() ? graph.head(review.into()).toString() : diff.from(),
                diff.counts(),
                diff.changes().stream().map(MaskedReviews::group).toList(),
                Optional.of(OBJECTION),
                diff.next());
    }

    private static ChangeView.Group group(History.Change change) {
        return new ChangeView.Group(
                change.view().id(),
                "rows",
                change.op(),
                1,
                false,
                false,
                false,
                Optional.empty(),
                List.of(change),
                List.of(),
                0,
                change.line(),
                Optional.empty(),
                List.of());
    }

    Review of(StoredReview stored, Review whole) {
        return new Review(
                whole.id(),
                whole.graph(),
                whole.from(),
                whole.into(),
                whole.title(),
                whole.description(),
                whole.author(),
                whole.createdAt(),
                whole.commit(),
                whole.state(),
                whole.effect().map(each -> effect(stored, each)),
                whole.endedBy(),
                whole.endedAt(),
                whole.merged(),
                whole.timeline().map(MaskedReviews::events),
                whole.earlier().map(MaskedReviews::event),
                whole.lastReview(),
                Optional.empty(),
                whole.notAutomatic().map(_ -> MaskedCallers.WITHHELD),
                whole.approvals(),
                whole.refusals().map(MaskedReviews::refusals),
                whole.standing(),
                whole.undoing());
    }

    private Review.Effect effect(StoredReview review, Review.Effect whole) {
        var notRun = new LinkedHashMap<>(whole.checksNotRun());
        notRun.replaceAll((_, _) -> MaskedCallers.WITHHELD);
        return new Review.Effect(
                whole.fromCommit(),
                whole.intoCommit(),
                "",
                "",
                graph.mergeBase(review.from(), review.into()).isEmpty()
                        ? Map.of()
                        : changes(review, Difference.Selection.first(0)).counts(),
                0,
                0,
                List.of(),
                whole.failedChecks(),
                notRun,
                whole.changedChecks(),
                Optional.of(OBJECTION),
                List.of(),
                List.of(),
                false,
                whole.brokenQueries(),
                whole.otherBranches(),
                whole.otherBranchCount(),
                whole.foreignCommits(),
                Optional.empty(),
                Optional.of(true));
    }

    private static Review.Refusals refusals(Review.Refusals whole) {
        Optional<String> masked = Optional.of(OBJECTION);
        return new Review.Refusals(
                masked,
                masked,
                masked,
                masked,
                whole.close(),
                whole.resubmit(),
                whole.comment(),
                masked,
                masked);
    }

    static List<Review.Event> events(List<Review.Event> all) {
        return all.stream()
                .filter(each -> !each.kind().equals("conflict-resolved"))
                .map(MaskedReviews::event)
                .toList();
    }

    /** Without its quotes of rows. */
    private static Review.Event event(Review.Event whole) {
        return new Review.Event(
                whole.review(),
                whole.id(),
                whole.kind(),
                whole.actor(),
                whole.at(),
                whole.byReviewer(),
                whole.text(),
                whole.commit(),
                whole.change(),
                whole.count(),
                List.of(),
                List.of(),
                whole.related(),
                whole.redactedBy());
    }
}
