package dev.hedgerow.graph.branch;

import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.Segment;
import dev.hedgerow.graph.storage.Ancestry;
import dev.hedgerow.graph.storage.BranchKeys;
import dev.hedgerow.graph.storage.BranchRecord;
import dev.hedgerow.graph.storage.GraphKeys;
import dev.hedgerow.graph.storage.RetainedBranches;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Reader.Entry;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Tuple;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Retains what later merges need: fork points and merge bases beyond the retention of the graph,
 * and deleted branches that have forks or can still be a merge base (decisions 0048 and 0138).
 *
 * <p>The <em>successors</em> of a branch are its forks and the branches into which it was merged. A
 * deleted branch with one successor is never a best common ancestor again: whatever contains one of
 * its commits also contains a later commit of the successor. It is dropped, and its predecessors
 * get its successor instead. With a fork or several successors it is <em>detached</em>: it loses
 * its name and keeps its rows, like Git's commits after their ref is deleted, until all but one of
 * them are dropped, or no named branch or tag has its commits. It also stays detached while its
 * only successor is a private branch of another owner, so that a merge can tell whose commits it
 * brings. {@link DroppedBranches} frees the space.
 *
 * <p>The names of the protected timestamps are in the key space of the branch that needs them. A
 * fork of a head shares the merge bases of its ancestors, and gets its own protection only when one
 * of them moves on (copy-on-write).
 */
public final class BranchRetention {
    /** A transaction examines so many branches. The others wait in a queue, for {@link #resume}. */
    private static final int EXAMINED_MAX = 100;

    /** Branches that keep each other are found up to this number. */
    private static final int CYCLE_MAX = 1_000;

    private BranchRetention() {}

    /** Retains a new branch or tag and its base. The base in turn keeps the ancestors below it. */
    static void keep(Transaction tx, GraphId graph, BranchRecord branch, Segment base) {
        tx.put(GraphKeys.retainedBranch(graph, branch.number()), Tuple.of(branch.name()));
        tx.protect(
                new BranchKeys(graph, branch.number()).keptFork(),
                GraphKeys.all(graph),
                base.upTo());
        Ancestry.addFork(tx, graph, base);
        // a concurrent drop of the base would miss this successor
        tx.addReadConflict(GraphKeys.retainedBranch(graph, base.branch()));
        addSuccessor(tx, graph, base.branch(), branch.number());
    }

    /** Records that a branch got commits of another one. */
    public static void addSuccessor(Transaction tx, GraphId graph, long of, long successor) {
        if (of != BranchRecord.MAIN && of != successor) {
            tx.put(new BranchKeys(graph, of).successor(successor), Tuple.of());
            addReferrer(tx, graph, successor, of);
        }
    }

    private static void addReferrer(Transaction tx, GraphId graph, long of, long referrer) {
        if (of != BranchRecord.MAIN && referrer != BranchRecord.MAIN) {
            tx.put(new BranchKeys(graph, of).referrer(referrer), Tuple.of());
        }
    }

    /** Protects the state of a merged branch that the next merge can need as its base. */
    public static void keepMerged(
            Transaction tx, GraphId graph, BranchKeys into, long from, CommitTimestamp seen) {
        // a concurrent drop of the branch would miss this protection
        tx.addReadConflict(GraphKeys.deletedBranch(graph, from));
        addReferrer(tx, graph, from, into.branch());
        try {
            tx.protect(mergedName(into, from), GraphKeys.all(graph), seen);
        } catch (HedgerowException e) {
            // a fork from the past can inherit a base that is gone; only a merge that needs it
            // fails
            if (e.failure() != Failure.HISTORY_GONE) {
                throw e;
            }
        }
    }

    /** Retains a branch that has lost its name. */
    static void detach(Transaction tx, GraphId graph, BranchRecord deleted) {
        tx.put(
                GraphKeys.detachedBranch(graph, deleted.number()),
                Tuple.of(deleted.name(), deleted.value(false)));
    }

