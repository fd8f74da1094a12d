package dev.hedgerow.service;

import dev.hedgerow.graph.Counts;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.IdempotencyKey;
import dev.hedgerow.graph.MergeOutcome;
import dev.hedgerow.graph.MergePreview;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Violation;
import dev.hedgerow.schema.SchemaStep;
import dev.hedgerow.service.UseCases.ServiceDependencies;
import dev.hedgerow.service.access.Authorizer;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Previews and executes merges of branches, also those that reviews ask for, and undoes them. */
public final class MergeUseCases {
    /** How often a merge of a review starts again after commits on its branches. */
    private static final int ATTEMPTS = 10;

    private static final int REASON_MAX = 1_000;

    /** A condition that no branch satisfies. */
    private static final MergeRequest.Heads NEVER =
            MergeRequest.Heads.into(Optional.of(CommitTimestamp.ZERO));

    private final ServiceDependencies serviceDependencies;
    private final Authorizer authorizer;
    private final ReviewUseCases reviews;
    private final BranchUseCases branches;

    MergeUseCases(
            ServiceDependencies serviceDependencies,
            Authorizer authorizer,
            ReviewUseCases reviews,
            BranchUseCases branches) {
        this.reviews = reviews;
        this.branches = branches;
        this.serviceDependencies = serviceDependencies;
        this.authorizer = authorizer;
    }

    /**
     * A request to merge.
     *
     * @param resolutions by the conflict's id
     * @param message may be empty
     */
    public record Merge(
            String from,
            String into,
            Map<String, MergeRequest.Resolution> resolutions,
            Optional<MergeRequest.Resolution> otherwise,
            MergeRequest.Heads ifHeads,
            String message,
            Optional<String> key) {
        public Merge {
            resolutions = Collections.unmodifiableMap(new LinkedHashMap<>(resolutions));
        }
    }

    /**
     * What the merge of a review would do now, with its decisions.
     *
     * @param from the head of the merged branch
     * @param into the head of the target branch
     * @param conflicts without a decision that applies
     * @param violations why the merge would be refused otherwise
     * @param failedChecks the names of checks that have rows on the result, or cannot run on it
     * @param schema how the merge changes the schema
     * @param brokenQueries the names of the graph's queries that run now and would fail afterwards
     */
    public record Effect(
            CommitTimestamp from,
            CommitTimestamp into,
            Counts counts,
            long conflicts,
            List<Violation> violations,
            List<String> failedChecks,
            List<SchemaStep> schema,
            List<String> brokenQueries) {
        public Effect {
            violations = List.copyOf(violations);
            failedChecks = List.copyOf(failedChecks);
            schema = List.copyOf(schema);
            brokenQueries = List.copyOf(brokenQueries);
        }
    }

    /** The result of the merge, with the name of the graph. */
    public record Merged(String graph, MergeOutcome outcome) {}

    /** The preview of a merge, with the name of the graph. */
    public record NamedPreview(String graph, MergePreview preview, List<String> schema) {
        public NamedPreview {
            schema = List.copyOf(schema);
        }
    }

    /**
     * A request to preview a merge without resolutions.
     *
     * @param ifHeads the preview is refused unless the branches have these heads
     */
    public record Preview(
            String from, String into, MergeRequest.Heads ifHeads, MergePreview.Page listing) {}

    /** Previews a merge. Writes nothing. */
    public NamedPreview preview(Principal principal, String graph, Preview requested) {
        Graph open = authorizer.graph(principal, AccessLevel.READ, "preview a merge", graph);
        var request = MergeRequest.of(requested.from(), requested.into(), principal.actor());
        MergePreview preview = open.previewMerge(request, requested.listing());
        checkHead(requested.into(), preview.into(), requested.ifHeads().into());
        checkHead(requested.from(), preview.from(), requested.ifHeads().from());
        return new NamedPreview(
                open.entry().name(),
                preview,
                open.previewSchemaMerge(requested.from(), requested.into()).stream()
                        .map(SchemaStep::toString)
                        .toList());
    }

