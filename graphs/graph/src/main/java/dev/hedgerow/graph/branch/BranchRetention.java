package dev.hedgerow.graph.branch;

import dev.hedgerow.graph.storage.BranchKeys;
import dev.hedgerow.graph.storage.BranchRecord;
import dev.hedgerow.graph.storage.GraphKeys;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.Transaction;

/**
 * Protects the timestamps that branches need, beyond the retention of the store: fork points and
 * merge bases. The names of the protections are in the key space of the branch and are deleted with
 * it.
 */
public final class BranchRetention {
    private BranchRetention() {}

    /** Protects the versions of the ancestors that a new branch sees. */
    static void keepForks(Transaction tx, GraphId graph, BranchRecord branch) {
        var space = new BranchKeys(graph, branch.number());
        for (var ancestor : branch.ancestors()) {
            tx.protect(space.keptFork(ancestor.branch()), ancestor.upTo());
        }
    }

    /** Protects the versions of the merged branch that the next merge needs as its base. */
    public static void keepMerged(
            Transaction tx, BranchKeys into, long from, CommitTimestamp seen) {
        tx.protect(mergedName(into, from), seen);
    }

    /** Ends the protection, because the branch will not be merged any more. */
    static void releaseMerged(Transaction tx, BranchKeys into, long from) {
        tx.unprotect(mergedName(into, from));
    }

    private static Key mergedName(BranchKeys into, long from) {
        return Key.of(GraphKeys.GRAPH, into.merged(from));
    }
}
