package dev.hedgerow.reviews;

import dev.hedgerow.api.ChangeView;
import dev.hedgerow.api.Review.LeaveOut;
import dev.hedgerow.api.Review.Trimmed;
import dev.hedgerow.api.ReviewEndpoints;
import dev.hedgerow.core.Core;
import dev.hedgerow.core.access.Authorizer;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.core.access.Privilege;
import dev.hedgerow.core.change.ChangedRow;
import dev.hedgerow.core.event.Events;
import dev.hedgerow.core.route.Call;
import dev.hedgerow.core.route.Parameters;
import dev.hedgerow.core.route.Route;
import dev.hedgerow.core.row.RowViews;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.Edge;
import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.GraphView;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.graph.RowSelection;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.reviews.ReviewIndex.Row;
import dev.hedgerow.schema.EdgeType;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Transaction;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * Takes rows out of a review, with a commit on its branch that returns them to the merge base. So
 * there is no second kind of merge, and the checks run on what is left. {@link TrimmedMerge} first
 * verifies what that commit does to the merge.
 *
 * <p>The review of a standing branch does not cover that commit, so it also keeps the keys of new
 * rows, and its merge skips them. If a row returns instead, the review moves to that commit
 * (docs/internals/reviews.md).
 */
final class LeaveOuts {
    private static final int IDS_MAX = 1_000;
    private static final int PER_REVIEW_MAX = 200;
    private static final int SKIPPED_MAX = 5_000;
    private static final int ERASED_MAX = 20;

    private final Core core;
    private final Events events;
    private final ReviewResource reviews;
    private final ReviewChanges changes;

    LeaveOuts(Core core, Events events, ReviewResource reviews, ReviewChanges changes) {
        this.core = core;
        this.events = events;
        this.reviews = reviews;
        this.changes = changes;
    }

    List<Route> routes() {
        return List.of(
                Route.of(
                                ReviewEndpoints.LEAVE_OUT,
                                (call, request) ->
                                        leaveOut(
                                                call.principal(),
                                                request.graph(),
                                                request.review(),
                                                request.body(),
                                                call.key()))
                        .needs(Privilege.APPROVE, ReviewAudit.LEAVE_OUT)
                        .auditedByItself());
    }

    /**
     * The rows that return to the base, and the first of them as text.
     *
     * @param counterparts the relationships that stay, and may be the other halves of moves
     * @param erased the nodes among them that are erased too
     */
    private record Plan(
            Set<EntityKey> keys,
            boolean restores,
            long rows,
            Listed dependents,
            Listed counterparts,
            List<ReviewEvent.Line> lines,
            List<String> scopes,
            List<EntityKey.NodeKey> erased) {
        Trimmed result(
                Optional<CommitTimestamp> commit, Optional<String> version, List<String> erasures) {
            return new Trimmed(
                    commit.map(CommitTimestamp::toString),
                    version,
                    rows,
                    dependents.count(),
                    dependents.first(),
                    counterparts.count(),
                    counterparts.first(),
                    erasures);
        }

        boolean isAllowedBy(LeaveOut request) {
            return (dependents.count() == 0 || request.withDependents().orElse(false))
                    && (counterparts.count() == 0 || request.splitMoves().orElse(false));
        }
    }

    private record Listed(long count, List<ChangeView.Outline> first) {}

