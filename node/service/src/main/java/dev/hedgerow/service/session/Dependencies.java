package dev.hedgerow.service.session;

import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.operations.Operations;
import dev.hedgerow.service.AccessLevel;
import dev.hedgerow.service.Principal;
import dev.hedgerow.service.access.Authorizer;
import dev.hedgerow.service.move.EraseCopy;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Store;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;

/**
 * What a transaction or an open result ends with: its token, its graph, its branch, and the erasure
 * epoch of the versions that it has read. A check is a linearizable read of the store, so it sees
 * the changes of all members. Thread-safe.
 */
public final class Dependencies {
    private final Source source;
    private final Principal principal;
    private final Graph graph;

    /** Empty for main, which lasts as long as its graph, and for what is no branch. */
    private final Optional<Branch> branch;

    private final AtomicLong epoch = new AtomicLong(Long.MAX_VALUE);

    /**
     * What all checks of a node use.
     *
     * @param requireValid throws for a token that has ended
     */
    public record Source(
            Store store,
            Operations operations,
            Authorizer authorizer,
            BiConsumer<Reader, Principal> requireValid) {}

    public Dependencies(Source source, Principal principal, Graph graph, ViewAddress at) {
        this.source = source;
        this.principal = principal;
        this.graph = graph;
        this.branch =
                at instanceof ViewAddress.Head(String name) && !name.equals(Branch.MAIN)
                        ? graph.findBranch(name)
                        : Optional.empty();
    }

    /** Adds a version that was read, by its epoch. */
    public void add(long read) {
        epoch.accumulateAndGet(read, Math::min);
    }

    /**
     * @throws HedgerowException UNAUTHENTICATED; GRAPH_NOT_FOUND; MOVED; BRANCH_NOT_FOUND;
     *     TRANSACTION_CONFLICT after an erasure, or for a new branch of the same name
     */
    public void check() {

        long read = epoch.get();
        try (var now = source.store().snapshot()) {
            source.requireValid().accept(now, principal);
            var _ =
                    source.authorizer()
                            .graph(now, principal, AccessLevel.READ, "query", graph.id().value());
            if (Graphs.epoch(now, graph.id()) > read) {
                throw conflict(
                        "An erasure has changed the graph '%s'".formatted(graph.entry().name()));
            }
            branch.ifPresent(own ->
                    requireSame(own, graph.findBranch(now, own.name()).map(Branch::created)));
        }
    }

    /** {@link #check} for rows in memory. They outlast a move, until an erasure follows it. */
    public void checkResult() {
        try {
            check();
        } catch (HedgerowException e) {
            if (e.failure() != Failure.MOVED
                    || EraseCopy.hasBegun(source.operations(), graph.id())) {
                throw e;
            }
        }
    }

    private static void requireSame(Branch own, Optional<CommitTimestamp> created) {
        if (created.isEmpty()) {
            throw HedgerowException.of(
                    Failure.BRANCH_NOT_FOUND,
                    "The branch '%s' was deleted during the transaction. Choose another one."
                            .formatted(own.name()));
        }
        if (!created.get().equals(own.created())) {
            throw conflict("The branch '%s' was deleted and created again".formatted(own.name()));
        }
    }

    private static HedgerowException conflict(String what) {
        return HedgerowException.of(
                Failure.TRANSACTION_CONFLICT, what + " during the transaction. Run it again.");
    }
}
