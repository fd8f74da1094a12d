package dev.hedgerow.reviews;

import dev.hedgerow.api.Endpoint;
import dev.hedgerow.api.History;
import dev.hedgerow.api.History.DryRunMerge;
import dev.hedgerow.api.History.Merge;
import dev.hedgerow.api.MergeEndpoints;
import dev.hedgerow.api.MergeEndpoints.DryRunPickRequest;
import dev.hedgerow.api.MergeEndpoints.PickRequest;
import dev.hedgerow.api.MergeEndpoints.UnifyDuplicatesRequest;
import dev.hedgerow.api.Review.MergeReview;
import dev.hedgerow.api.ReviewEndpoints;
import dev.hedgerow.api.ReviewEndpoints.MergeReviewRequest;
import dev.hedgerow.api.WriteResult;
import dev.hedgerow.core.Core;
import dev.hedgerow.core.access.Authorizer;
import dev.hedgerow.core.access.CommitGuard;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.core.access.Privilege;
import dev.hedgerow.core.catalog.GraphViews;
import dev.hedgerow.core.route.Call;
import dev.hedgerow.core.route.Parameters;
import dev.hedgerow.core.route.Progress;
import dev.hedgerow.core.route.Reply;
import dev.hedgerow.core.route.Route;
import dev.hedgerow.core.row.RowViews;
import dev.hedgerow.database.host.CheckResult;
import dev.hedgerow.database.host.CheckedMerges;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.Commit;
import dev.hedgerow.graph.CommitPolicy;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.IdempotencyKey;
import dev.hedgerow.graph.MergeConflict;
import dev.hedgerow.graph.MergeOutcome;
import dev.hedgerow.graph.MergePreview;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.graph.MergeRequest.Source;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.graph.WriteRequest;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.Transaction;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Previews and executes three-way merges: of a branch, of a review, and of one commit as a revert
 * or a cherry-pick.
 */
final class MergeResource {
    private static final String UNIFY_DUPLICATES = "unify duplicates";
    private static final String DRY_RUN_MERGE = "preview a merge";

    private final Core core;
    private final Authorizer authorizer;
    private final ReviewResource reviews;
    private final Checks checks;
    private final MergeTurns turns;

    private final ReviewAudit audit;
    private final ForeignCommits foreign;

    MergeResource(Core core, ReviewResource reviews, Checks checks) {
        this.core = core;
        this.authorizer = core.authorizer();
        this.reviews = reviews;
        this.checks = checks;
        this.turns = new MergeTurns(core);
        this.audit = new ReviewAudit(core);
        this.foreign = new ForeignCommits(core);
    }

    List<Route> routes() {
        return List.of(
                Route.replying(
                                MergeEndpoints.MERGE,
                                (call, request) ->
                                        merge(call, request.graph(), Source.BRANCH, request.body()))
                        .needs(Privilege.WRITE, Source.BRANCH.verb())
                        .auditedByItself(),
                Route.of(
                                MergeEndpoints.DRY_RUN_MERGE,
                                (call, request) ->
                                        preview(
                                                call,
                                                request.graph(),
                                                Source.BRANCH,
                                                request.body()))
                        .costs(Route.Cost.SCAN),
                Route.of(MergeEndpoints.CHECK_MERGE, this::check),
                Route.replying(ReviewEndpoints.MERGE_REVIEW, this::mergeReview)
                        .needs(Privilege.APPROVE, Source.BRANCH.verb())
                        .auditedByItself(),
                Route.of(MergeEndpoints.UNIFY_DUPLICATES, this::unify)
                        .needs(Privilege.WRITE, UNIFY_DUPLICATES)
                        .onlyCommits(),
                pick(MergeEndpoints.REVERT, Source.REVERT),
                dryRunPick(MergeEndpoints.DRY_RUN_REVERT, Source.REVERT),
                pick(MergeEndpoints.CHERRY_PICK, Source.CHERRY_PICK),
                dryRunPick(MergeEndpoints.DRY_RUN_CHERRY_PICK, Source.CHERRY_PICK));
    }

    private Route pick(Endpoint<PickRequest, ?> endpoint, Source source) {
        return Route.replying(
                        endpoint,
                        (call, request) ->
                                merge(call, request.graph(), source, asMerge(request.body())))
                .needs(Privilege.WRITE, source.verb())
                .onlyCommits();
    }

    private static Merge asMerge(History.Pick pick) {
        return new Merge(
                pick.commit(),
                pick.on(),
                pick.resolutions(),
                pick.take(),
                Optional.empty(),
                pick.ifHead(),
                pick.message(),
                pick.reason());
    }