    /**
     * @throws HedgerowException FORBIDDEN; PRECONDITION_FAILED; WRONG_STATE; ROWS_INVALID if an old
     *     value is taken now
     */
    Trimmed leaveOut(
            Principal principal, String name, String id, LeaveOut request, Optional<String> key) {
        Graph graph =
                core.authorizer().graph(principal, Privilege.APPROVE, ReviewAudit.LEAVE_OUT, name);
        StoredReview review = reviews.find(graph, id);
        authorize(principal, name, graph, review, request);
        CommitTimestamp head = Parameters.commit(request.ifFrom());

        // the key only binds the request, whose repetition finds its note
        var _ =
                core.once()
                        .of(graph.id())
                        .execute(principal, key, "leave out %s %s".formatted(id, request), _ -> "");
        Optional<ReviewEvent> earlier =
                reviews.read(now ->
                        Timeline.of(graph, review)
                                .last(now, event -> event.isOfRequest(digest(principal, request))));
        if (earlier.isPresent()) {
            Optional<String> commit = earlier.get().commit().map(CommitTimestamp::toString);
            return new Trimmed(
                    commit,
                    Optional.empty(),
                    earlier.get().count(),
                    0,
                    List.of(),
                    0,
                    List.of(),
                    List.of());
        }
        var _ = core.store().transact(tx -> requireChangeable(tx, principal, graph, id));
        ViewAddress base = base(graph, review);
        var decisions = reviews.decisions(graph, review);
        Optional<CommitTimestamp> into = seenTarget(principal, graph, review, decisions, request);
        MergeRequest merge = review.merge(decisions);
        Plan plan =
                changes.with(
                        principal,
                        graph,
                        id,
                        merge,
                        into,
                        opened -> {
                            if (!opened.source().commit().equals(head)) {
                                throw MergeRules.unseenCommits(review, opened.source().commit());
                            }
                            return plan(graph, review, merge, base, opened, request);
                        });
        if (!plan.isAllowedBy(request)) {
            return plan.result(Optional.empty(), Optional.empty(), List.of());
        }
        var erasures = new ArrayList<String>();
        CommitTimestamp rest =
                commit(principal, graph, review, base, request, plan, into, erasures);
        return plan.result(
                Optional.of(rest),
                into.flatMap(seen -> version(principal, graph, id, decisions, rest, seen)),
                erasures);
    }

    /**
     * The version of the rest, with the target and resolutions that the caller has seen. If the
     * branch has moved on, the commit in it makes the merge fail.
     */
    private Optional<String> version(
            Principal principal,
            Graph graph,
            String id,
            Map<String, StoredReview.Decision> decisions,
            CommitTimestamp from,
            CommitTimestamp into) {
        return reviews.effects()
                .changesAt(principal, graph, reviews.find(graph, id).merge(decisions), into)
                .map(changes ->
                        ReviewViews.version(ReviewStore.digest(decisions, changes), from, into));
    }

    private void authorize(
            Principal principal, String name, Graph graph, StoredReview review, LeaveOut request) {
        var _ =
                core.authorizer()
                        .branch(
                                principal,
                                Privilege.APPROVE,
                                ReviewAudit.LEAVE_OUT,
                                name,
                                review.into());
        core.authorizer().checkStorage(principal);
        validate(request);
        if (request.erase().orElse(false)) {
            var _ = core.authorizer().checkAllBranches(principal, "erase a fact", graph.entry());
        }
    }

    /** The state to which rows return. */
    private static ViewAddress base(Graph graph, StoredReview review) {
        return review.isStanding()
                ? new ViewAddress.Head(review.into())
                : graph.mergeBase(review.from(), review.into())
                        .orElseThrow(() ->
                                wrongState(
                                        review,
                                        "has no single merge base: merge %s into it first"
                                                .formatted(review.into())));
    }

    private static void validate(LeaveOut request) {
        ReviewResource.limit(
                "reason", request.reason().orElse("").strip(), ReviewResource.MESSAGE_MAX);
        if (request.ids().isEmpty() || request.ids().size() > IDS_MAX) {
            throw Call.invalid(
                    "Specify between 1 and %,d row or group ids to leave out".formatted(IDS_MAX));
        }
    }

    /** The commit of the target with the effect that the caller has seen, if they name one. */
    private Optional<CommitTimestamp> seenTarget(
            Principal principal,
            Graph graph,
            StoredReview review,
            Map<String, StoredReview.Decision> decisions,
            LeaveOut request) {
        return request.ifResolutions()
                .map(_ -> {
                    MergeRequest merge = review.merge(decisions);
                    var effect = reviews.effects().require(principal, graph, review, merge);
                    new MergeRules.Seen(
                                    Optional.of(Parameters.commit(request.ifFrom())),
                                    request.ifResolutions(),
                                    decisions)
                            .require(reviews.effects(), principal, graph, review, merge, effect);
                    return effect.into();
                });
    }