    private static void checkHead(
            String branch, CommitTimestamp head, Optional<CommitTimestamp> requested) {
        if (requested.isPresent() && !requested.get().equals(head)) {
            throw moved(branch, head);
        }
    }

    /** The failure of a request that expects another head of a branch. */
    public static HedgerowException moved(String branch, CommitTimestamp head) {
        return HedgerowException.of(
                Failure.PRECONDITION_FAILED,
                "The head of the branch %s is now %s; preview the merge again"
                        .formatted(branch, head));
    }

    /**
     * @param progress an exception from it ends a large merge, and nothing is written
     */
    public Merged merge(
            Principal principal, String graph, Merge merge, MergeRequest.Progress progress) {
        Graph open = authorizer.commit(principal, "merge", graph, merge.into());
        var request =
                new MergeRequest(
                        merge.from(),
                        merge.into(),
                        merge.resolutions(),
                        merge.otherwise(),
                        merge.ifHeads(),
                        merge.message(),
                        principal.actor(),
                        idempotency(principal, merge.key()));
        return new Merged(open.entry().name(), merge(principal, open, request, progress));
    }

    private Optional<IdempotencyKey> idempotency(Principal principal, Optional<String> key) {
        return principal
                .own(key)
                .map(text ->
                        new IdempotencyKey(
                                text, serviceDependencies.environment().clock().instant()));
    }

    /** Merges, fills new indexes, and ends the review of the branches. */
    private MergeOutcome merge(
            Principal principal,
            Graph graph,
            MergeRequest request,
            MergeRequest.Progress progress) {
        int before = graph.schema(request.into()).version();
        MergeOutcome outcome = graph.merge(request, progress);
        Optional<CommitTimestamp> commit = Optional.empty();
        if (outcome instanceof MergeOutcome.Merged merged) {
            if (graph.schema(request.into()).version() != before) {
                graph.fillIndexes(request.into(), _ -> {});
            }
            commit = Optional.of(merged.commit());
        }
        if (commit.isPresent() || outcome instanceof MergeOutcome.UpToDate) {
            reviews.merged(principal, graph.id(), request.from(), request.into(), commit);
        }
        return outcome;
    }

    /**
     * A request to merge the branch of a review, with its decisions.
     *
     * @param message empty for the title and message of the review
     * @param reason why the branch is merged although a check fails; the commit records it
     */
    public record ReviewMerge(
            MergeRequest.Heads ifHeads,
            Optional<String> message,
            Optional<String> reason,
            Optional<String> key) {}

