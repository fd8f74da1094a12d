package dev.hedgerow.graph.storage;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.hedgerow.graph.Segment;
import dev.hedgerow.graph.storage.BranchRecord.Ancestor;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Transaction;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/**
 * The lineages of branches (docs/internals/graphs.md). The row of a branch names only its base. A
 * branch that has been forked repeats its base in a row by its number. That row never changes, so a
 * server reads it once, and a lineage of any depth costs one lookup in memory.
 */
public final class Ancestry {
    /** About 250 bytes each. */
    private static final int KEPT_MAX = 20_000;

    private final Store store;
    private final Cache<Forked, Segment> bases =
            Caffeine.newBuilder().maximumSize(KEPT_MAX).executor(Runnable::run).build();

    private record Forked(GraphId graph, long branch) {}

    public Ancestry(Store store) {
        this.store = store;
    }

    /** Records the base of a segment's branch, in the transaction that forks it. */
    public static void addFork(Transaction tx, GraphId graph, Segment forked) {
        Segment base = forked.base();
        var key = GraphKeys.forkedBranch(graph, forked.branch());
        if (base != null && tx.snapshot().get(key).isEmpty()) {
            tx.put(key, Ancestor.of(base).encode());
        }
    }

    /** The lineage of a stored branch at a timestamp, which can be before its fork point. */
    Segment lineage(GraphId graph, BranchRecord branch, CommitTimestamp at) {
        Segment base =
                branch.fork()
                        .map(fork -> fork.base().over(base(graph, fork.base())).asOf(at))
                        .orElse(null);
        return new Segment(branch.number(), branch.name(), at, base);
    }

    private @Nullable Segment base(GraphId graph, Ancestor forked) {
        if (forked.branch() == BranchRecord.MAIN) {
            return null;
        }
        Segment known = bases.getIfPresent(new Forked(graph, forked.branch()));
        if (known != null) {
            return known;
        }
        try (var now = store.snapshot()) {
            return load(now, graph, forked);
        }
    }

    /** Follows the rows down to a known base, and links the segments on the way back. */
    private @Nullable Segment load(Reader now, GraphId graph, Ancestor forked) {
        var path = new ArrayDeque<Ancestor>();
        Segment below = null;
        Ancestor at = forked;
        while (below == null && at.branch() != BranchRecord.MAIN) {
            path.push(at);
            at = read(now, graph, at);
            below = bases.getIfPresent(new Forked(graph, at.branch()));
        }
        for (Ancestor above : path) {
            below = at.over(below);
            bases.put(new Forked(graph, above.branch()), below);
            at = above;
        }
        return below;
    }

    private static Ancestor read(Reader now, GraphId graph, Ancestor forked) {
        Ancestor base =
                now.get(GraphKeys.forkedBranch(graph, forked.branch()))
                        .map(entry -> Ancestor.decode(entry.tuple()))
                        .orElseThrow(() ->
                                HedgerowException.of(
                                        Failure.BRANCH_NOT_FOUND,
                                        "The branch '%s' and its forks were deleted concurrently"
                                                .formatted(forked.name())));
        if (base.branch() >= forked.branch()) {
            throw HedgerowException.of(
                    Failure.CORRUPT,
                    "Stored data is corrupt: the branch '%s' is recorded as older than the branch it was created from; restore the graph %s from a backup"
                            .formatted(forked.name(), graph));
        }
        return base;
    }
}