    private Route dryRunPick(
            Endpoint<DryRunPickRequest, History.MergePreview> endpoint, Source source) {
        return Route.of(
                        endpoint,
                        (call, request) ->
                                preview(call, request.graph(), source, asMerge(request.body())))
                .costs(Route.Cost.SCAN);
    }

    private static DryRunMerge asMerge(History.DryRunPick pick) {
        return new DryRunMerge(
                pick.commit(),
                pick.on(),
                Optional.empty(),
                Optional.empty(),
                pick.limit(),
                pick.after());
    }

    private History.MergePreview preview(Call call, String graph, Source source, DryRunMerge body) {
        Principal principal = call.principal();
        String into = Parameters.branch(body.into());
        int limit = body.limit().orElse(MergeConflict.LISTED_MAX);
        if (limit < 0 || limit > MergeConflict.LISTED_MAX) {
            throw Call.invalid(
                    "'limit' must be between 0 and %d, got %d"
                            .formatted(MergeConflict.LISTED_MAX, limit));
        }
        var listing = new MergePreview.Page(MergePreview.Page.FIRST.changes(), limit, body.after());
        MergeRequest.Heads heads = heads(body.ifFrom(), body.ifHead());
        Graph open = authorizer.graph(principal, Privilege.READ, DRY_RUN_MERGE, graph);
        var request = MergeRequest.of(body.from(), into, principal.actor()).source(source);
        MergePreview preview = preview(principal, open, request, listing.visible());
        checkHead(into, preview.into(), heads.into());
        checkHead(body.from(), preview.from(), heads.from());
        List<MergeConflict> conflicts = preview.conflicts();
        return new History.MergePreview(
                open.entry().name(),
                body.from(),
                into,
                preview.from().toString(),
                preview.into().toString(),
                GraphViews.counts(preview.changed()),
                preview.recreated().total(),
                core.rows()
                        .captioned(
                                principal,
                                graph,
                                preview.changes(),
                                List.of(preview.into(), preview.from())),
                preview.describedSteps().stream().map(ReviewViews::text).toList(),
                ConflictViews.conflicts(
                        core.store(), open, new ViewAddress.AtCommit(preview.into()), conflicts),
                preview.inConflict(),
                preview.violations(),
                preview.isTruncated(),
                conflicts.size() == limit && limit > 0
                        ? Optional.of(conflicts.getLast().id())
                        : Optional.empty(),
                CheckedMerges.dryRunWarning(open, into).map(List::of));
    }

    private MergePreview preview(
            Principal principal, Graph graph, MergeRequest request, MergePreview.Page listing) {
        return core.preview(principal, graph, () -> graph.previewMerge(request, listing));
    }

    private History.MergeChecks check(Call call, MergeEndpoints.CheckMergeRequest request) {
        Graph graph =
                authorizer.graph(call.principal(), Privilege.READ, DRY_RUN_MERGE, request.graph());
        CheckResult result =
                checks.check(
                                call.principal(),
                                graph,
                                MergeRequest.of(
                                        request.from(),
                                        Parameters.branch(request.into()),
                                        call.principal().actor()))
                        .result();
        return new History.MergeChecks(result.failed(), result.notRun());
    }

    private static MergeRequest.Heads heads(Optional<String> from, Optional<String> into) {
        return new MergeRequest.Heads(from.map(Parameters::commit), into.map(Parameters::commit));
    }

    private static void checkHead(
            String branch, CommitTimestamp head, Optional<CommitTimestamp> requested) {
        if (requested.isPresent() && !requested.get().equals(head)) {
            throw new MergeOutcome.HeadMoved(branch, head).failure();
        }
    }

    /**
     * Gives the nodes of a branch the ids of their duplicates in the target branch, with one commit
     * on the former. It takes a limited number, so callers repeat it until it changes nothing.
     *
     * @throws HedgerowException PRECONDITION_FAILED if the branch gets a commit meanwhile
     */
    private WriteResult unify(Call call, UnifyDuplicatesRequest request) {
        Principal principal = call.principal();
        String from = request.body().from();
        String into = Parameters.branch(request.body().into());
        Graph open = authorizer.commit(principal, UNIFY_DUPLICATES, request.graph(), from);
        var write =
                new WriteRequest(
                        from,
                        List.of(),
                        Optional.empty(),
                        request.body().message().orElse("Unify duplicates with " + into),
                        principal.actor(),
                        core.once().commitKey(principal, call.key()));
        CommitPolicy policy = authorizer.guard(principal, open, from).ofRows();
        return RowViews.written(
                open, from, core.engine().unify(policy, principal.account(), open, into, write));
    }

