package dev.hedgerow.reviews;

import dev.hedgerow.core.Core;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.core.access.Privilege;
import dev.hedgerow.core.event.Events;
import dev.hedgerow.core.route.Call;
import dev.hedgerow.core.row.RowViews;
import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.GraphView;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.reviews.StoredReview.End;
import dev.hedgerow.reviews.StoredReview.State;
import dev.hedgerow.schema.EdgeType;
import dev.hedgerow.schema.OpenRow;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Rejects the review of a standing branch. The branch outlives its review, so the rows of the
 * review return to the versions of the target, in the transaction that closes it.
 */
record Rejections(Core core, Events events, ChangeInterpreter interpreter) {
    /**
     * Rejects a review. Returns false, and does nothing, for an ordinary review.
     *
     * @param seen the commit of the review that the caller has read
     */
    boolean tryReject(
            Call call,
            Graph graph,
            StoredReview review,
            Optional<CommitTimestamp> seen,
            End end,
            String reason) {
        Principal principal = call.principal();
        if (!review.isStanding()) {
            return false;
        }
        if (review.author().equals(principal.actor())
                && !MergeRules.mayDecide(principal, graph, review)) {
            throw HedgerowException.of(
                    Failure.FORBIDDEN,
                    ("%s may not close review %s, because its facts would stay pending without a review:"
                                    + " forget them instead, with the memory tool 'forget'")
                            .formatted(principal.actor(), review.id()));
        }
        var _ =
                core.authorizer()
                        .branch(
                                principal,
                                Privilege.APPROVE,
                                ReviewResource.CLOSE_REVIEW,
                                graph.id().value(),
                                review.into());
        String act = "reject %s %s %s".formatted(review.id(), seen, reason);
        // The key only binds the request, whose repetition finds the review closed by its caller.
        boolean isRepeated = core.once().of(graph.id()).execute(call, act, _ -> "").replayed();
        if (!isRepeated
                || review.state() != State.CLOSED
                || review.end().filter(each -> each.actor().equals(end.actor())).isEmpty()) {
            MergeRules.requireCommit(
                    review.requireOpen(),
                    new MergeRules.Seen(seen, Optional.empty(), Map.of()).commit(review));
            reject(principal, graph, review, end, reason);
        }
        return true;
    }

    private void reject(
            Principal principal, Graph graph, StoredReview review, End end, String reason) {
        Set<EntityKey> changed = new LinkedHashSet<>(graph.changedBySource(review.merge(Map.of())));
        changed.removeIf(key -> key.type().equals(OpenRow.RETIRED));
        ReviewEvent event = event(graph, review, changed, end).withText(reason);
        RowReverts.addRetiredIds(changed);
        var _ =
                new RowReverts(
                                core,
                                events,
                                principal,
                                graph,
                                review,
                                "Rejected review " + review.id())
                        .revertAtHead(
                                (target, branch) -> {
                                    try (GraphView proposed =
                                            graph.view(new ViewAddress.AtCommit(review.commit()))) {
                                        return keepingLaterChanges(
                                                changed, target, proposed, branch);
                                    }
                                },
                                (tx, head) -> {
                                    core.accessTokens().requireNotRevoked(tx, principal);
                                    StoredReview now =
                                            StandingBranches.requireUnchanged(tx, graph, review);
                                    ReviewStore.put(
                                            tx, events, graph, now.ended(State.CLOSED, end), event);
                                    if (ReviewNotes.hasNewerProposal(tx, graph.id(), now)) {
                                        var _ =
                                                ReviewStore.createStanding(
                                                        tx,
                                                        events,
                                                        graph,
                                                        now.from(),
                                                        new ReviewEvent.Version(
                                                                head, graph.head(now.into())),
                                                        end.at());
                                    }
                                    new ReviewAudit(core)
                                            .changed(
                                                    tx,
                                                    principal,
                                                    ReviewResource.CLOSE_REVIEW,
                                                    graph,
                                                    review.id());
                                });
    }

    /** The rejected rows as text, the nodes first. */
    private ReviewEvent event(Graph graph, StoredReview review, Set<EntityKey> changed, End end) {
        try (GraphView source = graph.view(new ViewAddress.AtCommit(review.commit()));
                GraphView target = graph.view(new ViewAddress.Head(review.into()))) {
            List<EntityKey> shown =
                    changed.stream()
                            .filter(key ->
                                    !RowReverts.content(target, key)
                                            .equals(RowReverts.content(source, key)))
                            .toList();
            Stream<EntityKey> first =
                    shown.stream()
                            .sorted(Comparator.comparing(EntityKey.EdgeKey.class::isInstance));
            return ReviewEvent.of(ReviewEvent.Kind.REJECTED, end.actor(), end.at())
                    .byReviewer(true)
                    .withScopes(RowReverts.scopes(interpreter, review, shown, target, source))
                    .withChanges(
                            shown.size(),
                            RowReverts.describe(core, interpreter, graph, first, target, source));
        }
    }

    /**
     * The rows whose revert leaves the agent's later changes as they are. A node stays if a later
     * relationship needs it, and a relationship does not return to a node that was deleted later.
     */
    private static Set<EntityKey> keepingLaterChanges(
            Set<EntityKey> changed, GraphView target, GraphView proposed, GraphView branch) {
        EdgeType relationships = branch.schema().edges().getFirst();
        var keys = new LinkedHashSet<>(changed);
        // A changed node that the target has deleted goes with the relationships that it had
        // before.
        var attached = new ArrayList<EntityKey>();
        keys.removeIf(key ->
                switch (key) {
                    case EntityKey.NodeKey node -> {
                        var edges = new ArrayList<EntityKey.EdgeKey>();
                        if (node.type().equals(OpenRow.NODE)
                                && RowViews.find(target, node).isEmpty()) {
                            List.of(
                                            branch.outgoing(node, relationships),
                                            branch.incoming(node, relationships))
                                    .forEach(all -> all.forEach(edge -> edges.add(edge.entity())));
                        }
                        boolean stays =
                                edges.stream()
                                        .anyMatch(edge ->
                                                !changed.contains(edge)
                                                        && RowViews.find(proposed, edge).isEmpty());
                        attached.addAll(stays ? List.of() : edges);
                        yield stays;
                    }
                    case EntityKey.EdgeKey edge ->
                            RowViews.find(target, edge).stream()
                                    .flatMap(old -> Stream.of(old.source(), old.target()))
                                    .anyMatch(end ->
                                            !changed.contains(end)
                                                    && RowViews.find(branch, end).isEmpty());
                });
        keys.addAll(attached);
        return keys;
    }
}