    /**
     * Returns the commit of the rest.
     *
     * @param erasures receives the ids of their operations
     */
    private CommitTimestamp commit(
            Principal principal,
            Graph graph,
            StoredReview review,
            ViewAddress base,
            LeaveOut request,
            Plan plan,
            Optional<CommitTimestamp> into,
            List<String> erasures) {
        String id = review.id();
        CommitTimestamp head = Parameters.commit(request.ifFrom());
        RowReverts.Decision decision =
                (tx, reverted) -> {
                    core.accessTokens().requireNotRevoked(tx, principal);
                    StoredReview now = requireChangeable(tx, principal, graph, id);
                    if (review.isStanding()) {
                        var _ = StandingBranches.requireUnchanged(tx, graph, review);
                        StoredReview rest = skipping(now, plan.keys());
                        now = plan.restores() ? now.movedTo(reverted) : rest;
                    }
                    record(tx, principal, graph, into.map(now::boundTo).orElse(now), request, plan);
                    erasures.clear();
                    plan.erased()
                            .forEach(node ->
                                    erasures.add(
                                            core.erasures()
                                                    .erase(
                                                            tx,
                                                            principal,
                                                            graph.id().value(),
                                                            RowSelection.of(node))
                                                    .value()));
                };
        var reverts =
                new RowReverts(core, events, principal, graph, review, "Left out of review " + id);
        return review.isStanding()
                ? atHead(reverts, plan, decision)
                : reverts.revertIfHead(base, head, plan.keys(), tx -> decision.record(tx, head))
                        .orThrow()
                        .commit();
    }

    private void record(
            Transaction tx,
            Principal principal,
            Graph graph,
            StoredReview review,
            LeaveOut request,
            Plan plan) {
        String id = review.id();
        CommitTimestamp seen =
                review.isStanding()
                        ? Parameters.commit(request.ifFrom())
                        : StoredReview.THIS_COMMIT;
        ReviewEvent event =
                reviews.event(ReviewEvent.Kind.LEFT_OUT, principal)
                        .byReviewer(true)
                        .withText(request.reason().orElse(""))
                        .withChanges(plan.rows(), plan.lines())
                        .withScopes(plan.scopes())
                        .withCommit(seen)
                        .withSkipped(review.isStanding() ? plan.keys() : Set.of())
                        .ofRequest(digest(principal, request));
        boolean knowsTarget =
                request.ifResolutions().isPresent()
                        || graph.head(review.into()).equals(review.intoCommit());
        ReviewStore.put(
                tx,
                events,
                graph,
                review,
                knowsTarget
                        ? event.withSeen(new ReviewEvent.Version(seen, review.intoCommit()))
                        : event);
        new ReviewAudit(core)
                .leftOut(
                        tx, principal, graph, id, plan.rows(), Parameters.commit(request.ifFrom()));
    }

    /**
     * Returns the commit of which the reviewer has read all. A merge with it fails if the review
     * has got later facts.
     */
    private CommitTimestamp atHead(RowReverts reverts, Plan plan, RowReverts.Decision decision) {
        StoredReview review = reverts.review();
        CommitTimestamp head = reverts.graph().head(review.from());
        boolean hasNothingLater =
                plan.restores()
                        && StandingBranches.coversHead(
                                core, reverts.principal(), reverts.graph(), review);
        var parent = new AtomicReference<>(head);
        CommitTimestamp reverted =
                reverts.revertAtHead(
                        (target, branch) -> {
                            parent.set(branch.commit());
                            // Later facts stay, but not their relationships to a node that is left
                            // out.
                            var keys = new LinkedHashSet<>(plan.keys());
                            addDependents(keys, target, branch);
                            return keys;
                        },
                        decision);
        return hasNothingLater && head.equals(parent.get()) ? reverted : review.commit();
    }

    private static StoredReview skipping(StoredReview review, Set<EntityKey> keys) {
        var without = new LinkedHashSet<>(review.part().orElseThrow().without());
        without.addAll(keys);
        // Each row brings the key of its retired id.
        if (without.size() > 2 * SKIPPED_MAX) {
            throw wrongState(
                    review,
                    "would have more than %,d rows left out: reject the review, or request changes"
                            .formatted(SKIPPED_MAX));
        }
        return review.covering(new MergeRequest.Part(review.commit(), without));
    }

    private static String digest(Principal principal, LeaveOut request) {
        return ChangedRow.id(principal.account() + request);
    }