    private Reply merge(Call call, String graph, Source source, Merge body) {
        String into = Parameters.branch(body.into());
        Principal principal = call.principal();
        String reason = CheckResult.reason(body.reason());
        var request =
                new MergeRequest(
                        source,
                        body.from(),
                        into,
                        resolutions(principal, graph, source, body, into),
                        body.take().flatMap(ConflictViews::policy),
                        heads(body.ifFrom(), body.ifHead()),
                        CheckResult.withReason(body.message().orElse(""), reason),
                        principal.actor(),
                        core.once().commitKey(principal, call.key()));
        return Progress.written(
                call,
                progress ->
                        audit.refusable(
                                principal,
                                source.verb(),
                                graph,
                                into,
                                () -> merge(principal, graph, request, reason, progress)));
    }

    /**
     * The resolutions by the id of the conflict. The request names the entity instead. For a large
     * merge, not all conflicts are listed, so a resolution without a listed conflict is taken as it
     * is.
     */
    private Map<String, MergeRequest.Resolution> resolutions(
            Principal principal, String graph, Source source, Merge body, String into) {
        var resolutions = new LinkedHashMap<String, MergeRequest.Resolution>();
        List<History.Resolution> settled = body.resolutions().orElse(List.of());
        if (settled.isEmpty()) {
            return resolutions;
        }
        Graph open = authorizer.graph(principal, Privilege.READ, DRY_RUN_MERGE, graph);
        var request = MergeRequest.of(body.from(), into, principal.actor()).source(source);
        for (History.Resolution each : settled) {
            String id = each.entity() + each.property().map(name -> "." + name).orElse("");
            MergeConflict.requireResolvable(id);
            resolutions.put(id, ConflictViews.choice(each.take(), each.value()));
        }
        var unknown = new LinkedHashSet<>(resolutions.keySet());
        // A resolution can make another conflict appear or disappear.
        for (MergeRequest each : List.of(request, request.resolving(resolutions))) {
            MergePreview preview =
                    preview(
                            principal,
                            open,
                            each,
                            MergePreview.Page.FIRST.visible().withResolved());
            preview.conflicts().stream().flatMap(MergeResource::ids).forEach(unknown::remove);
            if (unknown.isEmpty() || preview.inConflict() > preview.conflicts().size()) {
                return resolutions;
            }
        }
        throw Call.invalid(
                "Cannot resolve %s: the merge has no such conflict. Preview the merge to list its current conflicts"
                        .formatted(unknown.getFirst()));
    }

    /** In an open graph, {@code :Label.property} stands for many conflicts. */
    private static Stream<String> ids(MergeConflict conflict) {
        return Stream.concat(
                Stream.of(conflict.id()),
                conflict.row().stream()
                        .flatMap(row -> row.labels().stream())
                        .flatMap(label ->
                                conflict
                                        .property()
                                        .map(name -> ":" + label + "." + name)
                                        .stream()));
    }

    /**
     * Merges a branch. If a review asks for this merge, it must have the effect that the review had
     * at first; its checks run, and it ends.
     *
     * @param reason with which an administrator overrides checks and owners; may be empty
     * @param progress an exception from it ends a large merge, and nothing is written
     */
    private WriteResult merge(
            Principal principal,
            String graph,
            MergeRequest merge,
            String reason,
            MergeRequest.Progress progress) {
        Graph open = authorizer.commit(principal, merge.source().verb(), graph, merge.into());
        CommitPolicy policy = guard(principal, open, merge).ofMerge();
        Optional<StoredReview> review =
                reviews.findOpen(open, merge.from(), merge.into())
                        .filter(_ -> merge.source() == Source.BRANCH);
        if (review.isEmpty()) {
            return ConflictViews.written(
                    core.store(),
                    open,
                    merge.into(),
                    mergeWithoutReview(principal, open, merge, reason, progress));
        }

        var seen = new MergeRules.Seen(merge.ifHeads().from(), Optional.empty(), Map.of());
        Consumer<Effect> rules =
                effect ->
                        seen.require(
                                reviews.effects(), principal, open, review.get(), merge, effect);
        var gate = new Gate(review.get(), reason, rules);
        return ConflictViews.written(
                core.store(),
                open,
                merge.into(),
                CheckedMerges.replayed(open, merge)
                        .orElseGet(() -> checked(policy, principal, open, merge, gate, progress)));
    }

