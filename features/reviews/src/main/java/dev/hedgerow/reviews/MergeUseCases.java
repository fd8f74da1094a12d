package dev.hedgerow.reviews;

import dev.hedgerow.api.WriteResult;
import dev.hedgerow.core.Authorizer;
import dev.hedgerow.core.BranchResource;
import dev.hedgerow.core.Core;
import dev.hedgerow.core.Principal;
import dev.hedgerow.core.Privilege;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.Counts;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.IdempotencyKey;
import dev.hedgerow.graph.MergeOutcome;
import dev.hedgerow.graph.MergePreview;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Violation;
import dev.hedgerow.reviews.ReviewUseCases.Review;
import dev.hedgerow.schema.SchemaStep;
import dev.hedgerow.store.Transaction;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/** Previews and executes merges of branches, also those that reviews ask for. */
final class MergeUseCases {
    /** How often a merge of a review starts again after commits on its branches. */
    private static final int ATTEMPTS = 10;

    /** A condition that no branch satisfies. */
    private static final MergeRequest.Heads NEVER =
            MergeRequest.Heads.into(Optional.of(CommitTimestamp.ZERO));

    private final Core core;
    private final Authorizer authorizer;
    private final ReviewUseCases reviews;
    private final BranchResource branches;
    private final Checks checks;
    private final MergeTurns turns;

    MergeUseCases(
            Core core,
            Authorizer authorizer,
            ReviewUseCases reviews,
            BranchResource branches,
            Checks checks) {
        this.checks = checks;
        this.turns = new MergeTurns(core);
        this.reviews = reviews;
        this.branches = branches;
        this.core = core;
        this.authorizer = authorizer;
    }

