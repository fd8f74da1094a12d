package dev.hedgerow.graph.branch;

import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.storage.BranchKeys;
import dev.hedgerow.graph.storage.BranchRecord;
import dev.hedgerow.graph.storage.GraphKeys;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Tuple;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Retains what later merges need: fork points and merge bases beyond the retention of the graph,
 * and deleted branches that can still be a merge base (decision 0048).
 *
 * <p>The <em>successors</em> of a branch are its forks and the branches into which it was merged. A
 * deleted branch with one successor is never a best common ancestor again: whatever contains one of
 * its commits also contains a later commit of the successor. It is dropped, and its predecessors
 * get its successor instead. With several successors it is <em>detached</em>: it loses its name and
 * keeps its rows, like Git's commits after their ref is deleted, until all but one of them are
 * dropped, or no named branch or tag has its commits. It also stays detached while its only
 * successor is a private branch of another owner, so that a merge can tell whose commits it brings.
 * {@link DroppedBranches} frees the space.
 *
 * <p>The names of the protected timestamps are in the key space of the branch that needs them. A
 * fork of a head shares the merge bases of its ancestors, and gets its own protection only when one
 * of them moves on (copy-on-write).
 */
public final class BranchRetention {
    private BranchRetention() {}

    /** The retained branches and tags that read the rows of this one. */
    public static List<BranchRecord> descendants(Transaction tx, GraphId graph, long number) {
        return number != BranchRecord.MAIN
                        && successors(tx, graph, number).stream()
                                .allMatch(each -> each == BranchRecord.MAIN)
                ? List.of()
                : RetainedBranches.readAll(tx, graph).values().stream()
                        .filter(each -> each.descendsFrom(number))
                        .toList();
    }

    /** Protects the versions of the ancestors that a new branch sees. */
    static void keepForks(Transaction tx, GraphId graph, BranchRecord branch) {
        var space = new BranchKeys(graph, branch.number());
        for (var ancestor : branch.ancestors()) {
            tx.protect(space.keptFork(ancestor.branch()), GraphKeys.all(graph), ancestor.upTo());
        }
        addSuccessor(tx, graph, branch.ancestors().getFirst().branch(), branch.number());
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

    /** Detaches a branch that has lost its name, and drops the branches that no merge can need. */
    static void release(Transaction tx, GraphId graph, BranchRecord deleted) {
        tx.put(
                GraphKeys.detachedBranch(graph, deleted.number()),
                Tuple.of(deleted.name(), deleted.value(false)));
        var retained = new RetainedBranches(tx, graph, List.of(deleted));
        var open = new ArrayDeque<>(List.of(deleted.number()));
        while (!open.isEmpty()) {
            long number = open.pop();
            Optional<BranchRecord> detached = RetainedBranches.detached(tx, graph, number);
            if (detached.isEmpty()) {
                continue;
            }
            List<BranchRecord> successors =
                    successors(tx, graph, number).stream()
                            .flatMap(each -> retained.find(each).stream())
                            .toList();
            // a fork is a successor
            if (successors.size() <= 1
                    && successors.stream()
                            .noneMatch(each ->
                                    each.descendsFrom(number)
                                            || isForeign(each.branch(), detached.get().branch()))) {
                retained.dropped(number);
                open.addAll(drop(tx, graph, detached.get(), successors));
                continue;
            }
            for (BranchRecord unreachable : unreachable(tx, graph, number)) {
                retained.dropped(unreachable.number());
                open.addAll(drop(tx, graph, unreachable, List.of()));
            }
        }
    }

    /** An agent's branch must not make the commits of others its own by outliving theirs. */
    private static boolean isForeign(Branch successor, Branch deleted) {
        return successor.rules().isPrivate() && !successor.owner().equals(deleted.owner());
    }

    /** The numbers of the forks of a branch other than main, and of those that have merged it. */
    public static List<Long> successors(Reader reader, GraphId graph, long number) {
        return numbers(reader, new BranchKeys(graph, number).successors());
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
            if (detached.isEmpty()) {
                return List.of();
            }
            found.add(detached.get());
            successors(tx, graph, number).stream().filter(seen::add).forEach(open::add);
        }
        return found;
    }

    private static List<Long> numbers(Reader reader, KeyRange links) {
        var numbers = new ArrayList<Long>();
        reader.stream(links)
                .forEach(entry -> numbers.add(GraphKeys.inBranch(entry.key()).number(1)));
        return numbers;
    }

    /** Removes a branch from the commit DAG. Returns its predecessors. */
    private static List<Long> drop(
            Transaction tx, GraphId graph, BranchRecord branch, List<BranchRecord> successors) {
        long number = branch.number();
        var own = new BranchKeys(graph, number);
        DroppedBranches.add(
                tx, graph, number, successors.stream().findFirst().map(BranchRecord::number));
        var related = new TreeSet<>(numbers(tx, own.referrers()));
        related.addAll(numbers(tx, own.merges()));
        branch.ancestors().forEach(each -> related.add(each.branch()));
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

        return predecessors;
    }

    private static Key mergedName(BranchKeys into, long from) {
        return Key.of(GraphKeys.GRAPH, into.merged(from));
    }
}
