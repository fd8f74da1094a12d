package dev.hedgerow.memory;

import dev.hedgerow.api.Excerpts;
import dev.hedgerow.api.Memory;
import dev.hedgerow.api.MemoryEndpoints;
import dev.hedgerow.api.OfGraph;
import dev.hedgerow.api.Operation;
import dev.hedgerow.api.Review;
import dev.hedgerow.core.Core;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.core.access.Privilege;
import dev.hedgerow.core.catalog.GraphSettings;
import dev.hedgerow.core.change.ChangedRow;
import dev.hedgerow.core.cypher.CypherResource;
import dev.hedgerow.core.cypher.OpenTransactions;
import dev.hedgerow.core.route.Call;
import dev.hedgerow.core.route.Parameters;
import dev.hedgerow.core.route.Route;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.CommitPolicy;
import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.graph.MergePreview;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.graph.NodeSelection;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.Digests;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Ids;
import dev.hedgerow.query.QueryRequest;
import dev.hedgerow.reviews.StandingBranches;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/** Remembers, recalls, forgets and proposes, on the branch that is the caller's memory. */
record MemoryResource(Core core, StandingBranches standing) {
    private static final int REVIEWS_COUNTED = 100;
    private static final String READ = "recall";
    private static final String REMEMBER = "remember";
    private static final String FORGET = "forget";
    private static final String PROPOSE = "propose";
    private static final String PREPARE = "prepare a memory";
    private static final String ERASE = "erase a scope";
    private static final String FOLLOWS = "Its only commit is a merge of main, which has its actor";

    List<Route> routes() {
        return List.of(
                Route.of(MemoryEndpoints.SHOW_MEMORY, this::show),
                Route.of(MemoryEndpoints.PREPARE_MEMORY, this::prepare)
                        .needs(Privilege.ADMINISTER, PREPARE),
                Route.of(MemoryEndpoints.REMEMBER, this::remember)
                        .needs(Privilege.WRITE, REMEMBER)
                        .onlyCommits(),
                Route.of(MemoryEndpoints.FORGET, this::forget)
                        .needs(Privilege.WRITE, FORGET)
                        .onlyCommits(),
                Route.of(MemoryEndpoints.RECALL, this::recall)
                        .needs(Privilege.READ, READ)
                        .unaudited(FOLLOWS),
                Route.of(MemoryEndpoints.BRIEF, this::brief)
                        .needs(Privilege.READ, READ)
                        .unaudited(FOLLOWS),
                Route.of(MemoryEndpoints.LIST_FACTS, this::list)
                        .needs(Privilege.READ, READ)
                        .unaudited(FOLLOWS),
                Route.of(MemoryEndpoints.ERASE_SCOPE, this::erase)
                        .needs(Privilege.ADMINISTER, ERASE)
                        .announced(
                                MemoryEndpoints.EraseScopeRequest.class,
                                request ->
                                        "scope " + Digests.ofScope(request.body().scope().strip())),
                Route.of(MemoryEndpoints.PROPOSE, this::propose)
                        .needs(Privilege.WRITE, PROPOSE)
                        .unaudited("The review that it opens or closes has an entry"));
    }

    private Memory show(Call call, OfGraph request) {
        return view(open(call, Privilege.READ, READ, request.graph()));
    }

    private Memory.Written remember(Call call, MemoryEndpoints.RememberRequest request) {
        Memory.Remember body = request.body();
        boolean proposes = body.propose().orElse(true);
        return write(
                open(call, Privilege.WRITE, REMEMBER, request.graph()),
                body.scope(),
                request.id(),
                new Remember(body),
                policy ->
                        new CypherResource.Derived(
                                "Remember", call.key(), body.toString(), proposes, policy));
    }

    private Memory.Written forget(Call call, MemoryEndpoints.ForgetRequest request) {
        Memory.Forget body = request.body();
        boolean proposes = body.propose().orElse(true);
        return write(
                open(call, Privilege.WRITE, FORGET, request.graph()),
                body.scope(),
                request.id(),
                new Forget(body),
                policy ->
                        new CypherResource.Derived(
                                "Forget", call.key(), body.toString(), proposes, policy));
    }

    private MemoryBranch open(Call call, Privilege needed, String action, String graph) {
        return MemoryBranch.of(
                core,
                call.principal(),
                core.authorizer().graph(call.principal(), needed, action, graph));
    }

