package dev.hedgerow.reviews;

import dev.hedgerow.api.ChangeView;
import dev.hedgerow.api.Excerpts;
import dev.hedgerow.api.History;
import dev.hedgerow.core.Core;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.core.catalog.GraphSettings;
import dev.hedgerow.core.change.Captions;
import dev.hedgerow.core.change.ChangedRow;
import dev.hedgerow.core.event.Events;
import dev.hedgerow.core.row.RowViews;
import dev.hedgerow.database.host.RequestOperation;
import dev.hedgerow.graph.CommitPolicy;
import dev.hedgerow.graph.Edge;
import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.GraphView;
import dev.hedgerow.graph.MergeRequest.RevertTo;
import dev.hedgerow.graph.Node;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.graph.WriteOutcome;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HeapBudget;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.store.Transaction;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The compensating commit with which a reviewer takes rows out of the branch of a review.
 *
 * <p>The decision that causes it joins its transaction, so neither exists without the other. The
 * commit is conditional on the head of the branch. For an ordinary review, that is the head that
 * the reviewer has read ({@link #revertIfHead}). The agent of a {@linkplain StandingBranches
 * standing branch} goes on writing, so {@link #revertAtHead} is a compare-and-set loop that selects
 * the rows again for each head.
 *
 * @param message of the commit
 */
record RowReverts(
        Core core,
        Events events,
        Principal principal,
        Graph graph,
        StoredReview review,
        String message) {
    private static final int LINES_MAX = 100;
    private static final int INTERPRETED_MAX = 1_000;
    private static final long DESCRIBED_BYTES = Math.min(8 << 20, HeapBudget.buffer(32));
    private static final int LINE_MAX = 400;
    private static final int ATTEMPTS = 10;
    private static final int SCOPES_MAX = 1_000;

    /** Chooses the rows to revert, from the heads of the target and of the review's branch. */
    @FunctionalInterface
    interface RowSelector {
        Set<EntityKey> select(GraphView target, GraphView branch);
    }

    /** Records what the reviewer has decided. */
    @FunctionalInterface
    interface Decision {
        /**
         * @param newHead of the branch, which can be {@link StoredReview#THIS_COMMIT}
         */
        void record(Transaction tx, CommitTimestamp newHead);
    }

    /** Gives rows the versions that they have in another state, if the branch has this head. */
    WriteOutcome revertIfHead(
            ViewAddress to,
            CommitTimestamp head,
            Set<EntityKey> keys,
            Consumer<Transaction> inCommit) {
        // The actor has another name, so that the reviewer is no author and may still merge.
        var revert =
                new RevertTo(
                        review.from(),
                        to,
                        Optional.of(head),
                        message,
                        principal.actor() + StandingBranches.AS_REVIEWER,
                        Optional.empty(),
                        Optional.of(keys),
                        true,
                        true);
        return RequestOperation.runIfLarge(
                core.operations(),
                principal.origin(),
                "revert",
                graph,
                review.from(),
                run ->
                        core.engine()
                                .charged(
                                        principal.account(),
                                        () ->
                                                graph.revertTo(
                                                        CommitPolicy.of(inCommit),
                                                        revert,
                                                        run.and(_ -> {}))));
    }

    /**
     * Gives rows of a standing branch the versions of the target branch, whatever its agent has
     * written since the review.
     *
     * @param decision runs in exactly one transaction that commits: that of the revert, or its own
     *     if the agent has reverted the rows itself
     * @return the new head
     * @throws HedgerowException PRECONDITION_FAILED if the agent has changed one of the nodes again
     */
    CommitTimestamp revertAtHead(RowSelector rows, Decision decision) {
        assert review.isStanding() : "an ordinary review is reverted at the head that was read";
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            // The target is opened second, so that it is not older than what the branch has merged.
            try (GraphView branch = graph.view(new ViewAddress.Head(review.from()));
                    GraphView target = graph.view(new ViewAddress.Head(review.into()))) {
                CommitTimestamp head = branch.commit();
                Set<EntityKey> keys = rows.select(target, branch);
                moveReviewAndFailIfChangedAgain(keys, target, branch);
                WriteOutcome outcome =
                        revertIfHead(
                                target.address(),
                                head,
                                keys,
                                tx -> decision.record(tx, StoredReview.THIS_COMMIT));
                if (outcome instanceof WriteOutcome.Conflict) {
                    continue;
                }
                CommitTimestamp newHead = outcome.orThrow().commit();
                boolean hasCommitted = !newHead.equals(head);
                if (hasCommitted || decideIfHead(head, decision)) {
                    return newHead;
                }
            }
        }
        throw HedgerowException.of(
                Failure.TRANSACTION_CONFLICT,
                "'%s' received new commits during each of %d attempts; nothing was changed, try again"
                        .formatted(review.from(), ATTEMPTS));
    }

    /**
     * The revert of a node would also undo a later change, which the reviewer has not read. So the
     * review moves to the head instead.
     */
    private void moveReviewAndFailIfChangedAgain(
            Set<EntityKey> keys, GraphView target, GraphView branch) {
        try (GraphView proposed = graph.view(new ViewAddress.AtCommit(review.commit()))) {
            if (keys.stream().noneMatch(key -> isChangedAgain(key, proposed, target, branch))) {
                return;
            }
        }
        var _ =
                core.store()
                        .transact(tx -> {
                            StoredReview moved =
                                    StandingBranches.requireUnchanged(tx, graph, review)
                                            .movedTo(branch.commit());
                            ReviewStore.put(
                                    tx,
                                    events,
                                    graph,
                                    moved,
                                    ReviewEvent.of(
                                            ReviewEvent.Kind.COMMITS_ADDED,
                                            review.author(),
                                            core.environment().clock().instant()));
                            return moved;
                        });
        throw HedgerowException.of(
                Failure.PRECONDITION_FAILED,
                "The branch %s has changed the selected data again since it was proposed, so nothing was undone. The review %s now includes those changes: read it again"
                        .formatted(review.from(), review.id()));
    }

    /**
     * Whether a proposed node now differs from both the proposal and what the revert would restore.
     */
    private static boolean isChangedAgain(
            EntityKey key, GraphView proposed, GraphView target, GraphView branch) {
        return key instanceof EntityKey.NodeKey
                && content(proposed, key).isPresent()
                && !content(branch, key).equals(content(proposed, key))
                && !content(branch, key).equals(content(target, key));
    }

    /**
     * The comparable content of a row, without its identity. An entity that the target has got from
     * another agent is no change, whatever its incarnation.
     */
    static Optional<?> content(GraphView view, EntityKey key) {
        return (switch (key) {
                    case EntityKey.NodeKey node -> RowViews.find(view, node).map(Node::values);
                    case EntityKey.EdgeKey edge -> RowViews.find(view, edge).map(Edge::values);
                })
                .map(values ->
                        List.of(OpenRow.NODE, OpenRow.RELATIONSHIP).contains(key.type())
                                ? List.of(
                                        OpenRow.of(values).labels(),
                                        OpenRow.of(values).properties())
                                : values);
    }

    /**
     * Records a decision that needs no revert. Returns false if the branch has another head now.
     */
    private boolean decideIfHead(CommitTimestamp head, Decision decision) {
        return core.store()
                .transact(tx -> {
                    boolean isHead = graph.head(tx, review.from()).equals(head);
                    if (isHead) {
                        decision.record(tx, head);
                    }
                    return isHead;
                });
    }

    /** The first changes between two states: a line for each entry, and for each other row. */
    static List<ReviewEvent.Line> describe(
            Core core,
            ChangeInterpreter interpreter,
            Graph graph,
            Stream<EntityKey> keys,
            GraphView before,
            GraphView after) {
        boolean isInterpreted =
                interpreter.appliesTo(before.schema()) || interpreter.appliesTo(after.schema());
        List<ChangedRow> all =
                first(keys.limit(isInterpreted ? INTERPRETED_MAX : LINES_MAX), before, after);
        // An interpreter needs the new ends of the relationships, also those that stay.
        Stream<EntityKey.NodeKey> ends =
                all.stream()
                        .flatMap(row -> row.nodes().stream())
                        .distinct()
                        .filter(node -> isInterpreted && RowViews.find(before, node).isEmpty());
        Set<EntityKey> wanted =
                all.stream().map(row -> row.change().key()).collect(Collectors.toSet());
        ChangeInterpreter.Interpretation meaning =
                isInterpreted
                        ? interpreter.interpret(
                                Stream.concat(all.stream(), first(ends, before, after).stream())
                                        .toList(),
                                List.of(),
                                before,
                                List.of())
                        : ChangeInterpreter.Interpretation.NONE;
        Set<EntityKey> interpreted = meaning.rows();
        List<ChangedRow> rows =
                all.stream().filter(row -> !interpreted.contains(row.change().key())).toList();
        return Stream.concat(
                        meaning.entries().stream()
                                .filter(entry -> entry.rows().stream().anyMatch(wanted::contains))
                                .map(entry ->
                                        new ReviewEvent.Line(
                                                entry.texts().line(),
                                                ChangeQuotes.of(entry),
                                                ReviewEvent.scope(
                                                        entry.rows().stream()
                                                                .flatMap(key ->
                                                                        scope(
                                                                                interpreter,
                                                                                key,
                                                                                before,
                                                                                after)
                                                                                .stream())
                                                                .findFirst()))),
                        views(core, graph, rows.stream(), before, after)
                                .map(row ->
                                        new ReviewEvent.Line(
                                                Excerpts.cut(row.line(), LINE_MAX),
                                                ChangeQuotes.of(row),
                                                ReviewEvent.EVERYWHERE)))
                .limit(LINES_MAX)
                .toList();
    }

    /**
     * Reads rows until they have {@link #DESCRIBED_BYTES}, so that large ones cannot prevent a
     * rejection.
     */
    private static List<ChangedRow> first(
            Stream<? extends EntityKey> keys, GraphView before, GraphView after) {
        var bytes = new AtomicLong();
        return keys.flatMap(key -> ReviewIndex.between(key, before, after).stream())
                .takeWhile(change -> bytes.getAndAdd(change.heapBytes()) < DESCRIBED_BYTES)
                .map(ChangedRow::of)
                .toList();
    }

    static Optional<ChangedRow> row(EntityKey key, GraphView before, GraphView after) {
        return ReviewIndex.between(key, before, after)
                .filter(RowViews::isShown)
                .map(ChangedRow::of);
    }

    /** The scope of a row, or of the node at which a relationship without one starts. */
    static Optional<String> scope(
            ChangeInterpreter interpreter, EntityKey key, GraphView before, GraphView after) {
        return row(key, before, after)
                .flatMap(row ->
                        key instanceof EntityKey.EdgeKey
                                ? interpreter
                                        .scope(row)
                                        .or(() ->
                                                scope(
                                                        interpreter,
                                                        row.nodes().getFirst(),
                                                        before,
                                                        after))
                                : interpreter.scope(row));
    }

    /**
     * The {@linkplain ReviewEvent#scopes scopes} of some rows. Too many, or only global links,
     * count as all.
     */
    static List<String> scopes(
            ChangeInterpreter interpreter,
            StoredReview review,
            Collection<EntityKey> keys,
            GraphView before,
            GraphView after) {
        List<EntityKey> rows =
                keys.stream()
                        .filter(key ->
                                review.part()
                                        .filter(part -> !part.without().contains(key))
                                        .isPresent())
                        .toList();
        List<String> scopes =
                rows.stream()
                        .map(key -> scope(interpreter, key, before, after))
                        .filter(Optional::isPresent)
                        .map(ReviewEvent::scope)
                        .distinct()
                        .limit(SCOPES_MAX + 1)
                        .toList();
        return scopes.size() > SCOPES_MAX
                        || (scopes.isEmpty()
                                && rows.stream().anyMatch(EntityKey.EdgeKey.class::isInstance))
                ? List.of(ReviewEvent.EVERYWHERE)
                : scopes;
    }

    /** The first of some changes between two states. */
    private static Stream<History.Change> views(
            Core core, Graph graph, Stream<ChangedRow> changes, GraphView before, GraphView after) {
        List<ChangedRow> rows =
                changes.limit(LINES_MAX)
                        .peek(row -> ResourceAccount.current().reserve(row.change().heapBytes()))
                        .toList();
        var captions = new Captions(GraphSettings.captions(core.store(), graph.id()));
        rows.forEach(captions::add);
        var _ = captions.complete(List.of(after, before));
        return rows.stream().map(row -> RowViews.change(row, captions));
    }

    static List<ChangeView.Outline> outlines(
            Core core, Graph graph, Stream<ChangedRow> changes, GraphView before, GraphView after) {
        return views(core, graph, changes, before, after)
                .map(row ->
                        new ChangeView.Outline(
                                row.view().id(),
                                row.op(),
                                row.view().label(),
                                row.view().nodes(),
                                Excerpts.cut(row.line(), LINE_MAX)))
                .toList();
    }

    /** The change of a row's identity has retired its id. */
    static void addRetiredIds(Set<EntityKey> keys) {
        for (EntityKey key : List.copyOf(keys)) {
            List<Object> own =
                    switch (key) {
                        case EntityKey.NodeKey node -> node.key();
                        case EntityKey.EdgeKey edge -> edge.key();
                    };
            if (own.getLast() instanceof UUID id) {
                keys.add(EntityKey.NodeKey.of(OpenRow.RETIRED, id));
            }
        }
    }
}