    /**
     * Merges past every review, but not past the checks, for a caller that {@link
     * Authorizer#commit} has allowed.
     */
    MergeOutcome mergeWithoutReview(
            Principal principal,
            Graph graph,
            MergeRequest merge,
            String reason,
            MergeRequest.Progress progress) {
        Optional<CommitTimestamp> head =
                graph.findBranch(merge.from())
                        .filter(_ -> merge.source() == Source.BRANCH)
                        .map(from -> graph.head(from.name()));
        CommitGuard guard = guard(principal, graph, merge);
        CommitPolicy policy =
                guard.ofMerge()
                        .and(foreign.ofDirect(principal, graph, merge, reason))
                        .and(guard.auditUnreviewed(merge.source().verb(), "from " + merge.from()));
        MergeOutcome outcome =
                turns.take(
                        graph.id(),
                        merge.into(),
                        _ ->
                                checks.merge(
                                        policy,
                                        principal,
                                        graph,
                                        merge,
                                        reason,
                                        "give a reason",
                                        progress));
        head.ifPresent(each -> {
            endBranch(graph, merge, each, outcome);
            core.branches().expiry().reviewed(graph, merge.from());
        });
        return outcome;
    }

    /** What comes from main needs no review. */
    private CommitGuard guard(Principal principal, Graph graph, MergeRequest merge) {
        return authorizer
                .guard(principal, graph, merge.into())
                .proposing(merge.source() != Source.BRANCH || !merge.from().equals(Branch.MAIN));
    }

    private Reply mergeReview(Call call, MergeReviewRequest request) {
        Principal principal = call.principal();
        String graph = request.graph();
        MergeRequest.Heads heads = heads(request.body().ifFrom(), request.body().ifInto());
        Optional<IdempotencyKey> key = core.once().commitKey(principal, call.key());
        // A review that the caller cannot see is rejected before the reply begins.
        var _ =
                reviews.find(
                        authorizer.graph(principal, Privilege.READ, ReviewResource.READ, graph),
                        request.review());
        return Progress.written(
                call,
                progress ->
                        audit.refusable(
                                principal,
                                ReviewAudit.MERGE,
                                graph,
                                request.review(),
                                () -> mergeReview(principal, request, heads, key, progress)));
    }

    /**
     * Merges the commits and decisions that the caller has seen, if the checks of the target branch
     * pass.
     *
     * @throws HedgerowException CHECK_FAILED; FORBIDDEN by the protection of the branch, or for a
     *     reason without the right to administer; WRONG_STATE if the review has ended;
     *     PRECONDITION_FAILED
     */
    private WriteResult mergeReview(
            Principal principal,
            MergeReviewRequest request,
            MergeRequest.Heads heads,
            Optional<IdempotencyKey> key,
            MergeRequest.Progress progress) {
        MergeReview requested = request.body();
        String action = Source.BRANCH.verb();
        Graph open = authorizer.graph(principal, Privilege.APPROVE, action, request.graph());
        StoredReview review = reviews.find(open, request.review());
        var _ =
                authorizer.branch(
                        principal, Privilege.APPROVE, action, request.graph(), review.into());
        authorizer.checkStorage(principal);
        // The checks and the merge must use the same decisions.
        var decisions = reviews.decisions(open, review);
        var merge =
                new MergeRequest(
                                Source.BRANCH,
                                review.from(),
                                review.into(),
                                review.merge(decisions).resolutions(),
                                Optional.empty(),
                                MergeRequest.Heads.into(heads.into()),
                                message(review, requested),
                                principal.actor(),
                                key)
                        .part(review.part());
        Optional<MergeOutcome> earlier = CheckedMerges.replayed(open, merge);
        if (earlier.isPresent()) {
            return ConflictViews.written(core.store(), open, merge.into(), earlier.get());
        }
        var _ = review.requireOpen();
        var seen = new MergeRules.Seen(heads.from(), requested.ifResolutions(), decisions);
        CommitTimestamp commit = seen.commit(review);
        var digest = new AtomicReference<>("");
        Consumer<Effect> rules =
                effect -> {
                    digest.set(ReviewStore.digest(decisions, effect.changes()));
                    MergeRules.requireAllowed(principal, open, review, effect);
                    seen.require(reviews.effects(), principal, open, review, merge, effect);
                };
        var gate = new Gate(review, CheckResult.reason(requested.reason()), rules);

        var approvals = new Approvals(core);
        Consumer<Transaction> approved =
                tx ->
                        approvals.require(
                                tx, principal, open, review, commit, digest.get(), gate.reason());
        var policy = authorizer.guard(principal, open, review.into()).ofReview().and(approved);
        return ConflictViews.written(
                core.store(),
                open,
                merge.into(),
                checked(policy, principal, open, merge, gate, progress));
    }