    private static Memory view(MemoryBranch memory) {
        return new Memory(
                memory.graph().entry().name(),
                Optional.of(memory.name()).filter(_ -> memory.isWritable()),
                memory.isStanding());
    }

    private Memory prepare(Call call, OfGraph request) {
        MemoryBranch memory = open(call, Privilege.ADMINISTER, PREPARE, request.graph());
        var graph =
                core.authorizer()
                        .checkAllBranches(memory.principal(), PREPARE, memory.graph().entry())
                        .id();
        var _ = memory.onMain().prepare();
        var _ =
                core.store()
                        .transact(tx -> {
                            if (!GraphSettings.captions(tx, graph).containsKey(MemorySchema.FACT)) {
                                GraphSettings.putCaption(
                                        tx,
                                        graph,
                                        MemorySchema.FACT,
                                        Optional.of(MemorySchema.TEXT));
                            }
                            return graph;
                        });
        return view(memory);
    }

    private Memory.Written write(
            MemoryBranch found,
            Optional<String> requestedScope,
            Optional<String> id,
            MemoryWrite write,
            Function<CommitPolicy, CypherResource.Derived> commits) {
        Optional<String> scope = found.scope(requestedScope);
        boolean isReviewed;
        boolean exists = found.exists();
        Optional<QueryRequest.Merged> unmerged;
        MemoryBranch memory;
        boolean wasProposed;
        MemoryWrite.Result result;
        try (var listed =
                core.queries()
                        .running()
                        .openWrite(
                                Parameters.queryId(id),
                                found.graph(),
                                Optional.of(found.name())
                                        .filter(_ -> exists || !found.isStanding()),
                                found.principal().account(),
                                found.principal().actor(),
                                OpenTransactions.MEMORY_WRITE)) {
            CypherResource.Derived commit = commits.apply(CommitPolicy.of(listed.notCancelled()));
            isReviewed = found.isStanding() && commit.proposes();
            // Main can bring the indexes, so it is merged first.
            unmerged = exists ? found.follow() : Optional.empty();
            memory = found.prepare();
            wasProposed = isReviewed && standing.isProposed(memory.graph(), memory.name());
            var attempt =
                    new MemoryWrite.Attempt(MemoryView.ofHead(memory, scope), unmerged, commit);
            result = write.run(attempt);
        }
        return written(
                memory,
                scope,
                result,
                unmerged.isPresent(),
                () ->
                        isReviewed
                                ? afterWrite(memory, scope, result, wasProposed)
                                : Optional.empty());
    }

    /** Updates the review and the feedback after a commit. */
    private Memory.Written written(
            MemoryBranch memory,
            Optional<String> scope,
            MemoryWrite.Result result,
            boolean isBehind,
            Supplier<Optional<Memory.Proposal>> review) {
        List<Review.Event> notices = notices(memory, scope);
        standing.acknowledge(memory.principal(), memory.graph(), scope, notices, false);
        Optional<Memory.Proposal> proposal = Optional.empty();
        var warnings = new ArrayList<String>();
        if (isBehind && result.withdraws()) {
            warnings.add(
                    "Recent additions by others were not changed, because they could not be merged into your"
                            + " memory. Call propose, so that a person can resolve the conflicts.");
        }
        try {
            proposal = review.get();
        } catch (HedgerowException e) {
            warnings.add(
                    "The change is stored, but its review was not updated: " + reason(memory, e));
        }
        return new Memory.Written(
                result.ids(),
                result.known(),
                result.similar(),
                result.entities(),
                result.similarEntities(),
                result.deleted(),
                result.deletedFacts(),
                proposal,
                notices,
                warnings);
    }

    private Optional<Memory.Proposal> afterWrite(
            MemoryBranch memory,
            Optional<String> scope,
            MemoryWrite.Result result,
            boolean wasProposed) {
        // An open review must not go on offering what the agent has just replaced or forgotten.
        if (result.withdraws() || !wasProposed) {
            return Optional.of(propose(memory, Optional.empty(), scope));
        }
        if (result.known().containsAll(result.ids())) {
            standing.proposeLater(memory.principal(), memory.graph(), memory.name());
        }
        standing.offerToRule(memory.principal(), memory.graph(), memory.name());
        return Optional.empty();
    }

    private Memory.Proposal propose(
            MemoryBranch memory, Optional<String> message, Optional<String> scope) {
        var _ = memory.follow();
        return standing.propose(memory.principal(), memory.graph(), memory.name(), message, scope);
    }

