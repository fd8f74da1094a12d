package dev.hedgerow.database.host;

import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.Reader;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/**
 * What a transaction or an open result ends with: its caller, its graph, its branch, and the
 * erasure epoch of the versions that it has read. A check is a linearizable read of the store, so
 * it sees the changes of all members. Thread-safe.
 */
public final class Dependencies {
    private final Engine engine;
    private final Access access;
    private final Graph graph;

    /** Empty for main, which lasts as long as its graph, and for what is no branch. */
    private final Optional<Branch> branch;

    private final AtomicLong epoch = new AtomicLong(Long.MAX_VALUE);

    public Dependencies(Engine engine, Access access, Graph graph, ViewAddress at) {
        this.engine = engine;
        this.access = access;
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
        try (var now = engine.store().snapshot()) {
            access.checkRead(now, graph);
            if (Graphs.epoch(now, graph.id()) > read) {
                throw conflict(
                        "An erasure has changed the graph '%s'".formatted(graph.entry().name()));
            }
            checkBranch(now);
        }
    }

    /**
     * The part of {@link #check} that a commit repeats in its transaction, because it names its
     * branch.
     */
    void checkBranch(Reader reader) {
        branch.ifPresent(
                own -> requireSame(own, graph.findBranch(reader, own.name()).map(Branch::created)));
    }

    /** {@link #check} for rows in memory. They outlast a move, until an erasure follows it. */
    public void checkResult() {
        try {
            check();
        } catch (HedgerowException e) {
            if (e.failure() != Failure.MOVED
                    || engine.operations().latest(Erase.ofCopy(graph.id())).isPresent()) {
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