    /**
     * What the merge of a review has to pass.
     *
     * @param reason to merge although a check fails or other owners have commits in it; may be
     *     empty
     * @param rules throws if the caller may not make a merge with this effect
     */
    record Gate(StoredReview review, String reason, Consumer<Effect> rules) {}

    /** Merges what the checks have passed. If a branch gets a commit meanwhile, they run again. */
    MergeOutcome checked(
            CommitPolicy policy,
            Principal principal,
            Graph graph,
            MergeRequest request,
            Gate gate,
            MergeRequest.Progress progress) {
        MergeRequest reviewed = request.provenance(Commit.Provenance.ofReview(gate.review().id()));
        return turns.take(
                graph.id(),
                request.into(),
                turn -> checked(policy, principal, graph, reviewed, gate, progress, turn));
    }

    private MergeOutcome checked(
            CommitPolicy policy,
            Principal principal,
            Graph graph,
            MergeRequest request,
            Gate gate,
            MergeRequest.Progress progress,
            MergeTurns.Turn turn) {
        StoredReview review = gate.review();
        for (int attempt = 0; attempt < CheckedMerges.ATTEMPTS; attempt++) {
            Effect effect = reviews.effects().require(principal, graph, review, request);
            checkHead(request.into(), effect.into(), request.ifHeads().into());
            checkHead(request.from(), effect.from(), request.ifHeads().from());
            if (effect.conflicts() > 0) {
                // This result is not the final one, so its checks prove nothing.
                MergePreview preview = preview(principal, graph, request, MergePreview.Page.FIRST);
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
                    CheckedMerges.subject(request),
                    "give a reason");
            var heads =
                    new MergeRequest.Heads(Optional.of(effect.from()), Optional.of(effect.into()));
            CommitPolicy ending =
                    policy.and(foreign.ofReview(principal, graph, request, gate.reason()))
                            .and(tx -> reviews.merged(tx, principal, graph, review, effect));
            MergeOutcome outcome =
                    core.engine()
                            .mergeUnchecked(
                                    ending,
                                    principal.origin(),
                                    principal.account(),
                                    graph,
                                    request.ifHeads(heads),
                                    progress);
            if (outcome instanceof MergeOutcome.UpToDate) {
                reviews.mergedWithoutCommit(principal, graph, review);
            }
            if (!(outcome instanceof MergeOutcome.HeadMoved)) {
                endBranch(graph, request, effect.from(), outcome);
                core.branches().expiry().reviewed(graph, request.from());
                reviews.withdrawEmptySuccessor(principal, graph, review);
                return outcome;
            }
            turn.overtaken();
        }
        throw CheckedMerges.attemptsExhausted(request);
    }

    /**
     * Only a merge into its parent ends a branch: anybody may merge it into a branch of their own.
     */
    private void endBranch(
            Graph graph, MergeRequest request, CommitTimestamp head, MergeOutcome outcome) {
        if (outcome instanceof MergeOutcome.Merged merged
                && !merged.replayed()
                && graph.findBranch(request.from())
                        .filter(from ->
                                graph.findBranch(request.into())
                                        .filter(into -> ends(into, from))
                                        .isPresent())
                        .isPresent()) {
            core.branches().expiry().merged(graph, request.from(), head);
        }
    }

    /** A deletion can make anybody's branch the parent, which must not give them this right. */
    private static boolean ends(Branch into, Branch from) {
        return from.parent().equals(Optional.of(into.name()))
                && (!from.isReparented()
                        || into.name().equals(Branch.MAIN)
                        || into.rules().isProtected()
                        || into.actor().equals(from.actor()));
    }

    static String message(StoredReview review) {
        return (review.title() + "\n\n" + review.description()).strip();
    }

    /** A repeated request gets the same message, whatever has been merged meanwhile. */
    private static String message(StoredReview review, MergeReview requested) {
        String message =
                requested
                        .message()
                        .filter(text -> !text.isBlank())
                        .orElseGet(() -> message(review));
        return CheckResult.withReason(message, CheckResult.reason(requested.reason()));
    }
}