    /**
     * Reads the present state. If even the preview of a merge fails, it reads the branch alone.
     *
     * @param warnings receives why the branch lacks commits of {@code main}
     */
    private <T> T read(
            MemoryBranch memory,
            Optional<String> scope,
            List<String> warnings,
            Function<Recall, T> reading) {
        // Until its first write, an agent reads main.
        boolean exists = memory.exists();
        ViewAddress at = exists ? new ViewAddress.Head(memory.name()) : ViewAddress.MAIN;
        Optional<QueryRequest.Merged> unmerged = exists ? memory.follow() : Optional.empty();
        if (unmerged.isPresent()) {
            try {
                T preview = reading.apply(new Recall(new MemoryView(memory, at, unmerged, scope)));
                warnings.add(
                        "Changes by others could not be merged into your memory, so they are read-only."
                                + " Call propose, so that a person can resolve the conflicts.");
                return preview;
            } catch (HedgerowException e) {
                if (!List.of(Failure.WRONG_STATE, Failure.HISTORY_GONE, Failure.LIMIT_EXCEEDED)
                        .contains(e.failure())) {
                    throw e;
                }
                warnings.add(
                        "The newest facts of others are missing, because main cannot be merged: "
                                + reason(memory, e));
            }
        }
        return reading.apply(new Recall(new MemoryView(memory, at, Optional.empty(), scope)));
    }

    private Memory.Brief brief(Call call, MemoryEndpoints.BriefRequest request) {
        MemoryBranch memory = open(call, Privilege.READ, READ, request.graph());
        return read(
                memory,
                memory.scope(request.scope()),
                new ArrayList<>(),
                state -> {
                    Recall.Page page = state.brief();
                    return new Memory.Brief(
                            state.view().shown(page.facts()),
                            page.more(),
                            waiting(memory),
                            openReviews(memory),
                            notices(memory, memory.scope(request.scope())));
                });
    }

    /** Runs a merge or a preview, and tells a bound token only the code of a failure. */
    private static <T> T discreetly(MemoryBranch memory, Supplier<T> merge) {
        try {
            return merge.get();
        } catch (HedgerowException e) {
            throw memory.isBound() && e.failure() != Failure.MOVED
                    ? HedgerowException.of(e.failure())
                    : e;
        }
    }

    /** The error of a merge can quote or count the rows of any scope. */
    private static String reason(MemoryBranch memory, HedgerowException e) {
        return memory.isBound() ? e.failure().code() : String.valueOf(e.getMessage());
    }

    private int openReviews(MemoryBranch memory) {
        if (!memory.isBound()) {
            return standing.countOpen(memory.graph(), REVIEWS_COUNTED);
        }
        return memory.exists() && standing.isProposed(memory.graph(), memory.name()) ? 1 : 0;
    }

    private Memory.Facts list(Call call, MemoryEndpoints.ListFactsRequest request) {
        MemoryBranch memory = open(call, Privilege.READ, READ, request.graph());
        var warnings = new ArrayList<String>();
        Memory.Facts page =
                read(
                        memory,
                        memory.scope(request.scope()),
                        warnings,
                        state -> state.list(request.page()));
        warnings.addAll(page.warnings());
        return new Memory.Facts(page.facts(), page.next(), warnings);
    }

    private Operation erase(Call call, MemoryEndpoints.EraseScopeRequest request) {
        Principal principal = call.principal();
        String graph =
                open(call, Privilege.ADMINISTER, ERASE, request.graph()).graph().id().value();
        String scope =
                Arguments.scope(Optional.of(request.body().scope()))
                        .orElseThrow(() ->
                                Call.invalid(
                                        "'scope' must name the scope to erase, got an empty string"));
        var nodes =
                new NodeSelection(
                        List.of(MemorySchema.FACT, MemorySchema.SCOPED_ENTITY),
                        MemorySchema.SCOPE,
                        scope);
        // The digest finds the reviews of the scope's tokens.
        List<String> words = List.of(scope, Digests.ofScope(scope));
        return core.operationResource()
                .start(
                        call,
                        "erase scope %s\n%s".formatted(graph, scope),
                        tx ->
                                core.engine()
                                        .erase()
                                        .start(
                                                tx,
                                                core.authorizer()
                                                        .whole(tx, principal, ERASE, graph),
                                                erasure ->
                                                        erasure.plan(tx, "a scope", nodes, words),
                                                new Ids(core.environment()).body(),
                                                principal.origin()));
    }