    static StoredReview requireChangeable(Reader tx, Principal principal, Graph graph, String id) {
        StoredReview review = ReviewStore.find(tx, graph.id(), id).orElseThrow().requireOpen();
        Branch source =
                graph.findBranch(tx, review.from())
                        .orElseThrow(() -> wrongState(review, "was deleted"));
        // a review can also bring main to the branch of an agent, or the rebuild of a source to
        // main
        boolean isShared =
                source.name().equals(Branch.MAIN)
                        || source.name().startsWith(Authorizer.SOURCE_BRANCHES)
                        || graph.findBranch(tx, review.into())
                                .flatMap(Branch::parent)
                                .equals(Optional.of(source.name()));
        isShared |=
                !Authorizer.allows(principal, Privilege.WRITE, graph.entry(), source)
                        && graph.findBranch(tx, review.into())
                                .filter(into -> into.rules().isProtected())
                                .isEmpty();
        if (source.rules().isProtected() || isShared) {
            throw HedgerowException.of(
                    Failure.FORBIDDEN,
                    "%s may not leave rows out of %s, which is %s: open the review from a fork of it"
                            .formatted(
                                    principal.actor(),
                                    source.name(),
                                    isShared ? "shared" : "protected"));
        }
        if (Timeline.of(graph, review)
                        .events(tx)
                        .filter(event -> event.kind() == ReviewEvent.Kind.LEFT_OUT)
                        .count()
                >= PER_REVIEW_MAX) {
            throw wrongState(
                    review,
                    "has already had rows left out %d times: request changes from its author"
                            .formatted(PER_REVIEW_MAX));
        }
        return review;
    }

    private static HedgerowException wrongState(StoredReview review, String problem) {
        return HedgerowException.of(
                Failure.WRONG_STATE,
                "Cannot leave rows out: the branch %s %s".formatted(review.from(), problem));
    }

    private Plan plan(
            Graph graph,
            StoredReview review,
            MergeRequest merge,
            ViewAddress at,
            ReviewChanges.Opened opened,
            LeaveOut request) {
        List<Row> rows = opened.index().select(request.ids());
        GraphView source = opened.source();
        try (GraphView base = graph.view(at)) {
            Set<String> replaced = replacedTypes(opened, base);
            Predicate<EntityKey> isOnlyInTarget = onlyInTarget(graph, review, base, source);
            Set<EntityKey> keys = selected(graph, review, base, opened, rows);
            Set<EntityKey> selected = new HashSet<>(keys);
            var moves = new MovePairs(uninterpreted(opened.index()));
            if (request.withDependents().orElse(false) || !request.splitMoves().orElse(false)) {
                keys.addAll(moves.involving(keys));
            }
            var trimmed = new TrimmedMerge(core.store(), graph, merge, opened);
            List<EntityKey> removed =
                    trimmed.verify(
                            keys,
                            () -> {
                                addDependents(keys, base, source);
                                requireSameTypes(review, keys, replaced);
                            });
            // A branch with copies of these would propose them once the target deletes them.
            keys.removeIf(isOnlyInTarget);
            review.part().ifPresent(part -> keys.removeAll(part.without()));
            List<EntityKey> shown =
                    Stream.concat(keys.stream(), removed.stream()).distinct().toList();
            List<EntityKey> dependents =
                    shown.stream().filter(key -> !selected.contains(key)).toList();
            Listed counterparts =
                    listed(
                            graph,
                            moves.possiblePartners(new HashSet<>(shown)),
                            trimmed,
                            opened.target(),
                            source);
            boolean restores =
                    keys.stream().anyMatch(key -> ReviewIndex.between(key, base, base).isPresent());
            if (source.schema().isOpen()) {
                RowReverts.addRetiredIds(keys);
            }
            return new Plan(
                    keys,
                    restores,
                    shown.size(),
                    listed(graph, dependents, trimmed, base, source),
                    counterparts,
                    RowReverts.describe(
                            core, reviews.interpreter(), graph, shown.stream(), base, source),
                    RowReverts.scopes(reviews.interpreter(), review, shown, base, source),
                    request.erase().orElse(false)
                            ? erasable(graph, review, opened.index(), request.ids())
                            : List.of());
        }
    }