    /**
     * Drops a detached branch if no fork or merge can need it, and then examines its predecessors.
     */
    static void release(Transaction tx, GraphId graph, long first) {
        var open = new TreeSet<>(List.of(first));
        for (int examined = 0; examined < EXAMINED_MAX && !open.isEmpty(); examined++) {
            // a fork is newer than its base, and goes first
            long number = open.removeLast();
            Optional<BranchRecord> detached = RetainedBranches.detached(tx, graph, number);
            if (detached.isEmpty()) {
                continue;
            }
            List<BranchRecord> successors =
                    RetainedBranches.successors(tx, graph, number, 0).stream()
                            .flatMap(each -> RetainedBranches.find(tx, graph, each).stream())
                            .limit(2)
                            .toList();
            if (successors.size() <= 1
                    && successors.stream()
                            .noneMatch(each ->
                                    each.isForkOf(number)
                                            || isForeign(each.branch(), detached.get().branch()))) {
                open.addAll(drop(tx, graph, detached.get(), successors));
                continue;
            }
            for (BranchRecord unreachable : unreachable(tx, graph, number)) {
                examined++;
                open.addAll(drop(tx, graph, unreachable, List.of()));
            }
        }
        open.forEach(number -> tx.put(GraphKeys.releasedBranch(graph, number), Tuple.of()));
    }

    /** Continues with the queue of {@link #release}. Returns false if it was empty. */
    static boolean resume(Transaction tx, GraphId graph) {
        List<Entry> next =
                tx.scan(GraphKeys.releasedBranches(graph), 1, Reader.Direction.DESCENDING);
        for (Entry queued : next) {
            tx.delete(queued.key());
            release(tx, graph, queued.key().tuple().number(2));
        }
        return !next.isEmpty();
    }

    /** An agent's branch must not make the commits of others its own by outliving theirs. */
    private static boolean isForeign(Branch successor, Branch deleted) {
        return successor.rules().isPrivate() && !successor.owner().equals(deleted.owner());
    }

    /**
     * A detached branch and its transitive successors, if all of them are detached. Branches that
     * have merged each other would otherwise keep each other, like a cycle of reference counts.
     */
    private static List<BranchRecord> unreachable(Transaction tx, GraphId graph, long first) {
        var found = new ArrayList<BranchRecord>();
        var open = new ArrayDeque<>(List.of(first));
        var seen = new TreeSet<>(open);
        while (!open.isEmpty()) {
            long number = open.pop();
            Optional<BranchRecord> detached = RetainedBranches.detached(tx, graph, number);
            if (detached.isEmpty() || found.size() == CYCLE_MAX) {
                return List.of();
            }
            found.add(detached.get());
            RetainedBranches.successors(tx, graph, number, 0).stream()
                    .filter(seen::add)
                    .forEach(open::add);
        }
        return found;
    }

    /** Removes a branch from the commit DAG. Returns its predecessors. */
    private static List<Long> drop(
            Transaction tx, GraphId graph, BranchRecord branch, List<BranchRecord> successors) {
        long number = branch.number();
        var own = new BranchKeys(graph, number);
        DroppedBranches.add(
                tx, graph, number, successors.stream().findFirst().map(BranchRecord::number));
        var related = new TreeSet<>(RetainedBranches.numbers(tx, own.referrers()));
        related.addAll(RetainedBranches.numbers(tx, own.merges()));
        // main is not recorded as a referrer
        related.add(BranchRecord.MAIN);
        successors.forEach(each -> related.add(each.number()));
        var predecessors = new ArrayList<Long>();
        for (long other : related) {
            var space = new BranchKeys(graph, other);
            tx.delete(mergedName(space, number));
            tx.unprotect(mergedName(space, number));
            tx.delete(space.referrer(number));
            if (tx.get(space.successor(number)).isPresent()) {
                tx.delete(space.successor(number));
                successors.forEach(successor -> addSuccessor(tx, graph, other, successor.number()));
                predecessors.add(other);
            }
        }
        tx.unprotect(own.all());
        tx.delete(GraphKeys.detachedBranch(graph, number));
        tx.delete(GraphKeys.retainedBranch(graph, number));

        return predecessors;
    }

    private static Key mergedName(BranchKeys into, long from) {
        return Key.of(GraphKeys.GRAPH, into.merged(from));
    }
}