    /** The facts that a merge of the standing branch would change, and its conflicts. */
    private long waiting(MemoryBranch memory) {
        if (!memory.exists()) {
            return 0;
        }
        var facts = new HashSet<EntityKey>();
        var page =
                MergePreview.Page.visiting((_, change, _) -> {
                    if (change instanceof Change.OfNode
                            && FactChanges.has(ChangedRow.of(change), MemorySchema.FACT)) {
                        facts.add(change.key());
                    }
                });
        MergeRequest merge =
                MergeRequest.of(memory.name(), Branch.MAIN, memory.principal().actor());
        return core.preview(
                                memory.principal(),
                                memory.graph(),
                                () ->
                                        discreetly(
                                                memory,
                                                () -> memory.graph().previewMerge(merge, page)))
                        .inConflict()
                + facts.size();
    }

    private Memory.Recalled recall(Call call, MemoryEndpoints.RecallRequest whole) {
        MemoryBranch memory = open(call, Privilege.READ, READ, whole.graph());
        Memory.Recall request = whole.body();
        var warnings = new ArrayList<String>();
        Memory.Recalled found =
                Arguments.optional(request.at()).isPresent()
                        ? recallPast(memory, past(memory, request.at().orElseThrow()), request)
                        : read(
                                memory,
                                memory.scope(request.scope()),
                                warnings,
                                state -> state.run(request));
        warnings.addAll(found.warnings());
        return new Memory.Recalled(
                found.facts(),
                found.moreFacts(),
                found.about(),
                found.entities(),
                found.links(),
                found.moreLinks(),
                notices(memory, memory.scope(request.scope())),
                warnings);
    }

    private static Memory.Recalled recallPast(
            MemoryBranch memory, ViewAddress.AtTime at, Memory.Recall request) {
        return at.time().isBefore(memory.graph().branch(Branch.MAIN).created().instant())
                ? new Memory.Recalled(
                        List.of(),
                        0,
                        List.of(),
                        List.of(),
                        List.of(),
                        0,
                        List.of(),
                        List.of("The memory did not exist at that time."))
                : new Recall(
                                new MemoryView(
                                        memory,
                                        at,
                                        Optional.empty(),
                                        memory.scope(request.scope())))
                        .run(request);
    }

    /** An address could name the branch of another agent, so only a time is accepted. */
    private static ViewAddress.AtTime past(MemoryBranch memory, String time) {
        try {
            if (ViewAddress.parse(
                            (memory.exists() ? memory.name() : Branch.MAIN) + "@" + time.strip())
                    instanceof ViewAddress.AtTime at) {
                return at;
            }
        } catch (HedgerowException _) {
            // The parser's message offers branches and commits.
        }
        throw Call.invalid(
                "'at' must be a date or time such as 2026-03-01 or 2026-03-01T09:30:00Z, got '%s'"
                        .formatted(Excerpts.cut(time, 40)));
    }

    private Memory.Proposal propose(Call call, MemoryEndpoints.ProposeRequest request) {
        MemoryBranch memory = open(call, Privilege.WRITE, PROPOSE, request.graph());
        if (!memory.isStanding()) {
            throw HedgerowException.of(
                    Failure.WRONG_STATE,
                    ("%s has no memory branch of its own in %s, so there is nothing to review: its facts are written"
                                    + " directly to main")
                            .formatted(memory.principal().actor(), memory.graph().entry().name()));
        }
        if (!memory.exists()) {
            return new Memory.Proposal(Optional.empty(), Optional.empty(), List.of());
        }
        Optional<String> message =
                Arguments.optional(request.body().message())
                        .map(text -> Arguments.text("message", text));
        Optional<String> scope = memory.scope(request.body().scope());
        List<Review.Event> notices = notices(memory, scope);
        Memory.Proposal proposal = discreetly(memory, () -> propose(memory, message, scope));
        // No agent reads the answer to the proposal at the end of its conversation.
        message.ifPresent(_ ->
                standing.acknowledge(memory.principal(), memory.graph(), scope, notices, true));
        return new Memory.Proposal(proposal.review(), proposal.state(), notices);
    }

    private List<Review.Event> notices(MemoryBranch memory, Optional<String> scope) {
        return memory.exists()
                ? standing.notices(memory.principal(), memory.graph(), memory.name(), scope)
                : List.of();
    }
}