    /** The named rows, and those that a reviewer reads as a part of them. */
    private static Set<EntityKey> selected(
            Graph graph,
            StoredReview review,
            GraphView base,
            ReviewChanges.Opened opened,
            List<Row> rows) {
        Set<EntityKey> keys =
                rows.stream().map(Row::key).collect(Collectors.toCollection(LinkedHashSet::new));
        if (review.isStanding()) {
            addRelationships(keys, base, opened.source());
            keys.removeAll(review.part().orElseThrow().without());
        }
        addImplied(keys, opened.index().implied(), graph, review, base, opened.source());
        return keys;
    }

    /** Tests whether a row was added by the target, and was never on the branch. */
    private static Predicate<EntityKey> onlyInTarget(
            Graph graph, StoredReview review, GraphView base, GraphView source) {
        Predicate<EntityKey> wasOnBranch =
                review.isStanding()
                        ? graph.changedBySource(review.merge(Map.of()))::contains
                        : key -> RowReverts.content(base, key).isPresent();
        return key -> RowReverts.content(source, key).isEmpty() && !wasOnBranch.test(key);
    }

    private static List<Row> uninterpreted(ReviewIndex index) {
        return index.groups().stream()
                .filter(group -> group.entry().isEmpty())
                .flatMap(group -> group.rows().stream())
                .toList();
    }

    /** Rows as the review shows them, or else as the branch has changed them. */
    private Listed listed(
            Graph graph,
            List<EntityKey> keys,
            TrimmedMerge effect,
            GraphView before,
            GraphView after) {
        Stream<ChangedRow> rows =
                keys.stream()
                        .flatMap(key ->
                                effect
                                        .read(key)
                                        .or(() -> RowReverts.row(key, before, after))
                                        .stream());
        return new Listed(keys.size(), RowReverts.outlines(core, graph, rows, before, after));
    }

    /**
     * An erasure reaches all branches, and a writer can choose the id of a node. So neither {@code
     * main} may have had it, nor another branch have it.
     */
    private static List<EntityKey.NodeKey> erasable(
            Graph graph, StoredReview review, ReviewIndex index, List<String> ids) {
        if (ids.size() > ERASED_MAX) {
            throw Call.invalid(
                    "Cannot erase more than %d facts in one request".formatted(ERASED_MAX));
        }
        var nodes = new ArrayList<EntityKey.NodeKey>();
        for (String id : new LinkedHashSet<>(ids)) {
            nodes.add(
                    index.groups().stream()
                            .filter(group -> group.id().equals(id))
                            .flatMap(group -> group.entry().stream())
                            .filter(entry -> entry.isErasable() && review.isStanding())
                            .map(entry -> (EntityKey.NodeKey) entry.rows().getFirst())
                            .filter(node ->
                                    graph.history(Branch.MAIN, node, Optional.empty(), 1).isEmpty())
                            .findFirst()
                            .orElseThrow(() ->
                                    HedgerowException.of(
                                            Failure.WRONG_STATE,
                                            ("Cannot erase %s: only a fact on an agent's memory branch that never reached %s can be erased."
                                                            + " Nothing was changed; leave it out without erasing it")
                                                    .formatted(id, Branch.MAIN))));
        }
        for (Branch other : graph.branches(Optional.empty(), Integer.MAX_VALUE)) {
            try (GraphView view = graph.view(new ViewAddress.Head(other.name()))) {
                if (!other.name().equals(review.from())
                        && nodes.stream().anyMatch(node -> RowViews.find(view, node).isPresent())) {
                    throw wrongState(
                            review,
                            "shares a selected node with the branch %s, where it would be erased too: leave the node out without erasing it"
                                    .formatted(other.name()));
                }
            }
        }
        return nodes;
    }

