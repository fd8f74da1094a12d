package dev.hedgerow.graph.branch;

import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.Segment;
import dev.hedgerow.graph.storage.Ancestry;
import dev.hedgerow.graph.storage.BranchKeys;
import dev.hedgerow.graph.storage.BranchRecord;
import dev.hedgerow.graph.storage.GraphKeys;
import dev.hedgerow.graph.storage.RetainedBranches;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Reader.Entry;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Tuple;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Retains what later merges need: fork points and merge bases beyond the retention of the graph,
 * and deleted branches that have forks or can still be a merge base (docs/internals/graphs.md).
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
 * <p>{@link HeldBases} protects the merge bases.
 */
public final class BranchRetention {
    /**
     * A transaction visits about so many branches. The others wait in a queue, for {@link #resume}.
     */
    private static final int VISITED_MAX = 1_000;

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
            RetainedBranches.addReferrer(tx, graph, successor, of);
        }
    }

    /** Retains a branch that has lost its name. */
    static void detach(Transaction tx, GraphId graph, BranchRecord deleted) {
        tx.put(
                GraphKeys.detachedBranch(graph, deleted.number()),
                Tuple.of(deleted.name(), deleted.value(false)));
        tx.add(GraphKeys.detachedCount(graph, deleted.branch().payer()), 1);
    }

    /**
     * Drops a detached branch if no fork or merge can need it, and then examines its predecessors.
     */
    static void release(Transaction tx, GraphId graph, long first) {
        var open = new TreeSet<>(List.of(first));
        for (int visited = 0; visited < VISITED_MAX && !open.isEmpty(); visited++) {
            // a fork is newer than its base, and goes first
            long number = open.removeLast();
            BranchRecord detached = RetainedBranches.detached(tx, graph, number).orElse(null);
            if (detached == null) {
                continue;
            }
            List<BranchRecord> successors =
                    RetainedBranches.successors(tx, graph, number)
                            .flatMap(each -> RetainedBranches.find(tx, graph, each).stream())
                            .limit(2)
                            .toList();
            if (successors.size() <= 1
                    && successors.stream()
                            .noneMatch(each ->
                                    each.isForkOf(number)
                                            || isForeign(each.branch(), detached.branch()))) {
                visited += drop(tx, graph, detached, successors, open);
                continue;
            }
            var cycle = new TreeMap<Long, BranchRecord>();
            if (isUnreachable(tx, graph, detached, cycle)) {
                visited += drop(tx, graph, cycle.pollLastEntry().getValue(), List.of(), open);
                open.addAll(cycle.keySet());
            }
            visited += cycle.size();
        }
        open.forEach(number -> tx.put(GraphKeys.releasedBranch(graph, number), Tuple.of()));
    }

    /** Drops the queued branches, and frees their space. Can be repeated, and run concurrently. */
    public static void purge(Store store, GraphId graph, int bulkRows) {
        while (store.transact(tx -> resume(tx, graph))) {
            // The last fork of a long chain drops all of it.
        }
        DroppedBranches.purge(store, graph, bulkRows);
    }

    /** Continues with the queue of {@link #release}. Returns false if it was empty. */
    private static boolean resume(Transaction tx, GraphId graph) {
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
        return successor.rules().isPrivate() && !successor.actor().equals(deleted.actor());
    }

    /**
     * Whether all transitive successors of a detached branch are detached too. Branches that have
     * merged each other would otherwise keep each other, like a cycle of reference counts.
     *
     * @param found gets the branch and the detached successors that were visited
     */
    private static boolean isUnreachable(
            Transaction tx, GraphId graph, BranchRecord first, Map<Long, BranchRecord> found) {
        found.put(first.number(), first);
        var open = new ArrayDeque<>(List.of(first.number()));
        while (!open.isEmpty()) {
            Iterator<Long> successors =
                    RetainedBranches.successors(tx, graph, open.pop()).iterator();
            while (successors.hasNext()) {
                long number = successors.next();
                if (!found.containsKey(number)) {
                    Optional<BranchRecord> detached = RetainedBranches.detached(tx, graph, number);
                    if (detached.isEmpty() || found.size() == CYCLE_MAX) {
                        return false;
                    }
                    found.put(number, detached.get());
                    open.add(number);
                }
            }
        }
        return true;
    }

    /**
     * Removes a branch from the commit DAG. Its holds and its protected states end with its purge.
     *
     * @param predecessors gets those of the branch
     * @return the number of branches that it has visited
     */
    private static int drop(
            Transaction tx,
            GraphId graph,
            BranchRecord branch,
            List<BranchRecord> successors,
            Set<Long> predecessors) {
        long number = branch.number();
        var own = new BranchKeys(graph, number);
        DroppedBranches.add(
                tx, graph, number, successors.stream().findFirst().map(BranchRecord::number));
        var related = new TreeSet<Long>();
        RetainedBranches.numbers(tx, own.referrers()).forEach(related::add);
        RetainedBranches.numbers(tx, own.merges()).forEach(related::add);
        // main is not recorded as a referrer
        related.add(BranchRecord.MAIN);
        successors.forEach(each -> related.add(each.number()));

        for (long other : related) {
            var space = new BranchKeys(graph, other);
            tx.delete(Key.of(GraphKeys.GRAPH, space.merged(number)));
            tx.delete(space.hold(number));
            tx.delete(space.referrer(number));
            if (tx.get(space.successor(number)).isPresent()) {
                tx.delete(space.successor(number));
                successors.forEach(successor -> addSuccessor(tx, graph, other, successor.number()));
                predecessors.add(other);
            }
        }
        tx.unprotect(own.keptFork());
        tx.delete(GraphKeys.detachedBranch(graph, number));
        tx.delete(GraphKeys.retainedBranch(graph, number));

        tx.add(GraphKeys.detachedCount(graph, branch.branch().payer()), -1);
        return related.size();
    }
}