    /**
     * Merges what the checks of the target branch have passed: if a branch gets a commit meanwhile,
     * they run again.
     *
     * @throws HedgerowException CHECK_FAILED; FORBIDDEN for a reason without the right to
     *     administer; WRONG_STATE if the review has ended; PRECONDITION_FAILED
     */
    public Merged merge(
            Principal principal,
            String graph,
            String id,
            ReviewMerge requested,
            MergeRequest.Progress progress) {
        Graph open = authorizer.graph(principal, AccessLevel.WRITE, "merge", graph);
        ReviewUseCases.Review review = reviews.find(open, id);
        authorizer.checkBranch(principal, "merge", review.into());
        MergeRequest decided = reviews.merge(open, review);
        var request =
                new MergeRequest(
                        review.from(),
                        review.into(),
                        decided.resolutions(),
                        Optional.empty(),
                        NEVER,
                        message(review, requested),
                        principal.actor(),
                        idempotency(principal, requested.key()));
        if (requested.key().isPresent()
                && open.merge(request) instanceof MergeOutcome.Merged earlier) {
            if (review.state().isOpen()) {
                // the node stopped between the merge and the end of the review
                Optional<CommitTimestamp> commit = Optional.of(earlier.commit());
                reviews.merged(principal, open.id(), review.from(), review.into(), commit);
            }
            return new Merged(open.entry().name(), earlier);
        }
        var _ = ReviewUseCases.requireOpen(review);
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            Effect effect =
                    reviews.effect(open, review)
                            .orElseThrow(() ->
                                    HedgerowException.of(
                                            Failure.BRANCH_NOT_FOUND,
                                            "A branch of the review %s was deleted".formatted(id)));
            checkHead(review.into(), effect.into(), requested.ifHeads().into());
            checkHead(review.from(), effect.from(), requested.ifHeads().from());
            if (effect.conflicts() == 0) {
                requirePassed(principal, effect, requested.reason());
            }
            var seen =
                    new MergeRequest.Heads(Optional.of(effect.from()), Optional.of(effect.into()));
            MergeOutcome outcome = merge(principal, open, request.ifHeads(seen), progress);
            if (!(outcome instanceof MergeOutcome.HeadMoved)) {
                return new Merged(open.entry().name(), outcome);
            }
        }
        throw HedgerowException.of(
                Failure.TRANSACTION_CONFLICT,
                "'%s' or '%s' got commits while the checks ran, %d times; nothing was merged, try again"
                        .formatted(review.from(), review.into(), ATTEMPTS));
    }

    /** The same for a repeated request, whatever has been merged meanwhile. */
    private static String message(ReviewUseCases.Review review, ReviewMerge requested) {
        String message =
                requested
                        .message()
                        .filter(text -> !text.isBlank())
                        .orElseGet(() ->
                                review.message().startsWith(review.title())
                                        ? review.message()
                                        : (review.title() + "\n\n" + review.message()).strip());
        String reason = requested.reason().orElse("").strip();
        if (reason.length() > REASON_MAX) {
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST,
                    "The reason has at most %,d characters".formatted(REASON_MAX));
        }
        return reason.isEmpty() ? message : message + "\n\nReason: " + reason;
    }

    private void requirePassed(Principal principal, Effect effect, Optional<String> reason) {
        if (effect.failedChecks().isEmpty()) {
            return;
        }
        if (reason.filter(text -> !text.isBlank()).isPresent()) {
            authorizer.check(principal, AccessLevel.ADMINISTER, "merge although a check fails");
            return;
        }
        throw HedgerowException.of(
                Failure.CHECK_FAILED,
                ("The result of the merge fails %s; nothing was merged. Correct the branch, or give a"
                                + " reason, which needs the right to administer.")
                        .formatted(String.join(", ", effect.failedChecks())),
                Map.of("checks", effect.failedChecks()));
    }

    /**
     * Opens a review that undoes the merge of another one. Its branch starts at the merge, and has
     * the state before it. So later commits on the target branch stay, and are conflicts where they
     * changed the same values.
     *
     * @throws HedgerowException WRONG_STATE if the review has no merge; HISTORY_GONE
     */
    public ReviewUseCases.ReviewDetails undo(
            Principal principal, String graph, String id, Optional<String> key) {
        Graph open = authorizer.graph(principal, AccessLevel.WRITE, "undo a merge", graph);
        ReviewUseCases.Review review = reviews.find(open, id);
        CommitTimestamp merge =
                review.end()
                        .flatMap(ReviewUseCases.End::commit)
                        .orElseThrow(() ->
                                HedgerowException.of(
                                        Failure.WRONG_STATE,
                                        "The review %s has no merge that could be undone"
                                                .formatted(id)));
        String branch = "undo/" + id;
        createBranch(principal, graph, branch, merge);
        CommitTimestamp before = open.log(branch, Optional.of(merge), 1).getFirst().id();
        String title = ReviewUseCases.Review.title("Undo: " + review.title(), branch);
        var restore =
                new BranchUseCases.Restore(
                        branch, before.toString(), Optional.empty(), title, Optional.empty());
        var _ = branches.restore(principal, graph, restore, _ -> {});
        String message =
                "Restores what the merge %s of %s changed.".formatted(merge, review.from());
        var request =
                new ReviewUseCases.OpenRequest(branch, review.into(), Optional.of(title), message);
        return reviews.open(principal, graph, request, key);
    }

    /** A repeated request continues with the branch. */
    private void createBranch(
            Principal principal, String graph, String branch, CommitTimestamp from) {
        try {
            var at = new ViewAddress.AtCommit(from);
            var _ = branches.create(principal, graph, branch, at, Optional.empty());
        } catch (HedgerowException e) {
            if (e.failure() != Failure.ALREADY_EXISTS) {
                throw e;
            }
        }
    }
}