    /**
     * An implied node returns with any of its relationships. A new one goes with the last, unless
     * the branch has a later one.
     */
    private static void addImplied(
            Set<EntityKey> keys,
            Set<EntityKey> implied,
            Graph graph,
            StoredReview review,
            GraphView base,
            GraphView source) {
        if (implied.isEmpty()) {
            return;
        }
        EdgeType relationships = base.schema().edges().getFirst();
        Set<EntityKey> gone = new HashSet<>(keys);
        review.part().ifPresent(part -> gone.addAll(part.without()));
        List<EntityKey.NodeKey> ends =
                keys.stream()
                        .filter(EntityKey.EdgeKey.class::isInstance)
                        .flatMap(key -> ReviewIndex.between(key, base, source).stream())
                        .flatMap(change -> ChangedRow.of(change).nodes().stream())
                        .filter(implied::contains)
                        .distinct()
                        .toList();
        try (GraphView head = graph.view(new ViewAddress.Head(review.from()))) {
            for (EntityKey.NodeKey node : ends) {
                if (RowViews.find(base, node).isPresent()
                        || Stream.of(source, head)
                                .flatMap(view ->
                                        Stream.of(
                                                view.outgoing(node, relationships),
                                                view.incoming(node, relationships)))
                                .flatMap(edges -> StreamSupport.stream(edges.spliterator(), false))
                                .allMatch(edge -> gone.contains(edge.entity()))) {
                    keys.add(node);
                }
            }
        }
    }

    /** Fails if the merge base prevents every leave-out. It reads no rows. */
    static void requireRestorable(Graph graph, StoredReview review) {
        var _ = base(graph, review);
    }

    /**
     * The names of the types that were renamed, dropped or given another key. Rows are found by the
     * name of their type, so theirs would look new. {@link TrimmedMerge} judges all other schema
     * changes row by row.
     */
    private static Set<String> replacedTypes(ReviewChanges.Opened opened, GraphView base) {
        Schema source = opened.source().schema();
        return Stream.of(base.schema(), opened.target().schema(), opened.index().preview().schema())
                .flatMap(other -> Stream.concat(other.nodes().stream(), other.edges().stream()))
                .flatMap(type -> {
                    String name = source.find(type.number()).map(EntityType::name).orElse("");
                    return name.equals(type.name()) ? Stream.empty() : Stream.of(name, type.name());
                })
                .collect(Collectors.toSet());
    }

    private static void requireSameTypes(
            StoredReview review, Set<EntityKey> keys, Set<String> replaced) {
        for (EntityKey key : keys) {
            if (replaced.contains(key.type())) {
                throw wrongState(
                        review,
                        "or its target has renamed, dropped or changed the key of %s: undo the unwanted changes of its rows with Cypher"
                                .formatted(key.type()));
            }
        }
    }

    /**
     * A node of a standing branch is left out with its outgoing relationships: a new one takes them
     * along, and one that returns has the same as before.
     */
    private static void addRelationships(Set<EntityKey> keys, GraphView base, GraphView source) {
        EdgeType relationships = base.schema().edges().getFirst();
        for (EntityKey key : List.copyOf(keys)) {
            if (key instanceof EntityKey.NodeKey node && node.type().equals(OpenRow.NODE)) {
                boolean isNew = RowViews.find(base, node).isEmpty();
                if (isNew || RowViews.find(source, node).isEmpty()) {
                    for (Edge edge : (isNew ? source : base).outgoing(node, relationships)) {
                        if (RowViews.find(source, edge.target()).isPresent()) {
                            keys.add(edge.entity());
                        }
                    }
                }
            }
        }
    }

    /**
     * Makes the commit on the branch valid: a node that goes takes its relationships along, and a
     * relationship that returns needs its ends.
     */
    private static void addDependents(Set<EntityKey> keys, GraphView base, GraphView source) {
        for (EntityKey key : List.copyOf(keys)) {
            switch (key) {
                case EntityKey.NodeKey node when RowViews.find(base, node).isEmpty() -> {
                    for (EdgeType type : source.schema().edges()) {
                        if (type.from().name().equals(node.type())) {
                            source.outgoing(node, type).forEach(edge -> keys.add(edge.entity()));
                        }
                        if (type.to().name().equals(node.type())) {
                            source.incoming(node, type).forEach(edge -> keys.add(edge.entity()));
                        }
                    }
                }
                case EntityKey.EdgeKey edge ->
                        RowViews.find(base, edge).stream()
                                .flatMap(old -> Stream.of(old.source(), old.target()))
                                .filter(end -> RowViews.find(source, end).isEmpty())
                                .forEach(keys::add);
                case EntityKey.NodeKey _ -> {}
            }
        }
    }
}