    /**
     * A request to merge.
     *
     * @param resolutions by the conflict's id
     * @param message may be empty
     */
    public record Merge(
            MergeRequest.Source source,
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
     * @param checks of the target branch, on the result
     * @param changedChecks the names of checks that the merge adds, alters or removes, or whose
     *     names or search indexes it changes
     * @param schema how the merge changes the schema
     * @param brokenQueries the names of the graph's queries that run now and would fail afterwards
     * @param changes the digest of the changed rows and the schema steps; empty if it {@link
     *     #isRefused}
     */
    public record Effect(
            CommitTimestamp from,
            CommitTimestamp into,
            Counts counts,
            long conflicts,
            List<Violation> violations,
            Checks.Result checks,
            List<String> changedChecks,
            List<SchemaStep> schema,
            List<String> brokenQueries,
            String changes) {
        public Effect {
            violations = List.copyOf(violations);

            changedChecks = List.copyOf(changedChecks);
            schema = List.copyOf(schema);
            brokenQueries = List.copyOf(brokenQueries);
        }

        /** Whether not even a preview was possible. The only violation says why. */
        boolean isRefused() {
            return changes.isEmpty();
        }

        Effect with(Checks.Result result) {
            return new Effect(
                    from,
                    into,
                    counts,
                    conflicts,
                    violations,
                    result,
                    changedChecks,
                    schema,
                    brokenQueries,
                    changes);
        }

        /** The checks that have rows on the result, or cannot run on it. */
        public List<String> failedChecks() {
            return checks.failed();
        }

        /** Why checks cannot run, by name. */
        public Map<String, String> checksNotRun() {
            return checks.notRun();
        }
    }

    /** The preview of a merge, with the name of the graph. */
    public record NamedPreview(String graph, MergePreview preview) {}

    /**
     * A request to preview a merge without resolutions.
     *
     * @param ifHeads the preview is refused unless the branches have these heads
     */
    public record Preview(
            MergeRequest.Source source,
            String from,
            String into,
            MergeRequest.Heads ifHeads,
            MergePreview.Page listing) {}

    /** Previews a merge. Writes nothing. */
    public NamedPreview preview(Principal principal, String graph, Preview requested) {
        Graph open = authorizer.graph(principal, Privilege.READ, "preview a merge", graph);
        var request =
                MergeRequest.of(requested.from(), requested.into(), principal.actor())
                        .source(requested.source());
        MergePreview preview =
                core.engine()
                        .charged(
                                principal.account(),
                                () -> open.previewMerge(request, requested.listing().visible()));
        checkHead(requested.into(), preview.into(), requested.ifHeads().into());
        checkHead(requested.from(), preview.from(), requested.ifHeads().from());
        return new NamedPreview(open.entry().name(), preview);
    }

    private static void checkHead(
            String branch, CommitTimestamp head, Optional<CommitTimestamp> requested) {
        if (requested.isPresent() && !requested.get().equals(head)) {
            throw ConflictViews.moved(branch, head);
        }
    }

    /**
     * Merges a branch. If a review asks for this merge, it must have the effect that the review had
     * at first; its checks run, and it ends.
     *
     * @param progress an exception from it ends a large merge, and nothing is written
     */
    public WriteResult merge(
            Principal principal, String graph, Merge merge, MergeRequest.Progress progress) {
        Graph open = authorizer.commit(principal, merge.source().verb(), graph, merge.into());
        var request =
                new MergeRequest(
                                merge.source(),
                                merge.from(),
                                merge.into(),
                                merge.resolutions(),
                                merge.otherwise(),
                                merge.ifHeads(),
                                merge.message(),
                                principal.actor(),
                                idempotency(principal, merge.key()))
                        .inCommit(authorizer.guard(principal, open, merge.into()).ofMerge());
        Optional<Review> review = reviews.findOpen(open, merge.from(), merge.into());
        if (review.isEmpty()) {
            Optional<CommitTimestamp> head =
                    open.findBranch(merge.from())
                            .filter(_ -> merge.source() == MergeRequest.Source.BRANCH)
                            .map(from -> open.head(from.name()));
            Consumer<Transaction> entry =
                    authorizer
                            .guard(principal, open, merge.into())
                            .unreviewed(merge.source().verb(), "from " + merge.from());
            MergeRequest audited = request.inCommit(request.inCommit().andThen(entry));
            MergeOutcome outcome =
                    turns.take(
                            open.id(),
                            merge.into(),
                            _ -> merge(principal, open, audited, progress));
            head.ifPresent(each -> endBranch(open, request, each, outcome));
            return ConflictViews.written(open, request.into(), outcome);
        }
        String remedy = "merge the review %s with a reason".formatted(review.get().id());
        var seen = new MergeRules.Seen(merge.ifHeads().from(), Optional.empty(), Map.of());
        Consumer<Effect> rules =
                effect ->
                        seen.require(
                                reviews.effects(), principal, open, review.get(), request, effect);
        var gate = new Gate(review.get(), "", remedy, rules);
        return ConflictViews.written(
                open,
                request.into(),
                replayed(principal, open, review.get(), request)
                        .orElseGet(() -> checked(principal, open, request, gate, progress)));
    }

    private Optional<IdempotencyKey> idempotency(Principal principal, Optional<String> key) {
        return principal
                .own(key)
                .map(text -> new IdempotencyKey(text, core.environment().clock().instant()));
    }

    private MergeOutcome merge(
            Principal principal,
            Graph graph,
            MergeRequest request,
            MergeRequest.Progress progress) {
        return core.engine()
                .merge(principal.origin(), principal.account(), graph, request, progress);
    }

    /**
     * A request to merge the branch of a review, with its decisions.
     *
     * @param ifDecisions the digest of the decisions and changes that the caller has seen
     * @param message empty for the title and message of the review
     * @param reason why the branch is merged although a check fails; the commit records it
     */
    public record ReviewMerge(
            MergeRequest.Heads ifHeads,
            Optional<String> ifDecisions,
            Optional<String> message,
            Optional<String> reason,
            Optional<String> key) {}

    /**
     * Merges the commits and decisions that the caller has seen, if the checks of the target branch
     * pass.
     *
     * @throws HedgerowException CHECK_FAILED; FORBIDDEN by the protection of the branch, or for a
     *     reason without the right to administer; WRONG_STATE if the review has ended;
     *     PRECONDITION_FAILED
     */
    public WriteResult merge(
            Principal principal,
            String graph,
            String id,
            ReviewMerge requested,
            MergeRequest.Progress progress) {
        Graph open = authorizer.graph(principal, Privilege.APPROVE, "merge", graph);
        Review review = reviews.find(open, id);
        var _ = authorizer.branch(principal, Privilege.APPROVE, "merge", graph, review.into());
        authorizer.checkStorage(principal);
        // read once: the checks and the merge must use the same decisions
        var decisions = reviews.decisions(open, review);
        var request =
                new MergeRequest(
                        MergeRequest.Source.BRANCH,
                        review.from(),
                        review.into(),
                        ReviewUseCases.merge(review, decisions).resolutions(),
                        Optional.empty(),
                        MergeRequest.Heads.into(requested.ifHeads().into()),
                        message(review, requested),
                        principal.actor(),
                        idempotency(principal, requested.key()));
        Optional<MergeOutcome> earlier = replayed(principal, open, review, request);
        if (earlier.isPresent()) {
            return ConflictViews.written(open, request.into(), earlier.get());
        }
        var _ = ReviewUseCases.requireOpen(review);
        var seen =
                new MergeRules.Seen(requested.ifHeads().from(), requested.ifDecisions(), decisions);
        CommitTimestamp commit = seen.commit(review);
        var digest = new AtomicReference<>("");
        Consumer<Effect> rules =
                effect -> {
                    digest.set(ReviewStore.digest(decisions, effect.changes()));
                    MergeRules.requireAllowed(principal, open, review, effect);
                    seen.require(reviews.effects(), principal, open, review, request, effect);
                };
        var gate = new Gate(review, Checks.reason(requested.reason()), "give a reason", rules);

        Consumer<Transaction> guard =
                authorizer
                        .guard(principal, open, review.into())
                        .ofReview()
                        .andThen(tx ->
                                new Approvals(core)
                                        .require(
                                                tx,
                                                principal,
                                                open,
                                                review,
                                                commit,
                                                digest.get(),
                                                gate.reason()));
        return ConflictViews.written(
                open,
                request.into(),
                checked(principal, open, request.inCommit(guard), gate, progress));
    }

    /** The merge that an earlier request with the same idempotency key has made. */
    private Optional<MergeOutcome> replayed(
            Principal principal, Graph graph, Review review, MergeRequest request) {
        // a replay is answered before the condition is tested
        if (request.idempotencyKey().isEmpty()) {
            return Optional.empty();
        }
        Optional<MergeOutcome.Merged> earlier =
                graph.merge(request.ifHeads(NEVER)) instanceof MergeOutcome.Merged merged
                        ? Optional.of(merged)
                        : Optional.empty();
        // the node can have stopped between the merge and the end of the review
        earlier.filter(each -> each.commit().isAfter(review.commit()))
                .ifPresent(each ->
                        reviews.merged(principal, graph, review.id(), Optional.of(each.commit())));
        return earlier.map(MergeOutcome.class::cast);
    }

    /**
     * What the merge of a review has to pass.
     *
     * @param reason to merge although a check fails; may be empty
     * @param remedy how to give one
     * @param rules throws if the caller may not make a merge with this effect
     */
    record Gate(Review review, String reason, String remedy, Consumer<Effect> rules) {}

    /** Merges what the checks have passed. If a branch gets a commit meanwhile, they run again. */
    MergeOutcome checked(
            Principal principal,
            Graph graph,
            MergeRequest request,
            Gate gate,
            MergeRequest.Progress progress) {
        return turns.take(
                graph.id(),
                request.into(),
                turn -> checked(principal, graph, request, gate, progress, turn));
    }

    private MergeOutcome checked(
            Principal principal,
            Graph graph,
            MergeRequest request,
            Gate gate,
            MergeRequest.Progress progress,
            MergeTurns.Turn turn) {
        Review review = gate.review();
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            Effect effect = reviews.effects().require(principal, graph, review, request);
            checkHead(request.into(), effect.into(), request.ifHeads().into());
            checkHead(request.from(), effect.from(), request.ifHeads().from());
            if (effect.conflicts() > 0) {
                // this result is not the final one, so its checks prove nothing
                MergePreview preview =
                        core.engine()
                                .charged(
                                        principal.account(),
                                        () -> graph.previewMerge(request, MergePreview.Page.FIRST));
                if (preview.inConflict() > 0) {
                    return new MergeOutcome.Conflicts(preview.conflicts(), preview.inConflict());
                }
                continue;
            }
            gate.rules().accept(effect);
            checks.requirePassed(
                    principal,
                    graph,
                    request.into(),
                    effect.checks(),
                    gate.reason(),
                    "The result of the merge",
                    gate.remedy());
            var heads =
                    new MergeRequest.Heads(Optional.of(effect.from()), Optional.of(effect.into()));
            MergeRequest audited =
                    new ReviewAudit(core)
                            .merging(principal, graph, request.ifHeads(heads), review, effect);
            MergeOutcome outcome = merge(principal, graph, audited, progress);
            endReview(principal, graph, review, outcome);
            if (!(outcome instanceof MergeOutcome.HeadMoved)) {
                endBranch(graph, request, effect.from(), outcome);
                return outcome;
            }
            turn.overtaken();
        }
        throw HedgerowException.of(
                Failure.TRANSACTION_CONFLICT,
                "'%s' or '%s' got commits while the checks ran, %d times; nothing was merged, try again"
                        .formatted(review.from(), review.into(), ATTEMPTS));
    }

    /**
     * Only a merge into its parent ends a branch: anybody may merge it into a branch of their own.
     */
    private void endBranch(
            Graph graph, MergeRequest request, CommitTimestamp head, MergeOutcome outcome) {
        if (outcome instanceof MergeOutcome.Merged merged
                && !merged.replayed()
                && graph.findBranch(request.from())
                        .flatMap(Branch::parent)
                        .equals(Optional.of(request.into()))) {
            branches.expiry().merged(graph, request.from(), head);
        }
    }

    static String message(Review review) {
        return review.message().startsWith(review.title())
                ? review.message()
                : (review.title() + "\n\n" + review.message()).strip();
    }

    /** The same for a repeated request, whatever has been merged meanwhile. */
    private static String message(Review review, ReviewMerge requested) {
        String message =
                requested
                        .message()
                        .filter(text -> !text.isBlank())
                        .orElseGet(() -> message(review));
        String reason = Checks.reason(requested.reason());
        return reason.isEmpty() ? message : message + "\n\nReason: " + reason;
    }

    private void endReview(Principal principal, Graph graph, Review review, MergeOutcome outcome) {
        switch (outcome) {
            case MergeOutcome.Merged merged ->
                    reviews.merged(principal, graph, review.id(), Optional.of(merged.commit()));
            case MergeOutcome.UpToDate _ ->
                    reviews.merged(principal, graph, review.id(), Optional.empty());
            case MergeOutcome.Conflicts _, MergeOutcome.Rejected _, MergeOutcome.HeadMoved _ -> {}
        }
    }
}
