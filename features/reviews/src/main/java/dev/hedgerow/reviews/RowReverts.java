package dev.hedgerow.reviews;

import dev.hedgerow.api.Excerpts;
import dev.hedgerow.core.Captions;
import dev.hedgerow.core.ChangedRow;
import dev.hedgerow.core.Core;
import dev.hedgerow.core.GraphSettings;
import dev.hedgerow.core.Principal;
import dev.hedgerow.core.RowViews;
import dev.hedgerow.database.host.RequestOperation;
import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.GraphView;
import dev.hedgerow.graph.MergeRequest.RevertTo;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.graph.WriteOutcome;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.reviews.memory.MemoryReviews;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.store.Transaction;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The commit with which a reviewer takes rows out of the branch of a review.
 *
 * @param message of the commit
 */
record RowReverts(
        Core core, Principal principal, Graph graph, StoredReview review, String message) {
    static final int LINES_MAX = 100;
    private static final int LINE_MAX = 400;
    private static final int ATTEMPTS = 10;

    /** Gives rows the versions that they have in another state, if the branch has this head. */
    WriteOutcome commit(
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
                        principal.actor() + MemoryReviews.AS_REVIEWER,
                        Optional.empty(),
                        Optional.of(keys),
                        inCommit);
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
                                        () -> graph.revertTo(revert, run.and(_ -> {}))));
    }

    /**
     * Gives rows of a standing branch the versions of the target branch, whatever its agent has
     * written since the review.
     *
     * @param rows selects them, from the target and the head of the branch
     * @param decision runs in exactly one transaction that commits: that of the revert, or its own
     *     if the agent has reverted the rows itself. It gets the new head, which can be {@link
     *     StoredReview#THIS_COMMIT}.
     * @return the new head
     */
    CommitTimestamp atHead(
            BiFunction<GraphView, GraphView, Set<EntityKey>> rows,
            BiConsumer<Transaction, CommitTimestamp> decision) {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            // The target is opened second, so that it is not older than what the branch has merged.
            try (GraphView branch = graph.view(new ViewAddress.Head(review.from()));
                    GraphView target = graph.view(new ViewAddress.Head(review.into()))) {
                CommitTimestamp head = branch.commit();
                WriteOutcome outcome =
                        commit(
                                target.address(),
                                head,
                                rows.apply(target, branch),
                                tx -> decision.accept(tx, StoredReview.THIS_COMMIT));
                if (!(outcome instanceof WriteOutcome.Conflict)
                        && (!outcome.orThrow().commit().equals(head)
                                || decideAt(head, tx -> decision.accept(tx, head)))) {
                    return outcome.orThrow().commit();
                }
            }
        }
        throw HedgerowException.of(
                Failure.TRANSACTION_CONFLICT,
                "'%s' got commits meanwhile, %d times; nothing was changed, try again"
                        .formatted(review.from(), ATTEMPTS));
    }

    private boolean decideAt(CommitTimestamp head, Consumer<Transaction> decision) {
        return core.store()
                .transact(tx -> {
                    boolean isHead = graph.head(tx, review.from()).equals(head);
                    if (isHead) {
                        decision.accept(tx);
                    }
                    return isHead;
                });
    }

    /** The changes of rows between two states, a line each. */
    static List<String> lines(
            Core core, Graph graph, Stream<EntityKey> keys, GraphView before, GraphView after) {
        var captions = new Captions(GraphSettings.captions(core.store(), graph.id()));
        List<ChangedRow> rows =
                keys.flatMap(key -> ReviewIndex.between(key, before, after).stream())
                        .map(ChangedRow::of)
                        .toList();
        rows.forEach(captions::add);
        var _ = captions.complete(List.of(after, before));
        return rows.stream()
                .map(row -> Excerpts.cut(RowViews.change(row, captions).line(), LINE_MAX))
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
