package dev.hedgerow.graph.branch;

import dev.hedgerow.graph.storage.BranchKeys;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.BranchRecord;
import dev.hedgerow.graph.storage.GraphKeys;
import dev.hedgerow.graph.storage.RetainedBranches;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Reader.Entry;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Tuple;
import java.util.List;
import java.util.Optional;

/**
 * Protects the states of merged branches that later merges can need as their bases, in one
 * transaction (docs/internals/graphs.md). A state is protected once, while any branch
 * <em>holds</em> it.
 *
 * <p>The target of a merge holds the merged state until its next merge of that branch. The forks
 * that were created in between share that state. So the oldest branch of that time then holds it
 * for all of them, and passes it on to the next one when it is dropped.
 *
 * <p>A protection is charged to the owner of the branch that needed it first, unless that is main.
 */
public final class HeldBases {
    /** Of one owner. */
    private static final int CHARGED_MAX = 10_000;

    /** The end of a hold that a branch has for itself alone. */
    private static final long OWN = 0;

    private final Transaction tx;
    private final GraphId graph;

    public HeldBases(Transaction tx, GraphId graph) {
        this.tx = tx;
        this.graph = graph;
    }

    /** A branch up to a timestamp. */
    public record Base(long branch, CommitTimestamp seen) {}

    private static Optional<String> payer(BranchRecord holder) {
        return Optional.of(holder.branch().payer())
                .filter(_ -> holder.number() != BranchRecord.MAIN);
    }

    /** Fails with LIMIT_EXCEEDED unless the branch may hold more bases. */
    public void requireRoom(BranchRecord holder) {
        long charged =
                payer(holder)
                        .flatMap(owner -> tx.snapshot().get(GraphKeys.baseCount(graph, owner)))
                        .map(Transaction::counter)
                        .orElse(0L);
        if (charged >= CHARGED_MAX) {
            throw HedgerowException.of(
                    Failure.LIMIT_EXCEEDED,
                    "The branches of %s keep %,d merge bases, which is the limit: delete branches that were merged, or that have merged others"
                            .formatted(holder.branch().payer(), charged));
        }
    }

    /** Makes the target of a merge hold the merged state instead of its earlier one. */
    public void merged(BranchRecord target, Base base) {
        var space = new BranchKeys(graph, target.number());
        RetainedBranches.addReferrer(tx, graph, base.branch(), target.number());
        tx.get(space.hold(base.branch())).ifPresent(this::end);
        if (protect(base, payer(target))) {
            hold(base, target.number(), OWN);
        }
    }

    /** Makes a fork from the past hold a state that an ancestor had merged at that time. */
    private void inherited(BranchRecord fork, Base base) {
        if (protect(base, payer(fork))) {
            hold(base, fork.number(), fork.number() + 1);
        }
    }

    /**
     * Keeps a held state for the retained branches with numbers in a range.
     *
     * @param end exclusive
     */
    public void share(Base base, long first, long end) {
        if (tx.get(name(base)).isPresent()) {
            RetainedBranches.first(tx, graph, first, end)
                    .ifPresent(oldest -> hold(base, oldest, end));
        }
    }

    private Key name(Base base) {
        return new BranchKeys(graph, base.branch()).mergeBase(base.seen());
    }

    /** Returns false if the state is gone. Only a merge that needs it then fails. */
    private boolean protect(Base base, Optional<String> payer) {
        // a concurrent drop of the branch would miss this protection
        tx.addReadConflict(GraphKeys.deletedBranch(graph, base.branch()));
        if (tx.get(name(base)).isPresent()) {
            return true;
        }
        try {
            tx.protect(name(base), GraphKeys.all(graph), base.seen());
        } catch (HedgerowException e) {
            if (e.failure() != Failure.HISTORY_GONE) {
                throw e;
            }
            return false;
        }
        tx.put(name(base), Tuple.ofAll(payer.stream().toList()));
        payer.ifPresent(owner -> tx.add(GraphKeys.baseCount(graph, owner), 1));
        return true;
    }

    private void unprotect(Entry named) {
        tx.unprotect(named.key());
        tx.delete(named.key());
        named.tuple()
                .elements()
                .forEach(owner -> tx.add(GraphKeys.baseCount(graph, String.valueOf(owner)), -1));
    }

    private void hold(Base base, long holder, long end) {
        Key own = new BranchKeys(graph, holder).hold(base.branch());
        tx.put(end == OWN ? own : own.with(Tuple.of(base.seen(), end)), Tuple.of(base.seen(), end));
        tx.put(holders(base).with(Tuple.of(holder, end)), Tuple.of());
    }

    private Key holders(Base base) {
        return new BranchKeys(graph, base.branch()).holders(base.seen());
    }

    /** Ends a hold or passes it on, and with the last hold ends the protection. */
    private void end(Entry hold) {
        long holder = hold.key().tuple().number(1);
        var base = new Base(GraphKeys.inBranch(hold.key()).number(1), hold.tuple().stamp(0));
        long end = hold.tuple().number(1);
        tx.delete(hold.key());
        tx.get(name(base))
                .ifPresent(named -> {
                    tx.delete(holders(base).with(Tuple.of(holder, end)));
                    if (end != OWN) {
                        share(base, holder + 1, end);
                    }
                    if (first(KeyRange.below(holders(base)), 1).isEmpty()) {
                        unprotect(named);
                    }
                });
    }

    /**
     * Ends some holds of a dropped branch, and some protections of its own states.
     *
     * @return false if none were left
     */
    boolean purge(long dropped) {
        var space = new BranchKeys(graph, dropped);
        List<Entry> holds = first(space.holds(), Reader.PAGE);
        holds.forEach(this::end);
        List<Entry> states = first(space.mergeBases(), Reader.PAGE);
        states.forEach(this::unprotect);
        return !holds.isEmpty() || !states.isEmpty();
    }

    private List<Entry> first(KeyRange range, int limit) {
        return tx.scan(range, limit, Reader.Direction.ASCENDING);
    }

    /**
     * Protects for a fork from the past the merge bases that it inherits from its ancestors.
     *
     * @param state with which it begins
     */
    void inherit(BranchRecord fresh, BranchOverlay state) {
        VersionVector.merged(state.scan(BranchKeys::merges))
                .forEach((branch, seen) -> {
                    if (RetainedBranches.find(tx.snapshot(), graph, branch).isPresent()) {
                        requireRoom(fresh);
                        inherited(fresh, new Base(branch, seen));
                    }
                });
    }
}
